import { Box, Fieldset, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { s3Xml } from "../api/s3";
import { text } from "../api/xml";
import { useBucket } from "../buckets/useBucket";
import { State } from "../ui/values";
import type { Fields } from "./EditDialog";
import { AddButton, Lines, RuleList, SelectField, TextField, Warning } from "./fields";
import { publicAccess } from "./PublicAccess";
import { SettingCard, useStored } from "./SettingCard";
import {
  allowsEveryone,
  fromTemplate,
  type PolicyDocument,
  type Statement,
  statementsOf,
  summary,
  templates,
} from "./statements";
import { inS3 } from "./stores";
import { t } from "./texts";

const store = inS3<PolicyDocument>({
  name: "policy",
  action: "BucketPolicy",
  put: ["put-bucket-policy", "--policy"],
  remove: ["delete-bucket-policy", "s3:DeleteBucketPolicy"],
  missing: "NoSuchBucketPolicy",
});

export function Policy() {
  return (
    <SettingCard title={t.policy} description={t.policyText} store={store} form={Form}>
      {(policy) => (
        <>
          {policy.Statement && <Publicity />}
          <Lines lines={statementsOf(policy).map(summary)} none={t.noPolicy} />
        </>
      )}
    </SettingCard>
  );
}

function Publicity() {
  const bucket = useBucket();
  const { data } = useQuery({
    queryKey: ["policy-status", bucket],
    queryFn: async () =>
      text(
        await s3Xml({ method: "GET", bucket, query: { policyStatus: "" }, action: "s3:GetBucketPolicyStatus" }),
        "IsPublic",
      ),
  });
  return (
    data?.toLowerCase() === "true" && (
      <Box>
        <State tone="warning">{t.isPublic}</State>
      </Box>
    )
  );
}

function Form({ value, onChange }: Fields<PolicyDocument>) {
  const block = useStored(publicAccess).data;
  const statements = statementsOf(value);
  const open = statements.filter(allowsEveryone);
  const set = (Statement: Statement[]) => {
    const version = value.Statement ? {} : { Version: "2012-10-17" };
    onChange(Statement.length > 0 ? { ...version, ...value, Statement } : {});
  };
  return (
    <>
      <RuleList value={statements} onChange={set} summary={summary} />
      {open.length > 0 && (
        <Warning>
          {open.every(({ Condition }) => Condition) ? t.mayBePublic : t.makesPublic}{" "}
          {block?.BlockPublicPolicy && t.blockRefuses}
        </Warning>
      )}
      <Templates onAdd={(added) => set([...statements, ...added])} />
    </>
  );
}

function Templates({ onAdd }: { onAdd: (statements: Statement[]) => void }) {
  const bucket = useBucket();
  const [template, setTemplate] = useState("read");
  const [folder = "", setFolder] = useState<string>();
  const [principal = "", setPrincipal] = useState<string>();
  const named = template === "read" || template === "write";
  return (
    <Fieldset legend={t.fromTemplate}>
      <Stack gap="sm">
        <SelectField label={t.template} choices={templates} value={template} onChange={setTemplate} />
        {named && (
          <TextField label={t.principal} description={t.principalText} value={principal} onChange={setPrincipal} />
        )}
        {template === "httpsOnly" ? (
          location.protocol !== "https:" && <Text c="dimmed">{t.httpsOnlyLocksOut}</Text>
        ) : (
          <TextField label={t.folder} placeholder={t.wholeBucket} value={folder} onChange={setFolder} />
        )}
        <AddButton
          disabled={named && !principal.trim()}
          onClick={() => onAdd(fromTemplate(template, bucket, folder, principal.trim()))}
        >
          {t.addToPolicy}
        </AddButton>
      </Stack>
    </Fieldset>
  );
}
