import { Fieldset, Stack } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { useBucket, withoutTenant } from "../buckets/useBucket";
import { useSession } from "../session/useSession";
import { causeOf } from "../ui/Failure";
import { ifReadable } from "../ui/ifReadable";
import type { Fields } from "./EditDialog";
import { AddButton, KeyField, Lines, RuleList, SelectField, TextField, Warning } from "./fields";
import { publicAccess } from "./PublicAccess";
import { principalOf } from "./principals";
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
      {(policy) => <Lines lines={statementsOf(policy).map(summary)} />}
    </SettingCard>
  );
}

function Form({ value, onChange }: Fields<PolicyDocument>) {
  const block = useStored(publicAccess).data;
  const statements = statementsOf(value);
  const open = statements.filter(allowsEveryone);
  const isNew = (added: Statement) => !statements.some((each) => JSON.stringify(each) === JSON.stringify(added));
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
      <Templates onAdd={(added) => set([...statements, ...added.filter(isNew)])} />
    </>
  );
}

function Templates({ onAdd }: { onAdd: (statements: Statement[]) => void }) {
  const bucket = withoutTenant(useBucket());
  const [template, setTemplate] = useState("read");
  const [folder = "", setFolder] = useState<string>();
  const [principal = "", setPrincipal] = useState<string>();
  const named = template === "read" || template === "write";
  const { may, sender } = useSession();
  const add = useMutation({
    mutationFn: async () =>
      fromTemplate(template, bucket, folder, named ? await principalOf(principal.trim(), sender) : ""),
    onSuccess: (statements) => onAdd(statements),
  });
  return (
    <Fieldset legend={t.fromTemplate}>
      <Stack gap="sm">
        <SelectField label={t.template} choices={templates} value={template} onChange={setTemplate} />
        {named && (
          <TextField
            label={t.principal}
            description={may("GetAccount") ? t.principalByName : t.principalText}
            value={principal}
            onChange={setPrincipal}
          />
        )}
        {template === "httpsOnly" ? (
          location.protocol !== "https:" && <Warning>{t.httpsOnlyLocksOut}</Warning>
        ) : (
          <KeyField label={t.folder} placeholder={t.wholeBucket} value={folder} onChange={setFolder} />
        )}
        {add.error && <Warning>{causeOf(add.error)}</Warning>}
        <AddButton disabled={named && !principal.trim()} onClick={ifReadable(add.mutate)}>
          {t.addToPolicy}
        </AddButton>
      </Stack>
    </Fieldset>
  );
}
