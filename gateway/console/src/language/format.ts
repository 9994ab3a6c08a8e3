import { locale } from "./catalogue";
import { STYLES } from "./moments";

const whole = new Intl.NumberFormat(locale, { maximumFractionDigits: 0 });
const short = new Intl.NumberFormat(locale, { maximumFractionDigits: 1 });
const percentage = new Intl.NumberFormat(locale, { style: "percent", maximumFractionDigits: 0 });
const relative = new Intl.RelativeTimeFormat(locale, { numeric: "auto" });
const day = new Intl.DateTimeFormat(locale, STYLES.day);
const minute = new Intl.DateTimeFormat(locale, STYLES.minute);
const second = new Intl.DateTimeFormat(locale, STYLES.second);
const exact = new Intl.DateTimeFormat(locale, STYLES.exact);

export type Moment = string | number | Date;

export const count = (value: number) => whole.format(value);
export const decimal = (value: number) => short.format(value);
export const percent = (fraction: number) => percentage.format(fraction);
export const date = (moment: Moment) => day.format(new Date(moment));
export const shortTime = (moment: Moment) => minute.format(new Date(moment));
export const timeWithSeconds = (moment: Moment) => second.format(new Date(moment));
export const exactTime = (moment: Moment) => exact.format(new Date(moment));

/** A number with the matching form of its noun, for catalogues: "1 file", "1,024 files". */
export const plural = (value: number, one: string, other: string) => `${count(value)} ${value === 1 ? one : other}`;

const BYTE_UNITS = ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"];

export function bytes(value: number): string {
  const power = Math.min(Math.max(Math.floor(Math.log2(Math.abs(value) * 1.0001) / 10), 0), BYTE_UNITS.length - 1);
  const scaled = value / 1024 ** power;
  // A field would refuse "1,000 MiB" as ambiguous, so the digits are not grouped.
  return `${power === 0 || scaled >= 100 ? Math.round(scaled) : short.format(scaled)}\u00a0${BYTE_UNITS[power]}`;
}

const DAY = 86_400;

function inLargestUnit(seconds: number): [number, "day" | "hour" | "minute" | "second"] {
  const size = Math.abs(seconds);
  if (size >= 2 * DAY) return [Math.round(seconds / DAY), "day"];
  if (size >= 5400) return [Math.round(seconds / 3600), "hour"];
  if (size >= 60) return [Math.round(seconds / 60), "minute"];
  return [Math.round(seconds), "second"];
}

export function duration(seconds: number): string {
  const [value, unit] = inLargestUnit(seconds);
  return new Intl.NumberFormat(locale, { style: "unit", unit, unitDisplay: "long", useGrouping: false }).format(value);
}

/** "2 hours ago" or "in 7 days", and the date of anything further away. */
export function relativeTime(moment: Moment): string {
  const seconds = (new Date(moment).getTime() - Date.now()) / 1000;
  if (Math.abs(seconds) > 14 * DAY) return date(moment);
  return Math.abs(seconds) < 45 ? relative.format(0, "second") : relative.format(...inLargestUnit(seconds));
}

/** A remark of the server as a sentence. A name such as `gateway-1` at its beginning keeps its letter case. */
export const sentence = (remark: string) =>
  remark.replace(/^[a-z](?=[a-z']*[ ,]|[a-z]*: )/, (first) => first.toUpperCase()).replace(/[^.?!]$/, "$&.");
