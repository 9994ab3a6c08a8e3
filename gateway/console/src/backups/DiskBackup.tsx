import { Button, PasswordInput, Text } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { Snippet } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { Facts, State, Time } from "../ui/values";
import { t } from "./texts";

type Report = Schema["DiskBackupReport"];

const TONES = { OFF: "warning", STARTING: "neutral", CURRENT: "good", WRITING: "good", STALLED: "bad" } as const;

export function DiskBackup({ backup }: { backup: Report }) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const { state, recoveryKey } = backup;
  const shown = recoveryKey !== "UNSHOWN";
  const unconfirmed = recoveryKey === "UNCONFIRMED" || recoveryKey === "REPLACING";
  const confirm = () => open((close) => <ConfirmKey onClose={close} />);
  const create = () => open((close) => <CreateKey replaces={shown} onClose={close} />);
  useRequestedAction("recovery-key", () => {
    if (!may("CreateRecoveryKey")) return;
    if (unconfirmed) confirm();
    else if (!shown || state === "OFF") create();
  });
  if (state === "UNAVAILABLE") return null;
  const actions = may("CreateRecoveryKey") && (
    <>
      {unconfirmed && (
        <Button size="xs" onClick={confirm}>
          {t.confirmKey}
        </Button>
      )}
      <Button size="xs" variant="default" onClick={create}>
        {shown ? t.replaceKey : t.createKey}
      </Button>
    </>
  );
  const on = state !== "OFF";
  return (
    <Section title={t.onDisks} description={t.onDisksText} actions={actions}>
      <Facts
        facts={[
          [
            t.state,
            <State key="state" tone={TONES[state]}>
              {t.diskStates[state]}
            </State>,
          ],
          state === "STALLED" && [t.behindSince, <Time key="behind" at={backup.behindSince} />],
          on && [state === "CURRENT" ? t.lastWritten : t.completeUntil, <Time key="until" at={backup.completeUntil} />],
          on && [t.lastVerified, <Time key="verified" at={backup.lastVerified} />],
          backup.disks.length > 0 && [t.disks, backup.disks.join(", ")],
          on && [t.recoveryKey, t.keyStates[recoveryKey]],
        ]}
      />
      {backup.problem && (
        <Text size="sm" fw={500} className="wraps">
          {sentence(backup.problem)}
        </Text>
      )}
      {dialog}
    </Section>
  );
}

function CreateKey({ replaces, onClose }: { replaces: boolean; onClose: () => void }) {
  const [created, setCreated] = useState<Schema["CreatedRecoveryKey"]>();
  if (created) {
    return (
      <Dialog title={t.recoveryKey} size="lg" onClose={onClose}>
        <Text size="sm">
          {t.storeKey} {created.replacement && t.replaceKeyText}
        </Text>
        <Snippet label={t.recoveryKey} text={created.key} />
        <Button onClick={onClose}>{common.close}</Button>
      </Dialog>
    );
  }
  const title = replaces ? t.replaceKey : t.createKey;
  return (
    <FormDialog
      title={title}
      submit={title}
      onClose={onClose}
      onDone={() => {}}
      command="coffer admin recovery-key create"
      onSubmit={async () => setCreated(await answer(admin.POST("/v1/recovery-key")))}
    >
      <Text size="sm">
        {replaces ? t.replaceKeyText : t.createKeyText} {!isSecureContext && t.plainHttp}
      </Text>
    </FormDialog>
  );
}

function ConfirmKey({ onClose }: { onClose: () => void }) {
  const [key, setKey] = useState("");
  return (
    <FormDialog
      title={t.confirmKey}
      submit={t.confirmKey}
      onClose={onClose}
      command="coffer admin recovery-key confirm --key-file FILE"
      onSubmit={() => admin.POST("/v1/recovery-key/confirm", { body: { key } })}
    >
      <PasswordInput
        label={t.recoveryKey}
        description={isSecureContext ? t.confirmKeyHint : `${t.confirmKeyHint} ${t.plainHttp}`}
        required
        autoComplete="off"
        data-autofocus
        value={key}
        onChange={(event) => setKey(event.target.value)}
      />
    </FormDialog>
  );
}
