import { Button, Text } from "@mantine/core";
import { Link } from "react-router";
import { admin, type Schema } from "../api/admin";
import { recoveryAddress } from "../buckets/useBuckets";
import { Acknowledge } from "../recovery/Acknowledge";
import { RestoreDialog } from "../recovery/RestoreDialog";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { useDialog } from "../ui/useDialog";
import { partsOf } from "./attack";
import { t } from "./texts";

/** The buttons that answer unusual losses, in the order in which they are needed. */
export default function LossButtons({ of: cause }: { of: Schema["ListedCause"] }) {
  const [dialog, open] = useDialog();
  const { may } = useSession();
  const { bucket, at, keys } = partsOf(cause);
  if (!bucket) return null;
  const disable = (accessKey: string) => (close: () => void) => (
    <FormDialog
      title={t.disableKey(accessKey)}
      submit={t.disable}
      command={shell("coffer admin key disable", accessKey)}
      onSubmit={async () => {
        await admin.POST("/v1/keys/{accessKey}/disable", { params: { path: { accessKey } } });
        showDone(t.keyDisabled);
      }}
      onClose={close}
    >
      <Text>{t.disableText}</Text>
    </FormDialog>
  );
  return (
    <>
      {may("DisableAccessKey") &&
        keys.map((key) => (
          <Button key={key} size="xs" color="red" onClick={() => open(disable(key))}>
            {t.disableKey(key)}
          </Button>
        ))}
      {at && (
        <Button component={Link} to={recoveryAddress(bucket, at)} variant="default" size="xs">
          {t.lookBefore}
        </Button>
      )}
      {at && may("StartRollback") && (
        <Button
          variant="default"
          size="xs"
          onClick={() => open((close) => <RestoreDialog bucket={bucket} order={{ to: at }} onClose={close} />)}
        >
          {t.rollBack}
        </Button>
      )}
      <Acknowledge bucket={bucket} />
      {dialog}
    </>
  );
}
