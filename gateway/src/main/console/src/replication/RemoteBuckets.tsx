import { Menu, Text, TextInput } from "@mantine/core";
import { Cloud } from "lucide-react";
import { useState } from "react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { FormDialog, useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { Name } from "../ui/values";
import { DialogButton } from "./parts";
import { t } from "./texts";

type Claim = Schema["ListedRemoteBucket"];

const ROUTE = "/v1/remotes/{remote}/buckets/{name}";
const placeOf = ({ remote, bucket }: Claim) => `${remote}/${bucket}`;

/** The buckets of remotes that belong to accounts. */
export function RemoteBuckets() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/remote-buckets");
  const menu = menuColumn<Claim>(placeOf, (claim) => (
    <>
      <Menu.Item onClick={() => open((close) => <Assign before={claim} onClose={close} />)}>{common.edit}</Menu.Item>
      <Menu.Item color="red" onClick={() => open((close) => <Free claim={claim} onClose={close} />)}>
        {t.free}
      </Menu.Item>
    </>
  ));
  const add = may("AssignRemoteBucket") && (
    <DialogButton label={t.assign}>{(close) => <Assign onClose={close} />}</DialogButton>
  );
  return (
    <Section title={t.owners} description={t.ownersText} actions={add}>
      <DataTable
        label={t.owners}
        rows={rowsOf(query, ({ items }) => items)}
        rowKey={placeOf}
        empty={<Empty icon={Cloud} title={t.noOwners} />}
        columns={[
          { title: t.remoteBucket, cell: (claim) => <Name>{placeOf(claim)}</Name> },
          { title: t.accounts, cell: ({ accounts }) => <Name>{accounts.join(", ")}</Name> },
          ...(may("AssignRemoteBucket") ? [menu] : []),
        ]}
      />
      {dialog}
    </Section>
  );
}

function Assign({ before, onClose }: { before?: Claim; onClose: () => void }) {
  const [place, setPlace] = useState(before ? placeOf(before) : "");
  const [accounts, setAccounts] = useState(before?.accounts.join(", ") ?? "");
  const [remote = "", name = "", ...rest] = place.trim().split("/");
  return (
    <FormDialog
      title={t.assign}
      submit={common.save}
      disabled={!remote || !name || rest.length > 0}
      onClose={onClose}
      onSubmit={() => admin.PUT(ROUTE, { params: { path: { remote, name } }, body: { accounts } })}
      command={shell("coffer admin remote assign", place.trim(), accounts)}
    >
      <TextInput
        label={t.remoteBucket}
        description={t.sourceHint}
        required
        readOnly={before !== undefined}
        data-autofocus
        value={place}
        onChange={(event) => setPlace(event.target.value)}
      />
      <TextInput
        label={t.accounts}
        description={t.assignHint}
        required
        value={accounts}
        onChange={(event) => setAccounts(event.target.value)}
      />
    </FormDialog>
  );
}

function Free({ claim, onClose }: { claim: Claim; onClose: () => void }) {
  return (
    <FormDialog
      title={`${t.free}: ${placeOf(claim)}`}
      submit={t.free}
      destructive
      onClose={onClose}
      onSubmit={() => admin.DELETE(ROUTE, { params: { path: { remote: claim.remote, name: claim.bucket } } })}
      command={shell("coffer admin remote free", placeOf(claim))}
    >
      <Text size="sm">{t.freeText}</Text>
    </FormDialog>
  );
}
