import { NativeSelect } from "@mantine/core";
import { useState } from "react";
import { DayInput } from "../ui/timeInputs";
import { useParameter } from "../ui/useParameter";
import { addMonths, isMonth, monthOptions, thisMonth } from "./months";
import { t } from "./texts";

const HOUR = 3_600_000;
export const DAY = 24 * HOUR;

/** Whole hours in ISO 8601. The end is excluded. */
export type Period = { from: string; to: string };

const RECENT = [
  { value: "24h", label: t.lastDay, length: 24, unit: HOUR },
  ...[7, 30, 365].map((days) => ({ value: `${days}d`, label: t.lastDays(days), length: days, unit: DAY })),
];

/** In the address, this joins the first and the last day of a period. */
const THROUGH = "..";

const iso = (millis: number) => new Date(millis).toISOString().replace(".000", "");
const dayOf = (millis: number) => iso(millis).slice(0, 10);

function bounds(choice: string, now: number): [from: number, to: number] {
  const recent = RECENT.find(({ value }) => value === choice);
  if (recent) {
    const end = (Math.floor(now / recent.unit) + 1) * recent.unit;
    return [end - recent.length * recent.unit, end];
  }
  if (isMonth(choice)) return [Date.parse(choice), Date.parse(addMonths(choice, 1))];
  const [first = "", last = ""] = choice.split(THROUGH);
  return [Date.parse(first), Date.parse(last) + DAY];
}

/** The period in the page's address, which is undefined while its days are incomplete, and the fields that change it. */
export function usePeriod() {
  const [given, choose] = useParameter("period");
  const [now] = useState(Date.now);
  const choice = given || thisMonth();
  const [from, to] = bounds(choice, now);
  const period: Period | undefined = from < to ? { from: iso(from), to: iso(to) } : undefined;
  const [first = "", last] = choice.split(THROUGH);
  const sameDays = period ? dayOf(from) + THROUGH + dayOf(to - 1) : THROUGH;
  const fields = (
    <>
      <NativeSelect
        aria-label={t.period}
        value={last === undefined ? choice : THROUGH}
        data={[
          ...RECENT.map(({ value, label }) => ({ value, label })),
          ...monthOptions(choice),
          { value: THROUGH, label: t.otherDays },
        ]}
        onChange={({ target }) => choose(target.value === THROUGH ? sameDays : target.value)}
      />
      {last !== undefined && (
        <>
          <DayInput aria-label={t.firstDay} value={first} onChange={(day) => choose(day + THROUGH + last)} />
          <DayInput aria-label={t.lastDayOfPeriod} value={last} onChange={(day) => choose(first + THROUGH + day)} />
        </>
      )}
    </>
  );
  return { period, fields };
}

/** A period as a part of a file's name. */
export const daysOf = ({ from, to }: Period) => `${from.slice(0, 10)}-${dayOf(Date.parse(to) - 1)}`;
