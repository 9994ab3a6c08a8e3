import { Button, Group, Stack, Text } from "@mantine/core";
import { Link } from "react-router";
import { pageOf } from "../alarms/Alarms";
import { type Schema, useAdmin } from "../api/admin";
import { Section } from "../ui/Page";
import { CONDITIONS } from "./conditions";
import { diskName, type Inventory, LIVE } from "./inventory";
import { ConditionBadge, panelOfDisk, panelOfNode } from "./parts";
import { t } from "./texts";

const MOST_SHOWN = 5;

/** The server folds the nodes that are down into these causes. */
const OUTAGES: Schema["ListedCause"]["kind"][] = ["SITE_DOWN", "RACK_DOWN", "HOST_DOWN", "NODE_DOWN"];

/** Lists the hosts, nodes and disks that wait for an operator, the worst first. */
export function Attention({ nodes, single }: Inventory) {
  const outages = (useAdmin("get", "/v1/status", {}, LIVE).data?.causes ?? [])
    .filter((cause) => OUTAGES.includes(cause.kind))
    .map((cause) => ({ key: cause.id, condition: "down" as const, name: cause.subject, to: pageOf(cause).path }));
  const others = nodes
    .flatMap((node) => [
      { key: node.nodeId, condition: node.condition, name: node.label, to: panelOfNode(node) },
      ...node.disks.map((disk) => ({
        key: disk.diskId,
        condition: disk.condition,
        name: single ? diskName(disk) : t.diskOn(diskName(disk), node.label),
        to: panelOfDisk(disk),
      })),
    ])
    .filter(({ condition }) => CONDITIONS[condition].urgent && condition !== "down" && condition !== "lost")
    .sort((a, b) => Number(CONDITIONS[b.condition].tone === "bad") - Number(CONDITIONS[a.condition].tone === "bad"));
  const items = [...outages, ...others];
  if (items.length === 0) return null;
  return (
    <Section title={t.attention}>
      <Stack gap="xs">
        {items.slice(0, MOST_SHOWN).map((item) => (
          <Group key={item.key} gap="xs">
            <ConditionBadge of={item} />
            <Text size="sm" fw={500} flex="1 1 120px" className="wraps">
              {item.name}
            </Text>
            <Button component={Link} to={item.to} size="compact-sm" variant="default">
              {t.whatToDo}
            </Button>
          </Group>
        ))}
        {items.length > MOST_SHOWN && (
          <Text size="sm" c="dimmed">
            {t.andMore(items.length - MOST_SHOWN)}
          </Text>
        )}
      </Stack>
    </Section>
  );
}
