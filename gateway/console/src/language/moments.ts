const MINUTE = 60_000;
const ISO =
  /^(?<year>\d{4})-(?<month>\d\d?)-(?<day>\d\d?)(?:[t ](?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d(?:\.\d+)?))? ?(?<timeZoneName>\S+)?)?$/;
const RELATIVE_UNITS = { day: 1440 * MINUTE, week: 10_080 * MINUTE, hour: 60 * MINUTE, minute: MINUTE, second: 1000 };

/** The forms in which the console shows a moment. */
export const STYLES = {
  day: { dateStyle: "medium" },
  minute: { dateStyle: "medium", timeStyle: "short" },
  second: { dateStyle: "medium", timeStyle: "medium" },
  exact: { dateStyle: "medium", timeStyle: "long" },
} satisfies Record<string, Intl.DateTimeFormatOptions>;

const PATTERNS: Parts = { year: "\\d{4}", month: "\\d\\d?|[^\\d\\s]+", timeZoneName: "\\S+" };

type Parts = Partial<Record<string, string>>;

const plain = (text: string) => text.trim().replace(/\s+/g, " ").toLowerCase();

const partOf = (format: Intl.DateTimeFormat, moment: Date, type: string) =>
  plain(format.formatToParts(moment).find((part) => part.type === type)?.value ?? "");

/** The parts of a text that has the form of a format, with the month as a number. */
function partsIn(text: string, format: Intl.DateTimeFormat): Parts | undefined {
  const pattern = format
    .formatToParts(0)
    .map(({ type, value }) =>
      type === "literal"
        ? plain(value).replace(/[^\p{L}]/gu, (sign) => (sign === " " || sign === "," ? `${sign}?` : `\\${sign}`))
        : `(?<${type}>${PATTERNS[type] ?? "\\d\\d?"})`,
    );
  const parts = new RegExp(`^${pattern.join(" ?")}$`).exec(text)?.groups;
  const months = Array.from({ length: 12 }, (_, month) => partOf(format, new Date(2001, month, 15), "month"));
  return parts && { ...parts, month: String(months.indexOf(parts.month ?? "") + 1 || parts.month) };
}

function momentOf(parts: Parts, locale: string): number {
  const { year = "", month, day, hour = 0, minute = 0, second = 0, timeZoneName: zone } = parts;
  const two = (value: unknown) => String(value).replace(/^\d(?!\d)/, "0$&");
  const local = `${year}-${two(month)}-${two(day)}T${two(hour)}:${two(minute)}:${two(second)}`;
  const asUtc = new Date(`${local}Z`);
  // Browsers turn the 30th of February into a day of March.
  if (asUtc.toJSON()?.slice(0, 19) !== local.slice(0, 19)) return Number.NaN;
  if (!zone) return Date.parse(local);
  const offset = /^(?:z|utc|gmt|(?:utc|gmt)?([+-])(\d\d?):?(\d\d)?)$/.exec(zone);
  if (offset)
    return +asUtc - (offset[1] === "-" ? -MINUTE : MINUTE) * (60 * Number(offset[2] ?? 0) + Number(offset[3] ?? 0));
  // Any other name must be one of the browser's own zone. It tells the two readings of a repeated hour apart.
  const format = new Intl.DateTimeFormat(locale, STYLES.exact);
  const readings = [0, 30, 60].map((minutes) => new Date(Date.parse(local) + minutes * MINUTE));
  const fits = (each: Date) =>
    +each - each.getTimezoneOffset() * MINUTE === +asUtc && partOf(format, each, "timeZoneName") === zone;
  return Number(readings.find(fits));
}

function distanceOf(text: string, locale: string): number | undefined {
  const digits = /\d+/.exec(text)?.[0];
  const amounts = digits ? [-digits, +digits] : [0, -1, 1, -2, 2];
  for (const format of (["auto", "always"] as const).map((numeric) => new Intl.RelativeTimeFormat(locale, { numeric })))
    for (const [unit, millis] of Object.entries(RELATIVE_UNITS)) {
      const amount = amounts.find((each) => plain(format.format(each, unit as "day")) === text);
      if (amount !== undefined) return amount * millis;
    }
  return undefined;
}

/**
 * Reads a moment in ISO 8601, or in any form in which the console shows one, such as "2 hours ago". Without a zone it is in the browser's.
 * It returns the milliseconds since 1970, and NaN for any other text.
 */
export function parseMoment(typed: string, locale: string, now = Date.now()): number {
  const text = plain(typed);
  const shown = Object.values(STYLES).map((style) => partsIn(text, new Intl.DateTimeFormat(locale, style)));
  const readings = [ISO.exec(text)?.groups, ...shown].map((parts) => (parts ? momentOf(parts, locale) : Number.NaN));
  return readings.find(Number.isFinite) ?? now + (distanceOf(text, locale) ?? Number.NaN);
}

/** A moment by the browser's clock, in ISO 8601 without a zone: "2027-01-09T15:04:05". */
export function localText(moment: Date): string {
  return new Date(+moment - moment.getTimezoneOffset() * MINUTE).toJSON()?.slice(0, 19) ?? "";
}
