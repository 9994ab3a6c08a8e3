import { Anchor, Button, Group, Menu, Text, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { ChevronDown, Plus, Search, SearchX } from "lucide-react";
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { Rows } from "../api/queries";
import { CopyIcon } from "../ui/Command";
import { timeColumn } from "../ui/columns";
import type { Column } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { common } from "../ui/texts";
import type { useDialog } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { Name, State } from "../ui/values";
import { t } from "./texts";

export type Open = ReturnType<typeof useDialog>[1];

export function NameLink({ to, children }: { to: string; children: string }) {
  return (
    <Anchor component={Link} to={to}>
      <Name>{children}</Name>
    </Anchor>
  );
}

export function Enabled({ enabled }: { enabled: boolean }) {
  return <State tone={enabled ? "good" : "warning"}>{enabled ? t.enabled : t.disabled}</State>;
}

export function Copyable({ children }: { children: string }) {
  return (
    <Group gap={4} wrap="nowrap" my={-4}>
      <span className="wraps">{children}</span>
      <CopyIcon text={children} />
    </Group>
  );
}

export function Hint({ children }: { children: ReactNode }) {
  return (
    <Text size="sm" c="dimmed">
      {children}
    </Text>
  );
}

export function CreateButton({ onClick, children }: { onClick: () => void; children: string }) {
  return (
    <Button leftSection={<Plus />} onClick={onClick}>
      {children}
    </Button>
  );
}

export function SectionButton({ onClick, children }: { onClick: () => void; children: string }) {
  return (
    <Button size="xs" variant="default" onClick={onClick}>
      {children}
    </Button>
  );
}

/** The menu of a page. It has the same items as the row that leads to the page. */
export function ActionsMenu({ children }: { children: ReactNode }) {
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button variant="default" rightSection={<ChevronDown />}>
          {common.actions}
        </Button>
      </Menu.Target>
      <Menu.Dropdown>{children}</Menu.Dropdown>
    </Menu>
  );
}

/** The text in the `Toolbar`, once the typing has paused. */
export function useFilter(): string {
  return useDebouncedValue(useParameter("filter")[0].trim(), 200)[0];
}

/** The line above a list: its filter, further options, and the button that adds to it. */
export function Toolbar({ label, action, children }: { label: string; action: ReactNode; children?: ReactNode }) {
  const [filter, setFilter] = useParameter("filter");
  return (
    <Group gap="sm">
      <TextInput
        aria-label={label}
        placeholder={label}
        leftSection={<Search />}
        flex="1 1 140px"
        maw={280}
        value={filter}
        onChange={(event) => setFilter(event.target.value)}
      />
      {children}
      <Group ml="auto">{action}</Group>
    </Group>
  );
}

/** The rows of a list that is already loaded. */
export const known = <T,>(items: T[]): Rows<T> => ({ items, error: null, retry: () => {} });

export const nothingFound = <Empty icon={SearchX} title={t.nothingFound} />;

export const descriptionColumn: Column<{ description: string }> = {
  title: t.description,
  sortBy: (row) => row.description,
  wideOnly: true,
  cell: (row) => <span title={row.description}>{row.description}</span>,
};

export function namesColumn<T>(title: string, names: (row: T) => string[] | undefined): Column<T> {
  const sortBy = (row: T) => names(row)?.join(", ");
  return { title, wideOnly: true, sortBy, cell: (row) => <span title={sortBy(row)}>{sortBy(row) || "–"}</span> };
}

export const stateColumn: Column<{ enabled: boolean }> = {
  title: t.state,
  width: 130,
  sortBy: (row) => !row.enabled,
  cell: (row) => <Enabled enabled={row.enabled} />,
};

export const createdColumn = timeColumn<{ created: string }>(t.created, (row) => row.created);
