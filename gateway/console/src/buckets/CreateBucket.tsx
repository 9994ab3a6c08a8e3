import { Checkbox, NativeSelect, Text, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData } from "@tanstack/react-query";
import { useState } from "react";
import { admin, answer, useAdmin } from "../api/admin";
import { s3 } from "../api/s3";
import { toXml } from "../api/xml";
import { t as recovery } from "../recovery/texts";
import { exactLength, windowChoices } from "../recovery/times";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Failure } from "../ui/Failure";
import { showDone, showFailure } from "../ui/notices";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { checkName } from "./names";
import { t } from "./texts";

interface Props {
  onClose: () => void;
  onCreated?: (name: string) => void;
}

export default function CreateBucket({ onClose, onCreated }: Props) {
  const { regions } = useSession();
  const { data: options, error, refetch } = useAdmin("get", "/v1/bucket-options");
  const can = usePermissions();
  const form = useForm({ name: "", region: regions[0] ?? "", policy: "", window: "", versioning: false });
  const { name, region, policy, versioning } = form.values;
  const [lockChoice, setLock] = useState<boolean>();
  const lock = lockChoice ?? options?.lockedByDefault ?? false;
  const { rules, fault } = checkName(name, options?.naming);
  const [settledName] = useDebouncedValue(name, 700);
  const windows = useAdmin(
    "get",
    "/v1/backup-target-options",
    { params: { query: { bucket: checkName(settledName, options?.naming).fault === undefined ? settledName : "" } } },
    { placeholderData: keepPreviousData },
  ).data;
  const { profileSeconds = 0, longestSeconds = 0 } = windows ?? {};
  // A window shorter than the profile's would wait and raise an alarm, like any shortening.
  const lengths = windowChoices(longestSeconds).filter(({ seconds }) => seconds > profileSeconds);
  const window = lengths.find(({ value }) => value === form.values.window)?.value ?? "";
  const protections = (options?.protections ?? []).filter((choice) => choice.region === region);
  const location = policy ? `${region}:${policy}` : region === regions[0] ? "" : region;
  const wanted = {
    name,
    location,
    window,
    versioning: versioning && !lock,
    lock: lock || options?.lockedByDefault ? lock : undefined,
  };
  return (
    <FormDialog
      title={t.createBucket}
      submit={common.create}
      onClose={onClose}
      onDone={() => {
        onClose();
        onCreated?.(name);
      }}
      disabled={!options || fault !== undefined}
      command={commands(wanted)}
      onSubmit={() => create(wanted)}
    >
      {error && <Failure error={error} retry={refetch} />}
      <TextInput
        label={common.name}
        description={rules}
        error={name && name === settledName && fault}
        required
        data-autofocus
        {...form.text("name")}
      />
      {regions.length > 1 && (
        <NativeSelect
          label={t.region}
          data={regions}
          value={region}
          onChange={(event) => form.set({ region: event.target.value, policy: "" })}
        />
      )}
      <NativeSelect
        label={t.protection}
        description={inWords(protections.find((each) => (policy ? each.policy === policy : each.isDefault))?.scheme)}
        data={protections.map(({ policy, scheme, isDefault }) => {
          const label = policy === scheme ? policy : `${policy}: ${scheme}`;
          return isDefault ? { value: "", label: t.asDefault(label) } : { value: policy, label };
        })}
        {...form.text("policy")}
      />
      {(lengths.length > 0 || profileSeconds > 0) && (
        <NativeSelect
          label={recovery.window}
          description={recovery.windowText}
          disabled={lengths.length === 0}
          data={[
            { value: "", label: profileSeconds ? t.asDefault(exactLength(profileSeconds)) : recovery.off },
            ...lengths.map(({ value, label }) => ({ value, label })),
          ]}
          {...form.text("window")}
          value={window}
        />
      )}
      {window && <Text size="sm">{recovery.commitment}</Text>}
      {can("s3:PutBucketVersioning") && (
        <Checkbox
          label={t.versioning}
          description={t.versioningHint}
          checked={versioning || lock}
          disabled={lock}
          onChange={(event) => form.set({ versioning: event.target.checked })}
        />
      )}
      {(options?.lockedByDefault || can("s3:PutBucketObjectLockConfiguration")) && (
        <Checkbox
          label={t.lock}
          description={t.lockHint}
          checked={lock}
          onChange={(event) => setLock(event.target.checked)}
        />
      )}
    </FormDialog>
  );
}

function inWords(scheme = ""): string {
  const [, copies, data, parity] = (/^(?:replica-(\d+)|ec-(\d+)\+(\d+))$/.exec(scheme) ?? []).map(Number);
  if (copies) return copies === 1 ? t.oneCopy : t.copies(copies);
  return data && parity ? t.coded(parity, (data + parity) / data) : t.protectionHint;
}

interface Wanted {
  name: string;
  /** The LocationConstraint; empty for the defaults. */
  location: string;
  /** Empty leaves the window that the profile gives. */
  window: string;
  versioning: boolean;
  /** Undefined sends no header. */
  lock: boolean | undefined;
}

function commands({ name, location, window, versioning, lock }: Wanted): string[] {
  const creation = shell(
    "aws s3api create-bucket --bucket",
    name,
    location && ["--create-bucket-configuration", `LocationConstraint=${location}`],
    lock !== undefined && `--${lock ? "" : "no-"}object-lock-enabled-for-bucket`,
  );
  const versions = shell(
    "aws s3api put-bucket-versioning --bucket",
    name,
    "--versioning-configuration",
    "Status=Enabled",
  );
  return [creation, window && shell("coffer admin bucket window", name, window), versioning ? versions : ""].filter(
    Boolean,
  );
}

async function create({ name: bucket, location, window, versioning, lock }: Wanted) {
  // S3 accepts the creation of one's own bucket again, and resets its ACL.
  const own = await answer(admin.GET("/v1/own-buckets", { params: { query: { prefix: bucket, limit: 1 } } }));
  if (own.items[0]?.name === bucket) throw new Error(t.exists);
  await s3({
    method: "PUT",
    bucket,
    action: "s3:CreateBucket",
    headers: lock === undefined ? {} : { "x-amz-bucket-object-lock-enabled": String(lock) },
    body: location ? toXml("CreateBucketConfiguration", { LocationConstraint: location }) : undefined,
  });
  showDone(t.wasCreated(bucket));
  // The bucket exists now, so a refusal must not invite a second attempt with this form.
  if (window) {
    await admin
      .PUT("/v1/buckets/{bucket}/window", { params: { path: { bucket } }, body: { length: window } })
      .catch((error) => showFailure(error, t.windowNotSet(bucket)));
  }
  if (!versioning) return;
  await s3({
    method: "PUT",
    bucket,
    query: { versioning: "" },
    action: "s3:PutBucketVersioning",
    body: toXml("VersioningConfiguration", { Status: "Enabled" }),
  }).catch((error) => showFailure(error, t.versioningNotSet(bucket)));
}
