import { Autocomplete, TagsInput } from "@mantine/core";
import { useAdmin } from "../api/admin";
import { useBucket } from "../buckets/useBucket";
import { useUsableTargets } from "../events/targets";
import { t } from "../events/texts";
import { count, sentence } from "../language/format";
import type { Fields } from "./EditDialog";
import { KeyField, Lines, RuleList, TextField, Warning } from "./fields";
import { SettingCard, useStored } from "./SettingCard";
import { inS3 } from "./stores";

interface Rule {
  QueueArn?: string;
  TopicArn?: string;
  LambdaFunctionArn?: string;
  Events?: string[];
  Filter?: { Key?: { FilterRules?: { Name: string; Value: string }[] } };
}

interface Configuration {
  QueueConfigurations?: Rule[];
  TopicConfigurations?: Rule[];
  LambdaFunctionConfigurations?: Rule[];
}

const store = inS3<Configuration>({
  name: "notification",
  root: "NotificationConfiguration",
  action: "BucketNotification",
  put: ["put-bucket-notification-configuration", "--notification-configuration"],
  hasAuthor: true,
});

const EVENTS = [
  "s3:ObjectCreated:*",
  "s3:ObjectRemoved:*",
  "s3:LifecycleExpiration:*",
  "s3:ObjectTagging:*",
  "s3:ObjectAcl:Put",
  "s3:ObjectRetention:Put",
];

const summary = ({ QueueArn, TopicArn, LambdaFunctionArn, Events = [] }: Rule) =>
  `${(QueueArn ?? TopicArn ?? LambdaFunctionArn)?.split(":").at(-1) || t.target}: ${Events.join(", ")}`;

export function Notifications() {
  const bucket = useBucket();
  const enabled = useStored(store).isSuccess;
  const backlogs =
    useAdmin("get", "/v1/buckets/{bucket}/events", { params: { path: { bucket } } }, { enabled }).data?.items ?? [];
  return (
    <SettingCard title={t.notifications} description={t.notificationsText} store={store} form={Form}>
      {(configuration) => (
        <>
          <Lines lines={Object.values(configuration).flat().map(summary)} />
          {backlogs
            .filter(({ failure }) => failure)
            .map(({ target, waiting, failure }) => (
              <Warning key={target}>{t.stuck(target, count(waiting), sentence(failure))}</Warning>
            ))}
          {backlogs
            .filter(({ setAside }) => setAside > 0)
            .map(({ target, setAside }) => (
              <Warning key={target}>{t.setAsideFor(target, count(setAside))}</Warning>
            ))}
        </>
      )}
    </SettingCard>
  );
}

/** Rules for topics and functions stay as they are, and can be edited in the document. */
function Form({ value, onChange }: Fields<Configuration>) {
  const arns = useUsableTargets().data?.items.map(({ arn }) => arn) ?? [];
  return (
    <RuleList<Rule>
      value={value.QueueConfigurations ?? []}
      onChange={(QueueConfigurations) => onChange({ ...value, QueueConfigurations })}
      fresh={() => ({ QueueArn: arns.length === 1 ? arns[0] : "", Events: EVENTS.slice(0, 1) })}
      summary={summary}
      form={(fields) => <RuleForm {...fields} arns={arns} />}
    />
  );
}

function RuleForm({ value: rule, onChange, arns }: Fields<Rule> & { arns: string[] }) {
  const filters = rule.Filter?.Key?.FilterRules ?? [];
  const filter = (name: string, label: string, Field: typeof TextField) => {
    const others = filters.filter(({ Name }) => Name.toLowerCase() !== name);
    const set = (Value?: string) => {
      const FilterRules = Value ? [...others, { Name: name, Value }] : others;
      onChange({ ...rule, Filter: FilterRules.length > 0 ? { Key: { FilterRules } } : undefined });
    };
    return <Field label={label} value={filters.find((each) => !others.includes(each))?.Value} onChange={set} />;
  };
  return (
    <>
      <Autocomplete
        label={t.target}
        description={t.targetHint}
        required
        data={arns}
        value={rule.QueueArn ?? ""}
        onChange={(QueueArn) => onChange({ ...rule, QueueArn })}
      />
      <TagsInput
        label={t.events}
        data={EVENTS}
        value={rule.Events ?? []}
        onChange={(Events) => onChange({ ...rule, Events })}
      />
      {filter("prefix", t.prefix, KeyField)}
      {filter("suffix", t.suffix, TextField)}
    </>
  );
}
