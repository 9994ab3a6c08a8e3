import { Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin } from "../api/admin";
import { shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { common } from "../ui/texts";
import { exactSize, parseCount, parsePercent, parseSize } from "./amounts";
import { about, type Holder, KINDS, type Quota, useQuota } from "./quota";
import { t } from "./texts";

interface Props {
  holder: Holder;
  onClose: () => void;
}

const FIELDS = [
  { name: "bytes", option: "--bytes", parse: parseSize, write: exactSize },
  { name: "objects", option: "--objects", parse: parseCount, write: String },
  { name: "buckets", option: "--buckets", parse: parseCount, write: String },
  { name: "softPercent", option: "--soft-percent", parse: parsePercent, write: String },
] as const;

export function EditQuota({ holder, quota, onClose }: Props & { quota: Quota | null }) {
  const before = { ...quota, softPercent: quota?.softPercent || null };
  const [typed, setTyped] = useState<Record<string, string>>({});
  const [focused, setFocused] = useState("");
  const fields = FIELDS.filter(({ name }) => name !== "buckets" || holder.kind !== "bucket").map((field) => {
    const stored = before[field.name] ?? null;
    const text = typed[field.name] ?? (stored === null ? "" : field.write(stored));
    return { ...field, text, value: text.trim() ? field.parse(text.trim()) : undefined };
  });
  const body = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  const limited = fields.some(({ name, value }) => name !== "softPercent" && value !== undefined);
  const options = fields.map(({ option, text, value, write }) => [
    option,
    value === undefined ? "none" : Number.isNaN(value) ? text : write(value).replace(" ", ""),
  ]);
  return (
    <FormDialog
      title={t.quotaOf(holder.name)}
      submit={common.save}
      disabled={!limited || fields.some(({ value }) => Number.isNaN(value))}
      command={shell("coffer admin quota set", `--${holder.kind}`, holder.name, options)}
      onSubmit={() => admin.PUT(KINDS[holder.kind].path, { ...about(holder), body })}
      onClose={onClose}
    >
      <Text size="sm" c="dimmed">
        {t.formText}
      </Text>
      {fields.map(({ name, text, value }) => (
        <TextInput
          key={name}
          label={t.fields[name]}
          description={t.hints[name]}
          error={Number.isNaN(value) && focused !== name && t.errors[name]}
          value={text}
          onChange={(event) => setTyped({ ...typed, [name]: event.target.value })}
          onFocus={() => setFocused(name)}
          onBlur={() => setFocused("")}
          data-autofocus={name === "bytes" || undefined}
        />
      ))}
    </FormDialog>
  );
}

/** The form for a page that has not read the quota yet. */
export function LoadAndEditQuota({ holder, onClose }: Props) {
  const query = useQuota(holder);
  if (query.isFetchedAfterMount && query.data !== undefined) {
    return <EditQuota holder={holder} quota={query.data} onClose={onClose} />;
  }
  return (
    <Dialog title={t.quotaOf(holder.name)} onClose={onClose}>
      <Loaded query={query}>{() => null}</Loaded>
    </Dialog>
  );
}

export function RemoveQuota({ holder, onClose }: Props) {
  return (
    <FormDialog
      title={t.quotaOf(holder.name)}
      submit={common.remove}
      destructive
      command={shell("coffer admin quota delete", `--${holder.kind}`, holder.name)}
      onSubmit={() => admin.DELETE(KINDS[holder.kind].path, about(holder))}
      onClose={onClose}
    >
      <Text size="sm">{t.removal}</Text>
    </FormDialog>
  );
}
