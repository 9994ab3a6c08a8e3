import { NativeSelect, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer } from "../api/admin";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { DayInput } from "../ui/timeInputs";
import { useForm } from "../ui/useForm";
import type { KeyPair, Target } from "./ClientLines";
import { NewSecret } from "./NewSecret";
import { lacksBuckets, ReachFields, reachBody, reachOptions } from "./Reach";
import { t } from "./texts";
import type { KeyOwner } from "./useOwnKeys";

const ON_DAY = "day";

export interface Props extends KeyOwner {
  /** The bucket that is chosen at first. */
  bucket?: Target;
  onCreated?: (pair: KeyPair) => void;
  onClose: () => void;
}

export default function CreateKey({ account, user, bucket, onCreated, onClose }: Props) {
  const form = useForm({ name: "", lifetime: "", day: "", reach: "", buckets: bucket ? [bucket.name] : [] });
  const { name, lifetime, day } = form.values;
  const { sender } = useSession();
  const can = usePermissions();
  const readOnly =
    account === sender.account &&
    !!user &&
    user === sender.user &&
    can.known &&
    !can("s3:PutObject") &&
    !can("s3:CreateBucket");
  const reach = { ...form.values, reach: form.values.reach || (readOnly ? "read" : "write") };
  const limit = reachBody(reach);
  const first = limit?.buckets[0];
  const [pair, setPair] = useState<KeyPair>();
  if (pair)
    return (
      <NewSecret pair={pair} bucket={first && first !== bucket?.name ? { name: first } : bucket} onClose={onClose} />
    );
  const expires = lifetime === ON_DAY ? day : lifetime;
  const create = async () => {
    const created = await answer(admin.POST("/v1/keys", { body: { account, user, name, expires, ...limit } }));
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
      disabled={lacksBuckets(reach)}
      command={shell(
        "coffer admin key create --account",
        account,
        user && ["--user", user],
        name && ["--name", name],
        reachOptions(reach),
        expires && ["--expires", expires],
      )}
    >
      <TextInput label={common.name} description={t.nameHint} data-autofocus {...form.text("name")} />
      <ReachFields account={account} readOnly={readOnly} value={reach} onChange={form.set} />
      <NativeSelect
        label={t.expires}
        data={[
          { value: "", label: t.never },
          ...[7, 30, 90, 365].map((days) => ({ value: `${days}d`, label: t.inDays(days) })),
          { value: ON_DAY, label: t.onDay },
        ]}
        {...form.text("lifetime")}
      />
      {lifetime === ON_DAY && <DayInput label={t.day} required {...form.value("day")} />}
    </FormDialog>
  );
}
