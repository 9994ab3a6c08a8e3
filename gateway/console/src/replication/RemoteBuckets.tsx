import { Menu, Text } from "@mantine/core";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { NONE, revised } from "../api/revisions";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { textColumn } from "../ui/columns";
import { FormDialog } from "../ui/Dialog";
import { ListSection } from "../ui/ListSection";
import { NamesInput, PlaceInput } from "../ui/nameInputs";
import { RevisedDialog } from "../ui/RevisedDialog";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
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
    <ListSection<Claim>
      title={t.owners}
      description={t.ownersText}
      actions={add}
      rows={rowsOf(query, ({ items }) => items)}
      rowKey={placeOf}
      empty={t.noOwners}
      columns={[
        textColumn(t.remoteBucket, (claim) => placeOf(claim)),
        textColumn(t.accounts, ({ accounts }) => accounts.join(", ")),
        ...(may("AssignRemoteBucket") ? [menu] : []),
      ]}
    >
      {dialog}
    </ListSection>
  );
}

function Assign({ before, onClose }: { before?: Claim; onClose: () => void }) {
  const form = useForm({ place: before ? placeOf(before) : "", accounts: before?.accounts.join() ?? "" });
  const { place, accounts } = form.values;
  const [remote = "", name = "", ...rest] = place.trim().replace(/\/$/, "").split("/");
  const read = async () => {
    const { items } = await answer(admin.GET("/v1/remote-buckets"));
    const namesakes = items.filter(({ bucket }) => bucket.toLowerCase() === name.toLowerCase());
    // Two remotes can lead to the same store, and the bucket is then listed under the other one.
    return revised(namesakes.find((claim) => claim.remote === remote) ?? namesakes[0]);
  };
  return (
    <RevisedDialog
      title={t.assign}
      submit={common.save}
      onClose={onClose}
      revision={before ? before.revision : NONE}
      subject={place.trim()}
      read={read}
      mine={{ remote, bucket: name, accounts: accounts.split(",") }}
      onSubmit={(headers) => admin.PUT(ROUTE, { params: { path: { remote, name } }, headers, body: { accounts } })}
      command={shell("coffer admin remote assign", `${remote}/${name}`, accounts)}
    >
      <PlaceInput
        label={t.remoteBucket}
        description={t.sourceHint}
        required
        error={place !== "" && (!remote || !name || rest.length > 0) && t.notRemoteBucket}
        readOnly={before !== undefined}
        data-autofocus
        {...form.value("place")}
      />
      <NamesInput label={t.accounts} description={t.assignHint} required {...form.value("accounts")} />
    </RevisedDialog>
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
