import { Button, Group, Paper, Radio, Stack, Text } from "@mantine/core";
import { keepPreviousData } from "@tanstack/react-query";
import { useState } from "react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { bytes, duration, percent } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { numberColumn, textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Dialog, FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { Facts, State, type Tone } from "../ui/values";
import { diskName, type Inventory, LIVE } from "./inventory";
import { t } from "./texts";

type Status = Schema["RebalanceStatus"];
type Outcome = Schema["RebalancedDisk"];

/** Each answer asks all dataservers and runs the planner. */
const SELDOM = { ...LIVE, refetchInterval: 10_000 };

const LIMITED: [Tone, string, string] = ["warning", t.unbalanced, t.rebalanceLimited];
const STATES: Record<string, [tone: Tone, headline: string, explanation: string]> = {
  BALANCED: ["neutral", t.balanced, ""],
  RUNNING: ["neutral", t.rebalancing, t.rebalanceRunning],
  WAITING: ["neutral", t.rebalanceWaits, t.rebalanceWaiting],
  PAUSED: ["warning", t.rebalanceIsPaused, t.rebalancePaused],
};

const JOB = { params: { path: { job: "rebalance" } } };
const pause = () => admin.POST("/v1/jobs/{job}/pause", JOB);
const resume = () => admin.POST("/v1/jobs/{job}/resume", JOB);

/** Shows how evenly the disks are filled, and the progress of rebalancing. */
export function Rebalance(inventory: Inventory) {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const { data } = useAdmin("get", "/v1/rebalance", {}, SELDOM);
  if (!data || data.disks.length < 2) return null;
  const [tone, headline, explanation] = STATES[data.state] ?? LIMITED;
  const paused = data.state === "PAUSED";
  const showPlan = () => open((close) => <Plan stored={data.prefer} inventory={inventory} onClose={close} />);
  return (
    <Paper component="section" aria-label={t.rebalancing} withBorder px="md" py="sm">
      <Stack gap="sm">
        <Group gap="xs">
          <State tone={tone}>{headline}</State>
          <Text size="sm" flex={explanation ? "1 1 240px" : 1}>
            {explanation}
          </Text>
          <Group gap="xs">
            <Button size="compact-sm" variant="default" onClick={showPlan}>
              {t.showPlan}
            </Button>
            {may(paused ? "ResumeJob" : "PauseJob") && (
              <Button size="compact-sm" variant="default" onClick={() => act(paused ? resume : pause)}>
                {paused ? t.resumeRebalance : t.pauseRebalance}
              </Button>
            )}
          </Group>
        </Group>
        {data.state !== "BALANCED" && <Figures status={data} />}
      </Stack>
      {dialog}
    </Paper>
  );
}

function Figures({ status }: { status: Status }) {
  const moves = status.movingMembers + status.plannedMoves > 0;
  return (
    <Facts
      facts={[
        [t.imbalance, t.points(status.imbalance)],
        moves && [t.afterMoves, t.points(status.plannedImbalance)],
        [t.leftToMove, moves ? t.moveEstimate(bytes(status.leftBytes), duration(status.secondsLeft)) : t.nothing],
      ]}
    />
  );
}

/** Previews the moves under either preference, and stores the preference. */
function Plan({ stored, inventory, onClose }: { stored: string; inventory: Inventory; onClose: () => void }) {
  const { may } = useSession();
  const [prefer, setPrefer] = useState(stored);
  const query = useAdmin("post", "/v1/rebalance/plan", { body: { prefer } }, { placeholderData: keepPreviousData });
  const paths = new Map(inventory.disks.map((disk) => [disk.diskId, diskName(disk)]));
  const hosts = new Map(inventory.hosts.flatMap((host) => host.disks.map((disk) => [disk.diskId, host.name])));
  const columns: Column<Outcome>[] = [
    textColumn(t.host.one, (disk) => hosts.get(disk.diskId), { hideIfUniform: true }),
    textColumn(t.disk, (disk) => paths.get(disk.diskId) ?? disk.path),
    numberColumn(t.used, (disk) => disk.usedPercent / 100, { format: percent, width: 80 }),
    numberColumn(t.afterwards, (disk) => disk.plannedPercent / 100, { format: percent }),
  ];
  const content = (
    <>
      <Radio.Group label={t.prefer} value={prefer} onChange={setPrefer}>
        <Stack gap="xs" mt="xs">
          <Radio value="spread" label={t.preferSpread} description={t.preferSpreadText} />
          <Radio value="space" label={t.preferSpace} description={t.preferSpaceText} />
        </Stack>
      </Radio.Group>
      <Loaded query={query} height={160}>
        {({ status }) => (
          <>
            <Figures status={status} />
            {status.advice && status.state === "LIMITED" && <Text size="sm">{status.advice}</Text>}
            <DataTable
              label={t.disks}
              rows={{ items: extremes(status.disks), error: null, retry: query.refetch }}
              rowKey={(disk) => disk.diskId}
              columns={columns}
              empty={null}
            />
            {status.disks.length > 2 * EXTREMES && (
              <Text size="sm" c="dimmed">
                {t.onlyExtremes(EXTREMES)}
              </Text>
            )}
          </>
        )}
      </Loaded>
    </>
  );
  const frame = { title: t.rebalancePlan, size: "lg", onClose } as const;
  return may("SetRebalance") ? (
    <FormDialog
      {...frame}
      submit={common.save}
      disabled={prefer === stored}
      command={[shell("coffer admin rebalance plan --prefer", prefer), shell("coffer admin rebalance prefer", prefer)]}
      onSubmit={() => admin.PUT("/v1/rebalance", { body: { prefer } })}
    >
      {content}
    </FormDialog>
  ) : (
    <Dialog {...frame}>{content}</Dialog>
  );
}

const EXTREMES = 5;

/** The fullest and the emptiest of the disks, which are sorted by their fill. */
const extremes = (disks: Outcome[]) => disks.filter((_, index) => index < EXTREMES || index >= disks.length - EXTREMES);
