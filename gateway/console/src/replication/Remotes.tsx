import { Checkbox, Menu, PasswordInput, SimpleGrid, Text, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { NONE, replacing } from "../api/revisions";
import { bytes } from "../language/format";
import { useSession } from "../session/useSession";
import { BandwidthInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { numberColumn, textColumn } from "../ui/columns";
import { FormDialog } from "../ui/Dialog";
import { ListSection } from "../ui/ListSection";
import { NamesInput } from "../ui/nameInputs";
import { act } from "../ui/notices";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { DialogButton } from "./parts";
import { t } from "./texts";

type Remote = Schema["ListedRemote"];

const of = (remote: string) => ({ params: { path: { remote } } });

export function Remotes() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/remotes");
  const menu = menuColumn<Remote>(
    ({ name }) => name,
    (remote) => (
      <>
        <Menu.Item onClick={() => act(() => admin.POST("/v1/remotes/{remote}/test", of(remote.name)), t.answers)}>
          {t.test}
        </Menu.Item>
        {may("PutRemote") && (
          <Menu.Item onClick={() => open((close) => <SetRemote before={remote} onClose={close} />)}>
            {common.edit}
          </Menu.Item>
        )}
        {may("DeleteRemote") && (
          <Menu.Item color="red" onClick={() => open((close) => <Remove name={remote.name} onClose={close} />)}>
            {common.remove}
          </Menu.Item>
        )}
      </>
    ),
  );
  const add = may("PutRemote") && (
    <DialogButton label={t.addRemote}>{(close) => <SetRemote onClose={close} />}</DialogButton>
  );
  return (
    <ListSection<Remote>
      title={t.remotes}
      description={t.remotesText}
      actions={add}
      rows={rowsOf(query, ({ items }) => items)}
      rowKey={({ name }) => name}
      empty={t.noRemotes}
      columns={[
        textColumn(common.name, (row) => row.name),
        textColumn(t.endpoint, (row) => row.endpoint),
        textColumn(t.region, (row) => row.region, { width: 120, wideOnly: true }),
        textColumn(t.accessKey, (row) => row.accessKey, { wideOnly: true }),
        textColumn(t.accounts, ({ accounts }) => accounts.join(", "), { width: 130, wideOnly: true }),
        numberColumn(t.bandwidth, (row) => row.bytesPerSecond || null, {
          format: (n) => `${bytes(n)}/s`,
          wideOnly: true,
        }),
        ...(may("TestRemote") ? [menu] : []),
      ]}
    >
      {dialog}
    </ListSection>
  );
}

/** Sends only the members that were changed, so the remote keeps its secret key and its certificates. */
function SetRemote({ before, onClose }: { before?: Remote; onClose: () => void }) {
  const initial = {
    name: before?.name ?? "",
    endpoint: before?.endpoint ?? "",
    accessKey: before?.accessKey ?? "",
    secretKey: "",
    region: before?.region ?? "us-east-1",
    accounts: before?.accounts.join() ?? "",
    ca: "",
  };
  const { values: form, text, value } = useForm(initial);
  const [bandwidth, setBandwidth] = useState(before?.bytesPerSecond || undefined);
  const [virtualHosts, setVirtualHosts] = useState(before?.virtualHosts ?? false);
  const [unencrypted, setUnencrypted] = useState(before?.allowUnencrypted ?? false);
  const changed = (member: keyof typeof form) =>
    form[member].trim() === initial[member] ? undefined : form[member].trim();
  const name = form.name.trim();
  const remotes = useAdmin("get", "/v1/remotes").data?.items;
  const taken = !before && remotes?.some((remote) => remote.name === name);
  const body = {
    endpoint: changed("endpoint"),
    accessKey: changed("accessKey"),
    secretKey: changed("secretKey"),
    region: changed("region"),
    accounts: changed("accounts"),
    ca: changed("ca"),
    virtualHosts: virtualHosts === (before?.virtualHosts ?? false) ? undefined : virtualHosts,
    allowUnencrypted: unencrypted === (before?.allowUnencrypted ?? false) ? undefined : unencrypted,
    bytesPerSecond: (bandwidth ?? 0) === (before?.bytesPerSecond ?? 0) ? undefined : (bandwidth ?? 0),
  };
  const needsSecret = !before || body.endpoint !== undefined || body.accessKey !== undefined;
  const command = shell(
    "coffer admin remote set",
    name,
    body.endpoint,
    (needsSecret || body.secretKey) && ["--remote-key", form.accessKey.trim()],
    body.region && ["--remote-region", body.region],
    body.ca && ["--remote-ca", "ca.pem"],
    body.virtualHosts !== undefined && (virtualHosts ? "--virtual-hosts" : "--no-virtual-hosts"),
    body.allowUnencrypted !== undefined && (unencrypted ? "--allow-unencrypted" : "--no-allow-unencrypted"),
    body.accounts !== undefined && ["--for", body.accounts || "-"],
    body.bytesPerSecond !== undefined && ["--bandwidth", bandwidth ? `${bandwidth}B` : "0"],
  );
  return (
    <FormDialog
      title={before ? `${common.edit}: ${name}` : t.addRemote}
      size="lg"
      submit={common.save}
      disabled={taken}
      onClose={onClose}
      onSubmit={() =>
        replacing(before ? undefined : NONE, (headers) =>
          admin.PUT("/v1/remotes/{remote}", { ...of(name), headers, body }),
        )
      }
      command={command}
    >
      {!before && <TextInput label={common.name} error={taken && t.taken} required data-autofocus {...text("name")} />}
      <TextInput label={t.endpoint} description="https://s3.example.com" required {...text("endpoint")} />
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <TextInput label={t.accessKey} autoComplete="off" required {...text("accessKey")} />
        <PasswordInput
          label={t.secretKey}
          placeholder={needsSecret ? undefined : t.unchanged}
          autoComplete="new-password"
          required={needsSecret}
          {...text("secretKey")}
        />
        <TextInput label={t.region} required {...text("region")} />
        <BandwidthInput label={t.bandwidth} placeholder={t.unlimited} value={bandwidth} onChange={setBandwidth} />
      </SimpleGrid>
      <NamesInput label={t.accounts} description={t.accountsHint} {...value("accounts")} />
      <Textarea label={t.ca} placeholder={before && t.unchanged} rows={2} {...text("ca")} />
      <Checkbox
        label={t.virtualHosts}
        checked={virtualHosts}
        onChange={(event) => setVirtualHosts(event.target.checked)}
      />
      <Checkbox
        label={t.allowUnencrypted}
        checked={unencrypted}
        onChange={(event) => setUnencrypted(event.target.checked)}
      />
    </FormDialog>
  );
}

function Remove({ name, onClose }: { name: string; onClose: () => void }) {
  return (
    <FormDialog
      title={`${common.remove}: ${name}`}
      submit={common.remove}
      destructive
      confirmWith={name}
      onClose={onClose}
      onSubmit={() => admin.DELETE("/v1/remotes/{remote}", of(name))}
      command={shell("coffer admin remote remove", name)}
    >
      <Text size="sm">{t.removeText}</Text>
    </FormDialog>
  );
}
