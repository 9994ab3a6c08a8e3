import { Menu } from "@mantine/core";
import { ChartPie } from "lucide-react";
import { admin, answer } from "../api/admin";
import { usePages } from "../api/queries";
import { accountPage, tenantPage } from "../people/entity";
import { NameLink } from "../people/parts";
import { useSession } from "../session/useSession";
import { type Column, DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name } from "../ui/values";
import { EditQuota, RemoveQuota } from "./dialogs";
import { QuotaState } from "./QuotaCard";
import { type Holder, LIMITS, type Quota } from "./quota";
import { t } from "./texts";

const holderOf = ({ kind, name }: Quota) => ({ kind, name }) as Holder;

/** A bucket has no link, because an operator's role does not open the buckets of other accounts. */
function HolderName({ kind, name }: Holder) {
  if (kind === "bucket") return <Name>{name}</Name>;
  return <NameLink to={kind === "tenant" ? tenantPage(name) : accountPage(name)}>{name}</NameLink>;
}

const columns: Column<Quota>[] = [
  { title: common.name, cell: (quota) => <HolderName {...holderOf(quota)} /> },
  { title: t.kind, width: 90, wideOnly: true, cell: (quota) => t.kinds[holderOf(quota).kind] },
  ...LIMITS.map(
    ({ name, used, format }): Column<Quota> => ({
      title: t.fields[name],
      width: name === "buckets" ? 110 : undefined,
      alignRight: true,
      wideOnly: true,
      cell: (quota) => (quota[name] === null ? "–" : t.usedOf(format(quota[used] ?? 0), format(quota[name]))),
    }),
  ),
  { title: t.state, width: 150, cell: (quota) => <QuotaState quota={quota} /> },
];

export default function Quotas() {
  const { sender } = useSession();
  const [dialog, open] = useDialog();
  const rows = usePages(["quotas"], (after, signal) =>
    answer(admin.GET("/v1/quotas", { params: { query: { after } }, signal })),
  );
  const menu = menuColumn<Quota>(
    (quota) => quota.name,
    (quota) => (
      <>
        <Menu.Item
          onClick={() => open((close) => <EditQuota holder={holderOf(quota)} quota={quota} onClose={close} />)}
        >
          {common.edit}
        </Menu.Item>
        <Menu.Item
          color="red"
          onClick={() => open((close) => <RemoveQuota holder={holderOf(quota)} onClose={close} />)}
        >
          {common.remove}
        </Menu.Item>
      </>
    ),
  );
  return (
    <Page title={t.quotas} description={t.purpose}>
      <DataTable
        label={t.quotas}
        rows={rows}
        rowKey={({ kind, name }) => `${kind} ${name}`}
        columns={sender.operator === "FULL" ? [...columns, menu] : columns}
        empty={<Empty icon={ChartPie} title={t.noQuotas} text={t.noQuotasText} />}
      />
      {dialog}
    </Page>
  );
}
