import { Button } from "@mantine/core";
import { lazy, Suspense } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { recoveryAddress, windowAddress } from "../buckets/useBuckets";
import { isSingle } from "../hardware/inventory";
import { resumed } from "../hardware/resumed";
import { t as hardware } from "../hardware/texts";
import { TASKS, type Task } from "../palette/tasks";
import { Acknowledge } from "../recovery/Acknowledge";
import { AcknowledgeWeakenings } from "../security/AcknowledgeWeakenings";
import { useSession } from "../session/useSession";
import { act } from "../ui/notices";
import { address } from "../ui/useParameter";
import { awaitsAcknowledgement, bucketOf, partsOf } from "./attack";
import type { Offer } from "./Remedy";
import { t } from "./texts";

type Cause = Schema["ListedCause"];

/** The state of the cluster, where the remedy of a kind depends on it. */
interface Facts {
  /** The host that is the alarm's subject. */
  host: Schema["ListedHost"] | undefined;
  takesHosts: boolean;
  isOfDomain: boolean;
}

const LossButtons = lazy(() => import("./LossButtons"));
const KeepLength = lazy(async () => ({ default: (await import("../recovery/WindowCard")).KeepLength }));

const PROTECTION: Task = { title: t.open.protection, to: "/protection" };
const HARDWARE: Task = { title: t.open.hardware, to: "/hardware" };
const DISK_BACKUP_JOB: Task = { title: t.open.job, to: "/system/jobs?job=disk-backup" };

const room = (_: Cause, { takesHosts }: Facts) => ({ tasks: [TASKS.addDisk, ...(takesHosts ? [TASKS.addHost] : [])] });

/** The command that prepares the new drive runs on its host, so the server's text stays. */
const deadDisk = ({ diskId }: Cause): Offer => ({
  tasks: diskId
    ? [{ title: t.replaceDisk, to: address("/hardware", { disk: diskId, do: "replace" }), needs: "ReplaceDisk" }]
    : [],
});

/** If data are unreadable, the server's warning about them must stay in sight. */
const outage = ({ consequences }: Cause, advice: string): Offer =>
  consequences.some(({ kind }) => kind === "VOLUMES_UNAVAILABLE") ? { tasks: [TASKS.verify] } : { advice };

const certificate = (_: Cause, { isOfDomain }: Facts): Offer =>
  isOfDomain ? { advice: t.advice.domain, tasks: [{ title: t.open.domains, to: "/domains" }] } : {};

/** The offers for a backup target, by the fault that the id of its alarm names. */
const TARGET_FAULTS: Record<string, (bucket: string) => Offer> = {
  expiry: (bucket) => ({ advice: t.advice.expiry, tasks: [timeline(bucket)] }),
  window: (bucket) => ({
    advice: t.advice.shortWindow,
    tasks: [{ ...TASKS.window, to: windowAddress(bucket) }],
  }),
  quota: (bucket) => ({
    advice: t.advice.targetQuota,
    tasks: [{ title: t.open.quotas, to: "/quotas" }, timeline(bucket)],
  }),
};

const timeline = (bucket: string): Task => ({ title: t.open.timeline, to: recoveryAddress(bucket) });

