import { NativeSelect, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { useSession } from "../session/useSession";
import { Snippet, shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { Facts, Time } from "../ui/values";
import { Warning } from "../ui/Warning";
import type { KeyPair } from "./ClientLines";
import { NewSecret } from "./NewSecret";
import { lacksBuckets, ReachFields, reachBody, reachOptions } from "./Reach";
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
      command={shell("coffer admin key set", key.accessKey, "--name", name)}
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

export function ChangeReach({ of: key, onClose }: Props) {
  const { values, set } = useForm({ reach: key.policy ? key.reach : "full", buckets: key.buckets });
  const read = async () => {
    const { reach, buckets, policy, revision } = await answer(admin.GET("/v1/keys/{accessKey}", pathOf(key)));
    return { document: reach === "custom" ? { reach, policy } : { reach, buckets }, revision };
  };
  return (
    <RevisedDialog
      title={t.permissionsOf(titleOf(key))}
      submit={common.save}
      onClose={onClose}
      disabled={values.reach === "custom" || lacksBuckets(values)}
      command={shell(
        "coffer admin key set",
        key.accessKey,
        values.reach === "full" ? "--policy=" : reachOptions(values),
      )}
      revision={key.revision}
      read={read}
      mine={values}
      onSubmit={(headers) =>
        admin.PATCH("/v1/keys/{accessKey}", { ...pathOf(key), headers, body: reachBody(values) ?? { policy: "" } })
      }
    >
      <ReachFields account={key.accountId} value={values} onChange={set} />
    </RevisedDialog>
  );
}

export function KeyPolicy({ of: key, onClose }: Props) {
  return (
    <Dialog title={t.permissionsOf(titleOf(key))} size="lg" onClose={onClose}>
      <Snippet label={t.permissions} text={JSON.stringify(key.policy, null, 2)} />
    </Dialog>
  );
}

export function RotateKey({ of: key, onClose }: Props) {
  const { sender } = useSession();
  const [overlap, setOverlap] = useState("");
  const [pair, setPair] = useState<KeyPair>();
  if (pair)
    return (
      <NewSecret
        pair={{ ...pair, purpose: key.reach }}
        bucket={key.buckets.map((name) => ({ name }))[0]}
        onClose={onClose}
      />
    );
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
      {key.accessKey === sender.accessKey && <Warning>{t.rotatingOwn}</Warning>}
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
