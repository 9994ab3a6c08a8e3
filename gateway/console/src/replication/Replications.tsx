import { Menu, Text, TextInput } from "@mantine/core";
import { CopyCheck } from "lucide-react";
import { admin, answer, type Schema } from "../api/admin";
import type { Rows } from "../api/queries";
import { NONE, revised } from "../api/revisions";
import { count, duration } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { numberColumn, textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Dialog, FormDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { KeyInput } from "../ui/nameInputs";
import { RevisedDialog } from "../ui/RevisedDialog";
import { menuColumn } from "../ui/RowMenu";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { Facts } from "../ui/values";
import { DialogButton, FailureDetails, failureColumn, ofBucket, RemoteBucketInput, STATE, StateBadge } from "./parts";
import { t } from "./texts";
import { Verify } from "./Verify";

type Replication = Schema["ListedReplication"];

interface Props {
  of: Replication;
  onClose: () => void;
}

const nameOf = ({ bucket, destination }: Replication) => `${bucket} → ${destination}`;
const ageOf = ({ oldestSeconds }: Replication) => (oldestSeconds > 0 ? duration(oldestSeconds) : "–");

const BUCKET: Column<Replication> = textColumn(t.bucket, (row) => row.bucket);

const DESTINATION: Column<Replication> = textColumn(t.destination, (row) => row.destination);

const BACKLOG: Column<Replication>[] = [
  numberColumn(t.waiting, (row) => row.waiting, { wideOnly: true }),
  numberColumn(t.oldest, (row) => row.oldestSeconds, { width: 140, wideOnly: true, cell: ageOf }),
];

/** A `compact` table fits into a card of one bucket. */
export function ReplicationTable({ rows, compact }: { rows: Rows<Replication>; compact?: boolean }) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const menu = menuColumn<Replication>(nameOf, (row) => {
    const item = (label: string, Opened: typeof Details) => (
      <Menu.Item onClick={() => open((close) => <Opened of={row} onClose={close} />)}>{label}</Menu.Item>
    );
    // The write-back of an adoption begins and ends with it.
    const configured = row.kind !== "write-back";
    return (
      <>
        {item(t.details, Details)}
        {may("VerifyReplication") && item(t.verify, Verify)}
        {configured && may("ResyncReplication") && item(t.resync, (props) => <Change verb="resync" {...props} />)}
        {configured && may("StopReplication") && item(t.stop, (props) => <Change verb="stop" {...props} />)}
      </>
    );
  });
  return (
    <>
      <DataTable<Replication>
        label={t.replicated}
        rows={rows}
        rowKey={nameOf}
        empty={<Empty icon={CopyCheck} title={t.noReplications} text={t.noReplicationsText} />}
        columns={
          compact
            ? [DESTINATION, STATE, menu]
            : [BUCKET, { ...DESTINATION, wideOnly: true }, STATE, ...BACKLOG, failureColumn, menu]
        }
      />
      {dialog}
    </>
  );
}

function Details({ of, onClose }: Props) {
  return (
    <Dialog title={nameOf(of)} size="lg" onClose={onClose}>
      <Facts
        facts={[
          [t.state, <StateBadge key="state" state={of.state} />],
          [t.destination, t.kinds[of.kind] ?? of.kind],
          [t.waiting, count(of.waiting)],
          [t.oldest, ageOf(of)],
          of.scanned > 0 && [t.scanned, count(of.scanned)],
        ]}
      />
      <FailureDetails of={of} />
    </Dialog>
  );
}

function Change({ verb, of, onClose }: Props & { verb: "resync" | "stop" }) {
  const { bucket, destination } = of;
  const request = { ...ofBucket(bucket), body: { destination } };
  return (
    <FormDialog
      title={`${t[verb]}: ${nameOf(of)}`}
      submit={t[verb]}
      destructive={verb === "stop"}
      confirmWith={verb === "stop" ? bucket : undefined}
      onClose={onClose}
      onSubmit={() => admin.POST(`/v1/buckets/{bucket}/replication/${verb}`, request)}
      command={shell("coffer admin replication", verb, bucket, destination)}
    >
      <Text size="sm">{t[`${verb}Text`]}</Text>
    </FormDialog>
  );
}

/** Without a `bucket`, the form asks for one. */
export function StartButton({ bucket }: { bucket?: string }) {
  const { may } = useSession();
  return (
    may("StartReplication") && (
      <DialogButton label={t.start}>{(close) => <Start given={bucket} onClose={close} />}</DialogButton>
    )
  );
}

function Start({ given, onClose }: { given?: string; onClose: () => void }) {
  const form = useForm({ typed: "", to: "", prefix: "" });
  const { typed, to, prefix } = form.values;
  const bucket = given ?? typed.trim();
  const destination = to.trim();
  const read = async () => {
    const { items } = await answer(admin.GET("/v1/buckets/{bucket}/replication", ofBucket(bucket)));
    return revised(items.find((one) => one.destination === destination.replace(/\/$/, "")));
  };
  return (
    <RevisedDialog
      title={t.start}
      submit={t.begin}
      onClose={onClose}
      revision={NONE}
      subject={`${bucket} ${destination}`}
      read={read}
      show={(stored) => ({ destination: stored.destination, state: stored.state })}
      mine={{ destination, prefix }}
      onSubmit={(headers) =>
        admin.PUT("/v1/buckets/{bucket}/replication", { ...ofBucket(bucket), headers, body: { destination, prefix } })
      }
      command={shell("coffer admin replication start", bucket, destination, prefix && ["--prefix", prefix])}
    >
      <Text size="sm">{t.startText}</Text>
      {!given && <TextInput label={t.bucket} required data-autofocus {...form.text("typed")} />}
      <RemoteBucketInput label={t.destination} description={t.destinationHint} {...form.value("to")} />
      <KeyInput bucket={bucket} label={t.prefix} {...form.value("prefix")} />
    </RevisedDialog>
  );
}