/** The other kinds have no command that the console could replace. Each alarm also has a link to its page. */
const OFFERS: Partial<Record<Cause["kind"], (cause: Cause, facts: Facts) => Offer | undefined>> = {
  APPROVAL_WAITING: () => ({ advice: t.advice.approval }),
  BACKUP_FAILED: () => ({ tasks: [TASKS.schedule] }),
  BACKUP_OVERDUE: () => ({ tasks: [TASKS.schedule] }),
  BACKUP_TARGET_UNFIT: (cause) => {
    const bucket = bucketOf(cause);
    return bucket ? TARGET_FAULTS[/\((\w+)\)$/.exec(cause.id)?.[1] ?? ""]?.(bucket) : { advice: t.advice.moreTargets };
  },
  BUCKET_OUTGROWS_GROUP: () => ({ advice: t.advice.outgrown }),
  CERTIFICATE_EXPIRED: certificate,
  CERTIFICATE_EXPIRING: certificate,
  CERTIFICATE_ORDER_FAILED: () => ({ advice: t.advice.order }),
  CLASS_FULL: room,
  CLASS_LACKS_DISKS: () => ({ advice: t.advice.classLacksDisks, tasks: [TASKS.addDisk, PROTECTION] }),
  CLASS_OVERFLOWS: room,
  CLASS_UNUSED: () => ({ advice: t.advice.classUnused, tasks: [HARDWARE] }),
  DISK_BACKUP_STALLED: () => ({ advice: t.advice.diskBackup, tasks: [DISK_BACKUP_JOB] }),
  DISK_BACKUP_UNVERIFIED: () => ({ tasks: [DISK_BACKUP_JOB] }),
  DISK_FAILED: deadDisk,
  DISK_FULL: room,
  DISK_MISSING: deadDisk,
  DISK_NEARLY_FULL: room,
  DRAIN_BLOCKED: room,
  EVENTS_SET_ASIDE: () => ({ advice: t.advice.events }),
  HOST_DOWN: (cause, { host }) => {
    if (!host || host.task) return undefined;
    const { advice, tasks = [] } = outage(cause, t.advice.hostDown);
    const to = address("/hardware", { host: host.name, do: "replace" });
    return { advice, tasks: [...tasks, { title: t.replaceHost, to, needs: "ReplaceHost" }] };
  },
  HOST_IN_MAINTENANCE: ({ subject }) => ({ advice: t.advice.maintenance, buttons: <Resume host={subject} /> }),
  NO_BACKUP: () => ({ advice: t.advice.noBackup, tasks: [TASKS.schedule] }),
  NO_DISK_BACKUP: () => ({ advice: t.advice.noDiskBackup, tasks: [TASKS.recoveryKey] }),
  NO_OPEN_VOLUME: room,
  NO_REDUNDANCY: (cause, facts) => ({
    advice: t.advice.noRedundancy,
    tasks: [...room(cause, facts).tasks, PROTECTION],
  }),
  NODE_IN_MAINTENANCE: () => ({ advice: t.advice.maintenance }),
  PROTECTION_WEAKENED: (cause) =>
    awaitsAcknowledgement(cause) ? { advice: t.advice.weakened, buttons: <AcknowledgeWeakenings /> } : undefined,
  RACK_DOWN: (cause) => outage(cause, t.advice.hostsDown),
  REBUILDING: ({ consequences }) => ({
    advice: consequences.every(({ kind }) => kind === "NODE_DOWN") ? t.advice.formerNodes : t.advice.rebuilding,
  }),
  RECOVERY_KEY_UNCONFIRMED: () => ({ advice: t.advice.recoveryKey, tasks: [TASKS.recoveryKey] }),
  REPLICATION_LEAVES_SITES: () => ({ advice: t.advice.leavesSites }),
  SITE_DOWN: (cause) => outage(cause, t.advice.hostsDown),
  STORE_FULL_SOON: room,
  TIER_OBJECTS_UNREADABLE: () => ({ tasks: [TASKS.verify] }),
  UNUSUAL_LOSSES: (cause) =>
    awaitsAcknowledgement(cause)
      ? {
          advice: partsOf(cause).at && t.advice.losses,
          buttons: (
            <Suspense>
              <LossButtons of={cause} />
            </Suspense>
          ),
        }
      : undefined,
  UPGRADE_UNFINISHED: () => ({ advice: t.advice.upgrade, tasks: [TASKS.finishUpgrade] }),
  VOLUMES_UNAVAILABLE: () => ({ advice: t.advice.unavailable, tasks: [TASKS.verify] }),
  WINDOW_SHORTENING: (cause) => {
    const bucket = bucketOf(cause);
    if (!bucket || !awaitsAcknowledgement(cause)) return undefined;
    const buttons = (
      <Suspense>
        <KeepLength bucket={bucket} />
        <Acknowledge bucket={bucket} />
      </Suspense>
    );
    return { advice: t.advice.shortening, buttons };
  },
  WORK_STOPPED: ({ id }) => ({ advice: id.split(" ")[1] === "pairing" ? t.advice.pairStopped : t.advice.workStopped }),
};

export function useOffer(cause: Cause): Offer | undefined {
  const { kind, id } = cause;
  const offer = OFFERS[kind];
  const hosts = useAdmin("get", "/v1/hosts", {}, { enabled: kind === "HOST_DOWN" }).data?.items;
  const nodes = useAdmin("get", "/v1/nodes", {}, { enabled: offer === room || kind === "NO_REDUNDANCY" }).data?.items;
  const certificates = useAdmin("get", "/v1/certificates", {}, { enabled: offer === certificate }).data?.items ?? [];
  return offer?.(cause, {
    host: hosts?.find(({ name }) => id === `${kind} ${name}`),
    takesHosts: !!nodes && !isSingle(nodes),
    isOfDomain: certificates.some((one) => one.kind === "DOMAIN" && id.split(" ")[1] === one.name),
  });
}

function Resume({ host }: { host: string }) {
  if (!useSession().may("ResumeHost")) return null;
  const resume = async () =>
    (await answer(admin.POST("/v1/hosts/{host}/resume", { params: { path: { host } } }))).state;
  return (
    <Button variant="default" size="xs" onClick={() => act(resume, resumed(host))}>
      {hardware.resume}
    </Button>
  );
}
