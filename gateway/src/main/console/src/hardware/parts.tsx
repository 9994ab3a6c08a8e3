import { Anchor, Button, type ButtonProps, Group, Text, Title } from "@mantine/core";
import type { ReactNode } from "react";
import { Link } from "react-router";
import type { RouteName } from "../api/admin";
import { percent } from "../language/format";
import { useSession } from "../session/useSession";
import { address } from "../ui/useParameter";
import { Name, State } from "../ui/values";
import { CONDITIONS, type Condition } from "./conditions";
import { type Disk, diskName, type Node } from "./inventory";
import { t } from "./texts";

/** The addresses of the panels, on the present tab. */
export const panelOfDisk = (disk: Disk) => ({ search: address("", { disk: disk.diskId }) });
export const panelOfNode = (node: Node) => ({ search: address("", { node: node.nodeId }) });
export const panelOfHost = ([node]: Node[]) => ({ search: address("", { host: node?.nodeId ?? "" }) });

export function ConditionBadge({ of }: { of: { condition: Condition } }) {
  return <State tone={CONDITIONS[of.condition].tone}>{t.conditions[of.condition]}</State>;
}

export function NodeLink({ node }: { node: Node }) {
  return (
    <Anchor component={Link} to={panelOfNode(node)}>
      <Name>{node.label}</Name>
    </Anchor>
  );
}

export function DiskLink({ disk }: { disk: Disk }) {
  return (
    <Anchor component={Link} to={panelOfDisk(disk)} miw={0}>
      <Name>{diskName(disk)}</Name>
    </Anchor>
  );
}

/** The disks of a node or host, under their heading. */
export function DiskRows({ disks }: { disks: Disk[] }) {
  if (disks.length === 0) return null;
  return (
    <>
      <Title order={3} mt="sm">
        {t.disks}
      </Title>
      {disks.map((disk) => (
        <Group key={disk.diskId} gap="xs" wrap="nowrap">
          <DiskLink disk={disk} />
          <Text size="sm" c="dimmed" ml="auto" flex="none">
            {disk.state !== "FAILED" && percent(disk.fill)}
          </Text>
          <Group flex="none">
            <ConditionBadge of={disk} />
          </Group>
        </Group>
      ))}
    </>
  );
}

interface ActionProps extends Pick<ButtonProps, "variant" | "disabled"> {
  label: string;
  /** The action is offered only to those who may call this route. */
  needs?: RouteName;
  onClick: () => void;
  /** Its effect, or the reason why it is disabled. */
  children: ReactNode;
}

/** A line of a panel: a button, and its effect on the data. */
export function Action({ label, needs, children, variant = "default", ...button }: ActionProps) {
  const { may } = useSession();
  if (needs && !may(needs)) return null;
  return (
    <Group className="hardware-action" justify="space-between" align="flex-start" gap="sm" wrap="nowrap">
      <Text component="div" size="sm" c="dimmed" flex={1} className="wraps">
        {children}
      </Text>
      <Button size="xs" flex="none" variant={variant} {...button}>
        {label}
      </Button>
    </Group>
  );
}
