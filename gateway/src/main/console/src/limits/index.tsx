import { Menu, Text } from "@mantine/core";
import { ChartPie, type LucideIcon, Timer } from "lucide-react";
import { usePages } from "../api/queries";
import { accountPage, pageOf, tenantPage } from "../people/entity";
import { NameLink } from "../people/parts";
import { type Column, DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name } from "../ui/values";
import { EditLimits, RemoveLimits } from "./dialogs";
import { type Family, type Holder, type Limits, type Meter, useMayChange } from "./family";
import { QUOTA } from "./quota";
import { RATE_LIMIT } from "./rate";
import { t } from "./texts";

export const Quotas = () => <List family={QUOTA} icon={ChartPie} />;
export const RateLimits = () => <List family={RATE_LIMIT} icon={Timer} />;

/** The list names a user as `account/user`. */
function holderOf({ kind, name }: Limits): Holder {
  const [account, user = ""] = name.split("/");
  return kind === "user" ? { kind, account, name: user } : ({ kind, name } as Holder);
}

/** A bucket has no link, because an operator's role does not open the buckets of other accounts. */
function holderName(limits: Limits) {
  const { kind, name, account = name } = holderOf(limits);
  if (kind === "bucket") return <Name>{name}</Name>;
  const pages = { tenant: tenantPage(name), account: accountPage(name), user: pageOf({ kind: "user", account, name }) };
  return <NameLink to={pages[kind]}>{limits.name}</NameLink>;
}

function limitWithUse({ name, used, format, showsUseAlone }: Meter, limits: Limits) {
  const { [name]: limit = null, [used]: use = null } = limits;
  if (limit === null && !showsUseAlone) return "–";
  return (
    <>
      {limit === null ? "–" : format(limit)}
      {use !== null && (
        <Text size="xs" c="dimmed" lh={1.1}>
          {t.used(format(use))}
        </Text>
      )}
    </>
  );
}

const columnsOf = ({ meters, state }: Family): Column<Limits>[] => [
  { title: common.name, cell: holderName },
  { title: t.kind, width: 90, wideOnly: true, cell: (limits) => t.kinds[holderOf(limits).kind] },
  ...meters.map(
    (meter): Column<Limits> => ({
      title: t.fields[meter.name],
      width: meter.width,
      alignRight: true,
      wideOnly: true,
      cell: (limits) => limitWithUse(meter, limits),
    }),
  ),
  ...(state ? [{ title: t.state, width: 150, cell: state }] : []),
];

function List({ family, icon }: { family: Family; icon: LucideIcon }) {
  const { texts } = family;
  const mayChange = useMayChange();
  const [dialog, open] = useDialog();
  const rows = usePages([family.command], family.list);
  const subjectOf = (limits: Limits) => ({ family, holder: holderOf(limits) });
  const menu = menuColumn<Limits>(
    (limits) => limits.name,
    (limits) => (
      <>
        <Menu.Item
          onClick={() => open((close) => <EditLimits {...subjectOf(limits)} limits={limits} onClose={close} />)}
        >
          {common.edit}
        </Menu.Item>
        <Menu.Item color="red" onClick={() => open((close) => <RemoveLimits {...subjectOf(limits)} onClose={close} />)}>
          {common.remove}
        </Menu.Item>
      </>
    ),
  );
  return (
    <Page title={texts.many} description={texts.purpose}>
      <DataTable
        label={texts.many}
        rows={rows}
        rowKey={({ kind, name }) => `${kind} ${name}`}
        columns={[
          ...columnsOf(family),
          { ...menu, cell: (limits) => mayChange(subjectOf(limits), limits) && menu.cell(limits) },
        ]}
        empty={<Empty icon={icon} title={texts.empty} text={texts.emptyText} />}
      />
      {dialog}
    </Page>
  );
}
