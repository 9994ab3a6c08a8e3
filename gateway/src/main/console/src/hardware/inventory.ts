import { type Schema, useAdmin } from "../api/admin";
import { type Condition, conditionOfDisk, conditionOfNode, isFaulty } from "./conditions";
import { t } from "./texts";

/** The options of a query that follows the cluster while its page is open. */
export const LIVE = { refetchInterval: 3000, retry: false };

/** The hardware agent reads its sensors once a minute. */
export const SLOWLY = { refetchInterval: 15_000, retry: false };

export type Disk = Schema["ListedDisk"] & {
  condition: Condition;
  /** The used share of its size. */
  fill: number;
  /** Its class; empty if all disks have the default one. */
  shownClass: string;
  /** The progress of its own drain, of its node's, or of a change of its class. */
  drain?: Schema["ListedDrain"];
};

export type Node = Schema["ListedNode"] & {
  label: string;
  condition: Condition;
  disks: Disk[];
};

export interface Inventory {
  nodes: Node[];
  /** Whether this is a single-node deployment, which no node can join or leave. */
  single: boolean;
}

export const inNaturalOrder = new Intl.Collator("en", { numeric: true }).compare;

/** A single-node deployment is on the cluster map as one dataserver. */
export const isSingle = (nodes: { role: string }[]) => nodes.length === 1 && nodes[0]?.role === "dataserver";

/** Whether a drive holds one of these disks, which then shows its health. */
export const holdsDisk = (drive: Schema["ListedDrive"], disks: Schema["ListedDisk"][]) =>
  disks.some((disk) => disk.nodeId === drive.nodeId && disk.serial !== "" && disk.serial === drive.serial);

function inventoryOf(
  nodes: Schema["ListedNode"][],
  disks: Schema["ListedDisk"][],
  filling: Set<string>,
  drains: Schema["ListedDrain"][],
  faults: { nodeId: string }[],
  lacksRoom: boolean,
): Inventory {
  const single = isSingle(nodes);
  const classed = disks.some((disk) => disk.diskClass !== "default");
  const byNode = Map.groupBy(disks, (disk) => disk.nodeId);
  const drainOf = new Map(drains.map((drain) => [drain.diskId, drain]));
  const complete = (node: Schema["ListedNode"]): Node => ({
    ...node,
    label: single ? t.thisServer : node.name || node.nodeId,
    condition: conditionOfNode(
      node,
      faults.some((fault) => fault.nodeId === node.nodeId),
    ),
    disks: (byNode.get(node.nodeId) ?? [])
      .map((disk) => {
        const fill = disk.totalBytes && disk.state !== "FAILED" ? 1 - disk.freeBytes / disk.totalBytes : 0;
        // A single-node deployment keeps its chunks in a subdirectory of the path that the operator mounts.
        const path = single ? disk.path.replace(/\/disk$/, "") : disk.path;
        const drain = drainOf.get(disk.diskId);
        const found = conditionOfDisk(disk, node, fill, filling.has(disk.diskId), drain);
        // Only the server can tell whether other files fill the disk, which raises no alarm.
        const condition = found === "nearlyFull" && !lacksRoom ? "healthy" : found;
        return { ...disk, path, fill, drain, condition, shownClass: classed ? disk.diskClass : "" };
      })
      .sort((a, b) => Number(!a.path) - Number(!b.path) || inNaturalOrder(a.path, b.path)),
  });
  return { single, nodes: nodes.map(complete).sort((a, b) => inNaturalOrder(a.label, b.label)) };
}

/** All nodes with their disks, as one query. */
export function useInventory() {
  const nodes = useAdmin("get", "/v1/nodes", {}, LIVE);
  const disks = useAdmin("get", "/v1/disks", {}, LIVE);
  const members = useAdmin("get", "/v1/repair", {}, LIVE).data?.members ?? [];
  const enabled = disks.data?.items.some((disk) => disk.draining || disk.diskClass !== "default") ?? false;
  const listed = useAdmin("get", "/v1/drains", {}, { ...LIVE, enabled }).data?.items ?? [];
  const drains = enabled ? listed : [];
  const drives = useAdmin("get", "/v1/drives", {}, SLOWLY).data?.items ?? [];
  const sensors = useAdmin("get", "/v1/sensors", {}, SLOWLY).data?.items ?? [];
  const faults = [
    ...drives.filter((drive) => isFaulty(drive) && !holdsDisk(drive, disks.data?.items ?? [])),
    ...sensors.filter(isFaulty),
  ];
  const filling = members.filter(({ state }) => state === "REBUILDING" || state === "CATCHING_UP");
  const filled = new Set(filling.map((member) => member.diskId));
  const alarms = useAdmin("get", "/v1/health", undefined, SLOWLY).data?.alarms ?? [];
  const lacksRoom = alarms.some(({ kind }) => kind === "DISK_NEARLY_FULL");
  return {
    data:
      nodes.data && disks.data && inventoryOf(nodes.data.items, disks.data.items, filled, drains, faults, lacksRoom),
    error: nodes.error ?? disks.error,
    refetch: () => Promise.all([nodes.refetch(), disks.refetch()]),
  };
}

export const sum = (disks: Disk[], of: (disk: Disk) => number) => disks.reduce((total, disk) => total + of(disk), 0);

/** The used and the total bytes of the disks that have not failed. */
export function spaceOf(disks: Disk[]): [used: number, total: number] {
  const working = disks.filter((disk) => disk.state !== "FAILED");
  return [sum(working, (disk) => disk.totalBytes - disk.freeBytes), sum(working, (disk) => disk.totalBytes)];
}

/** A disk loses its path when it is declared lost. */
export const diskName = (disk: Disk) => disk.path || t.formerDisk(disk.diskId.slice(0, 8));
