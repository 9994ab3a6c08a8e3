import { Alert, Button, Group, Text } from "@mantine/core";
import { Navigate } from "react-router";
import { isRefusal } from "../api/http";
import { isDeleted, useBucket, withoutTenant } from "../buckets/useBucket";
import { recoveryAddress, useDeletedBuckets } from "../buckets/useBuckets";
import { exactTime } from "../language/format";
import { useSession } from "../session/useSession";
import { Failure } from "../ui/Failure";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { Outcome } from "./Outcome";
import { type RecoveryWindow, useMay, useWindow } from "./queries";
import { RestoreDialog, UndeleteDialog } from "./RestoreDialog";
import { useRollback } from "./rollback";
import { Timeline } from "./Timeline";
import { t } from "./texts";
import { Views } from "./Views";
import { WindowCard } from "./WindowCard";

/** The window moves on while the page is open. */
const REFRESH_MILLIS = 60_000;

/** A bucket's tab. `listed` tells whether it is among the person's own buckets, because a role does not open files. */
export default function Recovery({ listed }: { listed: boolean }) {
  const bucket = useBucket();
  const [at] = useParameter("at");
  const { accountId } = useSession().sender;
  const query = useWindow(bucket, true, REFRESH_MILLIS);
  const found = query.data?.bucket ?? bucket;
  const deleted = useDeletedBuckets(isDeleted(bucket)).data?.find((each) => each.bucket === found);
  const shortens = !!query.data?.nextLengthFrom && !query.data.deleted;
  const own = listed || deleted?.owner === accountId;
  if (isRefusal(query.error, "AccessDenied"))
    return (
      <Section title={t.window} description={t.windowText}>
        <Text>{t.withheld}</Text>
      </Section>
    );
  if (isDeleted(found) !== isDeleted(bucket)) {
    return <Navigate to={recoveryAddress(bucket.includes(":") ? found : withoutTenant(found), at)} replace />;
  }
  return (
    <Loaded query={query} height={320}>
      {(window) => (
        <>
          {window.deleted && <Deletion window={window} />}
          {shortens && <WindowCard window={window} />}
          <LastRollback bucket={bucket} />
          {window.earliest && <Timeline bucket={bucket} window={window} own={own} />}
          {!shortens && <WindowCard window={window} />}
          <Views bucket={bucket} own={own} />
        </>
      )}
    </Loaded>
  );
}

function Deletion({ window: { bucket, deleted, nextLengthFrom } }: { window: RecoveryWindow }) {
  const [dialog, open] = useDialog();
  const ask = () => open((close) => <UndeleteDialog bucket={bucket} onClose={close} />);
  return (
    <Alert color="yellow" role="status" py="xs">
      <Group gap="xs">
        <Text flex="1 1 240px">
          <b>{t.wasDeleted(exactTime(deleted))}</b> {nextLengthFrom && t.keptUntil(exactTime(nextLengthFrom))}
        </Text>
        {useMay(bucket)("UndeleteBucket") && (
          <Button size="xs" onClick={ask}>
            {t.undelete}
          </Button>
        )}
      </Group>
      {dialog}
    </Alert>
  );
}

function LastRollback({ bucket }: { bucket: string }) {
  const { data, error, refetch } = useRollback(bucket);
  const [dialog, open] = useDialog();
  if (!data && !error) return null;
  return (
    <Section title={t.lastRestore}>
      {error && <Failure error={error} retry={refetch} />}
      {data && (
        <Outcome
          status={data}
          onUndo={(order) =>
            open((close) => <RestoreDialog bucket={data.exactName} order={order} undoes onClose={close} />)
          }
        />
      )}
      {dialog}
    </Section>
  );
}
