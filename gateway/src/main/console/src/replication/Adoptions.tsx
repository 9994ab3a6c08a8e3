import { Checkbox, Menu, Text, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Import } from "lucide-react";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { allItems, rowsOf } from "../api/queries";
import { bytes, count } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { Dialog, FormDialog, useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { Facts, Name, Time } from "../ui/values";
import {
  DialogButton,
  FailureDetails,
  failureColumn,
  LIVE,
  ofBucket,
  RemoteBucketInput,
  StateBadge,
  useIsOpen,
} from "./parts";
import { t } from "./texts";

type Adoption = Schema["ListedAdoption"];

interface Props {
  of: Adoption;
  onClose: () => void;
}

const POLL_MILLIS = 1000;

const prove = (bucket: string) => admin.POST("/v1/buckets/{bucket}/adoption/prove", ofBucket(bucket));

export function Adoptions() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useQuery({
    queryKey: ["adoptions"],
    queryFn: () => allItems((after) => answer(admin.GET("/v1/adoptions", { params: { query: { after } } }))),
    ...LIVE,
  });
  const menu = menuColumn<Adoption>(
    ({ bucket }) => bucket,
    (row) => {
      const item = (label: string, Opened: typeof Details) => (
        <Menu.Item onClick={() => open((close) => <Opened of={row} onClose={close} />)}>{label}</Menu.Item>
      );
      const ending = row.state === "finishing" || row.state === "aborting";
      return (
        <>
          {item(t.details, Details)}
          {!ending && may("ProveAdoption") && (
            <Menu.Item onClick={() => act(() => prove(row.bucket), t.passAsked)}>{t.prove}</Menu.Item>
          )}
          {!ending && may("FinishAdoption") && item(t.finish, Finish)}
          {row.state !== "aborting" && may("AbortAdoption") && item(t.abort, Abort)}
        </>
      );
    },
  );
  const start = may("StartAdoption") && (
    <DialogButton label={t.adopt}>{(close) => <Start onClose={close} />}</DialogButton>
  );
  return (
    <Section title={t.adoptions} description={t.adoptionsText} actions={start}>
      <DataTable<Adoption>
        label={t.adoptions}
        rows={rowsOf(query, (items) => items)}
        rowKey={({ bucket }) => bucket}
        empty={<Empty icon={Import} title={t.noAdoptions} />}
        columns={[
          { title: t.bucket, cell: ({ bucket }) => <Name>{bucket}</Name> },
          { title: t.source, wideOnly: true, cell: ({ source }) => <Name>{source}</Name> },
          { title: t.state, width: 150, cell: ({ state }) => <StateBadge state={state} /> },
          { title: t.versions, width: 100, alignRight: true, wideOnly: true, cell: ({ versions }) => count(versions) },
          { title: t.size, width: 90, alignRight: true, wideOnly: true, cell: (row) => bytes(row.bytes) },
          { title: t.copied, width: 90, alignRight: true, wideOnly: true, cell: (row) => bytes(row.copiedBytes) },
          failureColumn,
          menu,
        ]}
      />
      {dialog}
    </Section>
  );
}

function Progress({ of }: { of: Adoption }) {
  return (
    <>
      <Facts
        facts={[
          [t.state, <StateBadge key="state" state={of.state} />],
          [t.versions, `${count(of.versions)} (${bytes(of.bytes)})`],
          [t.copiedInPass, `${count(of.copiedVersions)} (${bytes(of.copiedBytes)})`],
          [t.superseded, count(of.superseded)],
          [t.lastProof, <Time key="proved" at={of.proved} />],
          [t.writeBack, <StateBadge key="writeBack" state={of.writeBack} />],
        ]}
      />
      <FailureDetails of={of} />
    </>
  );
}

function Details({ of, onClose }: Props) {
  return (
    <Dialog title={`${of.source} → ${of.bucket}`} size="lg" onClose={onClose}>
      <Progress of={of} />
    </Dialog>
  );
}

function Start({ onClose }: { onClose: () => void }) {
  const [from, setFrom] = useState("");
  const [into, setInto] = useState("");
  const [oneWay, setOneWay] = useState(false);
  const source = from.trim().replace(/\/$/, "");
  const sameName = source.replace(/.*\//, "");
  const bucket = into.trim() || sameName;
  return (
    <FormDialog
      title={t.adopt}
      submit={t.begin}
      onClose={onClose}
      onSubmit={() => admin.PUT("/v1/buckets/{bucket}/adoption", { ...ofBucket(bucket), body: { source, oneWay } })}
      command={shell("coffer admin adopt start", source, into.trim(), oneWay && "--one-way")}
    >
      <RemoteBucketInput label={t.source} description={t.sourceHint} value={from} onChange={setFrom} />
      <TextInput
        label={t.bucket}
        description={t.intoHint}
        value={into}
        onChange={(event) => setInto(event.target.value)}
      />
      <Checkbox
        label={t.oneWay}
        description={t.oneWayHint}
        checked={oneWay}
        onChange={(event) => setOneWay(event.target.checked)}
      />
    </FormDialog>
  );
}

/** Waits for a new proof first, because clients may have written to the old store since the last one. */
function Finish({ of: { bucket }, onClose }: Props) {
  const [progress, setProgress] = useState<Adoption>();
  const isOpen = useIsOpen();
  const finish = async () => {
    await prove(bucket);
    let status: Adoption;
    do {
      await new Promise((resume) => setTimeout(resume, POLL_MILLIS));
      status = await answer(admin.GET("/v1/buckets/{bucket}/adoption", ofBucket(bucket)));
      if (!isOpen()) return;
      setProgress(status);
    } while (status.busy && !status.failure);
    if (status.state !== "proved") throw new Error(t.noProof);
    await admin.POST("/v1/buckets/{bucket}/adoption/finish", ofBucket(bucket));
  };
  return (
    <FormDialog
      title={`${t.finish}: ${bucket}`}
      size="lg"
      submit={t.finish}
      confirmWith={bucket}
      onClose={onClose}
      onDone={() => isOpen() && onClose()}
      onSubmit={finish}
      command={shell("coffer admin adopt finish", bucket)}
    >
      <Text size="sm">{t.finishText}</Text>
      {progress && <Progress of={progress} />}
    </FormDialog>
  );
}

function Abort({ of: { bucket }, onClose }: Props) {
  const [force, setForce] = useState(false);
  return (
    <FormDialog
      title={`${t.abort}: ${bucket}`}
      submit={t.abort}
      destructive
      confirmWith={bucket}
      onClose={onClose}
      onSubmit={() => admin.POST("/v1/buckets/{bucket}/adoption/abort", { ...ofBucket(bucket), body: { force } })}
      command={shell("coffer admin adopt abort", bucket, force && "--force")}
    >
      <Text size="sm">{t.abortText}</Text>
      <Checkbox label={t.force} checked={force} onChange={(event) => setForce(event.target.checked)} />
    </FormDialog>
  );
}
