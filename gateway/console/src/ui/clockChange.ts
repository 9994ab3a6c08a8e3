import { common } from "./texts";

const MINUTE = 60_000;
const DAY = 86_400_000;

/**
 * A note for a field with a local time that a change of the clocks skips or repeats. The browser silently picks a moment for such a time.
 * @param moment the moment that is used for it
 */
export function clockChangeNote(local: string, moment = new Date(local)): string | undefined {
  const asUtc = Date.parse(`${local}Z`);
  if (Number.isNaN(asUtc) || Number.isNaN(moment.getTime())) return undefined;
  const offsetAt = (time: number) => new Date(time).getTimezoneOffset();
  const offsets = [...new Set([offsetAt(asUtc - DAY), offsetAt(asUtc + DAY)])];
  const readings = offsets.filter((offset) => offsetAt(asUtc + offset * MINUTE) === offset);
  return readings.length === 1 ? undefined : common.clockChange(moment.toISOString().slice(0, 16).replace("T", " "));
}
