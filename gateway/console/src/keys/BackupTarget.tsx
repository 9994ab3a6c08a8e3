import { Autocomplete, Checkbox, NativeSelect, Text, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData } from "@tanstack/react-query";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { checkName } from "../buckets/names";
import { t as buckets } from "../buckets/texts";
import { exactSize } from "../language/amounts";
import { duration } from "../language/format";
import { windowChoices } from "../recovery/times";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { SizeInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Failure } from "../ui/Failure";
import { useForm } from "../ui/useForm";
import { Facts } from "../ui/values";
import { Lines, NeedsHttps, PROGRAMS } from "./ClientLines";
import { ShownOnce } from "./NewSecret";
import { t } from "./texts";

export default function BackupTarget({ onClose }: { onClose: () => void }) {
  const { sender, may } = useSession();
  const form = useForm({ program: "", bucket: "", account: "", window: "", existing: false });
  const { bucket, window, existing } = form.values;
  const [quota, setQuota] = useState<number>();
  const [ready, setReady] = useState<Schema["ReadyTarget"]>();
  const administers = may("CreateAccount");
  const creates = usePermissions()("s3:CreateBucket");
  const account = form.values.account || (administers && !creates ? sender.account : undefined);
  const accounts =
    useAdmin("get", "/v1/accounts", { params: { query: { limit: 1000 } } }, { enabled: administers }).data?.items ?? [];
  const features = useAdmin("get", "/v1/bucket-options").data;
  const [settled] = useDebouncedValue(bucket, 700);
  const { rules, fault } = checkName(settled, features?.naming);
  const {
    data: options,
    error,
    refetch,
  } = useAdmin(
    "get",
    "/v1/backup-target-options",
    { params: { query: { bucket: fault ? "" : settled } } },
    { placeholderData: keepPreviousData },
  );
  const possible = (name: string) =>
    name === "veeam" ? features?.objectLock !== false : options?.longestSeconds !== 0;
  const program = form.values.program || Object.keys(PROGRAMS).find(possible) || "restic";
  const locks = program === "veeam";
  const hasWindow = !locks || (!!options && options.longestSeconds > 0);
  const quotaBytes = options?.quota ? quota : undefined;
  const body = { bucket, program, account, window: (hasWindow && window) || undefined, quotaBytes, existing };
  if (ready) {
    return (
      <ShownOnce title={t.targetReady} onClose={onClose}>
        <Facts
          facts={[
            [t.bucketName, ready.bucket],
            ready.windowSeconds > 0 && [t.window, duration(ready.windowSeconds)],
            ready.objectLock && ["Object Lock", t.active],
            ready.quotaBytes > 0 && [t.quota, exactSize(ready.quotaBytes)],
            ready.objectLock && ready.longestLockSeconds > 0 && [t.longestLock, duration(ready.longestLockSeconds)],
          ]}
        />
        <Lines program={program} lines={ready.lines} warnings={ready.warnings} />
      </ShownOnce>
    );
  }
  return (
    <FormDialog
      title={buckets.backupTarget}
      submit={t.setUp}
      onClose={onClose}
      onDone={() => {}}
      disabled={!possible(program)}
      onSubmit={() => answer(admin.POST("/v1/backup-targets", { body })).then(setReady)}
      command={shell(
        "coffer admin backup-target",
        bucket,
        ["--for", program],
        account && ["--account", account],
        body.window && ["--window", window],
        !!quotaBytes && ["--quota", exactSize(quotaBytes).replace(" ", "")],
        existing && "--existing",
      )}
    >
      <Text>{t.targetText}</Text>
      {error && <Failure error={error} retry={refetch} />}
      <NativeSelect
        label={t.program}
        description={options?.longestSeconds === 0 && t.noWindow}
        data-autofocus
        data={Object.entries(PROGRAMS).map(([value, label]) => ({ value, label, disabled: !possible(value) }))}
        {...form.text("program")}
        value={program}
      />
      <NeedsHttps program={program} />
      {accounts.length > 1 && (
        <Autocomplete
          label={t.account}
          placeholder={sender.account}
          data={accounts.map(({ name }) => name)}
          limit={50}
          {...form.value("account")}
        />
      )}
      <TextInput
        label={t.bucketName}
        description={rules}
        error={bucket && bucket === settled && fault}
        required
        {...form.text("bucket")}
      />
      <Checkbox label={t.existing} description={existing && t.existingHint} {...form.flag("existing")} />
      {locks && <Text>{t.lockText}</Text>}
      {hasWindow && (
        <NativeSelect
          label={t.window}
          description={t.windowHint}
          data={[
            {
              value: "",
              label:
                options && !existing && !form.values.account
                  ? `${t.usual} (${duration(options.windowSeconds)})`
                  : t.usual,
            },
            ...windowChoices(options?.longestSeconds ?? 0).map(({ value, label }) => ({ value, label })),
          ]}
          {...form.text("window")}
        />
      )}
      {options?.quota && (
        <SizeInput
          label={t.quota}
          description={t.quotaHint}
          placeholder={options.bounded ? t.usualQuota : t.noLimit}
          error={quota === 0 && t.emptyQuota}
          value={quota}
          onChange={setQuota}
        />
      )}
    </FormDialog>
  );
}
