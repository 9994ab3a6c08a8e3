import { exactTime, timeWithSeconds } from "../language/format";
import type { Column } from "../ui/DataTable";
import { t } from "./texts";

/** The time of a record or a request, in a form that the search and the filters read. */
export const TIME: Column<{ time: string }> = {
  title: t.time,
  sortBy: ({ time }) => Date.parse(time),
  width: 184,
  wideOnly: true,
  cell: ({ time }) => (
    <time dateTime={time} title={exactTime(time)}>
      {timeWithSeconds(time)}
    </time>
  ),
};
