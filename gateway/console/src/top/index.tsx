import { Group, SegmentedControl } from "@mantine/core";
import { Activity } from "lucide-react";
import { type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { Omissions } from "../audit/Omissions";
import { decimal } from "../language/format";
import { AsCommand, shell } from "../ui/Command";
import { bytesColumn, numberColumn, textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Page, Section } from "../ui/Page";
import { useParameter } from "../ui/useParameter";
import { t } from "./texts";

type Row = Schema["LoadRow"];
type Ranking = keyof typeof t.rankings;

const ORDERS = ["requests", "bytes", "errors", "latency"] as const;
const RANKINGS: Ranking[] = ["keys", "addresses", "buckets", "disks"];
const POLL_MILLIS = 2000;
const SHOWN = 10;

export default function Top() {
  const [chosen, choose] = useParameter("sort");
  const sort = ORDERS.find((order) => order === chosen) ?? "requests";
  const query = useAdmin(
    "get",
    "/v1/top",
    { params: { query: { sort, limit: SHOWN } } },
    { refetchInterval: POLL_MILLIS, gcTime: 0 },
  );
  // The first ranking also shows that the list is loading, has failed or is empty.
  const shown = RANKINGS.filter((ranking) => ranking === "keys" || query.data?.[ranking].length);
  return (
    <Page title={t.title} description={t.about}>
      <Group>
        <SegmentedControl
          aria-label={t.rankBy}
          value={sort}
          onChange={choose}
          data={ORDERS.map((value) => ({ value, label: t.figures[value] }))}
        />
      </Group>
      <AsCommand command={shell("coffer admin top", `--sort=${sort}`)} />
      <Omissions omissions={query.data?.omissions ?? []} />
      {shown.map((ranking) => (
        <Section key={ranking} title={t.rankings[ranking].title}>
          <DataTable
            dense
            label={t.rankings[ranking].title}
            rows={rowsOf(query, (top) => top[ranking])}
            rowKey={(row) => row.name}
            columns={columns(ranking, sort)}
            empty={<Empty icon={Activity} title={t.empty} text={t.emptyText} />}
          />
        </Section>
      ))}
    </Page>
  );
}

/** A narrow screen has room for the figure that ranks the rows. */
function columns(ranking: Ranking, sort: (typeof ORDERS)[number]): Column<Row>[] {
  const hasAccounts = ranking === "keys" || ranking === "addresses";
  return [
    textColumn(t.rankings[ranking].name, (row) => row.name),
    ...(hasAccounts ? [textColumn<Row>(t.account, (row) => row.account, { width: 160, wideOnly: true })] : []),
    numberColumn(t.figures.requests, (row) => row.requests, { wideOnly: sort !== "requests" }),
    bytesColumn(t.figures.bytes, (row) => row.bytes, { wideOnly: sort !== "bytes" }),
    numberColumn(t.figures.errors, (row) => row.errors, { wideOnly: sort !== "errors" }),
    numberColumn(t.figures.latency, (row) => row.meanMillis, {
      wideOnly: sort !== "latency",
      format: (millis) => `${decimal(millis)}\u00a0ms`,
    }),
    ...(ranking === "disks"
      ? []
      : [textColumn<Row>(t.lastError, (row) => row.lastError, { width: 200, wideOnly: true })]),
  ];
}
