import { Autocomplete, Button, Group, MultiSelect, Stack, Text } from "@mantine/core";
import { useAdmin } from "../api/admin";
import { expecting, revisionOf } from "../api/revisions";
import { rootOf, s3 } from "../api/s3";
import { useBucket } from "../buckets/useBucket";
import { useBuckets } from "../buckets/useBuckets";
import { LIVE, order } from "../inventories/reports";
import { t } from "../inventories/texts";
import { parsePlace } from "../language/paths";
import { usePermissions } from "../session/usePermissions";
import { shell } from "../ui/Command";
import { common } from "../ui/texts";
import { Time } from "../ui/values";
import { asXml, fromXml } from "./documents";
import type { Fields } from "./EditDialog";
import { FlagField, KeyField, RuleList, SelectField, TextField, Warning } from "./fields";
import { SettingCard } from "./SettingCard";
import type { Store } from "./stores";

interface Destination {
  Format?: string;
  Bucket?: string;
  Prefix?: string;
}

interface Inventory {
  Id?: string;
  IsEnabled?: boolean;
  Filter?: { Prefix?: string };
  Destination?: { S3BucketDestination?: Destination };
  Schedule?: { Frequency?: string };
  IncludedObjectVersions?: string;
  OptionalFields?: string[];
}

interface Configuration {
  InventoryConfigurationList?: Inventory[];
}

const ARN = "arn:aws:s3:::";

const FIELDS = [
  "Size",
  "LastModifiedDate",
  "ETag",
  "StorageClass",
  "IsMultipartUploaded",
  "ReplicationStatus",
  "EncryptionStatus",
  "ObjectLockRetainUntilDate",
  "ObjectLockMode",
  "ObjectLockLegalHoldStatus",
  "ObjectLockEventHoldStatus",
  "ObjectLockEventHoldDuration",
  "BucketKeyStatus",
  "ChecksumAlgorithm",
  "ObjectAccessControlList",
  "ObjectOwner",
  "LifecycleExpirationDate",
];

/** S3 sets and deletes one inventory at a time. An unchanged list is set whole, which takes it over. */
function changes(
  { InventoryConfigurationList: now = [] }: Configuration,
  { InventoryConfigurationList: before = [] }: Configuration,
) {
  const same = (one: object, other: object) => JSON.stringify(one) === JSON.stringify(other);
  return {
    set: same(now, before) ? now : now.filter((one) => !before.some((old) => same(old, one))),
    deleted: before.filter((old) => !now.some(({ Id }) => Id === old.Id)),
  };
}

const store: Store<Configuration> = {
  name: "inventory",
  action: "InventoryConfiguration",
  reversible: false,
  hasAuthor: true,
  async read(bucket) {
    const call = { method: "GET", bucket, query: { inventory: "" }, action: "s3:GetInventoryConfiguration" } as const;
    const response = await s3(call);
    const root = await rootOf(response, call);
    const list = [...root.children].filter(({ localName }) => localName === "InventoryConfiguration");
    return { document: { InventoryConfigurationList: list.map(fromXml) }, revision: revisionOf(response) };
  },
  async write(bucket, document, before, condition) {
    const ids = document.InventoryConfigurationList?.map(({ Id }) => Id) ?? [];
    if (new Set(ids).size < ids.length) throw new Error(t.duplicate);
    const { set, deleted } = changes(document, before);
    const calls = [
      ...set.map((one) => ({ id: one.Id, method: "PUT", body: asXml("InventoryConfiguration", one) }) as const),
      ...deleted.map(({ Id }) => ({ id: Id, method: "DELETE" }) as const),
    ];
    let revision: string | undefined;
    for (const { id = "", ...call } of calls) {
      const headers = revision ? expecting(revision) : condition;
      const query = { inventory: "", id };
      revision = revisionOf(await s3({ ...call, bucket, query, headers, action: "s3:PutInventoryConfiguration" }));
    }
    return revision;
  },
  command(bucket, document, before) {
    const { set, deleted } = changes(document, before);
    const aws = (verb: string, id = "", ...more: string[]) =>
      shell(`aws s3api ${verb}-bucket-inventory-configuration --bucket`, bucket, "--id", id, ...more);
    const lines = [
      ...set.map((one) => aws("put", one.Id, "--inventory-configuration", JSON.stringify(one))),
      ...deleted.map(({ Id }) => aws("delete", Id)),
    ];
    return lines.join("\n") || shell("aws s3api list-bucket-inventory-configurations --bucket", bucket);
  },
};

