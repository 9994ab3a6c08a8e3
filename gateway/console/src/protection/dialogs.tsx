import { NativeSelect, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer } from "../api/admin";
import { shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { Warning } from "../ui/Warning";
import { DefinitionFields } from "./DefinitionFields";
import { type Definition, optionsOf } from "./definition";
import { Plan } from "./Plan";
import { t } from "./texts";

export function CreatePolicy({ planned, onClose }: { planned: Definition; onClose: () => void }) {
  const form = useForm({ name: "", definition: planned });
  const { name, definition } = form.values;
  const [warning, setWarning] = useState("");
  const create = async () => {
    const created = await answer(admin.POST("/v1/protection/policies", { body: { name, ...definition } }));
    if (created.warning) setWarning(created.warning);
    else onClose();
  };
  if (warning) {
    return (
      <Dialog title={t.createdWithDrawbacks(name)} size="lg" onClose={onClose}>
        <Warning>{warning}</Warning>
      </Dialog>
    );
  }
  return (
    <FormDialog
      title={t.createPolicy}
      size="lg"
      submit={common.create}
      onClose={onClose}
      command={shell("coffer admin protection create", name || "NAME", optionsOf(definition))}
      onSubmit={create}
      onDone={() => {}}
    >
      <TextInput label={common.name} description={t.nameHint} required data-autofocus {...form.text("name")} />
      <DefinitionFields {...form.value("definition")} />
      <Plan definition={definition} brief />
    </FormDialog>
  );
}

export function DeletePolicy({ policy, onClose }: { policy: string; onClose: () => void }) {
  return (
    <FormDialog
      title={t.deleteTitle(policy)}
      submit={common.delete}
      destructive
      onClose={onClose}
      command={shell("coffer admin protection delete", policy)}
      onSubmit={() => admin.DELETE("/v1/protection/policies/{policy}", { params: { path: { policy } } })}
    >
      <Text size="sm">{t.deleteText}</Text>
    </FormDialog>
  );
}

export function SetDefault({
  policies,
  initial,
  onClose,
}: {
  policies: string[];
  initial: string;
  onClose: () => void;
}) {
  const form = useForm({ policy: initial, account: "" });
  const { policy } = form.values;
  const account = form.values.account.trim();
  return (
    <FormDialog
      title={t.setDefault}
      submit={common.save}
      onClose={onClose}
      command={shell("coffer admin protection default", policy, account && ["--account", account])}
      onSubmit={() => admin.PUT("/v1/protection/default", { body: { policy, account: account || undefined } })}
    >
      <Text size="sm">{t.defaultsText}</Text>
      <NativeSelect label={t.policy} data-autofocus data={policies} {...form.text("policy")} />
      <TextInput label={t.account} description={t.accountHint} {...form.text("account")} />
    </FormDialog>
  );
}
