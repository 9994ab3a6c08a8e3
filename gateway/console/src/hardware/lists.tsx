import { Menu, Text, Title } from "@mantine/core";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { bytesColumn, numberColumn, stateColumn, textColumn, timeColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { CONDITIONS } from "./conditions";
import { type Host, type Inventory, LIVE, spaceOf } from "./inventory";
import { panelOfHost, UseBar } from "./parts";
import { t } from "./texts";

export function HostList({ hosts }: Inventory) {
  return (
    <DataTable<Host>
      label={t.hosts}
      rows={{ items: hosts, error: null, retry: () => {} }}
      rowKey={(host) => host.location}
      empty={null}
      columns={[
        textColumn(common.name, (host) => host.name, { to: panelOfHost }),
        stateColumn(t.state, ({ condition }) => [CONDITIONS[condition].tone, t.conditions[condition]], { width: 170 }),
        timeColumn(t.downSince, (host) => host.downSince, { hideIfUniform: true }),
        textColumn(t.location, (host) => host.location, { wideOnly: true }),
        numberColumn(t.disks, (host) => host.disks.length, { wideOnly: true }),
        bytesColumn(t.storedData, (host) => spaceOf(host.disks).data, { wideOnly: true }),
        bytesColumn(t.free, (host) => host.freeBytes, { wideOnly: true }),
        { title: t.used, wideOnly: true, cell: UseBar, sortBy: (host) => spaceOf(host.disks).fill },
      ]}
    />
  );
}

export function SharedAddresses() {
  const query = useAdmin("get", "/v1/shared-addresses", {}, LIVE);
  if (!query.data?.addresses.length) return null;
  return (
    <>
      <Title order={2}>{query.data.name ? `${t.sharedAddresses}: ${query.data.name}` : t.sharedAddresses}</Title>
      <DataTable<Schema["ListedAddress"]>
        label={t.sharedAddresses}
        rows={rowsOf(query, (answer) => answer.addresses)}
        rowKey={(one) => one.address}
        empty={null}
        columns={[
          textColumn(t.address, (one) => one.address),
          textColumn(t.addressHolder, (one) => one.holders.join(", ") || t.noAddressHolder),
          textColumn(t.addressCandidates, (one) => one.candidates.join(", "), { wideOnly: true }),
        ]}
      />
    </>
  );
}

export function Tokens() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/tokens", {}, LIVE);
  const withdraw = (token: string) =>
    open((close) => (
      <FormDialog
        title={t.withdrawTitle(token)}
        submit={t.withdraw}
        destructive
        onClose={close}
        command={shell("coffer admin token delete", token)}
        onSubmit={() => admin.DELETE("/v1/tokens/{token}", { params: { path: { token } } })}
      >
        <Text size="sm">{t.withdrawText}</Text>
      </FormDialog>
    ));
  const menu = menuColumn<Schema["ListedToken"]>(
    (token) => token.id,
    (token) => <Menu.Item onClick={() => withdraw(token.id)}>{t.withdraw}</Menu.Item>,
  );
  const rows = rowsOf(query, ({ items }) => items.filter((token) => token.state === "OPEN"));
  if (!rows.items?.length) return dialog;
  return (
    <>
      <Title order={2}>{t.tokens}</Title>
      <DataTable<Schema["ListedToken"]>
        label={t.tokens}
        rows={rows}
        rowKey={(token) => token.id}
        empty={null}
        columns={[
          textColumn(t.id, (token) => token.id),
          textColumn(t.role, (token) => token.role),
          timeColumn(t.expires, (token) => token.expires),
          ...(may("DeleteJoinToken") ? [menu] : []),
        ]}
      />
      {dialog}
    </>
  );
}
