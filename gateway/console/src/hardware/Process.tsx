import { Code, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { admin, answer, useAdmin } from "../api/admin";
import { count } from "../language/format";
import { AsCommand, shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { Facts } from "../ui/values";

import { LIVE, type Node, sum } from "./inventory";
import { DataEffect, useLoss } from "./loss";
import { Drain, DrainProgress, Maintenance } from "./outOfService";
import type { PanelProps } from "./Panel";
import { Action, ConditionBadge } from "./parts";
import { t } from "./texts";

type Props = PanelProps & { node: Node };

const pathOf = (node: Node) => ({ params: { path: { node: node.nodeId } } });
const membersOn = (node: Node) => sum(node.disks, (disk) => disk.volumes);

async function resume(node: Node) {
  await admin.POST("/v1/nodes/{node}/resume", pathOf(node));
  const { nodes } = await answer(admin.GET("/v1/hosts/{host}", { params: { path: { host: node.nodeId } } }));
  return nodes.find(({ nodeId }) => nodeId === node.nodeId)?.state;
}

/** A node in the panel of its host. It is folded, because most tasks concern the whole host. */
export function Process({ unfolded, ...props }: Props & { unfolded: boolean }) {
  const { node, host } = props;
  const groups = useAdmin("get", "/v1/metaservers", {}, LIVE).data?.items ?? [];
  const joined = groups.filter((group) => group.members.includes(node.label)).length;
  // The panel's focus trap would count the buttons of a folded process, and overlook a summary without a tab index.
  const [shown, setShown] = useState(unfolded);
  const alone = host.nodes.length === 1;
  return (
    <details className="hardware-process" open={shown} onToggle={(event) => setShown(event.currentTarget.open)}>
      <summary tabIndex={0} data-autofocus={unfolded || undefined}>
        {node.label} <ConditionBadge of={node} />
      </summary>
      {shown && (
        <Stack gap="sm" py="sm" pl="md">
          <Facts
            facts={[
              [t.role, node.role],
              node.address !== "" && [t.address, node.address],
              node.role === "metaserver" && [t.groups, t.usedOf(count(joined), count(groups.length))],
              [t.id, <Code key="id">{node.nodeId}</Code>],
            ]}
          />
          {node.draining && !host.task && <DrainProgress disks={node.disks} />}
          {node.role === "dataserver" && node.state === "DOWN" && <MarkLost {...props} />}
          {!alone && node.state !== "LOST" && (
            <Maintenance
              noun="Node"
              name={node.label}
              until={node.maintenanceUntil}
              maintain={(body) => admin.POST("/v1/nodes/{node}/maintain", { ...pathOf(node), body })}
              storing={node.role === "dataserver" ? node.nodeId : undefined}
              resume={() => resume(node)}
              open={props.open}
            />
          )}
          {!alone && node.role !== "gateway" && <NodeDrain {...props} />}
          {node.role === "metaserver" && <Membership {...props} joined={joined} groups={groups.length} />}
          {!alone && <Remove {...props} inUse={membersOn(node) + joined > 0} />}
        </Stack>
      )}
    </details>
  );
}

function NodeDrain({ node, open }: Props) {
  const path = { node: node.nodeId };
  return (
    <Drain
      noun="Node"
      name={node.label}
      argument={node.label}
      draining={node.draining}
      effect={node.role === "dataserver" ? t.drainEffect : t.drainMetaserverEffect}
      drain={(force) => admin.POST("/v1/nodes/{node}/drain", { params: { path, query: { force } } })}
      undrain={() => admin.POST("/v1/nodes/{node}/undrain", { params: { path } })}
      open={open}
    />
  );
}

function MarkLost({ node, open, leave }: Props) {
  const dialog = (close: () => void) => <MarkLostDialog node={node} onClose={close} onDone={leave} />;
  return (
    <Action label={t.markLost} needs="GiveUpNode" onClick={() => open(dialog)}>
      {t.markLostEffect}
    </Action>
  );
}

function MarkLostDialog({ node, ...closing }: { node: Node; onClose: () => void; onDone: () => void }) {
  const loss = useLoss(node);
  return (
    <FormDialog
      {...closing}
      title={t.markLostTitle(node.label)}
      submit={t.markLost}
      destructive
      disabled={!loss.mayGiveUp}
      command={shell("coffer admin node lost", node.label)}
      onSubmit={() => admin.POST("/v1/nodes/{node}/lost", pathOf(node))}
    >
      <DataEffect loss={loss} />
      {!loss.needless && <Text size="sm">{t.markLostText}</Text>}
    </FormDialog>
  );
}

function Membership({ node, open, joined, groups }: Props & { joined: number; groups: number }) {
  const add = () => admin.POST("/v1/metaservers/{node}", pathOf(node));
  const dialog = (close: () => void) => (
    <FormDialog
      title={t.leaveGroupsTitle(node.label)}
      submit={t.leaveGroups}
      destructive
      onClose={close}
      command={shell("coffer admin metaserver remove", node.label)}
      onSubmit={() => admin.DELETE("/v1/metaservers/{node}", pathOf(node))}
    >
      <Text size="sm">{t.leaveGroupsEffect}</Text>
    </FormDialog>
  );
  return (
    <>
      {joined < groups && (
        <Action label={t.joinGroups} needs="AddMetaserver" onClick={() => act(add, t.joinedGroups(node.label))}>
          {t.joinGroupsEffect}
          <AsCommand command={shell("coffer admin metaserver add", node.label)} />
        </Action>
      )}
      {joined > 0 && (
        <Action label={t.leaveGroups} needs="RemoveMetaserver" onClick={() => open(dialog)}>
          {t.leaveGroupsEffect}
        </Action>
      )}
    </>
  );
}

function Remove({ node, open, leave, inUse }: Props & { inUse: boolean }) {
  const dialog = (close: () => void) => (
    <FormDialog
      title={t.removeTitle(node.label)}
      submit={common.remove}
      destructive
      confirmWith={node.label}
      onClose={close}
      onDone={leave}
      command={shell("coffer admin node remove", node.label)}
      onSubmit={() => admin.DELETE("/v1/nodes/{node}", pathOf(node))}
    >
      <Text size="sm">{t.removeNodeText}</Text>
      {node.role === "gateway" && <Text size="sm">{t.removeGatewayText}</Text>}
    </FormDialog>
  );
  const obstacle = node.role === "dataserver" ? t.removeDataserverLater : t.removeMetaserverLater;
  return (
    <Action label={common.remove} needs="RemoveNode" disabled={inUse} onClick={() => open(dialog)}>
      {inUse ? obstacle : t.removeNodeEffect}
    </Action>
  );
}
