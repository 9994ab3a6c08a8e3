import { ActionIcon } from "@mantine/core";
import { CalendarDays } from "lucide-react";
import { useRef } from "react";
import { locale } from "../language/catalogue";
import { parseDuration } from "../language/durations";
import { date, exactTime, relativeTime } from "../language/format";
import { localText, parseMoment } from "../language/moments";
import { clockChangeNote } from "./clockChange";
import { TextReadingInput } from "./nameInputs";
import type { FieldProps, Notation } from "./ReadingInput";
import { common } from "./texts";
import { useParameter } from "./useParameter";

/** The server's moments have microseconds, which a `Date` would lose. */
const EXACT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{4,9}Z$/;

const isDayOrMoment = (text: string) => /^\d{4}-/.test(text) && !Number.isNaN(Date.parse(text));

const MOMENT: Notation<string> = {
  kind: "moment",
  read: (text) => {
    const moment = new Date(parseMoment(text, locale)).toJSON() ?? undefined;
    return moment && EXACT.test(text.trim()) ? text.trim() : moment;
  },
  write: (moment) => {
    if (isDayOrMoment(moment)) return localText(new Date(moment)).replace("T", " ").replace(/:00$/, "");
    // An address may have a period such as "1h" in the place of a moment.
    const seconds = parseDuration(moment, locale);
    return seconds ? relativeTime(Date.now() - seconds * 1000) : moment;
  },
  explain: (moment, text) =>
    isDayOrMoment(moment)
      ? (clockChangeNote(text.trim().replace(" ", "T"), new Date(moment)) ?? exactTime(moment))
      : "",
  remedy: common.notMoment,
};

/** The end of a period. A day without a time is a part of that period. */
const END: Notation<string> = {
  ...MOMENT,
  read: (text) => {
    const moment = MOMENT.read(text);
    const local = localText(new Date(moment ?? ""));
    return !text.includes(":") && local.endsWith("T00:00:00")
      ? MOMENT.read(local.replace("T00:00:00", "T23:59:59"))
      : moment;
  },
};

const DAY: Notation<string> = {
  kind: "day",
  read: (text) =>
    text.includes(":") ? undefined : localText(new Date(parseMoment(text, locale))).slice(0, 10) || undefined,
  write: String,
  explain: (day) => (isDayOrMoment(day) ? date(`${day}T12:00`) : ""),
  remedy: common.notDay,
};

/** A button that opens the browser's calendar. */
function Calendar({ type, value, onPick }: { type: string; value: string; onPick: (text: string) => void }) {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <input
        ref={picker}
        className="calendar"
        aria-hidden
        tabIndex={-1}
        form="none"
        type={type}
        value={value}
        onChange={({ target }) => onPick(target.value)}
      />
      <ActionIcon
        variant="subtle"
        color="gray"
        aria-label={common.calendar}
        onClick={() => picker.current?.showPicker()}
      >
        <CalendarDays />
      </ActionIcon>
    </>
  );
}

/** A moment, which is entered in the browser's zone unless it names another. The value is in ISO 8601 and UTC. */
export function MomentInput({ isEnd, ...props }: FieldProps<string> & { isEnd?: boolean }) {
  const local = localText(new Date(props.value)).slice(0, 16);
  const calendar = (
    <Calendar type="datetime-local" value={local} onPick={(text) => props.onChange(MOMENT.read(text) ?? "")} />
  );
  return (
    <TextReadingInput
      placeholder={common.momentForm}
      rightSection={calendar}
      {...props}
      notation={isEnd ? END : MOMENT}
    />
  );
}

/** A moment that is kept in the page's address. */
export function MomentParameter({ name, ...rest }: { name: string; label: string; isEnd?: boolean }) {
  const [moment, setMoment] = useParameter(name);
  return <MomentInput {...rest} value={moment} onChange={setMoment} />;
}

/** A day of the calendar, whose value is such as "2027-01-31". The form says in which zone it counts. */
export function DayInput(props: FieldProps<string>) {
  const calendar = <Calendar type="date" value={props.value} onPick={props.onChange} />;
  return <TextReadingInput placeholder={common.dayForm} rightSection={calendar} {...props} notation={DAY} />;
}
