import { Group, Paper, Stack, Text } from "@mantine/core";
import { useAdmin } from "../api/admin";
import { bytes, duration } from "../language/format";
import { Facts, State } from "../ui/values";
import { LIVE } from "./inventory";
import { t } from "./texts";

/** Shows the progress of rebalancing, and nothing while the disks are in balance. */
export function Rebalance() {
  const { data } = useAdmin("get", "/v1/rebalance", {}, LIVE);
  if (!data || data.disks.length < 2 || data.state === "BALANCED") return null;
  const moves = data.movingMembers + data.plannedMoves;
  return (
    <Paper component="section" aria-label={t.rebalancing} withBorder px="md" py="sm">
      <Stack gap="sm">
        <Group gap="xs">
          <State tone={data.state === "RUNNING" ? "good" : "warning"}>{t.rebalancing}</State>
          <Text size="sm">{explanation(data.state)}</Text>
        </Group>
        <Facts
          facts={[
            [t.imbalance, t.imbalancePoints(data.imbalance, data.plannedImbalance)],
            moves > 0 && [t.leftToMove, t.moveEstimate(bytes(data.leftBytes), duration(data.secondsLeft))],
          ]}
        />
      </Stack>
    </Paper>
  );
}

function explanation(state: string): string {
  if (state === "RUNNING") return t.rebalanceRunning;
  if (state === "WAITING") return t.rebalanceWaiting;
  return state === "PAUSED" ? t.rebalancePaused : t.rebalanceLimited;
}
