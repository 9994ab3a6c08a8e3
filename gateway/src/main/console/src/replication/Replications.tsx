import { Menu, Text, TextInput } from "@mantine/core";
import { CopyCheck } from "lucide-react";
import { useState } from "react";
import { admin, type Schema } from "../api/admin";
import type { Rows } from "../api/queries";
import { count, duration } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { type Column, DataTable } from "../ui/DataTable";
import { Dialog, FormDialog, useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { menuColumn } from "../ui/RowMenu";
import { Facts, Name } from "../ui/values";
import { DialogButton, FailureDetails, failureColumn, ofBucket, RemoteBucketInput, StateBadge } from "./parts";
import { t } from "./texts";
import { Verify } from "./Verify";

type Replication = Schema["ListedReplication"];

interface Props {
  of: Replication;
  onClose: () => void;
}

const nameOf = ({ bucket, destination }: Replication) => `${bucket} → ${destination}`;
const ageOf = ({ oldestSeconds }: Replication) => (oldestSeconds > 0 ? duration(oldestSeconds) : "–");

const BUCKET: Column<Replication> = { title: t.bucket, cell: ({ bucket }) => <Name>{bucket}</Name> };

const ESSENTIALS: Column<Replication>[] = [
  { title: t.destination, cell: ({ destination }) => <Name>{destination}</Name> },
  { title: t.state, width: 150, cell: ({ state }) => <StateBadge state={state} /> },
];

const BACKLOG: Column<Replication>[] = [
  { title: t.waiting, width: 90, alignRight: true, wideOnly: true, cell: ({ waiting }) => count(waiting) },
  { title: t.oldest, width: 140, wideOnly: true, cell: ageOf },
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
        {configured && may("ResyncReplication") && item(t.resync, Resync)}
        {configured && may("StopReplication") && item(t.stop, Stop)}
      </>
    );
  });
  return (
    <>
      <DataTable<Replication>
        label={t.replicated}
        rows={rows}
        rowKey={nameOf}
        empty={<Empty icon={CopyCheck} title={t.noReplications} />}
        columns={compact ? [...ESSENTIALS, menu] : [BUCKET, ...ESSENTIALS, ...BACKLOG, failureColumn, menu]}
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

function Resync({ of, onClose }: Props) {
  const { bucket, destination } = of;
  return (
    <FormDialog
      title={`${t.resync}: ${nameOf(of)}`}
      submit={t.resync}
      onClose={onClose}
      onSubmit={() =>
        admin.POST("/v1/buckets/{bucket}/replication/resync", { ...ofBucket(bucket), body: { destination } })
      }
      command={shell("coffer admin replication resync", bucket, destination)}
    >
      <Text size="sm">{t.resyncText}</Text>
    </FormDialog>
  );
}

function Stop({ of, onClose }: Props) {
  const { bucket, destination } = of;
  return (
    <FormDialog
      title={`${t.stop}: ${nameOf(of)}`}
      submit={t.stop}
      destructive
      confirmWith={bucket}
      onClose={onClose}
      onSubmit={() =>
        admin.POST("/v1/buckets/{bucket}/replication/stop", { ...ofBucket(bucket), body: { destination } })
      }
      command={shell("coffer admin replication stop", bucket, destination)}
    >
      <Text size="sm">{t.stopText}</Text>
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
  const [typed, setTyped] = useState("");
  const [to, setTo] = useState("");
  const [prefix, setPrefix] = useState("");
  const bucket = given ?? typed.trim();
  const destination = to.trim();
  return (
    <FormDialog
      title={t.start}
      submit={t.begin}
      onClose={onClose}
      onSubmit={() =>
        admin.PUT("/v1/buckets/{bucket}/replication", { ...ofBucket(bucket), body: { destination, prefix } })
      }
      command={shell("coffer admin replication start", bucket, destination, prefix && ["--prefix", prefix])}
    >
      <Text size="sm">{t.startText}</Text>
      {!given && (
        <TextInput
          label={t.bucket}
          required
          data-autofocus
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
      )}
      <RemoteBucketInput label={t.destination} description={t.destinationHint} value={to} onChange={setTo} />
      <TextInput label={t.prefix} value={prefix} onChange={(event) => setPrefix(event.target.value)} />
    </FormDialog>
  );
}
