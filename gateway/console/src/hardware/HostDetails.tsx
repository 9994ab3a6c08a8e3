import { Checkbox, Text, Title } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { bytes, count, exactTime } from "../language/format";
import { useSession } from "../session/useSession";
import { AsCommand, Snippet, shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { useRequestedAction } from "../ui/useDialog";
import { Facts } from "../ui/values";
import { HostDevices, HostFaults } from "./Devices";
import type { Host, Node } from "./inventory";
import { Drain, DrainState, Maintenance } from "./outOfService";
import type { PanelProps } from "./Panel";
import { Process } from "./Process";
import { Action, ConditionBadge, rowOfDisk, spaceFacts, UseRows } from "./parts";
import { t } from "./texts";

/** A node's id stays with the host when a successor takes its name. */
const pathOf = (host: Host) => ({ host: host.nodeIds[0] ?? host.name });

export function HostDetails({ unfolded, ...props }: PanelProps & { unfolded?: Node }) {
  const { host, inventory } = props;
  // Every dataserver of a host reports the same sensors.
  const reporter = host.nodes.find((node) => node.role === "dataserver" && node.state === "UP");
  return (
    <>
      <Facts
        facts={[
          [t.state, <ConditionBadge key="state" of={host} />],
          !!host.downSince && [t.downSince, exactTime(host.downSince)],
          !inventory.single && [t.location, host.location],
          ...spaceFacts(host.disks),
        ]}
      />
      {host.state !== "UP" && <Text size="sm">{t.advice[host.condition]}</Text>}
      {reporter && <HostFaults node={reporter} />}
      <Progress host={host} />
      {host.disks.length > 0 && <Title order={3}>{t.disks}</Title>}
      <UseRows rows={host.disks.map(rowOfDisk)} />
      {!inventory.single && (
        <>
          <Actions {...props} />
          <Title order={3}>{t.host.processes}</Title>
          {host.nodes.map((node) => (
            <Process key={node.nodeId} node={node} unfolded={node === unfolded} {...props} />
          ))}
        </>
      )}
      {reporter && <HostDevices node={reporter} />}
    </>
  );
}

function Actions({ host, open }: PanelProps) {
  const path = pathOf(host);
  const undrain = () => admin.POST("/v1/hosts/{host}/undrain", { params: { path } });
  const { may } = useSession();
  const replace = () => open((close) => <Replace host={host} onClose={close} />);
  useRequestedAction("replace", () => may("ReplaceHost") && replace());
  return (
    <>
      {host.nodes.every((node) => node.state !== "LOST") && (
        <Maintenance
          noun="Host"
          name={host.name}
          until={host.maintenanceUntil}
          maintain={(body) => admin.POST("/v1/hosts/{host}/maintain", { params: { path }, body })}
          storing={path.host}
          resume={async () => (await answer(admin.POST("/v1/hosts/{host}/resume", { params: { path } }))).state}
          open={open}
        />
      )}
      {host.task === "AWAITING_SUCCESSOR" || host.task === "LEAVING" ? (
        <Action label={t.host.keep} needs="UndrainHost" onClick={() => act(undrain, t.host.kept(host.name))}>
          {t.host.keepEffect}
          <AsCommand command={shell("coffer admin host undrain", host.name)} />
        </Action>
      ) : (
        <Drain
          noun="Host"
          name={host.name}
          argument={host.name}
          draining={host.task === "DRAINING" || host.task === "DRAINED"}
          effect={t.host.drainEffect}
          drain={(force) => admin.POST("/v1/hosts/{host}/drain", { params: { path, query: { force } } })}
          undrain={undrain}
          open={open}
        />
      )}
      <Action label={t.host.replace} needs="ReplaceHost" onClick={replace}>
        {t.host.replaceEffect}
      </Action>
      <Action
        label={common.remove}
        needs="RemoveHost"
        onClick={() => open((close) => <Remove host={host} onClose={close} />)}
      >
        {t.host.removeEffect}
      </Action>
    </>
  );
}

function Progress({ host }: { host: Host }) {
  if (host.task === "AWAITING_SUCCESSOR") return <Text size="sm">{t.host.awaitsSuccessor}</Text>;
  if (!host.task || host.task === "MAINTENANCE") return null;
  const left = t.host.left(count(host.volumes), bytes(host.leftBytes), count(host.groups));
  return (
    <DrainState done={host.task === "DRAINED"} obstacle={host.obstacle}>
      {host.task === "LEAVING" && t.host.leaving} {left}
    </DrainState>
  );
}

function Replace({ host, onClose }: { host: Host; onClose: () => void }) {
  const [force, setForce] = useState(false);
  const [begun, setBegun] = useState<Schema["Replacement"]>();
  const title = t.host.replaceTitle(host.name);
  if (begun) {
    return (
      <Dialog title={title} size="lg" onClose={onClose}>
        <Text>{t.joinLineStep(exactTime(begun.expires))}</Text>
        <Snippet label={t.joinLine} text={begun.joinLine} />
      </Dialog>
    );
  }
  const begin = () => admin.POST("/v1/hosts/{host}/replace", { params: { path: pathOf(host) }, body: { force } });
  return (
    <FormDialog
      title={title}
      size="lg"
      submit={t.createJoinLine}
      onClose={onClose}
      onDone={() => {}}
      command={shell("coffer admin host replace", host.name, force && "--force")}
      onSubmit={async () => setBegun(await answer(begin()))}
    >
      <Text size="sm">{t.host.replaceText}</Text>
      <Checkbox label={t.host.replaceForce} checked={force} onChange={(event) => setForce(event.target.checked)} />
    </FormDialog>
  );
}

function Remove({ host, onClose }: { host: Host; onClose: () => void }) {
  const [force, setForce] = useState(false);
  return (
    <FormDialog
      title={t.removeTitle(host.name)}
      submit={common.remove}
      destructive
      confirmWith={host.name}
      onClose={onClose}
      command={shell("coffer admin host remove", host.name, force && "--force")}
      onSubmit={() => admin.POST("/v1/hosts/{host}/remove", { params: { path: pathOf(host), query: { force } } })}
    >
      <Text size="sm">{t.host.removeEffect}</Text>
      <Checkbox label={t.host.removeForce} checked={force} onChange={(event) => setForce(event.target.checked)} />
    </FormDialog>
  );
}
