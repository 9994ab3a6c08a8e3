import type { Schema } from "../api/admin";
import { recoveryAddress } from "../buckets/useBuckets";
import { address } from "../ui/useParameter";
import { bucketOf, partsOf } from "./attack";
import { t } from "./texts";

type Cause = Schema["ListedCause"];

interface Page {
  label: string;
  path: string;
}

const HARDWARE = { label: t.open.hardware, path: "/hardware" };
const BACKUPS = { label: t.open.backups, path: "/backups" };
const BUCKETS = { label: t.open.buckets, path: "/buckets" };
const CERTIFICATES = { label: t.open.certificates, path: "/system/certificates" };
const EVENTS = { label: t.open.events, path: "/events" };
const REPLICATION = { label: t.open.replication, path: "/replication" };
const TIERS = { label: t.open.tiers, path: "/tiers" };
const SLOW_REQUESTS = { label: t.open.slowRequests, path: "/requests/slow" };
const JOBS = { label: t.open.jobs, path: "/system/jobs" };

/** The pages that list stopped work, by the job that the id of its alarm names. */
const STOPS: Record<string, Page> = {
  adoption: REPLICATION,
  "event-delivery": EVENTS,
  inventory: { label: t.open.inventories, path: "/inventories" },
  pairing: { label: t.open.pair, path: "/pair" },
  replication: REPLICATION,
};

function timeline(cause: Cause): Page {
  const { bucket = bucketOf(cause), at } = partsOf(cause);
  return bucket ? { label: t.open.timeline, path: recoveryAddress(bucket, at) } : BUCKETS;
}

function hardware({ diskId, nodeId }: Cause): Page {
  if (diskId) return { label: t.open.disk, path: address("/hardware", { disk: diskId }) };
  return nodeId ? { label: t.open.node, path: address("/hardware", { node: nodeId }) } : HARDWARE;
}

const host = ({ subject }: Cause) => ({ label: t.open.host, path: address("/hardware", { host: subject }) });
const job = ({ id }: Cause) => ({ label: t.open.job, path: address(JOBS.path, { job: id.split(" ")[1] }) });

/** The pages on which the remedies are applied. The type checker demands one for each kind. */
const PAGES: Record<Cause["kind"], Page | ((cause: Cause) => Page)> = {
  APPROVAL_WAITING: { label: t.open.security, path: "/security" },
  BACKUP_FAILED: BACKUPS,
  BACKUP_OVERDUE: BACKUPS,
  BACKUP_TARGET_UNFIT: { label: t.open.security, path: "/security" },
  BUCKET_OUTGROWS_GROUP: (cause) => ({ ...HARDWARE, path: address("/hardware/groups", { bucket: bucketOf(cause) }) }),
  CERTIFICATE_EXPIRED: CERTIFICATES,
  CERTIFICATE_EXPIRING: CERTIFICATES,
  CERTIFICATE_ORDER_FAILED: CERTIFICATES,
  CERTIFICATE_SWITCH_DUE: CERTIFICATES,
  CHASSIS_FAULT: hardware,
  CHUNKS_AWAIT_REPAIR: hardware,
  CLASS_FULL: hardware,
  CLASS_LACKS_DISKS: hardware,
  CLASS_OVERFLOWS: hardware,
  CLASS_UNUSED: { label: t.open.protection, path: "/protection" },
  CLOCK_BEHIND: hardware,
  CLOCK_JUMPED: hardware,
  DISKS_SHARE_DRIVE: hardware,
  DISK_BACKUP_STALLED: BACKUPS,
  DISK_BACKUP_UNVERIFIED: BACKUPS,
  DISK_FAILED: hardware,
  DISK_FAILING: hardware,
  DISK_FULL: hardware,
  DISK_MISSING: hardware,
  DISK_NEARLY_FULL: hardware,
  DISK_READ_ONLY: hardware,
  DISK_SLOW: hardware,
  DISK_UNUSABLE: hardware,
  DRAIN_BLOCKED: hardware,
  ENCRYPTION_STALLED: JOBS,
  EVENTS_SET_ASIDE: EVENTS,
  HARDWARE_UNMONITORED: hardware,
  HOST_DOWN: host,
  HOST_IN_MAINTENANCE: host,
  JOB_FAILING: job,
  JOB_LATE: job,
  LOCKED_VERSIONS_EXPOSED: TIERS,
  METADATA_DEGRADED: hardware,
  METADATA_UNREACHABLE: hardware,
  NODE_DOWN: hardware,
  NODE_IN_MAINTENANCE: hardware,
  NO_BACKUP: BACKUPS,
  NO_DISK_BACKUP: BACKUPS,
  NO_OPEN_VOLUME: hardware,
  NO_REDUNDANCY: hardware,
  ORPHANS_HELD: JOBS,
  PROTECTION_WEAKENED: ({ remedy }) => ({
    label: t.open.audit,
    path: address("/audit", { request: /--request ([^\s']+)/.exec(remedy)?.[1] }),
  }),
  QUOTA_EXCEEDED: { label: t.open.quotas, path: "/quotas" },
  QUOTA_NEARLY_FULL: { label: t.open.quotas, path: "/quotas" },
  RACK_DOWN: hardware,
  REBUILDING: hardware,
  RECOVERY_KEY_UNCONFIRMED: BACKUPS,
  RENEWAL_STUCK: { label: t.open.security, path: "/security" },
  REPAIR_BLOCKED: hardware,
  REPLICATION_LEAVES_SITES: REPLICATION,
  REQUESTS_DELAYED: SLOW_REQUESTS,
  REQUESTS_SLOW: SLOW_REQUESTS,
  ROOT_KEY_UNUSABLE: JOBS,
  SHARED_ADDRESS_CONFLICT: { ...HARDWARE, path: "/hardware/nodes" },
  SHARED_ADDRESS_UNHELD: { ...HARDWARE, path: "/hardware/nodes" },
  SITE_BEHIND: hardware,
  SITE_DOWN: hardware,
  SITE_LEFT_OUT: hardware,
  STORE_FULL_SOON: hardware,
  TIER_OBJECTS_UNREADABLE: TIERS,
  UNUSUAL_LOSSES: timeline,
  UPGRADE_UNFINISHED: { label: t.open.upgrade, path: "/system/upgrade" },
  VOLUMES_AT_RISK: hardware,
  VOLUMES_CROWDED: hardware,
  VOLUMES_DEGRADED: hardware,
  VOLUMES_UNAVAILABLE: hardware,
  WINDOW_SHORTENING: timeline,
  WORK_STOPPED: ({ id }) => STOPS[id.split(" ")[1] ?? ""] ?? BUCKETS,
};

export function pageOf(cause: Cause): Page {
  // During an upgrade, a newer gateway may name a kind that this page does not know.
  const page = PAGES[cause.kind] ?? hardware;
  return typeof page === "function" ? page(cause) : page;
}
