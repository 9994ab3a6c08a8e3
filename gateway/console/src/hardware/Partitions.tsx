import { Alert, Button, Group, Text, TextInput } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import { useState } from "react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { bytesColumn, numberColumn, textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { KeyInput } from "../ui/nameInputs";
import { Section } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { useParameter } from "../ui/useParameter";
import { CutButtons } from "./AutomaticCuts";
import { LIVE } from "./inventory";
import { t } from "./texts";

type Partition = Schema["ListedPartition"];

const COLUMNS: Column<Partition>[] = [
  textColumn(t.fromKey, (one) => one.startKey),
  textColumn(t.beforeKey, (one) => one.endKey, { wideOnly: true }),
  textColumn(t.group, (one) => t.bucketGroup(one.groupId), { width: 130 }),
  numberColumn(t.partitionRows, (one) => one.rows),
  bytesColumn(t.groupSize, (one) => one.bytes, { wideOnly: true }),
  numberColumn(t.groupLoad, (one) => one.requestsPerSecond, { wideOnly: true }),
  textColumn(t.nextCut, (one) => one.nextCut, { wideOnly: true }),
];

/** The partitions of the bucket that the page's address names. */
export function Partitions() {
  const [bucket, setBucket] = useParameter("bucket");
  const [typed, setTyped] = useState(bucket);
  return (
    <Section title={t.partitionsOfBucket} description={t.partitionsText}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          setBucket(typed.trim());
        }}
      >
        <Group align="flex-end" gap="xs">
          <TextInput label={t.bucket} value={typed} onChange={(event) => setTyped(event.target.value)} />
          <Button type="submit" variant="default">
            {t.showPartitions}
          </Button>
        </Group>
      </form>
      {bucket && <PartitionsOf key={bucket} bucket={bucket} />}
    </Section>
  );
}

function PartitionsOf({ bucket }: { bucket: string }) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const params = { path: { bucket } };
  const query = useAdmin("get", "/v1/buckets/{bucket}/partitions", { params }, LIVE);
  const layout = query.data;
  return (
    <>
      {layout && <Text size="sm">{t.cutStates[layout.automaticCuts]}</Text>}
      {layout?.partitions
        .filter((one) => one.obstacle)
        .map((one) => (
          <Alert key={one.groupId} color="yellow" icon={<TriangleAlert />} className="wraps">
            {sentence(one.obstacle)}
          </Alert>
        ))}
      <DataTable
        label={t.partitions}
        rows={rowsOf(query, (answer) => answer.partitions)}
        rowKey={(one) => one.groupId}
        columns={COLUMNS}
        empty={null}
      />
      {layout && may("SplitBucket") && (
        <Group gap="xs">
          <Button
            variant="default"
            disabled={layout.keptWhole}
            onClick={() => open((close) => <SplitBucket bucket={bucket} onClose={close} />)}
          >
            {t.split}
          </Button>
          <CutButtons bucket={bucket} state={layout.automaticCuts} />
        </Group>
      )}
      {dialog}
    </>
  );
}

function SplitBucket({ bucket, onClose }: { bucket: string; onClose: () => void }) {
  const [key, setKey] = useState("");
  return (
    <FormDialog
      title={t.splitTitle(bucket)}
      submit={t.split}
      onClose={onClose}
      command={shell("coffer admin bucket split", bucket, key.startsWith("-") && "--", key || "KEY")}
      onSubmit={() => admin.POST("/v1/buckets/{bucket}/split", { params: { path: { bucket } }, body: { key } })}
    >
      <Text size="sm">{t.splitText}</Text>
      <KeyInput bucket={bucket} label={t.cutKey} required data-autofocus value={key} onChange={setKey} />
    </FormDialog>
  );
}
