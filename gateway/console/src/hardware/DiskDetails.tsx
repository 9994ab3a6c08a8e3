import { Anchor, Code, Text } from "@mantine/core";
import { Link } from "react-router";
import { admin } from "../api/admin";
import { count, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { common } from "../ui/texts";
import { useRequestedAction } from "../ui/useDialog";
import { Facts } from "../ui/values";
import { ChangeClass } from "./ChangeClass";
import { DriveOfDisk } from "./Devices";
import { AdoptDisk, RemoveDisk, ReplaceDisk, RetireDisk } from "./diskDialogs";
import { type Disk, diskName, type Node } from "./inventory";
import { DataEffect, useLoss } from "./loss";
import { Drain, DrainProgress } from "./outOfService";
import type { PanelProps } from "./Panel";
import { Action, ConditionBadge, panelOfHost, spaceFacts } from "./parts";
import { Returnable } from "./Returnable";
import { t } from "./texts";

function EffectOfLoss({ node, disk }: { node: Node; disk: Disk }) {
  return <DataEffect loss={useLoss(node, disk)} />;
}

export function DiskDetails({ disk, node, host, inventory, open, leave }: PanelProps & { disk: Disk; node: Node }) {
  const { single } = inventory;
  const failed = disk.state === "FAILED";
  const inUse = !failed && node.state === "UP";
  const takers = inventory.nodes.filter((other) => other.role === "dataserver" && other !== node);
  const path = { disk: disk.diskId };
  const { may } = useSession();
  const replaceable = !inUse && disk.path !== "";
  const replace = () =>
    open((close) => <ReplaceDisk disk={disk} node={node} single={single} onClose={close} onDone={leave} />);
  useRequestedAction("replace", () => replaceable && may("ReplaceDisk") && replace());
  const advice = t.advice[disk.condition];
  return (
    <>
      <Facts
        facts={[
          [t.state, <ConditionBadge key="state" of={disk} />],
          disk.reason !== "" && [t.reason, sentence(disk.reason)],
          !single && [
            t.host.one,
            <Anchor key="host" component={Link} to={panelOfHost(host)}>
              {host.name}
            </Anchor>,
          ],
          ...spaceFacts([disk]),
          disk.shownClass !== "" && [t.diskClass, disk.shownClass],
          [t.volumes, count(disk.volumes)],
          [t.id, <Code key="id">{disk.diskId}</Code>],
        ]}
      />
      {advice && <Text size="sm">{advice}</Text>}
      <DriveOfDisk disk={disk} node={node} />
      {!disk.placeholder && <Returnable disk={disk} />}
      <DrainProgress disks={[disk]} />
      {inUse && node.draining && <Text size="sm">{t.drainedWithNode}</Text>}
      {inUse && !node.draining && (
        <Drain
          noun="Disk"
          name={diskName(disk)}
          argument={disk.diskId}
          draining={disk.draining}
          effect={t.drainDiskEffect}
          drain={(force) => admin.POST("/v1/disks/{disk}/drain", { params: { path, query: { force } } })}
          undrain={() => admin.POST("/v1/disks/{disk}/undrain", { params: { path } })}
          open={open}
        />
      )}
      {inUse && (
        <Action
          label={t.changeClass}
          needs="SetDiskClass"
          onClick={() => open((close) => <ChangeClass disk={disk} onClose={close} />)}
        >
          {t.classEffect}
        </Action>
      )}
      {!inUse && !disk.placeholder && <EffectOfLoss node={node} disk={disk} />}
      {replaceable && (
        <Action label={t.replace} needs="ReplaceDisk" variant={failed ? "filled" : "default"} onClick={replace}>
          {t.replaceEffect}
        </Action>
      )}
      {!inUse && !disk.placeholder && takers.length > 0 && (
        <Action
          label={t.adopt}
          needs="AdoptDisk"
          onClick={() => open((close) => <AdoptDisk disk={disk} takers={takers} onClose={close} />)}
        >
          {t.adoptEffect}
        </Action>
      )}
      {inUse ? (
        <Action
          label={t.showSteps}
          variant={disk.condition === "drained" ? "filled" : "default"}
          needs="RemoveDisk"
          onClick={() => open((close) => <RetireDisk disk={disk} single={single} onClose={close} />)}
        >
          {t.retireEffect}
        </Action>
      ) : (
        <Action
          label={common.remove}
          needs="RemoveDisk"
          disabled={disk.volumes > 0}
          onClick={() => open((close) => <RemoveDisk disk={disk} onClose={close} onDone={leave} />)}
        >
          {disk.volumes > 0 ? t.removeDiskLater : t.removeDiskEffect}
        </Action>
      )}
    </>
  );
}
