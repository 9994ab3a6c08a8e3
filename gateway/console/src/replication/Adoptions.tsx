import { Checkbox, Menu, Text, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { allItems, rowsOf } from "../api/queries";
import { bytes, count } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { bytesColumn, numberColumn, textColumn } from "../ui/columns";
import { Dialog, FormDialog } from "../ui/Dialog";
import { ListSection } from "../ui/ListSection";
import { act } from "../ui/notices";
import { menuColumn } from "../ui/RowMenu";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { Facts, Time } from "../ui/values";
import { Warning } from "../ui/Warning";
import {
  DialogButton,
  FailureDetails,
  failureColumn,
  LIVE,
  ofBucket,
  RemoteBucketInput,
  STATE,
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

/** A pass over an empty bucket proves nothing. */
const foundNothing = ({ state, versions, superseded }: Adoption) => state === "proved" && versions + superseded === 0;

const stateOf = (adoption: Adoption) => (foundNothing(adoption) ? "empty" : adoption.state);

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
    <ListSection<Adoption>
      title={t.adoptions}
      description={t.adoptionsText}
      actions={start}
      rows={rowsOf(query, (items) => items)}
      rowKey={({ bucket }) => bucket}
      empty={t.noAdoptions}
      columns={[
        textColumn(t.bucket, (row) => row.bucket),
        textColumn(t.source, (row) => row.source, { wideOnly: true }),
        { ...STATE, width: 176, cell: (row) => <StateBadge state={stateOf(row)} /> },
        numberColumn(t.versions, (row) => row.versions, { wideOnly: true }),
        bytesColumn(t.size, (row) => row.bytes, { wideOnly: true }),
        bytesColumn(t.copied, (row) => row.copiedBytes, { wideOnly: true }),
        failureColumn,
        menu,
      ]}
    >
      {dialog}
    </ListSection>
  );
}

function Progress({ of }: { of: Adoption }) {
  return (
    <>
      <Facts
        facts={[
          [t.state, <StateBadge key="state" state={stateOf(of)} />],
          [t.versions, `${count(of.versions)} (${bytes(of.bytes)})`],
          [t.copiedInPass, `${count(of.copiedVersions)} (${bytes(of.copiedBytes)})`],
          [t.superseded, count(of.superseded)],
          [t.lastProof, <Time key="proved" at={of.proved} />],
          [t.writeBack, <StateBadge key="writeBack" state={of.writeBack} />],
        ]}
      />
      {foundNothing(of) && <Warning>{t.nothingFound}</Warning>}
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
  const form = useForm({ from: "", into: "", oneWay: false });
  const { from, into, oneWay } = form.values;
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
      <RemoteBucketInput label={t.source} description={t.sourceHint} {...form.value("from")} />
      <TextInput label={t.bucket} description={t.intoHint} {...form.text("into")} />
      <Checkbox label={t.oneWay} description={t.oneWayHint} {...form.flag("oneWay")} />
    </FormDialog>
  );
}

/** Waits for a new proof first, because clients may have written to the old store since the last one. */
function Finish({ of, onClose }: Props) {
  const { bucket } = of;
  const [progress, setProgress] = useState(foundNothing(of) ? of : undefined);
  const [ending, setEnding] = useState(false);
  const isOpen = useIsOpen();
  const finish = async () => {
    setEnding(false);
    await prove(bucket);
    let status: Adoption;
    do {
      await new Promise((resume) => setTimeout(resume, POLL_MILLIS));
      status = await answer(admin.GET("/v1/buckets/{bucket}/adoption", ofBucket(bucket)));
      if (!isOpen()) return;
      setProgress(status);
    } while (status.busy && !status.failure);
    if (status.state !== "proved") throw new Error(t.noProof);
    setEnding(true);
    await admin.POST("/v1/buckets/{bucket}/adoption/finish", ofBucket(bucket));
  };
  return (
    <FormDialog
      title={`${t.finish}: ${bucket}`}
      size="lg"
      submit={t.finish}
      confirmWith={bucket}
      onClose={onClose}
      stoppable={!ending}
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
