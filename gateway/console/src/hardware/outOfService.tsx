import { Alert, Checkbox, Text } from "@mantine/core";
import { CircleCheck } from "lucide-react";
import { type ReactNode, useState } from "react";
import { useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { durationArgument } from "../language/durations";
import { bytes, count, exactTime, sentence } from "../language/format";
import { DurationInput } from "../ui/amountInputs";
import { AsCommand, shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { act, showDone } from "../ui/notices";
import { Prose } from "../ui/Prose";
import { useForm } from "../ui/useForm";
import { Warning } from "../ui/Warning";
import { type Disk, LIVE, sum } from "./inventory";
import type { PanelProps } from "./Panel";
import { Action } from "./parts";
import { resumed } from "./resumed";
import { t } from "./texts";

/** The rest of the drains of some disks, and their first obstacle. */
export function DrainProgress({ disks }: { disks: Disk[] }) {
  const drains = disks.flatMap((disk) => disk.drain ?? []);
  if (drains.length === 0) return null;
  const members = sum(disks, (disk) => disk.drain?.volumes ?? 0);
  const left = sum(disks, (disk) => disk.drain?.leftBytes ?? 0);
  const obstacle = drains.find((drain) => drain.obstacle)?.obstacle;
  return (
    <DrainState done={drains.every((drain) => drain.state === "EMPTY")} obstacle={obstacle}>
      {members > 0 && t.drainLeft(count(members), bytes(left))}
    </DrainState>
  );
}

export function DrainState({ done, obstacle, children }: { done: boolean; obstacle?: string; children: ReactNode }) {
  return done ? (
    <Alert color="green" icon={<CircleCheck />}>
      {t.drainEmpty}
    </Alert>
  ) : (
    <>
      <Text size="sm">{children}</Text>
      {obstacle && <Warning title={t.drainBlocked}>{sentence(obstacle)}</Warning>}
    </>
  );
}

interface DrainProps extends Pick<PanelProps, "open"> {
  name: string;
  draining: boolean;
  effect: string;
  noun: "Disk" | "Node" | "Host";
  /** The disk, node or host as the command names it. */
  argument: string;
  drain: (force: boolean) => Promise<unknown>;
  undrain: () => Promise<unknown>;
}

/** Begins or ends a drain. One that cannot finish is explained in a dialog, where it can be forced. */
export function Drain({ name, draining, effect, noun, argument, drain, undrain, open }: DrainProps) {
  const command = `coffer admin ${noun.toLowerCase()}`;
  const offerForce = (reason: string) =>
    open((close) => (
      <FormDialog
        title={t.drainRefused(name)}
        submit={t.drainAnyway}
        destructive
        onClose={close}
        command={shell(`${command} drain`, argument, "--force")}
        onSubmit={() => drain(true)}
      >
        <Warning>
          <Prose>{sentence(reason)}</Prose>
        </Warning>
        <Text size="sm">{t.drainAnywayText}</Text>
      </FormDialog>
    ));
  const begin = async () => {
    try {
      await drain(false);
      showDone(t.drained(name), undrain);
    } catch (error) {
      if (!isRefusal(error, "DrainCannotFinish")) throw error;
      offerForce(error.message);
    }
  };
  return draining ? (
    <Action
      label={t.undrain}
      needs={`Undrain${noun}`}
      onClick={() => act(undrain, t.undrained(name), () => drain(true))}
    >
      {t.undrainEffect}
      <AsCommand command={shell(`${command} undrain`, argument)} />
    </Action>
  ) : (
    <Action label={t.drain} needs={`Drain${noun}`} onClick={() => act(begin)}>
      {effect}
      <AsCommand command={shell(`${command} drain`, argument)} />
    </Action>
  );
}

interface MaintenanceProps extends Pick<PanelProps, "open"> {
  noun: "Node" | "Host";
  name: string;
  /** Empty if it is not in maintenance. */
  until: string;
  /** The id of a node of the host, if its disks stop too. */
  storing?: string;
  maintain: (body: { duration: string; force: boolean }) => Promise<unknown>;
  /** Returns the state that it is in afterwards. */
  resume: () => Promise<string | undefined>;
}

/** One button begins and ends the maintenance, so that it keeps the focus. */
export function Maintenance(props: MaintenanceProps) {
  const { noun, name, until, resume, open } = props;
  const ask = {
    needs: `Maintain${noun}`,
    onClick: () => open((close) => <MaintenanceDialog {...props} onClose={close} />),
  } as const;
  return (
    <>
      {until ? (
        <Action label={t.resume} needs={`Resume${noun}`} onClick={() => act(resume, resumed(name))}>
          {t.maintainedUntil(exactTime(until))}
          <AsCommand command={shell(`coffer admin ${noun.toLowerCase()} resume`, name)} />
        </Action>
      ) : (
        <Action label={t.maintain} {...ask}>
          {t.maintainEffect}
        </Action>
      )}
      {until && (
        <Action label={t.extendMaintenance} {...ask}>
          {t.extendEffect}
        </Action>
      )}
    </>
  );
}

function RiskOfStop({ host }: { host: string }) {
  const shown = useAdmin("get", "/v1/hosts/{host}", { params: { path: { host } } }, LIVE).data;
  return shown?.volumesAtRiskWithout ? <Warning>{t.maintainRisk(count(shown.volumesAtRiskWithout))}</Warning> : null;
}

function MaintenanceDialog(props: MaintenanceProps & { onClose: () => void }) {
  const { noun, name, until, storing, maintain, onClose } = props;
  const [seconds, setSeconds] = useState<number | undefined>(2 * 3600);
  const form = useForm({ force: false });
  const { force } = form.values;
  const duration = seconds === undefined ? "" : durationArgument(seconds);
  return (
    <FormDialog
      title={t.maintainTitle(name)}
      submit={until ? t.extendMaintenance : t.maintain}
      onClose={onClose}
      command={shell(`coffer admin ${noun.toLowerCase()} maintain`, name, "--for", duration, force && "--force")}
      onSubmit={() => maintain({ duration, force })}
    >
      <Text size="sm">{t.maintainText}</Text>
      {storing && <RiskOfStop host={storing} />}
      <DurationInput
        label={t.maintainFor}
        description={t.maintainForHint}
        required
        data-autofocus
        value={seconds}
        onChange={setSeconds}
      />
      <Checkbox label={t.maintainForce} {...form.flag("force")} />
    </FormDialog>
  );
}
