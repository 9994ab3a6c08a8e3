import { admin, answer } from "../api/admin";
import { bytes, count } from "../language/format";
import { State } from "../ui/values";
import { exactSize, parseCount, parsePercent, parseSize } from "./amounts";
import { type Family, QUOTA_ROUTES } from "./family";
import { t } from "./texts";

const size = { parse: parseSize, write: exactSize, format: bytes, error: t.errors.size, width: 130 };
const number = { parse: parseCount, write: String, format: count, error: t.errors.count, width: 150 };

export const QUOTA: Family = {
  command: "quota",
  texts: t.quota,
  routes: QUOTA_ROUTES,
  list: (after, signal) => answer(admin.GET("/v1/quotas", { params: { query: { after } }, signal })),
  meters: [
    { name: "bytes", used: "usedBytes", option: "--bytes", ...size },
    { name: "objects", used: "usedObjects", option: "--objects", ...number },
    {
      name: "entries",
      used: "usedEntries",
      option: "--entries",
      ...number,
      // The admin API has 0 for the automatic limit.
      parse: (text) => (text === "auto" ? 0 : parseCount(text) || Number.NaN),
      write: (value) => (value ? `${value}` : "auto"),
      error: t.errors.entries,
      showsUseAlone: true,
    },
    { name: "buckets", used: "usedBuckets", option: "--buckets", ...number },
  ],
  options: [
    {
      name: "softPercent",
      option: "--soft-percent",
      parse: parsePercent,
      write: (value) => (value ? `${value}` : ""),
      error: t.errors.percent,
    },
  ],
  state: ({ state }) => {
    if (state === "FULL") return <State tone="bad">{t.full}</State>;
    return state === "WARNING" ? (
      <State tone="warning">{t.nearlyFull}</State>
    ) : (
      <State tone="good">{t.withinLimits}</State>
    );
  },
};
