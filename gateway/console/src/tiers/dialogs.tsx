import { Checkbox, NativeSelect, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer } from "../api/admin";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { PlaceInput } from "../ui/nameInputs";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { t } from "./texts";

const of = (name: string) => ({ params: { path: { class: name } } });

export const ACTIONS = {
  recall: {
    needs: "RecallTier",
    title: t.recall,
    text: t.recallText,
    call: (name: string) => admin.POST("/v1/tiers/{class}/recall", of(name)),
  },
  resume: {
    needs: "ResumeTier",
    title: t.resume,
    text: t.resumeText,
    call: (name: string) => admin.POST("/v1/tiers/{class}/resume", of(name)),
  },
  "take-over": {
    needs: "TakeOverTier",
    title: t.takeOver,
    text: t.takeOverText,
    call: (name: string) => admin.POST("/v1/tiers/{class}/take-over", of(name)),
  },
  remove: {
    needs: "DeleteTier",
    title: common.remove,
    text: t.removeText,
    call: (name: string) => admin.DELETE("/v1/tiers/{class}", of(name)),
  },
} as const;

export type Action = keyof typeof ACTIONS;

export function ChangeTier({ action, name, onClose }: { action: Action; name: string; onClose: () => void }) {
  const { title, text, call } = ACTIONS[action];
  return (
    <FormDialog
      title={`${title}: ${name}`}
      submit={title}
      destructive={action !== "resume"}
      confirmWith={action === "resume" ? undefined : name}
      onClose={onClose}
      onSubmit={() => call(name)}
      command={shell(`coffer admin tier ${action}`, name)}
    >
      <Text size="sm">{text}</Text>
    </FormDialog>
  );
}

export function AddTier({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  const form = useForm({ kind: "remote", where: "" });
  const { kind, where } = form.values;
  const [chosenArchive, setArchive] = useState(false);
  const [remoteClass, setRemoteClass] = useState("");
  const remoteArchive = ["GLACIER", "DEEP_ARCHIVE"].includes(remoteClass.trim());
  const archive = chosenArchive || remoteArchive;
  const remote = kind === "remote";
  const body = remote ? { place: where, archive, remoteClass: remoteClass.trim() } : { policy: where.trim() };
  return (
    <FormDialog
      title={t.add}
      submit={common.save}
      onClose={onClose}
      onSubmit={() => answer(admin.PUT("/v1/tiers/{class}", { ...of(name.trim()), body }))}
      command={shell(
        "coffer admin tier add",
        name,
        [remote ? "--at" : "--policy", where],
        remote && remoteClass.trim() && ["--remote-class", remoteClass.trim()],
        remote && archive && "--archive",
      )}
    >
      <TextInput
        label={common.name}
        description={t.nameHint}
        required
        data-autofocus
        value={name}
        onChange={(event) => setName(event.target.value.toUpperCase())}
      />
      <NativeSelect
        label={t.kind}
        data={[
          { value: "remote", label: t.remoteTier },
          { value: "policy", label: t.policy },
        ]}
        {...form.text("kind")}
      />
      {remote ? (
        <PlaceInput label={t.place} description={t.placeHint} required {...form.value("where")} />
      ) : (
        <TextInput label={t.policy} description="ec-8+3" required {...form.text("where")} />
      )}
      {remote && (
        <TextInput
          label={t.remoteClass}
          description={t.remoteClassHint}
          value={remoteClass}
          onChange={(event) => setRemoteClass(event.target.value.toUpperCase())}
        />
      )}
      {remote && (
        <Checkbox
          label={t.archive}
          checked={archive}
          disabled={remoteArchive}
          onChange={(event) => setArchive(event.target.checked)}
        />
      )}
    </FormDialog>
  );
}
