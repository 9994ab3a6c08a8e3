import { Text } from "@mantine/core";
import { admin } from "../api/admin";
import { TASKS } from "../palette/tasks";
import { useSession } from "../session/useSession";
import { FormDialog } from "../ui/Dialog";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { t } from "./texts";

/** The dialog of the task that bounds the space of all backup targets. */
export function BoundTargets() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const form = (close: () => void) => (
    <FormDialog
      title={TASKS.boundTargets.title}
      submit={t.target.bound}
      command="coffer admin harden --bound-targets --check"
      onSubmit={() => admin.POST("/v1/backup-target-bounds")}
      onClose={close}
    >
      <Text>{t.target.boundText}</Text>
    </FormDialog>
  );
  useRequestedAction("bound-targets", () => may("BoundBackupTargets") && open(form));
  return dialog;
}
