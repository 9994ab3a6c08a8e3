import {
  Button,
  Checkbox,
  Group,
  NativeSelect,
  PasswordInput,
  SimpleGrid,
  Text,
  Textarea,
  TextInput,
} from "@mantine/core";
import { useState } from "react";
import { answer } from "../api/admin";
import { type Condition, NONE } from "../api/revisions";
import { durationArgument } from "../language/durations";
import { DurationInput } from "../ui/amountInputs";
import { Snippet, shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { NamesInput } from "../ui/nameInputs";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { OWNERS, type Owner, readTarget } from "./targets";
import { t } from "./texts";

const FORMATS = [
  { value: "amazon", label: "Amazon" },
  { value: "minio", label: "MinIO" },
];

export function AddTarget({ owner, onClose }: { owner: Owner; onClose: () => void }) {
  const {
    values: form,
    text,
    flag,
    value,
  } = useForm({
    name: "",
    accounts: "",
    url: "",
    format: "amazon",
    user: "",
    password: "",
    ca: "",
    certificate: "",
    key: "",
    timeout: undefined as number | undefined,
    setAside: false,
  });
  const [secret, setSecret] = useState<string>();
  const timeout = form.timeout === undefined ? "" : durationArgument(form.timeout);
  const { name, accounts, ...definition } = { ...form, timeout };
  const save = async (condition: Condition) => {
    const { signingSecret } = await answer(OWNERS[owner].put(name.trim(), definition, condition, accounts));
    if (signingSecret) setSecret(signingSecret);
    else onClose();
  };
  if (secret) {
    return (
      <Dialog title={t.signingSecret} size="lg" onClose={onClose}>
        <Text size="sm">{t.shownOnce}</Text>
        <Snippet label={t.signingSecret} text={secret} />
        <Group justify="flex-end">
          <Button onClick={onClose}>{common.close}</Button>
        </Group>
      </Dialog>
    );
  }
  const command = shell(
    OWNERS[owner].command("set-target"),
    name,
    form.url,
    form.format !== "amazon" && ["--format", form.format],
    accounts !== "" && ["--for", accounts],
    form.user ? ["--user", form.user] : form.password !== "" && "--token",
    form.ca !== "" && ["--target-ca", "ca.pem"],
    form.certificate !== "" && ["--client-cert", "client.pem"],
    form.key !== "" && ["--client-key", "client-key.pem"],
    timeout !== "" && ["--timeout", timeout],
    form.setAside && "--set-aside",
  );
  return (
    <RevisedDialog
      title={owner === "cluster" ? t.addTarget : t.addWebhook}
      size="lg"
      submit={common.save}
      onClose={onClose}
      onDone={() => undefined}
      revision={NONE}
      subject={name.trim()}
      read={() => readTarget(owner, name.trim())}
      mine={{ url: form.url, format: form.format, accounts, timeout, setAside: form.setAside }}
      onSubmit={save}
      command={command}
    >
      <TextInput label={common.name} required data-autofocus {...text("name")} />
      <TextInput
        label={t.address}
        description={owner === "cluster" ? "https://…, kafka://…, amqp://…, nats://…, mqtt://…" : "https://…"}
        required
        {...text("url")}
      />
      <NativeSelect label={t.format} data={FORMATS} {...text("format")} />
      {owner === "cluster" && <NamesInput label={t.accounts} description={t.accountsHint} {...value("accounts")} />}
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <TextInput label={t.user} autoComplete="off" {...text("user")} />
        <PasswordInput label={t.password} autoComplete="new-password" {...text("password")} />
      </SimpleGrid>
      <Textarea label={t.ca} rows={3} {...text("ca")} />
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <Textarea label={t.certificate} rows={3} {...text("certificate")} />
        <Textarea label={t.key} rows={3} autoComplete="off" spellCheck={false} {...text("key")} />
      </SimpleGrid>
      <DurationInput label={t.timeout} description={t.timeoutHint} placeholder="30s" {...value("timeout")} />
      <Checkbox label={t.setsAside} description={t.setsAsideHint} {...flag("setAside")} />
    </RevisedDialog>
  );
}

export function Remove(props: { what: "discard" | "remove"; owner: Owner; name: string; onClose: () => void }) {
  const { what, owner, name, onClose } = props;
  return (
    <FormDialog
      title={what === "discard" ? t.discard : t.removeTarget}
      submit={common.remove}
      destructive
      confirmWith={name}
      onClose={onClose}
      onSubmit={() => OWNERS[owner][what](name)}
      command={shell(OWNERS[owner].command(what === "discard" ? what : "remove-target"), name)}
    >
      <Text size="sm">{t[`${what}Text`]}</Text>
    </FormDialog>
  );
}
