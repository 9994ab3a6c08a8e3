import { type Schema, useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";

const ID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/;

/**
 * Puts the present name of a host, node or disk in place of its id. The beginning of the id follows, because the search knows only that.
 * One that has been removed keeps its id.
 */
export function useHardwareNames() {
  const options = { enabled: useSession().may("ListDisks") };
  const hosts = useAdmin("get", "/v1/hosts", {}, options).data?.items ?? [];
  const nodes = useAdmin("get", "/v1/nodes", {}, options).data?.items ?? [];
  const disks = useAdmin("get", "/v1/disks", {}, options).data?.items ?? [];
  const hostOf = (nodeId: string) => hosts.find((host) => host.nodeIds.includes(nodeId))?.name;
  const nameOf = (kind: string | undefined, id: string) => {
    if (kind === "hosts") return hostOf(id);
    if (kind === "nodes" || kind === "metaservers") return nodes.find((node) => node.nodeId === id)?.name;
    const disk = disks.find(({ diskId }) => kind === "disks" && diskId === id);
    return disk?.path && [hostOf(disk.nodeId), disk.path].filter(Boolean).join(":");
  };
  const named = (kind: string | undefined, id: string) => {
    const name = nameOf(kind, id);
    return name ? `${name} (${id.slice(0, 8)})` : id;
  };
  return ({ api, target }: Schema["AuditRecord"], shown: string) =>
    api === "admin" ? shown.replace(ID, (id) => named(target.split("/")[2], id)) : shown;
}
