import { Anchor, Autocomplete, Text } from "@mantine/core";
import { Link } from "react-router";
import { useBucket } from "../buckets/useBucket";
import { bucketAddress, useBuckets } from "../buckets/useBuckets";
import type { Fields } from "./EditDialog";
import { FlagField, SelectField, TextField } from "./fields";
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
});

export function AccessLogs() {
  return (
    <SettingCard title={t.logs} description={t.logsText} store={store} form={Form} feature="features.logging">
      {({ LoggingEnabled: { TargetBucket, TargetPrefix } = {} }) =>
        TargetBucket ? (
          <Anchor
            component={Link}
            to={bucketAddress(TargetBucket, TargetPrefix?.replace(/[^/]*$/, ""))}
            className="wraps"
          >
            {TargetBucket}/{TargetPrefix}
          </Anchor>
        ) : (
          <Text>{t.off}</Text>
        )
      }
    </SettingCard>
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
            onChange={(TargetBucket) => set({ TargetBucket })}
          />
          <TextField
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
