import { Text } from "@mantine/core";
import { useMediaQuery, useViewportSize } from "@mantine/hooks";
import { Database } from "lucide-react";
import { lazy, Suspense } from "react";
import { useAttacked } from "../alarms/attack";
import type { Rows } from "../api/queries";
import { bytesColumn, numberColumn, textColumn, timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Fill } from "../ui/Fill";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { State } from "../ui/values";
import { keptColumn } from "./keptColumn";
import { Badges, fillOf, rank } from "./Status";
import { t } from "./texts";
import { formerName } from "./useBucket";
import { bucketAddress, type ListedBucket as Row, recoveryAddress } from "./useBuckets";

const BucketMenu = lazy(() => import("./BucketMenu"));

/** In pixels. The last columns give way if they would leave less. */
const FOR_MENU_AND_NAMES = 680;

function addressOf({ name, ownName, deleted, prefixes }: Row) {
  if (deleted) return recoveryAddress(ownName ?? name);
  return ownName ? bucketAddress(ownName, prefixes?.[0]) : `${bucketAddress(name)}/size`;
}

function quota({ status }: Row) {
  const fill = fillOf(status);
  return fill && <Fill {...fill} />;
}

export function BucketTable({ label, rows, empty }: { label: string; rows: Rows<Row>; empty: string }) {
  const [dialog, open] = useDialog();
  const narrow = useMediaQuery("(max-width: 62em)");
  const attacked = useAttacked();
  const { items = [] } = rows;
  const sum = (figure: "objects" | "bytes") => items.reduce((total, row) => total + (row[figure] ?? 0), 0);
  const usage = t.usage(sum("objects"), sum("bytes"));
  const ifUsed = (column: Column<Row>) => (items.some((row) => column.sortBy?.(row)) ? [column] : []);
  const allEncrypted = items.length > 1 && items.every((row) => row.status?.encrypted);
  // Object Lock includes versioning.
  const notable = (status: Row["status"]) =>
    status && {
      ...status,
      encrypted: status.encrypted && !allEncrypted,
      versioned: status.versioned && !status.objectLock,
    };
  const ifVaried = (column: Column<Row>) =>
    new Set(items.map((row) => column.sortBy?.(row))).size > 1 ? [column] : [];
  const minor = { width: 110, wideOnly: true };
  const size = bytesColumn<Row>(t.size, (row) => row.bytes, { width: 92 });
  const state = ({ name, status, deleted, deleting }: Row) =>
    attacked.includes(name) ? (
      <State tone="bad">{t.attacked}</State>
    ) : deleted || deleting ? (
      <State tone="neutral">{deleted ? t.deleted : t.deleting}</State>
    ) : (
      <div className="traits">
        <Badges status={notable(status)} />
      </div>
    );
  const columns: Column<Row>[] = [
    textColumn(common.name, (row) => formerName(row.name), { to: addressOf }),
    ...ifUsed(textColumn(t.folders, (row) => row.prefixes?.[0] && row.prefixes.join(", "), { wideOnly: true })),
    ...ifUsed(textColumn(t.owner, (row) => row.owner, { width: 130, wideOnly: true })),
    ...ifUsed({
      title: t.state,
      width: narrow ? 74 : undefined,
      cell: state,
      sortBy: (row) =>
        attacked.includes(row.name) ? Infinity : row.deleted || row.deleting ? -1 : rank(notable(row.status)),
    }),
    {
      ...size,
      cell: (row) => (
        <>
          {size.cell(row)}
          {narrow && quota(row)}
        </>
      ),
    },

    ...ifUsed({
      title: t.quota,
      width: 130,
      wideOnly: true,
      cell: quota,
      sortBy: (row) => (fillOf(row.status)?.share ?? -1) + 1,
    }),
    ...ifUsed(keptColumn),
    numberColumn(t.objects, (row) => row.objects, { wideOnly: true }),
    ...ifVaried(textColumn(t.region, (row) => row.region, minor)),
    ...ifVaried(textColumn(t.protection, (row) => row.protection, minor)),
    ...ifUsed(timeColumn(t.created, (row) => row.created, { width: 130 })),
    menuColumn(
      (row) => row.name,
      (row) => (
        <Suspense>
          <BucketMenu bucket={row} open={open} />
        </Suspense>
      ),
    ),
  ];
  const room = (useViewportSize().width || innerWidth) - FOR_MENU_AND_NAMES;
  while (!narrow && columns.reduce((all, { width = 0 }) => all + width, 0) > room && columns.length > 5)
    columns.splice(-2, 1);
  return (
    <>
      <DataTable
        label={label}
        rows={rows}
        rowKey={(row) => row.name}
        columns={columns}
        empty={<Empty icon={Database} title={empty} />}
      />
      {items.length > 1 && items.some((row) => row.bytes !== null) && (
        <Text size="sm" c="dimmed">
          {rows.loadMore || items.some((row) => row.bytes === null)
            ? t.partialTotal(usage)
            : t.total(items.length, usage)}
          {allEncrypted && ` · ${t.allEncrypted}`}
        </Text>
      )}
      {dialog}
    </>
  );
}
