import { Alert } from "@mantine/core";
import { CircleAlert, CircleOff, Plug, ShieldCheck } from "lucide-react";
import { type Schema, useAdmin } from "../api/admin";
import { useOutdated } from "../overview/polling";
import { Loaded } from "../ui/Loaded";
import { type Disk, LIVE, type Node } from "./inventory";
import { t } from "./texts";

const VERDICTS = {
  atStake: { color: "red", icon: <CircleAlert />, title: t.dataAtStake, children: t.dataAtStakeText },
  rebuilt: { color: "gray", icon: <ShieldCheck />, title: t.dataSafe, children: t.dataRebuilt },
  elsewhere: { color: "gray", icon: <ShieldCheck />, title: t.dataSafe, children: t.dataElsewhere },
  back: { color: "gray", icon: <Plug />, title: t.back, children: t.backText },
  gone: { color: "gray", icon: <CircleOff />, title: t.gone, children: t.goneText },
};

function verdictOf(host: Schema["ShownHost"], { nodeId }: Node, disk?: Disk): keyof typeof VERDICTS {
  const node = host.nodes.find((each) => each.nodeId === nodeId);
  const own = host.disks.filter((each) => each.nodeId === nodeId);
  const named = own.find((each) => each.diskId === disk?.diskId);
  if (!node || (disk && !named)) return "gone";
  // The count of unreadable volumes describes the present, so it says nothing about the loss of a disk that works.
  if (node.state === "UP" && named?.state !== "FAILED") return "back";
  // The failed disks that were at the same path are given up with the named one.
  const disks = own.filter(
    (each) => !named || each === named || (each.state === "FAILED" && each.path !== "" && each.path === named.path),
  );
  if (disks.some((each) => each.unreadableVolumes > 0)) return "atStake";
  return disks.some((each) => each.volumes > 0) ? "rebuilt" : "elsewhere";
}

/**
 * Follows whether the store can do without a dataserver that does not answer, or without one of its disks.
 * The page's lists of nodes and disks differ in age, whereas the answer about a host describes both at one moment.
 */
export function useLoss(node: Node, disk?: Disk) {
  const query = useAdmin("get", "/v1/hosts/{host}", { params: { path: { host: node.nodeId } } }, LIVE);
  const { data, error, refetch, isFetchedAfterMount } = query;
  const outdated = useOutdated(query);
  const verdict = data && isFetchedAfterMount && !error && !outdated ? verdictOf(data, node, disk) : undefined;
  const needless = verdict === "back" || verdict === "gone";
  return { data: verdict, error, refetch, needless, mayGiveUp: verdict !== undefined && !needless };
}

export function DataEffect({ loss }: { loss: ReturnType<typeof useLoss> }) {
  return (
    <Loaded query={loss} height={80}>
      {(verdict) => <Alert {...VERDICTS[verdict]} />}
    </Loaded>
  );
}
