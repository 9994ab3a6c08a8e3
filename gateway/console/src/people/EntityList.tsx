import type { LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import { type Page, usePages } from "../api/queries";
import { useSession } from "../session/useSession";
import { textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { DeleteItem } from "./dialogs";
import { KINDS, type Kind, pageOf, useAccount } from "./entity";
import { PeopleTab } from "./PeopleTab";
import { CreateButton, descriptionColumn, nothingFound, type Open, Toolbar, useFilter } from "./parts";
import { t } from "./texts";

interface Row {
  name: string;
  description: string;
  /** Set in a list across accounts. */
  account?: string;
}

interface Props<T> {
  kind: Kind;
  icon: LucideIcon;
  fetchPage: (query: { prefix: string; after?: string; limit: number }) => Promise<Page<T>>;
  /** Distinguishes the lists of one kind and account. */
  variant?: string;
  /** The columns after the name and the description. */
  columns: Column<T>[];
  creation: (close: () => void) => ReactNode;
  /** The menu's items above "Delete". */
  items?: (row: T, open: Open) => ReactNode;
  readOnly?: boolean;
  /** Further options beside the filter. */
  children?: ReactNode;
}

/** The tab with an account's users, groups, roles or policies. The server filters and pages it. */
export function EntityList<T extends Row>(props: Props<T>) {
  const { kind, icon, fetchPage, variant, columns, creation, items, readOnly, children } = props;
  const { may } = useSession();
  const account = useAccount();
  const prefix = useFilter();
  const [dialog, open] = useDialog();
  const rows = usePages([kind, account, variant, prefix], (after) => fetchPage({ prefix, after, limit: 200 }));
  useRequestedAction("create", () => create && open(creation));
  const entityOf = (row: T) => ({ kind, account: row.account ?? account, name: row.name });
  const create = may(`Create${KINDS[kind].noun}`) && (
    <CreateButton onClick={() => open(creation)}>{t[kind].create}</CreateButton>
  );
  const menu = menuColumn<T>(
    (row) => row.name,
    (row) => (
      <>
        {items?.(row, open)}
        <DeleteItem entity={entityOf(row)} open={open} />
      </>
    ),
  );
  return (
    <PeopleTab>
      <Toolbar label={t.beginsWith} action={create}>
        {children}
      </Toolbar>
      <DataTable<T>
        label={t[kind].many}
        rows={rows}
        rowKey={(row) => pageOf(entityOf(row))}
        empty={
          prefix ? (
            nothingFound
          ) : (
            <Empty icon={icon} title={t[kind].none} text={t[kind].purpose}>
              {create}
            </Empty>
          )
        }
        columns={[
          textColumn(common.name, (row) => row.name, { to: (row) => pageOf(entityOf(row)) }),
          ...(rows.items?.some((row) => row.description) ? [descriptionColumn] : []),
          ...columns,
          ...(!readOnly && may(`Delete${KINDS[kind].noun}`) ? [menu] : []),
        ]}
      />
      {dialog}
    </PeopleTab>
  );
}
