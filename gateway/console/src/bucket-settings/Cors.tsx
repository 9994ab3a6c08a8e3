import { Checkbox, Group, TagsInput } from "@mantine/core";
import { DurationInput } from "../ui/amountInputs";
import type { Fields } from "./EditDialog";
import { Lines, RuleList, unlessEmpty } from "./fields";
import { SettingCard } from "./SettingCard";
import { inS3 } from "./stores";
import { t } from "./texts";

interface Rule {
  AllowedOrigins?: string[];
  AllowedMethods?: string[];
  AllowedHeaders?: string[];
  ExposeHeaders?: string[];
  MaxAgeSeconds?: number;
}

interface Configuration {
  CORSRules?: Rule[];
}

const store = inS3<Configuration>({
  name: "cors",
  root: "CORSConfiguration",
  action: "BucketCORS",
  put: ["put-bucket-cors", "--cors-configuration"],
  remove: ["delete-bucket-cors"],
  missing: "NoSuchCORSConfiguration",
});

const summary = ({ AllowedOrigins = [], AllowedMethods = [] }: Rule) =>
  `${AllowedOrigins.join(", ") || t.noOrigin}: ${AllowedMethods.join(", ")}`;

export function Cors() {
  return (
    <SettingCard title="CORS" description={t.corsText} store={store} form={Form}>
      {({ CORSRules = [] }) => <Lines lines={CORSRules.map(summary)} />}
    </SettingCard>
  );
}

function Form({ value, onChange }: Fields<Configuration>) {
  return (
    <RuleList<Rule>
      value={value.CORSRules ?? []}
      onChange={(CORSRules) => onChange({ ...value, CORSRules })}
      fresh={() => ({ AllowedOrigins: [], AllowedMethods: ["GET", "HEAD"] })}
      summary={summary}
      form={(fields) => <RuleForm {...fields} />}
    />
  );
}

function RuleForm({ value: rule, onChange }: Fields<Rule>) {
  const list = (member: "AllowedOrigins" | "AllowedHeaders" | "ExposeHeaders", label: string, example: string) => (
    <TagsInput
      label={label}
      description={t.listHint(example)}
      splitChars={[",", " "]}
      value={rule[member] ?? []}
      onChange={(items) => onChange({ ...rule, [member]: unlessEmpty(items) })}
    />
  );
  return (
    <>
      {list("AllowedOrigins", t.origins, "https://app.example.com")}
      <Checkbox.Group
        label={t.methods}
        value={rule.AllowedMethods ?? []}
        onChange={(AllowedMethods) => onChange({ ...rule, AllowedMethods })}
      >
        <Group mt={6}>
          {["GET", "HEAD", "PUT", "POST", "DELETE"].map((method) => (
            <Checkbox key={method} value={method} label={method} />
          ))}
        </Group>
      </Checkbox.Group>
      {list("AllowedHeaders", t.allowedHeaders, "*")}
      {list("ExposeHeaders", t.exposedHeaders, "ETag")}
      <DurationInput
        error={!Number.isInteger(rule.MaxAgeSeconds ?? 0) && t.wholeSeconds}
        label={t.maxAge}
        value={rule.MaxAgeSeconds}
        onChange={(MaxAgeSeconds) => onChange({ ...rule, MaxAgeSeconds })}
      />
    </>
  );
}
