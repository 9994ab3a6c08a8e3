import { Drawer, Stack } from "@mantine/core";
import { useFocusReturn } from "@mantine/hooks";
import { CircleOff } from "lucide-react";
import { useSearchParams } from "react-router";
import { useAdmin } from "../api/admin";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Failure } from "../ui/Failure";
import { common } from "../ui/texts";
import { DiskDetails } from "./DiskDetails";
import { HostDetails } from "./HostDetails";
import { diskName, type Inventory, LIVE } from "./inventory";
import { NodeDetails } from "./NodeDetails";
import { t } from "./texts";

export interface PanelProps {
  inventory: Inventory;
  open: ReturnType<typeof useDialog>[1];
  /** Closes the dialog and the panel, after which the page shows the progress of repair. */
  leave: () => void;
}

/** The details of the disk, node or host that the address names. A host is named by its name or by the id of a node. */
export function Panel(inventory: Inventory) {
  const [parameters, setParameters] = useSearchParams();
  const [dialog, open] = useDialog();
  const [diskId, named] = [parameters.get("disk"), parameters.get("node")];
  const hostName = parameters.get("host");
  const hosts = useAdmin("get", "/v1/hosts", {}, { ...LIVE, enabled: Boolean(hostName) });
  const opened = Boolean(diskId || named || hostName);
  useFocusReturn({ opened });
  if (!opened) return null;
  const host = hosts.data?.items.find((each) => [each.name, ...each.nodeIds].includes(hostName ?? "?"));
  const isGone = hostName ? hosts.data && !host : true;
  const disk = inventory.nodes.flatMap((node) => node.disks).find((each) => each.diskId === diskId);
  const node = inventory.nodes.find((each) => [each.nodeId, each.name].includes(disk?.nodeId ?? named ?? "?"));
  const leave = () => {
    open(() => null);
    setParameters({});
  };
  const props = { inventory, open, leave };
  return (
    <>
      <Drawer
        opened
        position="right"
        size={480}
        title={disk ? t.diskTitle(diskName(disk)) : host ? t.host.title(host.name) : (node?.label ?? t.hardware)}
        onClose={leave}
        closeOnEscape={!dialog}
        closeButtonProps={{ "aria-label": common.close }}
        overlayProps={{ backgroundOpacity: 0.2 }}
        classNames={{ title: "mantine-Modal-title" }}
      >
        <Stack gap="sm">
          {host && <HostDetails host={host} {...props} />}
          {hostName && hosts.error && <Failure error={hosts.error} />}
          {!node && isGone && <Empty icon={CircleOff} title={t.gone} text={t.goneText} />}
          {node && (disk ? <DiskDetails disk={disk} node={node} {...props} /> : <NodeDetails node={node} {...props} />)}
        </Stack>
      </Drawer>
      {dialog}
    </>
  );
}
