import { Checkbox, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { NONE, replacing } from "../api/revisions";
import { durationArgument } from "../language/durations";
import { DURATION, DurationInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { showDone, showFailure } from "../ui/notices";
import { Prose } from "../ui/Prose";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { Warning } from "../ui/Warning";
import { t } from "./texts";

type Field = Schema["ConfigField"];

const ANY_ITEM = "NAME";

/** Whether the section stands for a new item of a list, such as an OpenID provider. */
export const isPattern = ({ name }: Schema["ConfigSection"]) => name.endsWith(`.${ANY_ITEM}`);

/** The purpose of a section in words. The items of a list share that of the list. */
export function subjectOf({ name }: Schema["ConfigSection"]): string {
  const subjects: Record<string, string> = t.subjects;
  return subjects[name.split(".", 2).join(".")] ?? name;
}

/** Whether a host's own configuration keeps the cluster from setting the section. */
export const isFixed = ({ fixedOn, closedOn }: Schema["ConfigSection"]) => fixedOn.length + closedOn.length > 0;

/** The reason why a section {@link isFixed}. */
export const obstacleOf = ({ fixedOn, closedOn }: Schema["ConfigSection"]) =>
  fixedOn.length > 0 ? t.fixedOn(fixedOn.join(", ")) : t.closedOn(closedOn.join(", "));

/** A duration is known by its default. The longest retention is the only one without a default. */
const isDuration = ({ name, defaultValue }: Field) =>
  name === "longest-retention" || DURATION.read(defaultValue) !== undefined;

/** An empty field returns to the default, and an unchanged length keeps its spelling. */
function durationFor(field: Field, seconds: number | undefined): string {
  if (seconds === undefined) return field.defaultValue;
  return (
    [present(field), field.defaultValue].find((text) => DURATION.read(text) === seconds) ?? durationArgument(seconds)
  );
}

const present = (field: Field) => (field.stored ? field.value : field.defaultValue);

function FieldInput(props: { field: Field; first: boolean; value: string; onChange: (value: string) => void }) {
  const { field, first, value, onChange } = props;
  const texts = {
    label: field.name,
    description: (
      <span lang="en">
        <Prose>{field.meaning}</Prose>
      </span>
    ),
    "data-autofocus": first || undefined,
  };
  if (isDuration(field))
    return (
      <DurationInput
        {...texts}
        value={DURATION.read(value)}
        onChange={(seconds) => onChange(durationFor(field, seconds))}
      />
    );
  switch (field.kind) {
    case "FLAG":
      return (
        <Checkbox
          {...texts}
          checked={/^(true|yes|on)$/i.test(value)}
          onChange={(event) => onChange(String(event.target.checked))}
        />
      );
    case "CERTIFICATES":
      return <Textarea {...texts} rows={3} value={value} onChange={(event) => onChange(event.target.value)} />;
    default:
      return (
        <TextInput
          {...texts}
          type={field.kind === "SECRET" && value !== field.value ? "password" : "text"}
          autoComplete="off"
          value={value}
          onFocus={(event) => field.kind === "SECRET" && event.target.select()}
          onChange={(event) => onChange(event.target.value)}
        />
      );
  }
}

function wordsFor(field: Field, value: string): string[] {
  if (field.kind === "SECRET") return ["--ask", field.name];
  return field.kind === "CERTIFICATES" ? ["--file", `${field.name}=ca.pem`] : [`${field.name}=${value}`];
}

/** The form of one section, which follows from the descriptions of its keys. A field that returns to its default is unset. */
export function SettingsDialog({ section, onClose }: { section: Schema["ConfigSection"]; onClose: () => void }) {
  const form = useForm({ item: "", removing: false });
  const { item, removing } = form.values;
  const [typed, setTyped] = useState<Record<string, string>>({});
  const name = isPattern(section) ? section.name.replace(ANY_ITEM, () => item) : section.name;
  const exists = useAdmin("get", "/v1/config/sections").data?.items.some((other) => other.name === name);
  const taken = isPattern(section) && exists;
  const entered = (field: Field) => typed[field.name] ?? present(field);
  const stored = section.fields.filter((field) => field.stored);
  const changed = section.fields.filter((field) => entered(field) !== present(field));
  const set = removing ? [] : changed.filter((field) => entered(field) !== field.defaultValue);
  const unset = removing ? stored : changed.filter((field) => !set.includes(field));
  const save = async () => {
    const body = {
      set: Object.fromEntries(set.map((field) => [`${name}.${field.name}`, entered(field)])),
      unset: unset.map((field) => `${name}.${field.name}`).join(","),
    };
    const { tests, problems, silent } = await answer(
      replacing(isPattern(section) ? NONE : undefined, (headers) => admin.POST("/v1/config", { headers, body })),
    );
    if (problems.length > 0) showFailure(new Error(problems.map((one) => `${one.host}: ${one.problem}`).join("; ")));
    else if (silent.length > 0)
      showFailure(new Error(t.silentHosts([...new Set(silent.map(({ host }) => host))].join(", "))), t.settingsSaved);
    else showDone([t.settingsSaved, ...tests.map(({ result }) => result)].join(" "));
  };
  return (
    <FormDialog
      title={subjectOf(section)}
      size="lg"
      submit={removing ? common.remove : t.testAndSave}
      destructive={removing}
      disabled={set.length + unset.length === 0 || (isPattern(section) && !item) || taken}
      onClose={onClose}
      onSubmit={save}
      command={shell(
        "coffer admin config set",
        name,
        ...set.flatMap((field) => wordsFor(field, entered(field))),
        ...unset.flatMap((field) => ["--unset", field.name]),
      )}
    >
      {isPattern(section) && (
        <TextInput
          label={common.name}
          description={t.itemNameHint}
          error={taken && t.itemExists}
          {...form.text("item")}
          data-autofocus
        />
      )}
      {!removing &&
        section.fields.map((field, at) => (
          <FieldInput
            key={field.name}
            field={field}
            first={at === 0}
            value={entered(field)}
            onChange={(value) => setTyped({ ...typed, [field.name]: value })}
          />
        ))}
      {stored.length > 0 && <Checkbox label={t.removeSection} {...form.flag("removing")} />}
      {removing && name.startsWith("federation.") && <Warning>{t.endsSignIn}</Warning>}
    </FormDialog>
  );
}
