import { Button } from "@mantine/core";
import { lazy, Suspense } from "react";
import { t } from "../buckets/texts";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { useDialog, useRequestedAction } from "../ui/useDialog";

const BackupTarget = lazy(() => import("./BackupTarget"));

export function useMaySetUpTarget() {
  const { may, sender } = useSession();
  return (
    (usePermissions()("s3:CreateBucket") || may("CreateAccount")) &&
    may("SetUpBackupTarget") &&
    ["KEY", "LOGIN"].includes(sender.kind)
  );
}

/** A page has one of these. Other places link to `?do=backup-target`. */
export function BackupTargetButton() {
  return useMaySetUpTarget() && <Opener />;
}

function Opener() {
  const [dialog, open] = useDialog();
  const start = () => open((close) => <BackupTarget onClose={close} />);
  useRequestedAction("backup-target", start);
  return (
    <>
      <Button variant="default" onClick={start}>
        {t.backupTarget}
      </Button>
      <Suspense>{dialog}</Suspense>
    </>
  );
}
