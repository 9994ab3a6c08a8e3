import { Alert, Checkbox, Group, Text, Title } from "@mantine/core";
import { CircleCheck, TriangleAlert } from "lucide-react";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { bytes, count, exactTime, sentence } from "../language/format";
import { AsCommand, Snippet, shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { Facts, State } from "../ui/values";
import { spaceOf } from "./inventory";
import { Drain, Maintenance } from "./outOfService";
import type { PanelProps } from "./Panel";
import { Action, ConditionBadge, DiskRows, NodeLink } from "./parts";
import { t } from "./texts";

type Host = Schema["ListedHost"];

/** A node's id stays with the host when a successor takes its name. */
const pathOf = (host: Host) => ({ host: host.nodeIds[0] ?? host.name });

export function HostDetails({ host, inventory, open }: PanelProps & { host: Host }) {
  const nodes = inventory.nodes.filter((node) => host.nodeIds.includes(node.nodeId));
  const disks = nodes.flatMap((node) => node.disks);
  const [used, total] = spaceOf(disks);
  const path = pathOf(host);
  const up = host.state === "UP";
  const undrain = () => admin.POST("/v1/hosts/{host}/undrain", { params: { path } });
  return (
    <>
      <Facts
        facts={[
          [
            t.state,
            <State key="state" tone={up ? "good" : "bad"}>
              {up ? t.host.up : host.state === "DOWN" ? t.conditions.down : t.host.partlyDown}
            </State>,
          ],
          [t.location, host.location],
          total > 0 && [t.used, t.usedOf(bytes(used), bytes(total))],
        ]}
      />
      <Progress host={host} />
      {nodes.every((node) => node.state !== "LOST") && (
        <Maintenance
          noun="Host"
          name={host.name}
          until={host.maintenanceUntil}
          maintain={(body) => admin.POST("/v1/hosts/{host}/maintain", { params: { path }, body })}
          resume={() => admin.POST("/v1/hosts/{host}/resume", { params: { path } })}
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
      <Action
        label={t.host.replace}
        needs="ReplaceHost"
        onClick={() => open((close) => <Replace host={host} onClose={close} />)}
      >
        {t.host.replaceEffect}
      </Action>
      <Action
        label={common.remove}
        needs="RemoveHost"
        onClick={() => open((close) => <Remove host={host} onClose={close} />)}
      >
        {t.host.removeEffect}
      </Action>
      <Title order={3} mt="sm">
        {t.host.roles}
      </Title>
      {nodes.map((node) => (
        <Group key={node.nodeId} gap="xs" wrap="nowrap">
          <NodeLink node={node} />
          <Text size="sm" c="dimmed" ml="auto" flex="none">
            {node.role}
          </Text>
          <Group flex="none">
            <ConditionBadge of={node} />
          </Group>
        </Group>
      ))}
      <DiskRows disks={disks} />
    </>
  );
}

function Progress({ host }: { host: Host }) {
  if (host.task === "AWAITING_SUCCESSOR") return <Text size="sm">{t.host.awaitsSuccessor}</Text>;
  if (host.task === "DRAINED") {
    return (
      <Alert color="green" icon={<CircleCheck />}>
        {t.drainEmpty}
      </Alert>
    );
  }
  if (host.task !== "DRAINING" && host.task !== "LEAVING") return null;
  return (
    <>
      {host.task === "LEAVING" && <Text size="sm">{t.host.leaving}</Text>}
      <Text size="sm">{t.host.left(count(host.volumes), bytes(host.leftBytes), count(host.groups))}</Text>
      {host.obstacle && (
        <Alert color="yellow" icon={<TriangleAlert />} title={t.drainBlocked} className="wraps">
          {sentence(host.obstacle)}
        </Alert>
      )}
    </>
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
