import { Paper, Skeleton, Table, Text, VisuallyHidden } from "@mantine/core";
import { useMediaQuery } from "@mantine/hooks";
import { useWindowVirtualizer } from "@tanstack/react-virtual";
import { type ReactNode, useEffect, useRef } from "react";
import type { Rows } from "../api/queries";
import { Failure } from "./Failure";
import { common } from "./texts";

export interface Column<T> {
  title: string;
  /** Replaces the visible title. `null` leaves it to screen readers alone. */
  header?: ReactNode;
  cell: (row: T) => ReactNode;
  /** In pixels. The columns without a width share the rest. */
  width?: number;
  alignRight?: boolean;
  /** Omits the column on narrow screens. */
  wideOnly?: boolean;
}

interface Props<T> {
  label: string;
  rows: Rows<T>;
  columns: Column<T>[];
  rowKey: (row: T) => string;
  isSelected?: (row: T) => boolean;
  empty: ReactNode;
}

const ROW_HEIGHT = 44;
const ALWAYS_RENDERED = 100;

/**
 * A list in its four states: loading, empty, failed and filled. In a long list, only the rows near the viewport are
 * rendered.
 */
export function DataTable<T>({ label, rows, columns, rowKey, isSelected, empty }: Props<T>) {
  const { items, error, retry, loadMore } = rows;
  const body = useRef<HTMLTableSectionElement>(null);
  const narrow = useMediaQuery("(max-width: 62em)", false, { getInitialValueInEffect: false });
  const shown = columns.filter((column) => !(narrow && column.wideOnly));
  const count = items?.length ?? 0;
  const virtual = count > ALWAYS_RENDERED;
  const visible = useWindowVirtualizer({
    count,
    enabled: virtual,
    estimateSize: () => ROW_HEIGHT,
    overscan: 20,
    // By default it scrolls to the present position when it starts, which would cancel a scroll that the user has begun.
    scrollToFn: () => {},
    scrollMargin: (body.current?.getBoundingClientRect().top ?? 0) + window.scrollY,
  }).getVirtualItems();
  const first = virtual ? (visible[0]?.index ?? 0) : 0;
  const end = virtual ? first + visible.length : count;
  useEffect(() => {
    if (end >= count && !error) loadMore?.();
  }, [end, count, error, loadMore]);

  const failure = error ? <Failure error={error} retry={retry} /> : null;
  if (failure && count === 0) return failure;
  if (items?.length === 0) return <Paper withBorder>{empty}</Paper>;
  return (
    <>
      <Paper withBorder className="data-table">
        <Table
          layout="fixed"
          highlightOnHover
          aria-label={label}
          aria-busy={!items}
          aria-rowcount={loadMore ? -1 : count + 1}
        >
          <Table.Thead>
            <Table.Tr>
              {shown.map(({ title, header, width, alignRight }) => (
                <Table.Th key={title} w={width} ta={alignRight ? "right" : undefined}>
                  {header === null ? <VisuallyHidden>{title}</VisuallyHidden> : (header ?? title)}
                </Table.Th>
              ))}
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody ref={body}>
            <Spacer rows={first} />
            {items?.slice(first, end).map((row, index) => (
              <Table.Tr
                key={rowKey(row)}
                h={ROW_HEIGHT}
                aria-rowindex={first + index + 2}
                mod={{ selected: isSelected?.(row) }}
              >
                {shown.map(({ title, cell, alignRight }) => (
                  <Table.Td key={title} className={alignRight ? "numeric" : undefined}>
                    {cell(row)}
                  </Table.Td>
                ))}
              </Table.Tr>
            ))}
            {!items &&
              [60, 45, 70].map((width) => (
                <Table.Tr key={width} h={ROW_HEIGHT}>
                  <Table.Td colSpan={shown.length}>
                    <Skeleton height={12} width={`${width}%`} />
                  </Table.Td>
                </Table.Tr>
              ))}
            <Spacer rows={count - end} />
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

function Spacer({ rows }: { rows: number }) {
  return rows > 0 ? <tr style={{ height: rows * ROW_HEIGHT }} /> : null;
}
