import { Button, NativeSelect, TextInput } from "@mantine/core";
import { Plus } from "lucide-react";
import { useState } from "react";
import { admin, answer } from "../api/admin";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog, useDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import type { KeyPair, Target } from "./ClientLines";
import { NewSecret } from "./NewSecret";
import { t } from "./texts";
import type { KeyOwner } from "./useOwnKeys";

const ON_DAY = "day";

export function CreateKeyButton({ variant, ...owner }: KeyOwner & { variant?: "default" }) {
  const [dialog, open] = useDialog();
  if (!useSession().may("CreateAccessKey")) return null;
  return (
    <>
      <Button
        variant={variant}
        size={variant && "xs"}
        leftSection={!variant && <Plus />}
        onClick={() => open((close) => <CreateKey {...owner} onClose={close} />)}
      >
        {t.createKey}
      </Button>
      {dialog}
    </>
  );
}

interface Props extends KeyOwner {
  /** The bucket that the ready lines name. */
  bucket?: Target;
  onCreated?: (pair: KeyPair) => void;
  onClose: () => void;
}

export function CreateKey({ account, user, bucket, onCreated, onClose }: Props) {
  const [name, setName] = useState("");
  const [lifetime, setLifetime] = useState("");
  const [day, setDay] = useState("");
  const [pair, setPair] = useState<KeyPair>();
  if (pair) return <NewSecret pair={pair} bucket={bucket} onClose={onClose} />;
  const expires = lifetime === ON_DAY ? day : lifetime;
  const create = async () => {
    const created = await answer(admin.POST("/v1/keys", { body: { account, user, name, expires } }));
    setPair(created);
    onCreated?.(created);
  };
  return (
    <FormDialog
      title={t.createKey}
      submit={common.create}
      onClose={onClose}
      onDone={() => {}}
      onSubmit={create}
      command={shell(
        "coffer admin key create --account",
        account,
        user && ["--user", user],
        name && ["--name", name],
        expires && ["--expires", expires],
      )}
    >
      <TextInput
        label={common.name}
        description={t.nameHint}
        data-autofocus
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
      <NativeSelect
        label={t.expires}
        data={[
          { value: "", label: t.never },
          ...[7, 30, 90, 365].map((days) => ({ value: `${days}d`, label: t.inDays(days) })),
          { value: ON_DAY, label: t.onDay },
        ]}
        value={lifetime}
        onChange={(event) => setLifetime(event.target.value)}
      />
      {lifetime === ON_DAY && (
        <TextInput type="date" label={t.day} required value={day} onChange={(event) => setDay(event.target.value)} />
      )}
    </FormDialog>
  );
}
