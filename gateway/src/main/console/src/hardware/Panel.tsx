import { Drawer, Stack } from "@mantine/core";
import { useFocusReturn } from "@mantine/hooks";
import { CircleOff } from "lucide-react";
import { useSearchParams } from "react-router";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { common } from "../ui/texts";
import { DiskDetails } from "./DiskDetails";
import { diskName, type Inventory } from "./inventory";
import { NodeDetails } from "./NodeDetails";
import { t } from "./texts";

export interface PanelProps {
  inventory: Inventory;
  open: ReturnType<typeof useDialog>[1];
  /** Closes the dialog and the panel, after which the page shows the progress of repair. */
  leave: () => void;
}

/** The details of the disk or node that the address names. A node may also be named by its name. */
export function Panel(inventory: Inventory) {
  const [parameters, setParameters] = useSearchParams();
  const [dialog, open] = useDialog();
  const [diskId, named] = [parameters.get("disk"), parameters.get("node")];
  useFocusReturn({ opened: Boolean(diskId || named) });
  if (!diskId && !named) return null;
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
        title={disk ? t.diskTitle(diskName(disk)) : (node?.label ?? t.hardware)}
        onClose={leave}
        closeOnEscape={!dialog}
        closeButtonProps={{ "aria-label": common.close }}
        overlayProps={{ backgroundOpacity: 0.2 }}
        classNames={{ title: "mantine-Modal-title" }}
      >
        <Stack gap="sm">
          {!node && <Empty icon={CircleOff} title={t.gone} text={t.goneText} />}
          {node && (disk ? <DiskDetails disk={disk} node={node} {...props} /> : <NodeDetails node={node} {...props} />)}
        </Stack>
      </Drawer>
      {dialog}
    </>
  );
}
