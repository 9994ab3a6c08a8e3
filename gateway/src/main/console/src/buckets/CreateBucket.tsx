import { Checkbox, NativeSelect, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { admin, answer, useAdmin } from "../api/admin";
import { s3 } from "../api/s3";
import { toXml } from "../api/xml";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Failure } from "../ui/Failure";
import { showDone, showFailure } from "../ui/notices";
import { common } from "../ui/texts";
import { checkName } from "./names";
import { t } from "./texts";

interface Props {
  onClose: () => void;
  onCreated?: (name: string) => void;
}

export default function CreateBucket({ onClose, onCreated }: Props) {
  const { regions } = useSession();
  const { data: options, error, refetch } = useAdmin("get", "/v1/bucket-options");
  const [name, setName] = useState("");
  const [region, setRegion] = useState(regions[0] ?? "");
  const [policy, setPolicy] = useState("");
  const [versioning, setVersioning] = useState(false);
  const [lockChoice, setLock] = useState<boolean>();
  const lock = lockChoice ?? options?.lockedByDefault ?? false;
  const { rules, fault } = checkName(name, options?.naming);
  const [settledName] = useDebouncedValue(name, 700);
  const protections = (options?.protections ?? []).filter((choice) => choice.region === region);
  const location = policy ? `${region}:${policy}` : region === regions[0] ? "" : region;
  const wanted = {
    name,
    location,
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
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
      {regions.length > 1 && (
        <NativeSelect
          label={t.region}
          data={regions}
          value={region}
          onChange={(event) => {
            setRegion(event.target.value);
            setPolicy("");
          }}
        />
      )}
      <NativeSelect
        label={t.protection}
        description={t.protectionHint}
        data={protections.map(({ policy, scheme, isDefault }) => {
          const label = policy === scheme ? policy : `${policy}: ${scheme}`;
          return isDefault ? { value: "", label: t.asDefault(label) } : { value: policy, label };
        })}
        value={policy}
        onChange={(event) => setPolicy(event.target.value)}
      />
      {options?.versioning !== false && (
        <Checkbox
          label={t.versioning}
          description={t.versioningHint}
          checked={versioning || lock}
          disabled={lock}
          onChange={(event) => setVersioning(event.target.checked)}
        />
      )}
      {options?.objectLock !== false && (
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

interface Wanted {
  name: string;
  /** The LocationConstraint; empty for the defaults. */
  location: string;
  versioning: boolean;
  /** Undefined sends no header. */
  lock: boolean | undefined;
}

function commands({ name, location, versioning, lock }: Wanted): string[] {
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
  return versioning ? [creation, versions] : [creation];
}

async function create({ name: bucket, location, versioning, lock }: Wanted) {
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
  if (!versioning) return;
  // The bucket exists now, so a refusal must not invite a second attempt with this form.
  await s3({
    method: "PUT",
    bucket,
    query: { versioning: "" },
    action: "s3:PutBucketVersioning",
    body: toXml("VersioningConfiguration", { Status: "Enabled" }),
  }).catch(showFailure);
}
