import { Drawer, Stack } from "@mantine/core";
import { useFocusReturn } from "@mantine/hooks";
import { CircleOff } from "lucide-react";
import { useSearchParams } from "react-router";
import { Empty } from "../ui/Empty";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { DiskDetails } from "./DiskDetails";
import { HostDetails } from "./HostDetails";
import { diskName, type Host, type Inventory } from "./inventory";

import { t } from "./texts";

export interface PanelProps {
  inventory: Inventory;
  host: Host;
  open: ReturnType<typeof useDialog>[1];
  /** Closes the dialog and the panel, after which the page shows the progress of repair. */
  leave: () => void;
}

/** The details of the host or disk that the address names. The address of a node opens its host. */
export function Panel(inventory: Inventory) {
  const [parameters, setParameters] = useSearchParams();
  const [dialog, open] = useDialog();
  const [diskId, nodeName, hostName] = ["disk", "node", "host"].map((name) => parameters.get(name));
  const opened = Boolean(diskId || nodeName || hostName);
  useFocusReturn({ opened });
  if (!opened) return null;
  const disk = inventory.disks.find((each) => each.diskId === diskId);
  const node = inventory.nodes.find((each) => [each.nodeId, each.name].includes(disk?.nodeId ?? nodeName ?? "?"));
  const host = inventory.hosts.find((each) =>
    [each.name, each.location, ...each.nodeIds].includes(node?.nodeId ?? hostName ?? "?"),
  );
  const leave = () => {
    open(() => null);
    setParameters({});
  };
  const props = host && { inventory, host, open, leave };
  return (
    <>
      <Drawer
        // A new drawer takes the focus, which would otherwise vanish with the link that was followed.
        key={diskId}
        opened
        position="right"
        size={520}
        title={disk ? t.diskTitle(diskName(disk)) : (host?.name ?? t.hardware)}
        onClose={leave}
        closeOnEscape={!dialog}
        closeButtonProps={{ "aria-label": common.close }}
        overlayProps={{ backgroundOpacity: 0.2 }}
        classNames={{ title: "mantine-Modal-title" }}
      >
        <Stack gap="sm">
          {!host && <Empty icon={CircleOff} title={t.gone} text={t.goneText} />}
          {props && !disk && <HostDetails unfolded={node} {...props} />}
          {props && disk && node && <DiskDetails disk={disk} node={node} {...props} />}
        </Stack>
      </Drawer>
      {dialog}
    </>
  );
}
