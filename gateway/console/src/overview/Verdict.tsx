import "./overview.css";
import { Paper, Text } from "@mantine/core";
import { CircleCheck, OctagonAlert, TriangleAlert } from "lucide-react";
import { type ReactNode, useState } from "react";
import { Alarms } from "../alarms/Alarms";
import { attackedIn } from "../alarms/attack";
import { pageOf } from "../alarms/pages";
import { StateUnknown } from "../alarms/StateUnknown";
import { type Schema, useAdmin } from "../api/admin";
import { Loaded } from "../ui/Loaded";
import { POLLING, useOutdated } from "./polling";
import { t } from "./texts";

type Health = Schema["HealthReport"];
type Level = Schema["ToleratedFailures"];

const ICONS = { good: CircleCheck, warning: TriangleAlert, bad: OctagonAlert };

const isNamed = (level: Level): level is Level & { domain: keyof typeof t.domains } => level.domain in t.domains;

const has = ({ alarms }: Health, ...kinds: Schema["ListedAlarm"]["kind"][]) =>
  alarms.some(({ kind }) => kinds.includes(kind));

const lacksCopies = (health: Health) =>
  has(health, "VOLUMES_AT_RISK", "VOLUMES_DEGRADED", "VOLUMES_CROWDED", "CHUNKS_AWAIT_REPAIR", "METADATA_DEGRADED");

function judge(health: Health, recovered: boolean): [tone: keyof typeof ICONS, headline: string, detail?: string] {
  const { causes, tolerance } = health;
  if (has(health, "METADATA_UNREACHABLE")) return ["bad", t.requestsFail];
  if (has(health, "UNUSUAL_LOSSES")) return ["bad", t.possibleAttack, t.attackedBuckets(attackedIn(health).join(", "))];
  if (has(health, "VOLUMES_UNAVAILABLE")) return ["bad", t.dataUnavailable];
  // The server lists the levels from the narrowest to the widest.
  const levels = tolerance.filter(isNamed);
  const widest = levels.findLast((level) => level.failures > 0);
  const exposed = levels.find(isExposed);
  const danger = exposed?.limitedByMetadata ? t.nextStopsStore : t.nextLosesObjects;
  const survival = widest && !exposed ? t.survives[widest.domain](widest.failures) : `${danger}.`;
  if (health.writesMayFail) return ["bad", t.writesFail, survival];
  if (has(health, "VOLUMES_AT_RISK") && exposed) return ["bad", danger, t.stillWorks];
  if (causes.some((cause) => cause.severity === "CRITICAL")) return ["bad", t.actNow, survival];
  if (lacksCopies(health))
    return exposed ? ["warning", danger, t.stillWorks] : ["warning", t.redundancyReduced, survival];
  if (exposed?.limitedByMetadata) return ["warning", t.dependsOnHost, t.oneStopsStore];
  if (exposed) return ["warning", widest ? t.dependsOnHost : t.noRedundancy, t.oneLosesObjects];
  if (causes.length > 0) return ["warning", t.needsAttention, survival];
  return ["good", recovered ? t.redundancyBack : t.allIsWell, survival];
}

/** Whether the store depends on one disk, or on one of several hosts. */
const isExposed = ({ domain, failures, present }: Level) =>
  failures === 0 && (domain.endsWith("disk") || (domain === "host" && present > 1));

/**
 * The state of the store and its alarms, from the same answer as the header's badge.
 * With `page`, the notices that lead elsewhere are left out. The children vanish while the state is unknown.
 */
export function Verdict({ page = "/", children }: { page?: string; children?: (health: Health) => ReactNode }) {
  const query = useAdmin("get", "/v1/health", undefined, POLLING);
  const outdated = useOutdated(query);
  const [wasReduced, setWasReduced] = useState(false);
  const health = query.data;
  if (outdated)
    return (
      <>
        <StateUnknown error={query.error} />
        <Text className="last-known">{t.lastKnown}</Text>
      </>
    );
  if (!health) return <Loaded query={query}>{() => null}</Loaded>;
  if (lacksCopies(health) && !wasReduced) setWasReduced(true);
  const [tone, headline, detail] = judge(health, wasReduced);
  const Icon = ICONS[tone];
  const notices = health.notices.filter((notice) => pageOf(notice).path.startsWith(page));
  const levels = health.tolerance.filter(isNamed).filter(({ present }) => detail && present > 1);
  const hasSystemDisks = health.tolerance.some(({ domain }) => domain === "system disk");
  const reasons = new Set(levels.map(({ reason }) => reason).filter(Boolean));
  return (
    <>
      <Paper component="section" aria-label={t.verdict} withBorder className="verdict" data-tone={tone}>
        <Icon />
        <div role="status">
          <p className="headline">{headline}</p>
          <Text mt={2}>{detail}</Text>
          {reasons.size > 0 && (
            <Text mt={2} size="sm" c="dimmed">
              {[...reasons].join(" ")}
            </Text>
          )}
        </div>
        <dl>
          {levels.map(({ domain, failures, present }) => (
            <div key={domain}>
              <dt>{domain === "disk" && hasSystemDisks ? t.dataDrives : t.domains[domain]}</dt>
              <dd>{t.mayFail(failures, present)}</dd>
            </div>
          ))}
        </dl>
      </Paper>
      {health.causes.length + notices.length > 0 && <Alarms causes={health.causes} notices={notices} />}
      {children?.(health)}
    </>
  );
}
