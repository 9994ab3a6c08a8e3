import { ActionIcon, Box, Button, Group, Paper, Text } from "@mantine/core";
import { ArrowRight, BookOpen } from "lucide-react";
import { useState } from "react";
import { Link, useLocation } from "react-router";
import type { Schema } from "../api/admin";
import { recoveryAddress } from "../buckets/useBuckets";
import { manualAt } from "../ui/manual";
import { address } from "../ui/useParameter";
import { State, Time, type Tone } from "../ui/values";
import { bucketOf, partsOf } from "./attack";
import { useOffer } from "./offers";
import { Remedy } from "./Remedy";
import { t } from "./texts";
import "./alarms.css";

type Cause = Schema["ListedCause"];

const SHOWN_AT_FIRST = 5;

const TONES: Record<Cause["severity"], Tone> = { CRITICAL: "bad", WARNING: "warning", NOTICE: "neutral" };

const HARDWARE = { label: t.open.hardware, path: "/hardware" };
const BACKUPS = { label: t.open.backups, path: "/backups" };
const BUCKETS = { label: t.open.buckets, path: "/buckets" };
const CERTIFICATES = { label: t.open.certificates, path: "/system/certificates" };
const EVENTS = { label: t.open.events, path: "/events" };
const REPLICATION = { label: t.open.replication, path: "/replication" };
const TIERS = { label: t.open.tiers, path: "/tiers" };
const SLOW_REQUESTS = { label: t.open.slowRequests, path: "/requests/slow" };
const JOBS = { label: t.open.jobs, path: "/system/jobs" };

/** The pages on which the remedies are applied. All other alarms concern the hardware. */
const PAGES: Partial<Record<Cause["kind"], typeof HARDWARE>> = {
  APPROVAL_WAITING: { label: t.open.security, path: "/security" },
  BACKUP_FAILED: BACKUPS,
  BACKUP_OVERDUE: BACKUPS,
  BACKUP_TARGET_UNFIT: { label: t.open.security, path: "/security" },
  CERTIFICATE_EXPIRED: CERTIFICATES,
  CERTIFICATE_EXPIRING: CERTIFICATES,
  CERTIFICATE_ORDER_FAILED: CERTIFICATES,
  CERTIFICATE_SWITCH_DUE: CERTIFICATES,
  CLASS_UNUSED: { label: t.open.protection, path: "/protection" },
  DISK_BACKUP_STALLED: BACKUPS,
  DISK_BACKUP_UNVERIFIED: BACKUPS,
  ENCRYPTION_STALLED: JOBS,
  EVENTS_SET_ASIDE: EVENTS,
  LOCKED_VERSIONS_EXPOSED: TIERS,
  NO_BACKUP: BACKUPS,
  NO_DISK_BACKUP: BACKUPS,
  ORPHANS_HELD: JOBS,
  QUOTA_EXCEEDED: { label: t.open.quotas, path: "/quotas" },
  QUOTA_NEARLY_FULL: { label: t.open.quotas, path: "/quotas" },
  RECOVERY_KEY_UNCONFIRMED: BACKUPS,
  RENEWAL_STUCK: { label: t.open.security, path: "/security" },
  REPLICATION_LEAVES_SITES: REPLICATION,
  REQUESTS_DELAYED: SLOW_REQUESTS,
  REQUESTS_SLOW: SLOW_REQUESTS,
  ROOT_KEY_UNUSABLE: JOBS,
  SHARED_ADDRESS_CONFLICT: { ...HARDWARE, path: "/hardware/nodes" },
  SHARED_ADDRESS_UNHELD: { ...HARDWARE, path: "/hardware/nodes" },
  TIER_OBJECTS_UNREADABLE: TIERS,
  WORK_STOPPED: BUCKETS,
  UPGRADE_UNFINISHED: { label: t.open.upgrade, path: "/system/upgrade" },
};

/** The pages that list stopped work, by the job that the id of its alarm names. */
const STOPS: Record<string, typeof HARDWARE> = {
  adoption: REPLICATION,
  "event-delivery": EVENTS,
  inventory: { label: t.open.inventories, path: "/inventories" },
  pairing: { label: t.open.pair, path: "/pair" },
  replication: REPLICATION,
};

