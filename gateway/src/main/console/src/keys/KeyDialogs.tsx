import { NativeSelect, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { Facts, Time } from "../ui/values";
import type { KeyPair } from "./ClientLines";
import { NewSecret } from "./NewSecret";
import { t } from "./texts";

export type Key = Schema["ListedKey"];

export const titleOf = (key: Key) => key.name || key.description || key.accessKey;
export const pathOf = ({ accessKey }: Key) => ({ params: { path: { accessKey } } });

interface Props {
  of: Key;
  onClose: () => void;
}

export function RenameKey({ of: key, onClose }: Props) {
  const [name, setName] = useState(key.name);
  return (
    <FormDialog
      title={t.rename}
      submit={common.save}
      onClose={onClose}
      command={shell("coffer admin key rename", key.accessKey, name)}
      onSubmit={() => admin.PATCH("/v1/keys/{accessKey}", { ...pathOf(key), body: { name } })}
    >
      <TextInput
        label={common.name}
        required
        data-autofocus
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
    </FormDialog>
  );
}

export function RotateKey({ of: key, onClose }: Props) {
  const [overlap, setOverlap] = useState("");
  const [pair, setPair] = useState<KeyPair>();
  if (pair) return <NewSecret pair={pair} onClose={onClose} />;
  return (
    <FormDialog
      title={t.rotateKey(titleOf(key))}
      submit={t.rotate}
      onClose={onClose}
      onDone={() => {}}
      command={shell("coffer admin key rotate", key.accessKey, overlap && ["--overlap", overlap])}
      onSubmit={() =>
        answer(admin.POST("/v1/keys/{accessKey}/rotate", { ...pathOf(key), body: { overlap } })).then(setPair)
      }
    >
      <Text>{t.rotateText}</Text>
      <NativeSelect
        label={t.oldSecret}
        data-autofocus
        data={[
          { value: "", label: t.now },
          { value: "1h", label: t.inAnHour },
          { value: "1d", label: t.inADay },
          { value: "7d", label: t.inDays(7) },
        ]}
        value={overlap}
        onChange={(event) => setOverlap(event.target.value)}
      />
    </FormDialog>
  );
}

export function DeleteKey({ of: key, onClose }: Props) {
  return (
    <FormDialog
      title={t.deleteKey(titleOf(key))}
      submit={common.delete}
      destructive
      onClose={onClose}
      command={shell("coffer admin key delete", key.accessKey)}
      onSubmit={() => admin.DELETE("/v1/keys/{accessKey}", pathOf(key))}
    >
      <Text>{t.deleteText}</Text>
      <Facts
        facts={[
          [t.accessKey, key.accessKey],
          [t.created, <Time key="created" at={key.created} />],
          [t.lastUsed, key.lastUsed ? <Time key="used" at={key.lastUsed} /> : t.never],
        ]}
      />
    </FormDialog>
  );
}
