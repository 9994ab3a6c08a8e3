import { Anchor, Paper, Title } from "@mantine/core";
import { BookMarked, Globe, HardDrive, type LucideIcon, Server } from "lucide-react";
import type { CSSProperties } from "react";
import { Link } from "react-router";
import { bytes, percent } from "../language/format";
import { Empty } from "../ui/Empty";
import { Name } from "../ui/values";
import { CONDITIONS, type Condition } from "./conditions";
import { type Disk, diskName, type Inventory, inNaturalOrder, type Node } from "./inventory";
import { panelOfDisk, panelOfHost, panelOfNode } from "./parts";
import { t } from "./texts";

/** The more disks there are, the smaller their tiles. */
type Size = "large" | "medium" | "small";

const ROLE_ICONS: Record<string, LucideIcon> = { dataserver: HardDrive, metaserver: BookMarked, gateway: Globe };

/** Groups nodes by one part of their location: 0 is the site, 1 the rack and 2 the host. */
function byLocation(nodes: Node[], part: number): [string, Node[]][] {
  const groups = Map.groupBy(nodes, (node) => node.location.split("/")[part] || t.noLocation);
  return [...groups].sort(([a], [b]) => inNaturalOrder(a, b));
}

/** Draws the sites, racks and hosts, with one tile for each disk. */
export function Floor({ nodes, single }: Inventory) {
  const disks = nodes.flatMap((node) => node.disks);
  const size = disks.length <= (single ? 60 : 24) ? "large" : disks.length <= 150 ? "medium" : "small";
  const sites = single ? [] : byLocation(nodes, 0);
  return (
    <div className="floor" data-size={size}>
      {disks.length === 0 && <Empty icon={HardDrive} title={t.noDisks} text={t.noDisksText} />}
      {single && (
        <Paper withBorder p="md">
          <Tiles nodes={nodes} size={size} />
        </Paper>
      )}
      {sites.map(([site, inSite]) => (
        <section key={site} className="site" aria-label={`${t.site} ${site}`}>
          <Title order={2} size="h3" className="wraps">
            <small>{t.site}</small> {site}
          </Title>
          <div className="racks">
            {byLocation(inSite, 1).map(([rack, inRack]) => (
              <Paper key={rack} withBorder className="rack">
                <h3>
                  <small>{t.rack}</small> {rack}
                </h3>
                {byLocation(inRack, 2).map(([host, onHost]) => (
                  <Host key={host} name={host} nodes={onHost} size={size} />
                ))}
              </Paper>
            ))}
          </div>
        </section>
      ))}
      {size !== "large" && <Legend disks={disks} />}
    </div>
  );
}

function Host({ name, nodes, size }: { name: string; nodes: Node[]; size: Size }) {
  return (
    <div className="host" data-disks={Math.min(2, nodes.flatMap((node) => node.disks).length)}>
      <Anchor component={Link} to={panelOfHost(nodes)} aria-label={t.host.title(name)} miw={0} inherit>
        <Name>{name}</Name>
      </Anchor>
      <div className="processes">
        {nodes.map((node) => {
          const { tone, icon } = CONDITIONS[node.condition];
          const Icon = node.condition === "healthy" ? (ROLE_ICONS[node.role] ?? Server) : icon;
          const label = `${node.label}: ${t.conditions[node.condition]}`;
          return (
            <Link key={node.nodeId} to={panelOfNode(node)} data-tone={tone} title={label}>
              <Icon />
              {size === "large" && <Name>{node.label}</Name>}
            </Link>
          );
        })}
      </div>
      <Tiles nodes={nodes} size={size} />
    </div>
  );
}

function Tiles({ nodes, size }: { nodes: Node[]; size: Size }) {
  return (
    <div className="tiles">
      {nodes.flatMap((node) =>
        node.disks.map((disk) => <Tile key={disk.diskId} disk={disk} node={node} size={size} />),
      )}
    </div>
  );
}

function Tile({ disk, node, size }: { disk: Disk; node: Node; size: Size }) {
  const { tone, icon: Icon } = CONDITIONS[disk.condition];
  const condition = t.conditions[disk.condition];
  const usage = disk.state === "FAILED" ? "" : t.usedOf(percent(disk.fill), bytes(disk.totalBytes));
  const label = [diskName(disk), disk.shownClass, condition, usage, node.label].filter(Boolean).join(", ");
  const healthy = disk.condition === "healthy";
  return (
    <Link
      to={panelOfDisk(disk)}
      className="tile"
      data-tone={tone}
      style={{ "--fill": `${100 * disk.fill}%` } as CSSProperties}
      aria-label={size === "large" ? undefined : label}
      title={label}
      // Hundreds of tab stops would hinder a keyboard, which reaches these disks through the panels of their nodes.
      tabIndex={healthy && size !== "large" ? -1 : undefined}
    >
      {size === "large" ? (
        <>
          <Name>{diskName(disk)}</Name>
          <span className="with-icon">
            <Icon />
            {condition}
          </span>
          <small>{[disk.shownClass, usage].filter(Boolean).join(" · ")}</small>
        </>
      ) : (
        !healthy && <Icon />
      )}
    </Link>
  );
}

function Legend({ disks }: { disks: Disk[] }) {
  const counts = Map.groupBy(disks, (disk) => disk.condition);
  return (
    <ul className="legend" aria-label={t.legend}>
      {(Object.keys(CONDITIONS) as Condition[]).map((condition) => {
        const { tone, icon: Icon } = CONDITIONS[condition];
        const found = counts.get(condition);
        return (
          found && (
            <li key={condition} className="with-icon">
              <span className="tile" data-tone={tone}>
                {condition !== "healthy" && <Icon />}
              </span>
              {t.counted(t.conditions[condition], found.length)}
            </li>
          )
        );
      })}
    </ul>
  );
}
