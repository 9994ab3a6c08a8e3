import { Checkbox, PasswordInput, SimpleGrid, Text, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer } from "../api/admin";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { showFailure } from "../ui/notices";
import { t } from "./texts";

export function StartPair({ onClose }: { onClose: () => void }) {
  const [form, setForm] = useState({
    endpoint: "",
    admin: "",
    accessKey: "",
    secretKey: "",
    remoteCode: "",
    address: "",
    ca: "",
    addressCa: "",
  });
  const [merge, setMerge] = useState(false);
  const field = (member: keyof typeof form) => ({
    value: form[member],
    onChange: (event: { target: { value: string } }) => setForm({ ...form, [member]: event.target.value }),
  });
  return (
    <FormDialog
      title={t.start}
      size="lg"
      submit={t.submit}
      onClose={onClose}
      onSubmit={() => admin.PUT("/v1/pair", { body: { ...form, merge } })}
      command={shell(
        "coffer admin pair start",
        form.endpoint,
        ["--remote-admin", form.admin],
        ["--remote-key", form.accessKey],
        form.remoteCode !== "" && ["--remote-code", "CODE"],
        ["--address", form.address],
        form.ca !== "" && ["--remote-ca", "other.pem"],
        form.addressCa !== "" && ["--address-ca", "this.pem"],
        merge && "--merge",
      )}
    >
      <Text size="sm">{t.startText}</Text>
      <TextInput label={t.endpoint} required data-autofocus {...field("endpoint")} />
      <TextInput label={t.admin} required {...field("admin")} />
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <TextInput label={t.accessKey} autoComplete="off" required {...field("accessKey")} />
        <PasswordInput label={t.secretKey} autoComplete="new-password" required {...field("secretKey")} />
      </SimpleGrid>
      <TextInput label={t.remoteCode} autoComplete="off" {...field("remoteCode")} />
      <TextInput label={t.address} description={t.addressHint} required {...field("address")} />
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <Textarea label={t.ca} rows={2} {...field("ca")} />
        <Textarea label={t.addressCa} rows={2} {...field("addressCa")} />
      </SimpleGrid>
      <Checkbox label={t.merge} checked={merge} onChange={(event) => setMerge(event.target.checked)} />
    </FormDialog>
  );
}

export function StopPair({ onClose }: { onClose: () => void }) {
  const stop = async () => {
    const { error } = await answer(admin.DELETE("/v1/pair"));
    if (error) showFailure(new Error(t.notTold));
  };
  return (
    <FormDialog
      title={t.stop}
      submit={t.stop}
      destructive
      onClose={onClose}
      onSubmit={stop}
      command="coffer admin pair stop"
    >
      <Text size="sm">{t.stopText}</Text>
    </FormDialog>
  );
}