/** The subjects of these kinds say nothing that their titles do not. */
const WITHOUT_SUBJECT: Cause["kind"][] = [
  "REPAIR_BLOCKED",
  "REBUILDING",
  "NO_REDUNDANCY",
  "NO_BACKUP",
  "NO_DISK_BACKUP",
  "RECOVERY_KEY_UNCONFIRMED",
  "DISK_BACKUP_STALLED",
  "DISK_BACKUP_UNVERIFIED",
  "RENEWAL_STUCK",
];

export function pageOf({ id, kind, subject, remedy, diskId, nodeId }: Cause) {
  if (kind === "UNUSUAL_LOSSES" || kind === "WINDOW_SHORTENING") {
    const { bucket = bucketOf({ id }), at } = partsOf({ remedy });
    return bucket ? { label: t.open.timeline, path: recoveryAddress(bucket, at) } : BUCKETS;
  }
  if (kind === "PROTECTION_WEAKENED") {
    return { label: t.open.audit, path: address("/audit", { request: /--request ([^\s']+)/.exec(remedy)?.[1] }) };
  }
  if (kind === "HOST_DOWN" || kind === "HOST_IN_MAINTENANCE") {
    return { label: t.open.host, path: address("/hardware", { host: subject }) };
  }
  if (kind === "BUCKET_OUTGROWS_GROUP") {
    return { ...HARDWARE, path: address("/hardware/groups", { bucket: bucketOf({ id }) }) };
  }
  if (kind === "JOB_FAILING" || kind === "JOB_LATE") {
    return { label: t.open.job, path: address(JOBS.path, { job: id.split(" ")[1] }) };
  }
  const stops = kind === "WORK_STOPPED" && STOPS[id.split(" ")[1] ?? ""];
  if (stops) return stops;
  const disk = diskId && { label: t.open.disk, path: address("/hardware", { disk: diskId }) };
  const node = nodeId && { label: t.open.node, path: address("/hardware", { node: nodeId }) };
  return PAGES[kind] ?? (disk || node || HARDWARE);
}

export function Alarms({ causes, notices }: { causes: Cause[]; notices: Cause[] }) {
  const [expanded, setExpanded] = useState(false);
  const shown = [...(expanded ? causes : causes.slice(0, SHOWN_AT_FIRST)), ...notices];
  return (
    <Paper component="section" aria-label={t.alarms} withBorder className="alarms">
      <ul>
        {shown.map((cause) => (
          <CauseItem key={cause.id} cause={cause} />
        ))}
      </ul>
      {causes.length > SHOWN_AT_FIRST && (
        <Button variant="subtle" size="xs" m="xs" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          {expanded ? t.showFewer : t.showAll(causes.length)}
        </Button>
      )}
    </Paper>
  );
}

function Title({ of: { kind, subject } }: { of: Pick<Cause, "kind" | "subject"> }) {
  return (
    <>
      <b>{t.kinds[kind]}</b>
      {!WITHOUT_SUBJECT.includes(kind) && ` · ${subject}`}
    </>
  );
}

function CauseItem({ cause }: { cause: Cause }) {
  const { label, path } = pageOf(cause);
  const offer = useOffer(cause);
  const { pathname } = useLocation();
  const inManual = t.inManual(t.kinds[cause.kind]);
  return (
    <Group component="li" px="md" py="sm" gap="sm" align="flex-start">
      <Box miw={92}>
        <State tone={TONES[cause.severity]}>{t.severities[cause.severity]}</State>
      </Box>
      <Box flex="1 1 300px" className="wraps">
        <Text>
          <Title of={cause} />
          {cause.since && " · "}
          {cause.since && <Time at={cause.since} />}
        </Text>
        <Text>
          {cause.problem} {cause.impact}
        </Text>
        <Remedy text={cause.remedy} {...offer} />
        {cause.consequences.length > 0 && (
          <details>
            <summary>{t.consequences(cause.consequences.length)}</summary>
            {cause.consequences.map((alarm) => (
              <Text key={alarm.kind + alarm.subject + alarm.problem} size="sm">
                <Title of={alarm} />: {alarm.problem}
              </Text>
            ))}
          </details>
        )}
      </Box>
      <ActionIcon
        component="a"
        href={manualAt(`reference/alarms#the-alarms:~:text=${cause.kind}`)}
        target="_blank"
        variant="subtle"
        color="gray"
        size={30}
        title={inManual}
        aria-label={inManual}
      >
        <BookOpen />
      </ActionIcon>
      {path !== pathname && (
        <Button component={Link} to={path} variant="default" size="xs" rightSection={<ArrowRight />}>
          {label}
        </Button>
      )}
    </Group>
  );
}
