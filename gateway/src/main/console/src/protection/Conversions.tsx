import { Alert, Button, Group, NativeSelect, Progress, Text, TextInput } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import { useState } from "react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { bytes, percent, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog, useDialog } from "../ui/Dialog";
import { Section } from "../ui/Page";
import { Name, State, Time } from "../ui/values";
import { t } from "./texts";

type Conversion = Schema["ListedConversion"];

const REFRESH_MILLIS = 5000;

function ConversionState({ conversion }: { conversion: Conversion }) {
  if (conversion.state === "DONE") return <State tone="good">{t.converted}</State>;
  if (conversion.state === "PARTIAL") return <State tone="warning">{t.partlyConverted}</State>;
  if (conversion.problem) return <State tone="warning">{t.blocked}</State>;
  const { scannedBytes, totalBytes } = conversion;
  // The bucket may have shrunk since its objects were checked.
  const share = Math.min(scannedBytes / Math.max(totalBytes, 1), 1);
  return (
    <Group gap="xs" wrap="nowrap" title={t.checkedOf(bytes(scannedBytes), bytes(totalBytes))}>
      <Progress value={100 * share} w={60} aria-label={conversion.bucket} />
      {percent(share)}
    </Group>
  );
}

const COLUMNS: Column<Conversion>[] = [
  { title: t.bucket, cell: (conversion) => <Name>{conversion.bucket}</Name> },
  { title: t.policy, wideOnly: true, cell: (conversion) => <Name>{conversion.policy}</Name> },
  { title: t.begun, width: 150, wideOnly: true, cell: (conversion) => <Time at={conversion.begun} /> },
  {
    title: t.rewritten,
    width: 140,
    alignRight: true,
    wideOnly: true,
    cell: (conversion) => bytes(conversion.rewrittenBytes),
  },
  { title: t.state, width: 144, cell: (conversion) => <ConversionState conversion={conversion} /> },
];

/** The buckets whose policy was changed. */
export function Conversions({ policies }: { policies: string[] }) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const conversions = useAdmin("get", "/v1/protection/conversions", {}, { refetchInterval: REFRESH_MILLIS });
  const blocked = conversions.data?.items.filter(({ state }) => state === "BLOCKED") ?? [];
  const partial = conversions.data?.items.filter(({ state }) => state === "PARTIAL") ?? [];
  const convert = () => open((close) => <ConvertBucket policies={policies} onClose={close} />);
  return (
    <Section
      title={t.conversions}
      description={t.conversionsText}
      actions={
        may("ConvertBucket") && (
          <Button size="xs" variant="default" onClick={convert}>
            {t.convertBucket}
          </Button>
        )
      }
    >
      {[...Map.groupBy(blocked, ({ problem }) => problem)].map(([problem, all]) => (
        <Alert
          key={problem}
          color="yellow"
          icon={<TriangleAlert />}
          title={t.blockedBuckets(all.map(({ bucket }) => bucket).join(", "))}
          className="wraps"
        >
          {sentence(problem)}
        </Alert>
      ))}
      <DataTable
        label={t.conversions}
        rows={rowsOf(conversions, (answer) => answer.items)}
        rowKey={(conversion) => conversion.bucket}
        columns={COLUMNS}
        empty={
          <Text size="sm" c="dimmed" px="md" py="sm">
            {t.noConversions}
          </Text>
        }
      />
      {partial.map(({ bucket, lockedBytes }) => (
        <Text key={bucket} size="sm" className="wraps">
          {`${bucket}: ${t.lockedStay(bytes(lockedBytes))}`}
        </Text>
      ))}
      {dialog}
    </Section>
  );
}

function ConvertBucket({ policies, onClose }: { policies: string[]; onClose: () => void }) {
  const [bucket, setBucket] = useState("");
  const [policy, setPolicy] = useState("");
  return (
    <FormDialog
      title={t.convertBucket}
      submit={t.convert}
      onClose={onClose}
      command={shell("coffer admin protection convert", bucket || "BUCKET", policy || "POLICY")}
      onSubmit={() => admin.POST("/v1/buckets/{bucket}/convert", { params: { path: { bucket } }, body: { policy } })}
    >
      <Text size="sm">{t.convertText}</Text>
      <TextInput
        label={t.bucket}
        required
        data-autofocus
        value={bucket}
        onChange={(event) => setBucket(event.target.value)}
      />
      <NativeSelect
        label={t.newPolicy}
        required
        data={["", ...policies]}
        value={policy}
        onChange={(event) => setPolicy(event.target.value)}
      />
    </FormDialog>
  );
}
