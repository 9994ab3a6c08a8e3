import { Button, Group, NativeSelect, Progress, Text, TextInput } from "@mantine/core";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { bytes, percent, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { bytesColumn, textColumn, timeColumn } from "../ui/columns";
import type { Column } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { ListSection } from "../ui/ListSection";
import { useDialog } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { State } from "../ui/values";
import { Warning } from "../ui/Warning";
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
  textColumn(t.bucket, (conversion) => conversion.bucket),
  textColumn(t.policy, (conversion) => conversion.policy, { wideOnly: true }),
  timeColumn(t.begun, (conversion) => conversion.begun, { width: 150 }),
  bytesColumn(t.rewritten, (conversion) => conversion.rewrittenBytes, { width: 140, wideOnly: true }),
  { title: t.state, width: 144, sortBy: (row) => row.state, cell: (row) => <ConversionState conversion={row} /> },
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
    <ListSection
      title={t.conversions}
      description={t.conversionsText}
      rows={rowsOf(conversions, (answer) => answer.items)}
      rowKey={(conversion) => conversion.bucket}
      columns={COLUMNS}
      empty={t.noConversions}
      actions={
        may("ConvertBucket") && (
          <Button size="xs" variant="default" onClick={convert}>
            {t.convertBucket}
          </Button>
        )
      }
    >
      {[...Map.groupBy(blocked, ({ problem }) => problem)].map(([problem, all]) => (
        <Warning key={problem} title={t.blockedBuckets(all.map(({ bucket }) => bucket).join(", "))}>
          {sentence(problem)}
        </Warning>
      ))}
      {partial.map(({ bucket, lockedBytes }) => (
        <Text key={bucket} size="sm" className="wraps">
          {`${bucket}: ${t.lockedStay(bytes(lockedBytes))}`}
        </Text>
      ))}
      {dialog}
    </ListSection>
  );
}

function ConvertBucket({ policies, onClose }: { policies: string[]; onClose: () => void }) {
  const form = useForm({ bucket: "", policy: "" });
  const { policy } = form.values;
  const bucket = form.values.bucket.trim();
  return (
    <FormDialog
      title={t.convertBucket}
      submit={t.convert}
      onClose={onClose}
      command={shell("coffer admin protection convert", bucket || "BUCKET", policy || "POLICY")}
      onSubmit={() => admin.POST("/v1/buckets/{bucket}/convert", { params: { path: { bucket } }, body: { policy } })}
    >
      <Text size="sm">{t.convertText}</Text>
      <TextInput label={t.bucket} required data-autofocus {...form.text("bucket")} />
      <NativeSelect label={t.newPolicy} required data={["", ...policies]} {...form.text("policy")} />
    </FormDialog>
  );
}
