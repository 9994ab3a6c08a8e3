import { bytes } from "../language/format";
import type { Column } from "../ui/DataTable";
import { common } from "../ui/texts";
import { t } from "./texts";

export const keptColumn: Column<{ keptBytes: number | null }> = {
  title: common.kept,
  width: 140,
  alignRight: true,
  wideOnly: true,
  cell: ({ keptBytes }) => (keptBytes ? bytes(keptBytes) : "–"),
};

/** Adds the data that recovery windows keep behind the column of the size, if any row has some. */
export function withKept<T extends { keptBytes: number | null }>(columns: Column<T>[], rows: T[] | undefined) {
  if (!rows?.some((row) => row.keptBytes)) return columns;

  const size = columns.findIndex((column) => column.title === t.size);
  return columns.toSpliced(size + 1, 0, keptColumn);
}
