import { Menu } from "@mantine/core";
import { ChartPie, type LucideIcon, Timer } from "lucide-react";
import { usePages } from "../api/queries";
import { accountPage, bucketLimitsPage, pageOf, tenantPage } from "../people/entity";
import { CreateButton } from "../people/parts";
import { textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Fill } from "../ui/Fill";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { AddLimits, useLevels } from "./AddLimits";
import { LoadAndEditLimits, RemoveLimits } from "./dialogs";
import { type Family, holderOf, type Limits, useMayChange } from "./family";
import { LimitCards } from "./LimitCards";
import { QUOTA } from "./quota";
import { RATE_LIMIT } from "./rate";
import { t } from "./texts";

export const RateLimits = () => <List family={RATE_LIMIT} icon={Timer} />;

/** A bucket's limits also have a page here, because an operator's role does not open the buckets of other accounts. */
export function Quotas() {
  const [bucket] = useParameter("bucket");
  if (!bucket) return <List family={QUOTA} icon={ChartPie} />;
  return (
    <Page title={bucket} parent={{ title: t.quota.many, to: "/quotas" }}>
      <LimitCards kind="bucket" name={bucket} />
    </Page>
  );
}

function holderPage(row: Limits) {
  const { kind, name, account = "" } = holderOf(row);
  if (kind === "user") return pageOf({ kind, account, name });
  return (kind === "bucket" ? bucketLimitsPage : kind === "tenant" ? tenantPage : accountPage)(name);
}

/** The limit of which the largest share is used. The automatic one on entries counts only when it is half used. */
function nearest({ meters }: Family, limits: Limits) {
  const set = meters.flatMap(({ name, used, format }) => {
    const { [name]: limit = null, [used]: use = null } = limits;
    const share = limit ? (use ?? 0) / limit : 1;
    if (limit === null || (name === "entries" && limits.automaticEntries && share < 0.5)) return [];
    const text = `${t.fields[name]}: ${use === null ? format(limit) : t.usedOf(format(use), format(limit))}`;
    return { share, text, bar: use !== null && <Fill label={text} used={use} limit={limit} /> };
  });
  return set.sort((a, b) => b.share - a.share)[0];
}

function List({ family, icon }: { family: Family; icon: LucideIcon }) {
  const { texts, state } = family;
  const [dialog, open] = useDialog();
  const mayChange = useMayChange();
  const mayAdd = useLevels(family).length > 0;
  const begin = () => open((close) => <AddLimits family={family} onClose={close} />);
  useRequestedAction("add", () => mayAdd && begin());
  const add = mayAdd && <CreateButton onClick={begin}>{texts.add}</CreateButton>;
  const subjectOf = (row: Limits) => ({ family, holder: holderOf(row) });
  const menu = menuColumn<Limits>(
    (row) => row.name,
    (row) => (
      <>
        <Menu.Item onClick={() => open((close) => <LoadAndEditLimits {...subjectOf(row)} onClose={close} />)}>
          {texts.edit}
        </Menu.Item>
        <Menu.Item color="red" onClick={() => open((close) => <RemoveLimits {...subjectOf(row)} onClose={close} />)}>
          {texts.remove}
        </Menu.Item>
      </>
    ),
  );
  const sortBy = (row: Limits) => nearest(family, row)?.share;
  const columns: Column<Limits>[] = [
    textColumn(common.name, (row) => row.name, { to: holderPage }),
    textColumn(t.kind, (row) => t.kinds[holderOf(row).kind], { width: 96, wideOnly: true }),
    textColumn(t.nearest, (row) => nearest(family, row)?.text, { wideOnly: true }),
    { title: t.used, width: 140, sortBy, cell: (row) => nearest(family, row)?.bar },
    ...(state ? [{ title: t.state, width: 170, wideOnly: true, sortBy, cell: state }] : []),
    ...(add ? [{ ...menu, cell: (row: Limits) => mayChange(subjectOf(row), row) && menu.cell(row) }] : []),
  ];
  return (
    <Page title={texts.many} description={add ? undefined : texts.whereToSet} actions={add}>
      <DataTable
        label={texts.many}
        rows={usePages([family.command], family.list)}
        rowKey={({ kind, name }) => `${kind} ${name}`}
        columns={columns}
        empty={
          <Empty icon={icon} title={texts.empty} text={texts.purpose}>
            {add}
          </Empty>
        }
      />
      {dialog}
    </Page>
  );
}
