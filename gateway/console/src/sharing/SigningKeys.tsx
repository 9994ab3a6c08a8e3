import { Button, Menu, Text } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { usePermissions } from "../session/usePermissions";
import { Snippet, shell } from "../ui/Command";
import { textColumn, timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Dialog, FormDialog } from "../ui/Dialog";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { t } from "./texts";

const KEYS = "/v1/buckets/{bucket}/delivery/keys";
const MAX_KEYS = 8;

type Origin = Pick<Schema["ShownSigningKey"], "created" | "createdBy" | "createdWith" | "orphaned">;

function creator({ createdBy, createdWith, orphaned }: Origin) {
  const name = createdBy.replace(/.*[:/]/, "");
  const who = createdWith ? `${createdWith} (${name})` : name;
  return orphaned ? t.orphaned(who) : who;
}

/** The columns that links and signing keys have in common. */
export const origin: Column<Origin>[] = [
  textColumn(t.createdBy, creator, { width: 150, wideOnly: true }),
  timeColumn(t.created, (row) => row.created),
];

export function SigningKeys({ bucket }: { bucket: string }) {
  const can = usePermissions(bucket, "");
  const [dialog, open] = useDialog();
  const rows = rowsOf(useAdmin("get", KEYS, { params: { path: { bucket } } }), (page) => page.items);
  const idOf = (row: Schema["ShownSigningKey"]) => row.id;
  const remove = (signingKey: string) =>
    open((close) => (
      <FormDialog
        title={t.deleteKey(signingKey)}
        submit={common.delete}
        destructive
        onClose={close}
        onSubmit={() => admin.DELETE(`${KEYS}/{signingKey}`, { params: { path: { bucket, signingKey } } })}
        command={shell("coffer admin delivery delete-key", bucket, signingKey)}
      >
        <Text size="sm">{t.deleteKeyText}</Text>
      </FormDialog>
    ));
  const menu = menuColumn(idOf, ({ id }) => (
    <Menu.Item color="red" onClick={() => remove(id)}>
      {common.delete}
    </Menu.Item>
  ));
  const columns = [textColumn(t.keyId, idOf), ...origin, ...(can("s3:PutBucketPolicy") ? [menu] : [])];
  const create = can("s3:PutBucketPolicy") && can("s3:GetObject") && rows.items?.length !== MAX_KEYS && (
    <Button variant="default" size="xs" onClick={() => open((close) => <Create bucket={bucket} onClose={close} />)}>
      {t.createKey}
    </Button>
  );
  return (
    <Section title={t.keys} description={t.keysText} actions={create}>
      {rows.items?.length !== 0 && <DataTable label={t.keys} rows={rows} columns={columns} rowKey={idOf} empty="" />}
      {dialog}
    </Section>
  );
}

function Create({ bucket, onClose }: { bucket: string; onClose: () => void }) {
  const [key, setKey] = useState<Schema["MadeSigningKey"]>();
  return key ? (
    <Dialog title={t.createKey} onClose={onClose}>
      <Text size="sm">{t.secretOnce(key.id)}</Text>
      <Snippet text={key.secret} label={t.secret} />
      <Button onClick={onClose} ml="auto">
        {t.done}
      </Button>
    </Dialog>
  ) : (
    <FormDialog
      title={t.createKey}
      submit={common.create}
      onSubmit={() => answer(admin.POST(KEYS, { params: { path: { bucket } } })).then(setKey)}
      onDone={() => {}}
      onClose={onClose}
      command={shell("coffer admin delivery create-key", bucket)}
    >
      <Text size="sm">{t.createKeyText}</Text>
    </FormDialog>
  );
}
