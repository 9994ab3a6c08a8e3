import { Divider, SimpleGrid, Text } from "@mantine/core";
import { CountInput, SizeInput } from "../ui/amountInputs";
import { common } from "../ui/texts";
import { DayInput } from "../ui/timeInputs";
import type { Fields } from "./EditDialog";
import { FlagField, KeyField, Lines, RuleList, SelectField, TextField, unlessEmpty, Warning } from "./fields";
import {
  deletes,
  type Expiration,
  freshRule,
  type Rule,
  type Scope,
  scopeOf,
  summary,
  withScope,
} from "./lifecycleRules";
import { SettingCard } from "./SettingCard";
import { inS3 } from "./stores";
import { TagFields } from "./Tags";
import { TransitionFields } from "./Transitions";
import { t } from "./texts";

interface Configuration {
  Rules?: Rule[];
}

const store = inS3<Configuration>({
  name: "lifecycle",
  root: "LifecycleConfiguration",
  action: "LifecycleConfiguration",
  put: ["put-bucket-lifecycle-configuration", "--lifecycle-configuration"],
  remove: ["delete-bucket-lifecycle"],
  missing: "NoSuchLifecycleConfiguration",
  header: ["x-amz-transition-default-minimum-object-size", "all_storage_classes_128K"],
  // A saved rule may delete objects at once.
  reversible: false,
});

export function Lifecycle() {
  return (
    <SettingCard
      title={t.lifecycle}
      description={t.lifecycleText}
      store={store}
      form={Form}
      feature="features.lifecycle"
    >
      {({ Rules = [] }) => <Lines lines={Rules.map(summary)} />}
    </SettingCard>
  );
}

function Form({ value, onChange }: Fields<Configuration>) {
  const rules = value.Rules ?? [];
  return (
    <>
      <RuleList
        value={rules}
        onChange={(Rules) => onChange({ ...value, Rules })}
        fresh={() => freshRule(rules)}
        summary={summary}
        form={(fields) => <RuleForm {...fields} />}
      />
      {rules.some(deletes) && <Warning>{t.lifecycleWarning}</Warning>}
      {rules.some(({ Expiration }) => Expiration?.ExpiredObjectAllVersions) && <Text c="dimmed">{t.minioElement}</Text>}
    </>
  );
}

function RuleForm({ value: rule, onChange }: Fields<Rule>) {
  const set = (changes: Rule) => onChange({ ...rule, ...changes });
  const scope = scopeOf(rule);
  const narrow = (changes: Scope) => onChange(withScope(rule, { ...scope, ...changes }));
  const noncurrent = rule.NoncurrentVersionExpiration;
  const setNoncurrent = (changes: typeof noncurrent) =>
    set({ NoncurrentVersionExpiration: unlessEmpty({ ...noncurrent, ...changes }) });
  return (
    <>
      <SimpleGrid cols={2}>
        <TextField label={common.name} value={rule.ID} onChange={(ID) => set({ ID })} />
        <SelectField
          label={t.state}
          choices={{ Enabled: t.on, Disabled: t.off }}
          value={rule.Status ?? ""}
          onChange={(Status) => set({ Status })}
        />
      </SimpleGrid>
      <KeyField
        label={t.prefix}
        placeholder={t.allObjects}
        value={scope.Prefix}
        onChange={(Prefix) => narrow({ Prefix })}
      />
      {rule.Filter && (
        <>
          <SimpleGrid cols={2}>
            <SizeInput
              label={t.largerThan}
              value={scope.ObjectSizeGreaterThan}
              onChange={(size) => narrow({ ObjectSizeGreaterThan: size })}
            />
            <SizeInput
              label={t.smallerThan}
              value={scope.ObjectSizeLessThan}
              onChange={(size) => narrow({ ObjectSizeLessThan: size })}
            />
          </SimpleGrid>
          <TagFields add={t.requireTag} value={scope.Tags ?? []} onChange={(Tags) => narrow({ Tags })} />
        </>
      )}
      <Divider />
      <ExpirationFields value={rule.Expiration} onChange={(Expiration) => set({ Expiration })} />
      <SimpleGrid cols={2}>
        <CountInput
          label={t.noncurrentDays}
          value={noncurrent?.NoncurrentDays}
          onChange={(days) => setNoncurrent({ NoncurrentDays: days })}
        />
        {rule.Filter && (
          <CountInput
            label={t.newerVersions}
            value={noncurrent?.NewerNoncurrentVersions}
            onChange={(kept) => setNoncurrent({ NewerNoncurrentVersions: kept })}
          />
        )}
      </SimpleGrid>
      <CountInput
        label={t.abortDays}
        value={rule.AbortIncompleteMultipartUpload?.DaysAfterInitiation}
        onChange={(days) => set({ AbortIncompleteMultipartUpload: unlessEmpty({ DaysAfterInitiation: days }) })}
      />
      <TransitionFields days="Days" value={rule.Transitions} onChange={(Transitions) => set({ Transitions })} />
      <TransitionFields
        days="NoncurrentDays"
        value={rule.NoncurrentVersionTransitions}
        onChange={(moves) => set({ NoncurrentVersionTransitions: moves })}
      />
    </>
  );
}

/** Each kind begins without a period, so that no default can delete anything. */
const EXPIRATIONS: Record<string, Expiration | undefined> = {
  days: { Days: 0 },
  date: { Date: "" },
  markers: { ExpiredObjectDeleteMarker: true },
};

function kindOf({ Days, Date: day, ExpiredObjectDeleteMarker }: Expiration = {}): string {
  if (Days !== undefined) return "days";
  if (day !== undefined) return "date";
  return ExpiredObjectDeleteMarker ? "markers" : "never";
}

function ExpirationFields({ value, onChange }: Fields<Expiration | undefined>) {
  const kind = kindOf(value);
  return (
    <>
      <SimpleGrid cols={2}>
        <SelectField
          label={t.expiration}
          choices={{ never: t.never, days: t.afterDays, date: t.onDate, markers: t.onlyMarkers }}
          value={kind}
          onChange={(chosen) => onChange(EXPIRATIONS[chosen])}
        />
        {kind === "days" && (
          <CountInput
            label={t.unitDays}
            required
            value={value?.Days || undefined}
            onChange={(Days = 0) => onChange({ ...value, Days })}
          />
        )}
        {kind === "date" && (
          <DayInput
            label={t.date}
            required
            value={value?.Date?.slice(0, 10) ?? ""}
            onChange={(day) => onChange({ ...value, Date: day && `${day}T00:00:00Z` })}
          />
        )}
      </SimpleGrid>
      {kind === "days" && (
        <FlagField
          label={t.allVersions}
          value={value?.ExpiredObjectAllVersions}
          onChange={(on) => onChange({ ...value, ExpiredObjectAllVersions: on || undefined })}
        />
      )}
    </>
  );
}
