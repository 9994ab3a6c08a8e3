import { Button, Text } from "@mantine/core";
import { admin, answer } from "../api/admin";
import { relativeTime } from "../language/format";
import { useSession } from "../session/useSession";
import { FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { useDialog } from "../ui/useDialog";
import { t } from "./texts";

async function acknowledge() {
  const { end } = await answer(admin.POST("/v1/safeguards/acknowledge"));
  showDone(t.alarmsEnd(relativeTime(end)));
}

export function AcknowledgeWeakenings() {
  const [dialog, open] = useDialog();
  if (!useSession().may("AcknowledgeWeakenings")) return null;
  const form = (close: () => void) => (
    <FormDialog
      title={t.acknowledge}
      submit={t.acknowledge}
      command="coffer admin alarm acknowledge --weakened"
      onSubmit={acknowledge}
      onClose={close}
    >
      <Text>{t.acknowledgeText}</Text>
    </FormDialog>
  );
  return (
    <>
      <Button variant="default" size="xs" onClick={() => open(form)}>
        {t.acknowledge}
      </Button>
      {dialog}
    </>
  );
}
