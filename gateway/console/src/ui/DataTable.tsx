import { Paper, Skeleton, Table, Text, UnstyledButton, VisuallyHidden } from "@mantine/core";
import { ArrowDown, ArrowUp } from "lucide-react";
import { type ReactNode, useEffect, useRef } from "react";
import type { Rows } from "../api/queries";
import { Failure } from "./Failure";
import { common } from "./texts";
import { useFirstLine } from "./useFirstLine";
import { ALWAYS_RENDERED, useRenderedRows } from "./useRenderedRows";
import { type SortValue, useSorted } from "./useSorted";

export interface Column<T> {
  title: string;
  /** Replaces the visible title. `null` leaves it to screen readers alone. */
  header?: ReactNode;
  cell: (row: T) => ReactNode;
  /** Lets the heading sort the list by this value. */
  sortBy?: (row: T) => SortValue;
  /** Omits the column while `sortBy` gives the same value for all rows. */
  hideIfUniform?: boolean;
  /** In pixels. The columns without a width share the rest. */
  width?: number;
  alignRight?: boolean;
  /** On a narrow screen, the columns that do not fit stand below the others, and these go first. */
  wideOnly?: boolean;
}

/** The height of each column that stands below the others. */
const LOWER_LINE = 30;

interface Props<T> {
  label: string;
  rows: Rows<T>;
  columns: Column<T>[];
  rowKey: (row: T) => string;
  isSelected?: (row: T) => boolean;
  empty: ReactNode;
  /** Lower rows, for lists whose cells have one line. */
  dense?: boolean;
  /** For a list that keeps its order itself, and passes its rows sorted. */
  sorting?: Omit<ReturnType<typeof useSorted<T>>, "items">;
}

/**
 * A list in its four states: loading, empty, failed and filled. In a long list, only the rows near the viewport are
 * rendered.
 */
export function DataTable<T>({ label, rows, columns, rowKey, isSelected, empty, dense, sorting }: Props<T>) {
  const { error, retry, loadMore } = rows;
  const { items, order, toggle } = { ...useSorted(rows, columns), ...sorting };
  const body = useRef<HTMLTableSectionElement>(null);
  const shown = columns.filter(
    ({ hideIfUniform, sortBy }) => !(hideIfUniform && sortBy && new Set(items?.map(sortBy)).size < 2),
  );
  const firstLine = useFirstLine(shown) ?? shown;
  const linesBelow = shown.length - firstLine.length;
  const lineHeight = dense ? 34 : 44;
  const height = lineHeight + linesBelow * LOWER_LINE;
  const widths = firstLine.map(({ width }) => (width ? `minmax(0, ${width}px)` : "minmax(0, 1fr)"));
  const count = items?.length ?? 0;
  const [first, end] = useRenderedRows(body, count, height);
  useEffect(() => {
    if (end >= count && !error) loadMore?.();
  }, [end, count, error, loadMore]);

  const failure = error ? <Failure error={error} retry={retry} /> : null;
  if (failure && count === 0) return failure;
  if (items?.length === 0)
    return (
      <Paper withBorder className="empty-table">
        {empty}
      </Paper>
    );
  return (
    <>
      {!sorting && order && loadMore && (
        <Text size="sm" c="dimmed" role="status">
          {common.sortedInPart(count)}
        </Text>
      )}
      <Paper
        withBorder
        className="data-table"
        mod={{ stacked: linesBelow > 0 }}
        style={{ "--columns": widths.join(" "), "--first-line": `${lineHeight}px`, "--lower-line": `${LOWER_LINE}px` }}
      >
        <Table
          layout="fixed"
          verticalSpacing={0}
          highlightOnHover
          aria-label={label}
          aria-busy={!items}
          aria-rowcount={loadMore ? -1 : count + 1}
        >
          <Table.Thead>
            <Table.Tr>
              {firstLine.map((column) => (
                <Heading
                  key={column.title}
                  column={linesBelow ? { ...column, width: undefined } : column}
                  descending={order?.title === column.title ? order.descending : undefined}
                  onSort={() => toggle(column)}
                />
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody ref={body}>
            <Spacer height={first * height} />
            {items?.slice(first, end).map((row, index) => (
              <Table.Tr
                key={rowKey(row)}
                h={linesBelow ? undefined : height}
                mih={count > ALWAYS_RENDERED ? height : undefined}
                aria-rowindex={first + index + 2}
                mod={{ selected: isSelected?.(row) }}
              >
                {shown.map((column) => (
                  <Table.Td
                    key={column.title}
                    className={column.alignRight ? "numeric" : undefined}
                    data-below={firstLine.includes(column) ? undefined : column.title}
                  >
                    {column.cell(row)}
                  </Table.Td>
                ))}
              </Table.Tr>
            ))}
            {!items &&
              [60, 45, 70].map((width) => (
                <Table.Tr key={width} h={lineHeight}>
                  <Table.Td colSpan={firstLine.length}>
                    <Skeleton height={12} width={`${width}%`} />
                  </Table.Td>
                </Table.Tr>
              ))}
            <Spacer height={(count - end) * height} />
          </Table.Tbody>
        </Table>
      </Paper>
      {failure}
      {loadMore && (
        <Text size="sm" c="dimmed">
          {common.moreOnScrolling(count)}
        </Text>
      )}
    </>
  );
}

function Heading<T>({ column, descending, onSort }: { column: Column<T>; descending?: boolean; onSort: () => void }) {
  const { title, header, width, alignRight, sortBy } = column;
  const text = header === null ? <VisuallyHidden>{title}</VisuallyHidden> : (header ?? title);
  const direction = descending === undefined ? undefined : descending ? "descending" : "ascending";
  return (
    <Table.Th w={width} ta={alignRight ? "right" : undefined} aria-sort={direction}>
      {sortBy ? (
        <UnstyledButton className="sort with-icon" aria-label={common.sortBy(title)} onClick={onSort}>
          {text}
          {direction && (descending ? <ArrowDown /> : <ArrowUp />)}
        </UnstyledButton>
      ) : (
        text
      )}
    </Table.Th>
  );
}

function Spacer({ height }: { height: number }) {
  return height > 0 ? <tr className="spacer" style={{ height }} /> : null;
}
