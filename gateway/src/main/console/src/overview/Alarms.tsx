import { Box, Button, Group, Paper, Text } from "@mantine/core";
import { ArrowRight, CircleCheck } from "lucide-react";
import { useState } from "react";
import { Link } from "react-router";
import type { Schema } from "../api/admin";
import { address } from "../ui/useParameter";
import { State } from "../ui/values";
import { t } from "./texts";

type Alarm = Schema["ListedAlarm"];

const SHOWN_AT_FIRST = 5;

const HARDWARE = { label: t.open.hardware, path: "/hardware" };
const BACKUPS = { label: t.open.backups, path: "/backups" };
const CERTIFICATES = { label: t.open.certificates, path: "/system/certificates" };
const EVENTS = { label: t.open.events, path: "/events" };
const REPLICATION = { label: t.open.replication, path: "/replication" };
const JOBS = { label: t.open.jobs, path: "/system/jobs" };

/** The pages on which the remedies are applied. All other alarms concern the hardware. */
const PAGES: Partial<Record<Alarm["kind"], typeof HARDWARE>> = {
  BACKUP_FAILED: BACKUPS,
  BACKUP_OVERDUE: BACKUPS,
  BUCKET_OUTGROWS_GROUP: { ...HARDWARE, path: "/hardware/groups" },
  CERTIFICATE_EXPIRED: CERTIFICATES,
  CERTIFICATE_EXPIRING: CERTIFICATES,
  CERTIFICATE_ORDER_FAILED: CERTIFICATES,
  EVENTS_SET_ASIDE: EVENTS,
  JOB_FAILING: JOBS,
  JOB_LATE: JOBS,
  METRICS_EXPOSED: { label: t.open.quotas, path: "/quotas" },
  QUOTA_NEARLY_FULL: { label: t.open.quotas, path: "/quotas" },
  ROOT_KEY_UNUSABLE: JOBS,
  SHARED_ADDRESS_CONFLICT: { ...HARDWARE, path: "/hardware/nodes" },
  SHARED_ADDRESS_UNHELD: { ...HARDWARE, path: "/hardware/nodes" },
  TIER_OBJECTS_UNREADABLE: { label: t.open.tiers, path: "/tiers" },
  WORK_STOPPED: { label: t.open.buckets, path: "/buckets" },
  UPGRADE_UNFINISHED: { label: t.open.upgrade, path: "/system/upgrade" },
};

/** The pages that list stopped work, by the job with which the subject of its alarm begins. */
const STOPS: Record<string, typeof HARDWARE> = {
  adoption: REPLICATION,
  "event-delivery": EVENTS,
  inventory: { label: t.open.inventories, path: "/inventories" },
  replication: REPLICATION,
};

function pageOf({ kind, subject, diskId, nodeId }: Alarm) {
  const stops = kind === "WORK_STOPPED" && STOPS[subject.split(" ")[0] ?? ""];
  if (stops) return stops;
  const disk = diskId && { label: t.open.disk, path: address("/hardware", { disk: diskId }) };
  const node = nodeId && { label: t.open.node, path: address("/hardware", { node: nodeId }) };
  return PAGES[kind] ?? (disk || node || HARDWARE);
}

export function Alarms({ alarms }: { alarms: Alarm[] }) {
  const [expanded, setExpanded] = useState(false);
  return (
    <Paper component="section" aria-label={t.alarms} withBorder className="alarms">
      {alarms.length === 0 && (
        <Group gap="xs" px="md" py="sm" wrap="nowrap">
          <CircleCheck color="var(--mantine-color-green-text)" />
          <Text>
            <b>{t.noAlarms}</b> {t.noAlarmsText}
          </Text>
        </Group>
      )}
      <ul>
        {(expanded ? alarms : alarms.slice(0, SHOWN_AT_FIRST)).map((alarm) => (
          <AlarmItem key={alarm.kind + alarm.diskId + alarm.subject + alarm.problem} alarm={alarm} />
        ))}
      </ul>
      {alarms.length > SHOWN_AT_FIRST && (
        <Button variant="subtle" size="xs" m="xs" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          {expanded ? t.showFewer : t.showAll(alarms.length)}
        </Button>
      )}
    </Paper>
  );
}

function AlarmItem({ alarm }: { alarm: Alarm }) {
  const { label, path } = pageOf(alarm);
  return (
    <Group component="li" px="md" py="sm" gap="sm" align="flex-start">
      <Box miw={92}>
        <State tone={alarm.severity === "CRITICAL" ? "bad" : "warning"}>{t.severities[alarm.severity]}</State>
      </Box>
      <Box flex="1 1 300px" className="wraps">
        <Text>
          <b>{t.kinds[alarm.kind]}</b>
          {alarm.kind !== "REPAIR_BLOCKED" && ` · ${alarm.subject}`}
        </Text>
        <Text c="dimmed">
          {alarm.problem} {alarm.remedy}
        </Text>
      </Box>
      <Button component={Link} to={path} variant="default" size="xs" rightSection={<ArrowRight />}>
        {label}
      </Button>
    </Group>
  );
}
