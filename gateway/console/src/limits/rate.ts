import { admin, answer } from "../api/admin";
import { exactSize, parseBandwidth, parseRequestRate } from "../language/amounts";
import { bytes, count } from "../language/format";
import { type Family, RATE_ROUTES } from "./family";
import { t } from "./texts";

const requests = {
  parse: parseRequestRate,
  write: (value: number) => `${value}/s`,
  format: (value: number) => `${count(value)}/s`,
  error: t.errors.requestRate,
};

const bandwidth = {
  parse: parseBandwidth,
  write: (value: number) => `${exactSize(value)}/s`,
  format: (value: number) => `${bytes(value)}/s`,
  error: t.errors.bandwidth,
};

export const RATE_LIMIT: Family = {
  command: "rate-limit",
  texts: t.rate,
  routes: RATE_ROUTES,
  list: (after, signal) => answer(admin.GET("/v1/rate-limits", { params: { query: { after } }, signal })),
  meters: [
    { name: "reads", used: "usedReads", option: "--reads", ...requests },
    { name: "writes", used: "usedWrites", option: "--writes", ...requests },
    { name: "lists", used: "usedLists", option: "--lists", ...requests },
    { name: "bytesIn", used: "usedBytesIn", option: "--bytes-in", ...bandwidth },
    { name: "bytesOut", used: "usedBytesOut", option: "--bytes-out", ...bandwidth },
  ],
  options: [],
  refreshMillis: 5000,
};
