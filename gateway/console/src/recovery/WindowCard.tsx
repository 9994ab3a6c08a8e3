import { Alert, Button, Group, Text } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import { useState } from "react";
import { admin, answer } from "../api/admin";
import { type Condition, replacing } from "../api/revisions";
import { bytes, exactTime } from "../language/format";
import { DurationInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { act, showDone } from "../ui/notices";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { Facts } from "../ui/values";
import { about, type RecoveryWindow, useMay, useWindow } from "./queries";
import { t } from "./texts";
import { earliestOffered, exactLength, lengthArgument, UNITS } from "./times";

const SUGGESTED_SECONDS = 14 * UNITS.day;

const setLength = (bucket: string, seconds: number, headers?: Condition) =>
  admin.PUT("/v1/buckets/{bucket}/window", { ...about(bucket), headers, body: { length: lengthArgument(seconds) } });

export function WindowCard({ window }: { window: RecoveryWindow }) {
  const { bucket, lengthSeconds, nextLengthSeconds, nextLengthFrom, earliest, deleted } = window;
  const may = useMay(bucket);
  const mayChange = may("SetRecoveryWindow") && !deleted;
  const [dialog, open] = useDialog();
  const edit = (off: boolean) => () => open((close) => <WindowDialog window={window} off={off} onClose={close} />);
  useRequestedAction("window", () => mayChange && edit(false)());
  const actions = mayChange && (
    <>
      {nextLengthSeconds > 0 && (
        <Button variant="default" size="xs" onClick={edit(true)}>
          {t.switchOff}
        </Button>
      )}
      <Button variant={lengthSeconds ? "default" : "filled"} size="xs" onClick={edit(false)}>
        {lengthSeconds ? common.edit : t.switchOn}
      </Button>
    </>
  );
  const purge = may("PurgeRecoveryWindow") && window.keptVersions > 0 && (
    <Button
      variant="default"
      size="xs"
      onClick={() => open((close) => <PurgeDialog bucket={bucket} onClose={close} />)}
    >
      {t.purge}
    </Button>
  );
  return (
    <Section
      title={t.window}
      description={t.windowText}
      actions={
        <>
          {purge}
          {actions}
        </>
      }
    >
      <Facts
        facts={[
          [t.length, lengthSeconds ? exactLength(lengthSeconds) : t.off],
          !!earliest && [t.earliest, exactTime(earliestOffered(window))],
          lengthSeconds + window.keptVersions > 0 && [
            t.kept,
            t.keptAmount(bytes(window.keptBytes), window.keptVersions),
          ],
        ]}
      />
      {nextLengthFrom && !deleted && (
        <Alert color="yellow" icon={<TriangleAlert />}>
          <Group justify="space-between" gap="xs">
            {nextLengthSeconds
              ? t.willShorten(exactLength(nextLengthSeconds), exactTime(nextLengthFrom))
              : t.willEnd(exactTime(nextLengthFrom))}
            <KeepLength bucket={bucket} />
          </Group>
        </Alert>
      )}
      {dialog}
    </Section>
  );
}

/** Withdraws a shortening that waits. */
export function KeepLength({ bucket }: { bucket: string }) {
  const window = useWindow(bucket).data;
  if (!window?.nextLengthFrom || window.deleted || !window.routes.includes("SetRecoveryWindow")) return null;
  const keep = () =>
    replacing(window.revision, (condition) => setLength(window.bucket, window.lengthSeconds, condition));
  return (
    <Button variant="default" size="xs" onClick={() => act(keep)}>
      {t.keepLength(exactLength(window.lengthSeconds))}
    </Button>
  );
}

function WindowDialog({ window, off, onClose }: { window: RecoveryWindow; off: boolean; onClose: () => void }) {
  const { bucket, lengthSeconds, longestSeconds } = window;
  const [typed, setTyped] = useState<number | undefined>(lengthSeconds || Math.min(SUGGESTED_SECONDS, longestSeconds));
  const seconds = off ? 0 : (typed ?? 0);
  const wrong = !off && !(Number.isInteger(seconds) && seconds > 0 && seconds <= longestSeconds);
  return (
    <FormDialog
      title={t.window}
      submit={off ? t.switchOff : common.save}
      destructive={off}
      disabled={wrong}
      command={shell("coffer admin bucket window", bucket, !wrong && lengthArgument(seconds))}
      onSubmit={() => setLength(bucket, seconds)}
      onClose={onClose}
    >
      {!off && (
        <DurationInput
          label={t.length}
          required
          data-autofocus
          value={typed}
          onChange={setTyped}
          error={wrong && typed !== undefined && t.badLength(exactLength(longestSeconds))}
        />
      )}
      <Text>{!wrong && seconds < lengthSeconds ? t.shorteningWaits(exactLength(lengthSeconds)) : t.commitment}</Text>
    </FormDialog>
  );
}

function PurgeDialog({ bucket, onClose }: { bucket: string; onClose: () => void }) {
  const purge = async () => {
    const { until } = await answer(admin.POST("/v1/buckets/{bucket}/window/purge", { ...about(bucket), body: {} }));
    showDone(t.purged(exactTime(until)));
  };
  return (
    <FormDialog
      title={t.purge}
      submit={t.purge}
      destructive
      confirmWith={bucket}
      command={shell("coffer admin bucket window", bucket, "--purge")}
      onSubmit={purge}
      onClose={onClose}
    >
      <Text>{t.purgeText}</Text>
    </FormDialog>
  );
}
