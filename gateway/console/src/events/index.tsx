import { Button, Menu } from "@mantine/core";
import { type Schema, useAdmin } from "../api/admin";
import { type Rows, rowsOf } from "../api/queries";
import { bytes, count } from "../language/format";
import { useSession } from "../session/useSession";
import { CopyIcon } from "../ui/Command";
import { numberColumn, stateColumn, textColumn, timeColumn } from "../ui/columns";
import { ListSection } from "../ui/ListSection";
import { act } from "../ui/notices";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import type { Tone } from "../ui/values";
import { Warning } from "../ui/Warning";
import { AddTarget, Remove } from "./dialogs";
import { OWNERS, type Owner, resend } from "./targets";
import { t } from "./texts";

type Target = Schema["ListedEventTarget"];

const LIVE = { refetchInterval: 10_000 };
const query = { delivery: true };
const EXPIRY = timeColumn<Target>(t.certificateExpires, (row) => row.certificateExpires, { width: 180 });

function stateOf({ delivery }: Target): [Tone, string] {
  if (!delivery) return ["neutral", t.idle];
  if (delivery.failure) return ["bad", t.failing];
  if (delivery.lost > 0) return ["warning", `${t.lost}: ${count(delivery.lost)}`];
  if (delivery.setAside > 0) return ["warning", `${t.setAside}: ${count(delivery.setAside)}`];
  return delivery.waiting > 0 ? ["neutral", `${t.waiting}: ${count(delivery.waiting)}`] : ["good", t.current];
}

const troubleOf = ({ delivery, warning }: Target) => [delivery?.failure, warning].filter(Boolean).join("; ");

export default function Events() {
  const { may } = useSession();
  const operator = may("ListEventTargets");
  const params = { path: { account: "-" }, query };
  const usable = useAdmin("get", "/v1/accounts/{account}/event-targets", { params }, LIVE);
  const all = useAdmin("get", "/v1/event-targets", { params: { query } }, { ...LIVE, enabled: operator });
  return (
    <Page title={t.events} description={t.eventsText}>
      {operator && <Targets owner="cluster" rows={rowsOf(all, ({ items }) => items)} />}
      <Targets
        owner="account"
        rows={rowsOf(usable, ({ items }) => items.filter(({ owner }) => owner === "account" || !operator))}
      />
      {may("GetEventBacklog") && <Backlog />}
    </Page>
  );
}

function Targets({ owner, rows }: { owner: Owner; rows: Rows<Target> }) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const ofCluster = owner === "cluster";
  const title = ofCluster ? t.ofCluster : t.ofAccount;
  const changes = may(ofCluster ? "PutEventTarget" : "PutAccountEventTarget");
  const menu = menuColumn<Target>(
    ({ name }) => name,
    ({ name }) => (
      <>
        <Menu.Item onClick={() => act(() => OWNERS[owner].test(name), t.acknowledged)}>{t.sendTest}</Menu.Item>
        <Menu.Item onClick={() => act(() => resend(owner, name), t.resent)}>{t.resend}</Menu.Item>
        {(["discard", "remove"] as const).map((what) => (
          <Menu.Item
            key={what}
            color="red"
            onClick={() => open((close) => <Remove what={what} owner={owner} name={name} onClose={close} />)}
          >
            {what === "discard" ? t.discard : common.remove}
          </Menu.Item>
        ))}
      </>
    ),
  );
  const add = changes && (
    <Button size="xs" variant="default" onClick={() => open((close) => <AddTarget owner={owner} onClose={close} />)}>
      {ofCluster ? t.addTarget : t.addWebhook}
    </Button>
  );
  return (
    <ListSection<Target>
      title={title}
      description={ofCluster ? t.ofClusterText : t.ofAccountText}
      actions={add}
      rows={rows}
      rowKey={({ arn }) => arn}
      empty={t.noTargets}
      columns={[
        textColumn(common.name, (row) => row.name),
        textColumn(t.address, ({ url }) => url || t.providedByOperator, { wideOnly: true }),
        textColumn(t.accounts, ({ accounts }) => accounts.join(", "), { wideOnly: true, hideIfUniform: !ofCluster }),
        ...(rows.items?.some((row) => row.certificateExpires) ? [EXPIRY] : []),
        stateColumn(t.state, (row) => (row.owner === owner ? stateOf(row) : ["neutral", t.shared]), { width: 150 }),
        { title: "ARN", width: 56, wideOnly: true, cell: ({ arn }) => <CopyIcon text={arn} /> },
        { ...menu, cell: (target) => changes && target.owner === owner && menu.cell(target) },
      ]}
    >
      {rows.items?.map((row) => troubleOf(row) && <Warning key={row.arn}>{`${row.name}: ${troubleOf(row)}`}</Warning>)}
      {dialog}
    </ListSection>
  );
}

function Backlog() {
  const query = useAdmin("get", "/v1/events", {}, LIVE);
  return (
    <ListSection<Schema["EventBacklog"]>
      title={t.backlog}
      description={query.data && t.logSize(bytes(query.data.bytes), bytes(query.data.maxBytes))}
      rows={rowsOf(query, ({ backlogs }) => backlogs)}
      rowKey={({ bucket, target, oldest }) => `${bucket} ${target} ${oldest}`}
      empty={t.nothingWaits}
      columns={[
        textColumn(t.bucket, (row) => row.bucket),
        textColumn(t.target, (row) => row.target),
        numberColumn(t.waiting, (row) => row.waiting),
        numberColumn(t.lost, (row) => row.lost, { wideOnly: true }),
        numberColumn(t.setAside, (row) => row.setAside, { width: 130, wideOnly: true }),
        timeColumn(t.oldest, (row) => row.oldest),
        textColumn(t.failure, (row) => row.failure, { wideOnly: true }),
      ]}
    />
  );
}
