import { Text } from "@mantine/core";
import { useState } from "react";
import { admin } from "../api/admin";
import { shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { ReadingInput } from "../ui/ReadingInput";
import { common } from "../ui/texts";
import { about, type Field, type Holder, type Limits, routeOf, type Subject, useLimits } from "./family";
import { t } from "./texts";

interface Props extends Subject {
  onClose: () => void;
}

const holderOptions = ({ kind, name, account }: Holder) => [
  ...(account ? ["--account", account] : []),
  `--${kind}`,
  name,
];

/** Sends only the fields that were edited, so that somebody else's change of the others is kept. */
export function EditLimits({ limits, onClose, ...subject }: Props & { limits: Limits | null }) {
  const { family, holder } = subject;
  const [entered, setEntered] = useState<Record<string, number | undefined>>({});
  const read = (field: Field) => {
    const automatic = field.name === "entries" && (limits?.automaticEntries ?? true);
    const stored = automatic ? 0 : (limits?.[field.name] ?? undefined);
    return { ...field, value: field.name in entered ? entered[field.name] : stored };
  };
  const meters = family.meters.filter(({ name }) => name !== "buckets" || holder.kind !== "bucket").map(read);
  const fields = [...meters, ...family.options.map(read)];
  const edited = fields.filter(({ name }) => name in entered);
  const body = {
    ...Object.fromEntries(edited.map(({ name, value }) => [name, value])),
    unset: edited.flatMap(({ name, value }) => (value === undefined ? name : [])).join(),
  };
  const options = edited.map(({ option, value, notation }) => [
    option,
    value === undefined ? "none" : notation.write(value).replace(" ", ""),
  ]);
  const limited = meters.some(({ name, value }) => value !== undefined && (name !== "entries" || value !== 0));
  return (
    <FormDialog
      title={family.texts.of(holder.name)}
      submit={common.save}
      disabled={!limited || edited.length === 0}
      command={shell(`coffer admin ${family.command} set`, holderOptions(holder), options)}
      onSubmit={() => admin.PATCH(routeOf(subject).path, { ...about(holder), body })}
      onClose={onClose}
    >
      <Text size="sm" c="dimmed">
        {t.formText}
      </Text>
      {fields.map(({ name, value, notation }, index) => (
        <ReadingInput
          key={name}
          label={t.fields[name]}
          description={t.hints[name]}
          notation={notation}
          value={value}
          onChange={(read) => setEntered({ ...entered, [name]: read })}
          data-autofocus={index === 0 || undefined}
        />
      ))}
    </FormDialog>
  );
}

/** The form for a page that has not read the limits yet. */
export function LoadAndEditLimits({ onClose, ...subject }: Props) {
  const query = useLimits(subject);
  if (query.isFetchedAfterMount && query.data !== undefined) {
    return <EditLimits {...subject} limits={query.data} onClose={onClose} />;
  }
  return (
    <Dialog title={subject.family.texts.of(subject.holder.name)} onClose={onClose}>
      <Loaded query={query}>{() => null}</Loaded>
    </Dialog>
  );
}

export function RemoveLimits({ onClose, ...subject }: Props) {
  const { family, holder } = subject;
  return (
    <FormDialog
      title={family.texts.of(holder.name)}
      submit={common.remove}
      destructive
      command={shell(`coffer admin ${family.command} delete`, holderOptions(holder))}
      onSubmit={() => admin.DELETE(routeOf(subject).path, about(holder))}
      onClose={onClose}
    >
      <Text size="sm">{family.texts.removal}</Text>
    </FormDialog>
  );
}
