const UNITS: [name: string, bytes: number][] = [
  ["B", 1],
  ...[..."KMGTPE"].flatMap((prefix, index): [string, number][] => [
    [`${prefix}B`, 1000 ** (index + 1)],
    [`${prefix}iB`, 1024 ** (index + 1)],
  ]),
];

/** The server counts in 63 bits. */
const TOO_LARGE = 2 ** 63;

/**
 * Reads a size such as "500 GiB" or "1,5 tb", and returns NaN for anything else.
 * Three decimals are refused, because "1,000" and "1.000" mean different numbers in different languages.
 * `reading.test.ts` keeps it in line with the server's reader.
 */
export function parseSize(text: string): number {
  const [, whole = "", decimals = "", name = ""] = /^(\d+)(?:[.,](\d\d?))?\s*([a-z]+)$/i.exec(text.trim()) ?? [];
  const unit = UNITS.find(([each]) => each.toLowerCase() === name.toLowerCase().replace(/i$/, "ib"))?.[1];
  if (unit === undefined || (unit === 1 && Number(decimals) > 0)) return Number.NaN;
  const size = Number((BigInt(whole + decimals.padEnd(2, "0")) * BigInt(unit)) / 100n);
  return size < TOO_LARGE ? size : Number.NaN;
}

/** The size in the largest unit from which {@link parseSize} reads it back unchanged. */
export function exactSize(size: number): string {
  const texts = UNITS.filter(([, unit]) => unit <= size).map(([name, unit]) => `${+(size / unit).toFixed(2)} ${name}`);
  return texts.findLast((text) => parseSize(text) === size) ?? `${size} B`;
}

/** Reads a whole number. Its digits may be grouped by spaces, or as they are in the given language. */
export function parseCount(text: string, locale = "en"): number {
  const digits = text.replace(/\D/g, "");
  if (!/^\d{1,18}$/.test(digits)) return Number.NaN;
  const grouped = new Intl.NumberFormat(locale, { useGrouping: true }).format(BigInt(digits));
  return text === digits || text === grouped || /^\d{1,3}(\s\d{3})+$/.test(text) ? Number(digits) : Number.NaN;
}

export const parsePercent = (text: string) => Number(/^(100|[1-9]\d?)\s*%?$/.exec(text)?.[1]);

const PER_SECOND = /\s*\/\s*s(ec)?$/i;
const MIN_BANDWIDTH = 1024;

export const parseRequestRate = (text: string, locale: string) =>
  parseCount(text.replace(PER_SECOND, ""), locale) || Number.NaN;

/** Reads "10 MB/s", "10 MiB" or "100 Mbit/s" as bytes per second. "10 Mb/s" is refused, because it may mean bits or bytes. */
export function parseBandwidth(text: string): number {
  const amount = text.replace(PER_SECOND, "").replace(/Bps$/, "B").replace(/bps$/, "bit");
  if (/[^i]b$/.test(amount)) return Number.NaN;
  const size = amount.replace(/bits?$/i, "B");
  const rate = Math.floor(parseSize(size) / (size === amount ? 1 : 8));
  return rate >= MIN_BANDWIDTH ? rate : Number.NaN;
}
