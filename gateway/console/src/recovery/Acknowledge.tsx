import { Button, Text } from "@mantine/core";
import { admin, answer } from "../api/admin";
import { relativeTime } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { useDialog } from "../ui/useDialog";
import { about } from "./queries";
import { t } from "./texts";

/** An operator's button that ends the alarms about a bucket. */
export function Acknowledge({ bucket }: { bucket: string }) {
  const [dialog, open] = useDialog();
  if (!useSession().may("AcknowledgeBucketAlarms")) return null;
  const acknowledge = async () => {
    const { end } = await answer(admin.POST("/v1/buckets/{bucket}/acknowledge", about(bucket)));
    showDone(t.alarmEnds(relativeTime(end)));
  };
  const ask = () =>
    open((close) => (
      <FormDialog
        title={t.acknowledge}
        submit={t.acknowledge}
        command={shell("coffer admin alarm acknowledge", bucket)}
        onSubmit={acknowledge}
        onClose={close}
      >
        <Text>{t.acknowledgeText}</Text>
      </FormDialog>
    ));
  return (
    <>
      <Button variant="default" size="xs" onClick={ask}>
        {t.acknowledge}
      </Button>
      {dialog}
    </>
  );
}
