import { locale } from "../language/catalogue";

/** A moment has more digits than a `Date`, so it always travels as the server's text. This is for comparisons. */
export function micros(moment: string): number {
  return Date.parse(moment) * 1000 + Number((/\.\d{3}(\d{1,3})/.exec(moment)?.[1] ?? "").padEnd(3, "0"));
}

export const isMoment = (text: string) => /^\d{4}-.*T/.test(text) && !Number.isNaN(Date.parse(text));

export const UNITS = { day: 86_400, hour: 3600, minute: 60, second: 1 };

export type Unit = keyof typeof UNITS;

/** A length in the largest unit that needs no rounding. */
export function inWholeUnits(seconds: number): [number, Unit] {
  const unit = (["day", "hour", "minute"] as const).find((each) => seconds % UNITS[each] === 0) ?? "second";
  return [seconds / UNITS[unit], unit];
}

export function exactLength(seconds: number): string {
  const [amount, unit] = inWholeUnits(seconds);
  return new Intl.NumberFormat(locale, { style: "unit", unit, unitDisplay: "long" }).format(amount);
}

/** A length as the admin API reads it. */
export function lengthArgument(seconds: number): string {
  const [amount, unit] = inWholeUnits(seconds);
  return seconds ? `${amount}${unit[0]}` : "off";
}

/** The usual lengths of a new bucket's window, as options of a select. */
export const windowChoices = (longestSeconds: number) =>
  [3, 7, 14, 30, 60, 90]
    .map((days) => days * UNITS.day)
    .filter((seconds) => seconds <= longestSeconds)
    .map((seconds) => ({ seconds, value: lengthArgument(seconds), label: exactLength(seconds) }));
