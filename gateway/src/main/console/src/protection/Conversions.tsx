import { Button, NativeSelect, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { bytes, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog, useDialog } from "../ui/Dialog";
import { Section } from "../ui/Page";
import { Name, State } from "../ui/values";
import { t } from "./texts";

type Conversion = Schema["ListedConversion"];

const REFRESH_MILLIS = 5000;

function ConversionState({ conversion }: { conversion: Conversion }) {
  if (conversion.state === "DONE") {
    return <State tone="good">{t.converted}</State>;
  }
  return conversion.problem ? (
    <span title={sentence(conversion.problem)}>
      <State tone="warning">{t.blocked}</State>
    </span>
  ) : (
    <State tone="neutral">{t.checkedOf(bytes(conversion.scannedBytes), bytes(conversion.totalBytes))}</State>
  );
}

const COLUMNS: Column<Conversion>[] = [
  { title: t.bucket, cell: (conversion) => <Name>{conversion.bucket}</Name> },
  { title: t.policy, wideOnly: true, cell: (conversion) => conversion.policy },
  { title: t.rewritten, alignRight: true, wideOnly: true, cell: (conversion) => bytes(conversion.rewrittenBytes) },
  { title: t.state, cell: (conversion) => <ConversionState conversion={conversion} /> },
];

/** The buckets whose policy was changed. */
export function Conversions({ policies }: { policies: string[] }) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const conversions = useAdmin("get", "/v1/protection/conversions", {}, { refetchInterval: REFRESH_MILLIS });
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
      <DataTable
        label={t.conversions}
        rows={rowsOf(conversions, (answer) => answer.items)}
        rowKey={(conversion) => conversion.bucket}
        columns={COLUMNS}
        empty={<Text size="sm">{t.noConversions}</Text>}
      />
      {dialog}
    </Section>
  );
}

function ConvertBucket({ policies, onClose }: { policies: string[]; onClose: () => void }) {
  const [bucket, setBucket] = useState("");
  const [policy, setPolicy] = useState(policies[0] ?? "");
  return (
    <FormDialog
      title={t.convertBucket}
      submit={t.convert}
      onClose={onClose}
      command={shell("coffer admin protection convert", bucket || "BUCKET", policy)}
      onSubmit={() => admin.POST("/v1/buckets/{bucket}/convert", { params: { path: { bucket } }, body: { policy } })}
    >
      <Text size="sm">{t.conversionsText}</Text>
      <TextInput
        label={t.bucket}
        required
        data-autofocus
        value={bucket}
        onChange={(event) => setBucket(event.target.value)}
      />
      <NativeSelect
        label={t.policy}
        data={policies}
        value={policy}
        onChange={(event) => setPolicy(event.target.value)}
      />
    </FormDialog>
  );
}
