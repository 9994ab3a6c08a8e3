import { Alert, NativeSelect, Text } from "@mantine/core";
import { CircleAlert } from "lucide-react";
import { useState } from "react";
import { admin } from "../api/admin";
import { Snippet, shell } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { showDone } from "../ui/notices";
import { common } from "../ui/texts";
import { type Disk, diskName, type Node } from "./inventory";
import { DataEffect, useLoss } from "./loss";
import { t } from "./texts";

interface Closing {
  onClose: () => void;
  onDone?: () => void;
}

const pathOf = (disk: Disk) => ({ params: { path: { disk: disk.diskId } } });
const settingOf = (single: boolean) => (single ? "directories" : "disks");

function Systemctl({ verb, single }: { verb: string; single: boolean }) {
  return <Snippet label={t.withSystemd} text={`systemctl ${verb} coffer-${single ? "server" : "dataserver"}`} />;
}

export function ReplaceDisk({ disk, node, single, ...closing }: Closing & { disk: Disk; node: Node; single: boolean }) {
  const loss = useLoss(node, disk);
  const onlyDisk = !single && node.disks.every((other) => other.diskId === disk.diskId || other.state === "FAILED");
  const replace = async () => {
    await admin.POST("/v1/disks/{disk}/replace", pathOf(disk));
    showDone(onlyDisk ? t.replacedStartNotice(node.label) : t.replacedNotice);
  };
  return (
    <FormDialog
      {...closing}
      title={t.replaceTitle(diskName(disk))}
      size="lg"
      submit={t.declareLost}
      destructive
      disabled={!loss.mayGiveUp}
      confirmWith={loss.data === "atStake" ? disk.path : undefined}
      command={shell("coffer admin disk lost", disk.diskId)}
      onSubmit={replace}
    >
      <DataEffect loss={loss} />
      {!loss.needless && (
        <>
          <Text size="sm">{t.replaceOnHost}</Text>
          <Snippet label={t.asRoot} text={shell("coffer disk add --format SERIAL --replace", disk.path)} />
          <Text size="sm">{t.serialHint}</Text>
          <Text size="sm">{t.replaceByHand(disk.path)}</Text>
        </>
      )}
    </FormDialog>
  );
}

export function AdoptDisk({ disk, takers, onClose }: Closing & { disk: Disk; takers: Node[] }) {
  const [node, setNode] = useState("");
  return (
    <FormDialog
      title={t.adoptTitle(diskName(disk))}
      submit={t.adopt}
      disabled={!node}
      onClose={onClose}
      command={shell("coffer admin disk adopt", disk.diskId, "--node", node || "NODE")}
      onSubmit={() => admin.POST("/v1/disks/{disk}/adopt", { ...pathOf(disk), body: { node } })}
    >
      <Text size="sm">{t.adoptText}</Text>
      <NativeSelect
        label={t.adoptNode}
        data-autofocus
        data={["", ...takers.map((taker) => taker.label)]}
        value={node}
        onChange={(event) => setNode(event.target.value)}
      />
    </FormDialog>
  );
}

export function RemoveDisk({ disk, ...closing }: Closing & { disk: Disk }) {
  return (
    <FormDialog
      {...closing}
      title={t.removeTitle(diskName(disk))}
      submit={common.remove}
      destructive
      command={shell("coffer admin disk remove", disk.diskId)}
      onSubmit={() => admin.DELETE("/v1/disks/{disk}", pathOf(disk))}
    >
      <Text size="sm">{t.removeDiskText}</Text>
    </FormDialog>
  );
}

export function AddDisk({ single, onClose }: Closing & { single: boolean }) {
  return (
    <Dialog title={t.addDisk} size="lg" onClose={onClose}>
      <Text size="sm">{t.addDiskText}</Text>
      <Snippet label={t.asRoot} text="coffer disk add --format SERIAL" />
      <Text size="sm">{t.serialHint}</Text>
      <Text size="sm">{t.addByHand(settingOf(single))}</Text>
      <Text size="sm">{t.diskAppears}</Text>
    </Dialog>
  );
}

export function RetireDisk({ disk, single, onClose }: Closing & { disk: Disk; single: boolean }) {
  const drained = disk.condition === "drained";
  return (
    <Dialog title={t.retireTitle(disk.path)} size="lg" onClose={onClose}>
      {!drained && (
        <Alert color="yellow" icon={<CircleAlert />}>
          {t.retireWarning}
        </Alert>
      )}
      <ol className="hardware-steps">
        {!drained && <li>{t.retireCheck}</li>}
        <li>
          {t.retireUnlist(settingOf(single))}
          <Systemctl verb="restart" single={single} />
        </li>
        <li>{t.retireFinish}</li>
      </ol>
    </Dialog>
  );
}