export function Inventories() {
  const bucket = useBucket();
  const can = usePermissions(bucket);
  const reports = useAdmin(
    "get",
    "/v1/buckets/{bucket}/inventories",
    { params: { path: { bucket } } },
    { ...LIVE, enabled: can("s3:GetInventoryConfiguration") },
  ).data?.items;
  return (
    <SettingCard title={t.inventories} description={t.cardText} store={store} form={Form}>
      {({ InventoryConfigurationList: list = [] }) => (
        <Stack gap="xs" className="wraps">
          {list.map(({ Id }) => {
            const report = reports?.find(({ id }) => id === Id);
            return (
              <Stack key={Id} gap={4}>
                <Group justify="space-between">
                  <Text>{report ? `${Id}: ${t.states[report.state] ?? report.state}` : Id}</Text>
                  {report?.lastReport && <Time at={report.lastReport} />}
                  {report && report.state !== "disabled" && can.manage("RunInventory") && (
                    <Button variant="default" size="xs" aria-label={`${t.run}: ${Id}`} onClick={() => order(report)}>
                      {t.run}
                    </Button>
                  )}
                </Group>
                {report?.failure && <Warning>{report.failure}</Warning>}
              </Stack>
            );
          })}
        </Stack>
      )}
    </SettingCard>
  );
}

function Form({ value, onChange }: Fields<Configuration>) {
  return (
    <RuleList<Inventory>
      value={value.InventoryConfigurationList ?? []}
      onChange={(InventoryConfigurationList) => onChange({ InventoryConfigurationList })}
      fresh={() => ({
        Id: "",
        IsEnabled: true,
        Destination: { S3BucketDestination: { Format: "CSV", Bucket: ARN, Prefix: "inventory" } },
        Schedule: { Frequency: "Daily" },
        IncludedObjectVersions: "Current",
        OptionalFields: FIELDS.slice(0, 3),
      })}
      summary={({ Id }) => Id || t.inventories}
      form={(fields) => <InventoryForm {...fields} />}
    />
  );
}

function InventoryForm({ value, onChange }: Fields<Inventory>) {
  const buckets = useBuckets().items ?? [];
  const destination = value.Destination?.S3BucketDestination;
  const target = destination?.Bucket?.replace(ARN, "") ?? "";
  const set = (changed: Inventory) => onChange({ ...value, ...changed });
  const send = (changed: Destination) => set({ Destination: { S3BucketDestination: { ...destination, ...changed } } });
  return (
    <>
      <TextField label={common.name} value={value.Id} onChange={(Id = "") => set({ Id })} />
      <FlagField label={t.enabled} value={value.IsEnabled} onChange={(IsEnabled) => set({ IsEnabled })} />
      <Autocomplete
        label={t.destination}
        required
        limit={8}
        data={buckets.map(({ name }) => name)}
        value={target}
        onChange={(name) => send({ Bucket: ARN + parsePlace(name) })}
      />
      <KeyField
        bucket={target}
        label={t.destinationPrefix}
        value={destination?.Prefix}
        onChange={(Prefix) => send({ Prefix })}
      />
      <KeyField
        label={t.filter}
        value={value.Filter?.Prefix}
        onChange={(Prefix) => set({ Filter: Prefix ? { Prefix } : undefined })}
      />
      <SelectField
        label={t.frequency}
        choices={{ Daily: t.daily, Weekly: t.weekly }}
        value={value.Schedule?.Frequency ?? "Daily"}
        onChange={(Frequency) => set({ Schedule: { Frequency } })}
      />
      <FlagField
        label={t.allVersions}
        value={value.IncludedObjectVersions === "All"}
        onChange={(all) => set({ IncludedObjectVersions: all ? "All" : "Current" })}
      />
      <MultiSelect
        label={t.fields}
        data={FIELDS}
        value={value.OptionalFields ?? []}
        onChange={(OptionalFields) => set({ OptionalFields })}
      />
    </>
  );
}
