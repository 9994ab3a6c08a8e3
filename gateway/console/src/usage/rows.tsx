import { Text } from "@mantine/core";
import type { Schema } from "../api/admin";
import { NameLink } from "../people/parts";
import { bytesColumn, numberColumn } from "../ui/columns";
import type { Column } from "../ui/DataTable";
import { address, useParameter } from "../ui/useParameter";
import { REQUESTS, TRAFFIC } from "./items";
import type { Period } from "./period";
import { LEVELS, type Level, type Subject } from "./subject";
import { t } from "./texts";

export type Row = Schema["UsageRow"];

/** The subject and the period that all parts of a report share. */
export type Selection = Subject & Period;

export const requestsOf = (row: Row) => REQUESTS.reduce((sum, kind) => sum + row[kind], 0);

export const keyOf = (row: Row) => [row.start, row.tenant, row.tenantId, row.accountId, row.bucketId].join(" ");

const levelsDownTo = (level: Level) => LEVELS.slice(0, LEVELS.indexOf(level) + 1);

const WIDE = { width: 124, wideOnly: true };

export const FIGURE_COLUMNS: Column<Row>[] = [
  bytesColumn(t.stored, (row) => row.storedBytes),
  numberColumn(t.objects, (row) => row.objects, WIDE),
  numberColumn(t.requests, requestsOf, WIDE),
  ...TRAFFIC.map((way) => bytesColumn<Row>(t.direction[way], (row) => row[way], WIDE)),
  numberColumn(t.errors, (row) => row.errors, { ...WIDE, width: 90 }),
];

/** Leads to the report on a row's tenant, account or bucket, for the same period. */
export function SubjectLink({ row, level }: { row: Row; level: Level }) {
  const [period] = useParameter("period");
  if (!row[level])
    return (
      <Text span inherit c="dimmed">
        {t.withoutTenant}
      </Text>
    );
  const subject = Object.fromEntries(levelsDownTo(level).map((each) => [each, row[each]]));
  return <NameLink to={address("/usage", { ...subject, period })}>{row[level]}</NameLink>;
}
