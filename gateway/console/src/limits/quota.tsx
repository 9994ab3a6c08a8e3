import { admin, answer, type Schema } from "../api/admin";
import { parsePercent } from "../language/amounts";
import { bytes, count, percent } from "../language/format";
import { COUNT, reading, SIZE } from "../ui/amountInputs";
import { bytesColumn } from "../ui/columns";
import type { Column } from "../ui/DataTable";
import { Fill, NEARLY_FULL } from "../ui/Fill";
import type { Notation } from "../ui/ReadingInput";
import { State } from "../ui/values";
import { type Family, QUOTA_ROUTES } from "./family";
import { t } from "./texts";

const size = { notation: SIZE, format: bytes };
const number = { notation: COUNT, format: count };

/** The admin API has 0 for the automatic limit. */
const ENTRIES: Notation<number> = {
  ...COUNT,
  read: (text) => (text.trim().toLowerCase() === "auto" ? 0 : COUNT.read(text) || undefined),
  write: (value) => (value ? `${value}` : "auto"),
  explain: (value) => (value ? count(value) : ""),
  remedy: t.errors.entries,
};

const PERCENT: Notation<number> = {
  kind: "percent",
  read: reading(parsePercent),
  write: (value) => (value ? `${value}` : ""),
  explain: (value) => percent(value / 100),
  remedy: t.errors.percent,
};

export const QUOTA: Family = {
  command: "quota",
  texts: t.quota,
  routes: QUOTA_ROUTES,
  list: (after, signal) => answer(admin.GET("/v1/quotas", { params: { query: { after } }, signal })),
  meters: [
    { name: "bytes", used: "usedBytes", option: "--bytes", ...size },
    { name: "objects", used: "usedObjects", option: "--objects", ...number },
    { name: "entries", used: "usedEntries", option: "--entries", notation: ENTRIES, format: count },
    { name: "buckets", used: "usedBuckets", option: "--buckets", ...number },
  ],
  options: [{ name: "softPercent", option: "--soft-percent", notation: PERCENT }],
  state: (limits) => {
    const { state } = limits;
    const near = QUOTA.meters.some(({ name, used }) => (limits[used] ?? 0) >= NEARLY_FULL * (limits[name] || Infinity));
    if (state === "FULL") return <State tone="bad">{t.full}</State>;
    return state === "WARNING" || near ? (
      <State tone="warning">{t.nearlyFull}</State>
    ) : (
      <State tone="neutral">{t.withinLimits}</State>
    );
  },
};

type Holding = Pick<Schema["ListedAccount"], "storedBytes" | "quotaBytes" | "quotaState">;

/** The bar is that of the size, so the state replaces it if another limit is reached, or if the size has none. */
function fill({ storedBytes: used = 0, quotaBytes: limit, quotaState: state }: Holding) {
  if (limit === undefined || (state === "FULL" && used < limit)) return state && QUOTA.state?.({ state });
  return <Fill label={t.usedOf(bytes(used), bytes(limit))} used={used} limit={limit} />;
}

const share = (row: Holding) =>
  row.quotaState === "FULL" ? 1 : row.quotaBytes && (row.storedBytes ?? 0) / row.quotaBytes;

/** The size and the quota in a list of tenants or accounts. */
export function holdingColumns(rows: Holding[] = []): Column<Holding>[] {
  const size = bytesColumn<Holding>(t.fields.bytes, (row) => row.storedBytes, { width: 100 });
  if (!rows.some((row) => row.quotaState || row.quotaBytes !== undefined)) return [size];
  return [
    size,
    bytesColumn(t.quota.one, (row) => row.quotaBytes, { wideOnly: true }),
    { title: t.used, width: 170, wideOnly: true, cell: fill, sortBy: share },
  ];
}
