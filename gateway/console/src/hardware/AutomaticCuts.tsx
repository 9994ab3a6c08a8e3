import { Button, Text } from "@mantine/core";
import { admin, type Schema, useAdmin } from "../api/admin";
import { usePermissions } from "../session/usePermissions";

import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { act } from "../ui/notices";
import { Section } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { t } from "./texts";

type State = Schema["BucketPartitions"]["automaticCuts"];

/** Forbids or allows the cuts of a bucket. */
export function CutButtons({ bucket, state, size }: { bucket: string; state: State; size?: "xs" }) {
  const can = usePermissions(bucket);
  const [dialog, open] = useDialog();
  const params = { path: { bucket } };
  const keepWhole = () => act(() => admin.PUT("/v1/buckets/{bucket}/keep-whole", { params }));
  const allowCuts = () =>
    open((close) => (
      <FormDialog
        title={t.allowCutsTitle(bucket)}
        submit={t.allowCuts}
        onClose={close}
        command={shell("coffer admin bucket keep-whole", bucket, "--off")}
        onSubmit={() => admin.DELETE("/v1/buckets/{bucket}/keep-whole", { params })}
      >
        <Text size="sm">{t.allowCutsText}</Text>
      </FormDialog>
    ));
  if (!can.manage("KeepBucketWhole")) return null;
  return (
    <>
      {state !== "OFF_KEPT_WHOLE" && (
        <Button variant="default" size={size} onClick={keepWhole}>
          {t.keepWhole}
        </Button>
      )}
      {state !== "AGREED" && (
        <Button variant="default" size={size} onClick={allowCuts}>
          {t.allowCuts}
        </Button>
      )}
      {dialog}
    </>
  );
}

/** The card among a bucket's settings. It is absent on a single node, and for people who may not read the state. */
export function AutomaticCuts({ bucket }: { bucket: string }) {
  const { data } = useAdmin("get", "/v1/buckets/{bucket}/partitions", { params: { path: { bucket } } });
  const state = data?.automaticCuts;
  if (!state || state === "OFF_SINGLE_NODE") return null;
  return (
    <Section
      title={t.automaticCuts}
      description={t.automaticCutsText}
      actions={<CutButtons bucket={bucket} state={state} size="xs" />}
    >
      <Text>{t.cutStates[state]}</Text>
    </Section>
  );
}
