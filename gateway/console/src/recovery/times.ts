import { locale } from "../language/catalogue";
import { durationArgument, durationInWords } from "../language/durations";
import type { RecoveryWindow } from "./queries";

/** A moment has more digits than a `Date`, so it always travels as the server's text. This is for comparisons. */
export function micros(moment: string): number {
  return Date.parse(moment) * 1000 + Number((/\.\d{3}(\d{1,3})/.exec(moment)?.[1] ?? "").padEnd(3, "0"));
}

export const isMoment = (text: string) => /^\d{4}-.*T/.test(text) && !Number.isNaN(Date.parse(text));

export const UNITS = { day: 86_400, hour: 3600, minute: 60 };

export const exactLength = (seconds: number) => durationInWords(seconds, locale);

/** A length as the admin API reads it. */
export const lengthArgument = (seconds: number) => (seconds ? durationArgument(seconds) : "off");

/** The time that a person gets to use the earliest moment, before the window has moved past it. */
const LEEWAY_SECONDS = 10 * UNITS.minute;

/** The earliest moment that the page offers. It is a whole second, so that it can be typed as it is shown. */
export function earliestOffered({ earliest, latest, lengthSeconds }: RecoveryWindow): string {
  const lasting = micros(latest) / 1e6 - lengthSeconds + Math.min(LEEWAY_SECONDS, lengthSeconds / 10);
  return new Date(Math.ceil(Math.max(micros(earliest) / 1e6, lasting)) * 1000).toISOString();
}

/** The usual lengths of a new bucket's window, as options of a select. */
export const windowChoices = (longestSeconds: number) =>
  [3, 7, 14, 30, 60, 90]
    .map((days) => days * UNITS.day)
    .filter((seconds) => seconds <= longestSeconds)
    .map((seconds) => ({ seconds, value: lengthArgument(seconds), label: exactLength(seconds) }));
