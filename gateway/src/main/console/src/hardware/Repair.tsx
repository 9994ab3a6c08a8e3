import { Alert, Group, List, Paper, Progress, Stack, Text } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import { useEffect, useState } from "react";
import { TONES } from "../alarms/Alarms";
import { StateUnknown } from "../alarms/StateUnknown";
import { t as alarmTexts } from "../alarms/texts";
import { type Schema, useAdmin } from "../api/admin";
import { queries } from "../api/queries";
import { bytes, count, duration, exactTime, sentence } from "../language/format";
import { useOutdated } from "../overview/polling";
import { survival } from "../overview/Tolerance";
import { Loaded } from "../ui/Loaded";
import { Facts, State } from "../ui/values";
import { LIVE } from "./inventory";
import { t } from "./texts";

/** Shows the redundancy, and the progress of repair until it is back. */
export function Repair() {
  const status = useAdmin("get", "/v1/status", {}, LIVE);
  const repair = useAdmin("get", "/v1/repair", {}, LIVE);
  const error = status.error ?? repair.error;
  const outdated = useOutdated({ error, isFetching: status.isFetching });
  const data = status.data && repair.data ? { state: status.data, repair: repair.data } : undefined;
  const [wasReduced, setWasReduced] = useState(false);
  if (data && data.state.redundancy !== "WHOLE" && !wasReduced) setWasReduced(true);
  // The badge in the header polls less often, and must not contradict this page.
  const all = status.data && [...status.data.causes, ...status.data.notices];
  const alarms = outdated ? "unknown" : all?.map((cause) => cause.severity + cause.id).join();
  useEffect(() => {
    if (alarms !== undefined) void queries.invalidateQueries({ queryKey: ["get", "/v1/health"] });
  }, [alarms]);
  if (outdated) return <StateUnknown error={error} />;
  return (
    <Loaded query={{ ...status, data }} height={46}>
      {({ state, repair }) => (
        <Paper component="section" aria-label={t.redundancy} withBorder px="md" py="sm">
          <Stack gap="sm">
            <Group gap="xs" role="status">
              <Headline state={state} wasReduced={wasReduced} />
              <Text size="sm">{consequence(state, repair)}</Text>
            </Group>
            {state.causes
              .filter((cause) => cause.impact)
              .map((cause) => (
                <Text key={cause.id} size="sm" className="wraps">
                  {cause.problem} {cause.remedy}
                </Text>
              ))}
            {repair.repair !== "DONE" && <Work repair={repair} />}
            {status.data?.siteBacklogs.map(({ site, volumes, seconds }) => (
              <Text key={site} size="sm">
                {volumes === 0 ? t.siteCaughtUp(site) : t.siteBacklog(site, duration(Math.max(seconds, 1)))}
              </Text>
            ))}
            {repair.crowded > 0 && <Text size="sm">{t.crowded(repair.crowded)}</Text>}
          </Stack>
        </Paper>
      )}
    </Loaded>
  );
}

function Headline({ state, wasReduced }: { state: Schema["Status"]; wasReduced: boolean }) {
  const word = state.redundancy;
  // A store without volumes, or with a dead gateway, lacks no copy and still has a fault.
  const fault = state.causes.find((cause) => cause.impact);
  if (word === "WHOLE" && fault) return <State tone={TONES[fault.severity]}>{alarmTexts.kinds[fault.kind]}</State>;
  if (word === "WHOLE" && state.notices.some((notice) => notice.kind === "NO_REDUNDANCY")) {
    return <State tone="warning">{t.noRedundancy}</State>;
  }
  if (word === "WHOLE") return <State tone="good">{wasReduced ? t.redundancyBack : t.redundancyComplete}</State>;
  if (word === "DEGRADED") return <State tone="warning">{t.redundancyReduced}</State>;
  return <State tone="bad">{word === "AT_RISK" ? t.writesAtRisk : t.dataUnavailable}</State>;
}

function consequence(state: Schema["Status"], repair: Schema["RepairJson"]): string {
  if (repair.unavailable > 0) return t.unreadable(repair.unavailable);
  if (state.volumes === 0) return "";
  const lack = state.redundancy !== "WHOLE" && repair.redundancy === "WHOLE" ? `${t.metadataLackCopy} ` : "";
  return lack + survival(state.tolerance);
}

function Work({ repair }: { repair: Schema["RepairJson"] }) {
  const blocked = repair.obstacles.length > 0;
  const unknownEnd = blocked ? t.endBlocked : t.endUnknown;
  return (
    <>
      <Progress value={(100 * repair.whole) / Math.max(repair.volumes, 1)} aria-label={t.repair} />
      <Facts
        facts={[
          [t.repair, t.volumesComplete(repair.whole, repair.volumes)],
          repair.leftBytes > 0 && [
            t.leftToRebuild,
            t.left(bytes(repair.leftBytes), repair.uncountedMembers > 0, bytes(repair.bytesPerSecond)),
          ],
          repair.waitingChunks > 0 && [t.damagedChunks, count(repair.waitingChunks)],
          repair.standIns > 0 && [t.standIns, bytes(repair.standInBytes)],
          [
            t.expectedEnd,
            repair.secondsLeft < 0 ? unknownEnd : t.endsIn(duration(repair.secondsLeft), exactTime(repair.expectedEnd)),
          ],
        ]}
      />
      {blocked && (
        <Alert color="yellow" icon={<TriangleAlert />} title={t.repairBlocked} className="wraps">
          <List size="sm" listStyleType="none" p={0} spacing={4}>
            {repair.obstacles.map((obstacle) => (
              <List.Item key={obstacle}>{sentence(obstacle)}</List.Item>
            ))}
          </List>
        </Alert>
      )}
    </>
  );
}
