import { Checkbox, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { bytes, count, exactTime, sentence } from "../language/format";
import { AsCommand, shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { act, showDone } from "../ui/notices";
import { type Disk, LIVE, type Node } from "./inventory";
import type { PanelProps } from "./Panel";
import { Action } from "./parts";
import { t } from "./texts";

/** The rest of the drains of some disks, and their first obstacle. */
export function DrainProgress({ disks }: { disks: Disk[] }) {
  const all = useAdmin("get", "/v1/drains", {}, LIVE).data?.items ?? [];
  const drains = all.filter((drain) => disks.some((disk) => disk.diskId === drain.diskId));
  if (drains.length === 0) return null;
  const members = drains.reduce((total, drain) => total + drain.volumes, 0);
  const left = drains.reduce((total, drain) => total + drain.leftBytes, 0);
  const obstacle = drains.find((drain) => drain.obstacle)?.obstacle;
  const progress = members > 0 ? t.drainLeft(count(members), bytes(left)) : t.drainEmpty;
  return <Text size="sm">{obstacle ? t.drainBlocked(sentence(obstacle)) : progress}</Text>;
}

interface DrainProps extends Pick<PanelProps, "open"> {
  name: string;
  draining: boolean;
  effect: string;
  noun: "Disk" | "Node";
  /** The disk or node as the command names it. */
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
        <Text size="sm">{sentence(reason)}</Text>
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

export function Maintenance({ node, open }: PanelProps & { node: Node }) {
  const resume = () => admin.POST("/v1/nodes/{node}/resume", { params: { path: { node: node.nodeId } } });
  return (
    <>
      {node.maintenanceUntil && (
        <Action label={t.resume} needs="ResumeNode" onClick={() => act(resume, t.undrained(node.label))}>
          {t.maintainedUntil(exactTime(node.maintenanceUntil))}
          <AsCommand command={shell("coffer admin node resume", node.label)} />
        </Action>
      )}
      <Action
        label={node.maintenanceUntil ? t.extendMaintenance : t.maintain}
        needs="MaintainNode"
        onClick={() => open((close) => <MaintenanceDialog node={node} onClose={close} />)}
      >
        {t.maintainEffect}
      </Action>
    </>
  );
}

function MaintenanceDialog({ node, onClose }: { node: Node; onClose: () => void }) {
  const [duration, setDuration] = useState("2h");
  const [force, setForce] = useState(false);
  return (
    <FormDialog
      title={t.maintainTitle(node.label)}
      submit={t.maintain}
      disabled={!duration}
      onClose={onClose}
      command={shell("coffer admin node maintain", node.label, "--for", duration, ...(force ? ["--force"] : []))}
      onSubmit={() =>
        admin.POST("/v1/nodes/{node}/maintain", { params: { path: { node: node.nodeId } }, body: { duration, force } })
      }
    >
      <TextInput
        label={t.maintainFor}
        description={t.maintainForHint}
        data-autofocus
        value={duration}
        onChange={(event) => setDuration(event.target.value)}
      />
      <Checkbox label={t.maintainForce} checked={force} onChange={(event) => setForce(event.target.checked)} />
    </FormDialog>
  );
}
