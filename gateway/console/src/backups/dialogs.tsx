import { Checkbox, SimpleGrid, Text } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { type Condition, NONE, revised } from "../api/revisions";
import { durationArgument, parseDuration } from "../language/durations";
import { CountInput, DurationInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { RevisedDialog } from "../ui/RevisedDialog";
import { useForm } from "../ui/useForm";
import { TargetFields } from "./TargetFields";
import { argumentsOf, completed, isMistyped, NO_TARGET, orderOf, programFor, type Target } from "./target";
import { t } from "./texts";

interface Props {
  /** The values with which the form begins. */
  initial: Partial<Target>;
  onClose: () => void;
}

export function BackUp({ initial, onClose }: Props) {
  const [target, setTarget] = useState({ ...NO_TARGET, ...initial });
  const form = useForm({ takeOver: false });
  const { takeOver } = form.values;
  const backUp = async () => {
    await completed(await answer(admin.POST("/v1/backup", { body: { ...orderOf(target), takeOver } })));
    showDone(t.backedUp);
  };
  return (
    <FormDialog
      title={t.backUpNow}
      size="lg"
      submit={t.backUp}
      disabled={isMistyped(target)}
      onClose={onClose}
      command={shell(`${programFor(target)} create`, argumentsOf(target), takeOver && "--take-over")}
      onSubmit={backUp}
    >
      <TargetFields value={target} onChange={setTarget} />
      <Checkbox label={t.takeOver} description={t.takeOverHint} {...form.flag("takeOver")} />
    </FormDialog>
  );
}

export function EditSchedule({ initial, schedule, onClose }: Props & { schedule?: Schema["ListedSchedule"] }) {
  const [target, setTarget] = useState({ ...NO_TARGET, ...initial });
  const [seconds, setSeconds] = useState<number | undefined>(parseDuration(schedule?.every ?? "1h", "en"));
  const form = useForm({ last: schedule?.last ?? 24, days: schedule?.days ?? 30 });
  const { last, days } = form.values;
  const every = seconds === undefined ? "" : durationArgument(seconds);
  // A schedule that cannot work fails here, and leaves the former one as it is.
  const save = async (headers: Condition) => {
    const body = { ...orderOf(target), every, last, days };
    await completed(await answer(admin.POST("/v1/backup", { headers, body })));
    await admin.PUT("/v1/backup/schedule", { headers, body });
    showDone(t.scheduled);
  };
  return (
    <RevisedDialog
      title={t.scheduleBackups}
      size="lg"
      submit={t.backUpAndSchedule}
      disabled={isMistyped(target) || last + days === 0}
      onClose={onClose}
      command={shell(
        `${programFor(target)} schedule`,
        argumentsOf(target),
        ["--every", every],
        last > 0 && ["--last", last],
        days > 0 && ["--days", days],
      )}
      revision={schedule ? schedule.revision : NONE}
      read={() => answer(admin.GET("/v1/backup/schedule")).then(revised)}
      mine={{ location: target.location, node: target.node, encrypted: target.encrypted, every, last, days }}
      onSubmit={save}
    >
      <TargetFields value={target} onChange={setTarget} />
      <SimpleGrid cols={{ base: 1, xs: 3 }}>
        <DurationInput label={t.interval} description={t.intervalHint} required value={seconds} onChange={setSeconds} />
        <CountInput
          label={t.keepLast}
          description={t.keepLastHint}
          value={last}
          onChange={(last = 0) => form.set({ last })}
        />
        <CountInput
          label={t.keepDays}
          description={t.keepDaysHint}
          value={days}
          onChange={(days = 0) => form.set({ days })}
        />
      </SimpleGrid>
      <Text size="sm" c="dimmed">
        {t.scheduleHint}
      </Text>
    </RevisedDialog>
  );
}

export function EndSchedule({ onClose }: { onClose: () => void }) {
  return (
    <FormDialog
      title={t.endSchedule}
      submit={t.endSchedule}
      destructive
      onClose={onClose}
      command="coffer admin backup schedule --off"
      onSubmit={() => admin.DELETE("/v1/backup/schedule")}
    >
      <Text size="sm">{t.endScheduleText}</Text>
    </FormDialog>
  );
}
