const UNITS: [unit: string, short: string, seconds: number, ...others: string[]][] = [
  ["week", "w", 604_800],
  ["day", "d", 86_400],
  ["hour", "h", 3600, "hr", "hrs"],
  ["minute", "min", 60, "m", "mins"],
  ["second", "s", 1, "sec", "secs"],
  ["millisecond", "ms", 0.001],
];

/** The names of a unit in a language, in the singular and the plural. */
function namesOf(unit: string, locale: string): string[] {
  return (["long", "short"] as const).flatMap((unitDisplay) => {
    const format = new Intl.NumberFormat(locale, { style: "unit", unit, unitDisplay });
    return [1, 2].map((amount) =>
      format
        .format(amount)
        .replace(/[\d\s.]/g, "")
        .toLowerCase(),
    );
  });
}

/**
 * Reads a duration such as "30s", "1,5 hours" or "1 h 30 min" as seconds, in English or in the given language.
 * It returns NaN for anything else, such as a number without a unit, or months, which have no fixed length.
 */
export function parseDuration(text: string, locale: string): number {
  const part = /\s*(\d+(?:[.,]\d\d?)?)\s*(\p{L}+)\.?\s*/gu;
  if (text.replace(part, "") !== "" || /\d\s*M\b/.test(text)) return Number.NaN;
  const seconds = [...text.matchAll(part)].map(([, amount = "", name = ""]) => {
    const found = UNITS.find(([unit, short, , ...others]) =>
      [short, ...others, unit, `${unit}s`, ...namesOf(unit, locale)].includes(name.toLowerCase()),
    );
    return Number(amount.replace(",", ".")) * (found?.[2] ?? Number.NaN);
  });
  return seconds.length ? Math.round(seconds.reduce((sum, each) => sum + each) * 1000) / 1000 : Number.NaN;
}

function inWholeUnits(seconds: number): [amount: number, unit: string, short: string] {
  const millis = Math.round(seconds * 1000);
  const [unit = "second", short = "s", size = 1] =
    UNITS.slice(1).find(([, , each]) => millis > 0 && millis % (each * 1000) === 0) ?? [];
  return [millis / (size * 1000), unit, short];
}

/** A duration without rounding, as the admin API and the commands read it: "90min". */
export function durationArgument(seconds: number): string {
  const [amount, , short] = inWholeUnits(seconds);
  return `${amount}${short}`;
}

/** A duration without rounding, in words that {@link parseDuration} reads back: "90 minutes". */
export function durationInWords(seconds: number, locale: string): string {
  const [amount, unit] = inWholeUnits(seconds);
  return new Intl.NumberFormat(locale, { style: "unit", unit, unitDisplay: "long", useGrouping: false }).format(amount);
}
