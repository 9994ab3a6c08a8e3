import { Anchor, Badge, Checkbox, UnstyledButton } from "@mantine/core";
import { ArrowDown, ArrowUp, File, Folder } from "lucide-react";
import { Link } from "react-router";
import { bytes } from "../language/format";
import type { Column } from "../ui/DataTable";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name, Time } from "../ui/values";
import { visible } from "./names";
import type { Entry } from "./store/listing";
import { t } from "./texts";
import { ActionItems, type Actions } from "./useActions";
import type { Order } from "./useListing";
import type { Selection } from "./useSelection";

interface Options {
  prefix: string;
  selection: Selection;
  actions: Actions;
  order: Order | undefined;
  setOrder: (order: Order | "") => void;
  addressOf: (entry: Entry) => string;
}

export function columnsOf({ prefix, selection, actions, order, setOrder, addressOf }: Options): Column<Entry>[] {
  const nameOf = (entry: Entry) => visible(entry.key.slice(prefix.length)) || t.folderContent;
  const sortable = (title: string, label: string, descending: Order, ascending: Order) => ({
    title,
    header: (
      <Heading title={title} label={label} onClick={() => setOrder(order === descending ? ascending : descending)}>
        {order === descending ? <ArrowDown /> : order === ascending && <ArrowUp />}
      </Heading>
    ),
  });
  return [
    {
      title: t.selection,
      width: 40,
      header: (
        <Checkbox
          size="xs"
          aria-label={t.selectAll}
          checked={selection.all}
          indeterminate={selection.entries.length > 0 && !selection.all}
          onChange={selection.toggleAll}
        />
      ),
      cell: (entry) => (
        <Checkbox
          size="xs"
          aria-label={t.select(nameOf(entry))}
          checked={selection.has(entry)}
          onChange={({ nativeEvent }) =>
            selection.toggle(entry, nativeEvent instanceof MouseEvent && nativeEvent.shiftKey)
          }
        />
      ),
    },
    {
      title: common.name,
      header: (
        <Heading title={common.name} label={t.sortByName} onClick={() => setOrder("")}>
          {!order && <ArrowUp />}
        </Heading>
      ),
      cell: (entry) => (
        <span className="explorer-entry" data-deleted={entry.deleted || undefined}>
          {entry.folder ? <Folder className="folder" /> : <File />}
          <Anchor component={Link} to={addressOf(entry)} aria-label={nameOf(entry)}>
            <Name>{nameOf(entry)}</Name>
          </Anchor>
          {entry.deleted && (
            <Badge component="span" variant="light" color="gray" flex="none">
              {t.deleted}
            </Badge>
          )}
        </span>
      ),
    },
    {
      ...sortable(t.size, t.sortBySize, "largest", "smallest"),
      width: 92,
      alignRight: true,
      cell: (entry) => (entry.folder || entry.deleted ? "–" : bytes(entry.size)),
    },
    {
      ...sortable(t.modified, t.sortByDate, "newest", "oldest"),
      width: 136,
      wideOnly: true,
      cell: (entry) => <Time at={entry.modified} />,
    },
    menuColumn(nameOf, (entry) => <ActionItems actions={actions.for([entry])} />),
  ];
}

function Heading(props: { title: string; label: string; onClick: () => void; children: React.ReactNode }) {
  return (
    <UnstyledButton className="with-icon" fz="inherit" fw="inherit" aria-label={props.label} onClick={props.onClick}>
      {props.title}
      {props.children}
    </UnstyledButton>
  );
}
