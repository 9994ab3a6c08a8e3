import { useMediaQuery, useWindowEvent } from "@mantine/hooks";
import { useState } from "react";
import type { Column } from "./DataTable";

/** The least width of a column that has none of its own. */
const FLEXIBLE = 150;

/** A column with a checkbox or a menu is no wider. */
const CONTROL = 60;

/** The menu, if it is shown, and the margins of a page. */
const marginsAt = (width: number) => (width < 768 ? 32 : 288);

/** The columns that fit side by side on a narrow screen; undefined on a wide one, where all do. */
export function useFirstLine<T>(columns: Column<T>[]): Column<T>[] | undefined {
  const narrow = useMediaQuery("(max-width: 62em)", false, { getInitialValueInEffect: false });
  const [screen, setScreen] = useState(window.innerWidth);
  useWindowEvent("resize", () => setScreen(window.innerWidth));
  if (!narrow) return undefined;
  const name = columns.find(({ width, wideOnly }) => !width && !wideOnly) ?? columns[0];
  const rank = (column: Column<T>) =>
    column === name || (column.width ?? FLEXIBLE) <= CONTROL ? 0 : column.wideOnly ? 2 : 1;
  let room = screen - marginsAt(screen);
  const fitting = columns
    .toSorted((one, other) => rank(one) - rank(other))
    .filter((column) => {
      const width = column.width ?? FLEXIBLE;
      if (rank(column) > 0 && width > room) return false;
      room -= width;
      return true;
    });
  return columns.filter((column) => fitting.includes(column));
}
