import { Anchor, Autocomplete, Stack } from "@mantine/core";
import { Link } from "react-router";
import { useAdmin } from "../api/admin";
import { useBucket } from "../buckets/useBucket";
import { bucketAddress, useBuckets } from "../buckets/useBuckets";
import { LIVE } from "../inventories/reports";
import { parsePlace } from "../language/paths";
import type { Fields } from "./EditDialog";
import { FlagField, KeyField, SelectField, Warning } from "./fields";
import { SettingCard } from "./SettingCard";
import { inS3 } from "./stores";
import { t } from "./texts";

interface Logging {
  TargetBucket?: string;
  TargetPrefix?: string;
  TargetObjectKeyFormat?: { SimplePrefix?: object; PartitionedPrefix?: { PartitionDateSource?: string } };
}

interface Configuration {
  LoggingEnabled?: Logging;
}

const store = inS3<Configuration>({
  name: "logging",
  root: "BucketLoggingStatus",
  action: "BucketLogging",
  put: ["put-bucket-logging", "--bucket-logging-status"],
  hasAuthor: true,
});

export function AccessLogs() {
  return (
    <SettingCard title={t.logs} description={t.logsText} store={store} form={Form} feature="features.logging">
      {({ LoggingEnabled: { TargetBucket, TargetPrefix } = {} }) =>
        TargetBucket && <Target target={TargetBucket} prefix={TargetPrefix} />
      }
    </SettingCard>
  );
}

function Target({ target, prefix }: { target: string; prefix: string | undefined }) {
  const params = { path: { bucket: useBucket() } };
  const failure = useAdmin("get", "/v1/buckets/{bucket}/access-log", { params }, LIVE).data?.failure;
  return (
    <Stack gap="xs" className="wraps">
      <Anchor component={Link} to={bucketAddress(target, prefix?.replace(/[^/]*$/, ""))}>
        {target}/{prefix}
      </Anchor>
      {failure && <Warning>{failure}</Warning>}
    </Stack>
  );
}

function Form({ value, onChange, before }: Fields<Configuration> & { before: Configuration }) {
  const bucket = useBucket();
  const buckets = useBuckets().items ?? [];
  const logging = value.LoggingEnabled;
  const set = (changes: Logging) => onChange({ ...value, LoggingEnabled: { ...logging, ...changes } });
  const first = before.LoggingEnabled ?? { TargetBucket: "", TargetPrefix: `logs/${bucket}/` };
  const partitioned = logging?.TargetObjectKeyFormat?.PartitionedPrefix;
  return (
    <>
      <FlagField
        label={t.writeLogs}
        value={logging !== undefined}
        onChange={(on) => onChange({ ...value, LoggingEnabled: on ? first : undefined })}
      />
      {logging && (
        <>
          <Autocomplete
            label={t.targetBucket}
            description={t.targetBucketText}
            required
            limit={8}
            data={buckets.map(({ name }) => name)}
            value={logging.TargetBucket ?? ""}
            onChange={(name) => set({ TargetBucket: parsePlace(name) })}
          />
          <KeyField
            bucket={logging.TargetBucket}
            label={t.prefix}
            value={logging.TargetPrefix}
            onChange={(TargetPrefix = "") => set({ TargetPrefix })}
          />
          <SelectField
            label={t.logNames}
            choices={{ "": t.logsFlat, EventTime: t.logsByEvent, DeliveryTime: t.logsByDelivery }}
            value={partitioned ? (partitioned.PartitionDateSource ?? "EventTime") : ""}
            onChange={(source) =>
              set({
                TargetObjectKeyFormat: source ? { PartitionedPrefix: { PartitionDateSource: source } } : undefined,
              })
            }
          />
        </>
      )}
    </>
  );
}
