import { admin, answer } from "../api/admin";
import { parseRequestRate } from "../language/amounts";
import { locale } from "../language/catalogue";
import { bytes, count } from "../language/format";
import { BANDWIDTH, COUNT, reading } from "../ui/amountInputs";
import type { Notation } from "../ui/ReadingInput";
import { type Family, RATE_ROUTES } from "./family";
import { t } from "./texts";

const perSecond = (value: number) => `${count(value)}/s`;

const REQUEST_RATE: Notation<number> = {
  ...COUNT,
  read: reading((text) => parseRequestRate(text, locale)),
  write: (value) => `${value}/s`,
  explain: perSecond,
  remedy: t.errors.requestRate,
};

const requests = { notation: REQUEST_RATE, format: perSecond };
const bandwidth = { notation: BANDWIDTH, format: (value: number) => `${bytes(value)}/s` };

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
