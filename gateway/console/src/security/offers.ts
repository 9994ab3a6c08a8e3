import type { Offer } from "../alarms/Remedy";
import { t as alarms } from "../alarms/texts";
import { windowAddress } from "../buckets/useBuckets";
import { TASKS } from "../palette/tasks";
import { t as palette } from "../palette/texts";
import { bucketLimitsPage, type Kind, pageOf } from "../people/entity";
import { t as sections } from "../shell/texts";
import { t } from "./texts";

const page = (title: string, to: string) => ({ title: t.goTo(title), to });

/**
 * The way to close each gap of the hardening list. Those without tasks are closed on the hosts.
 * `HardeningOffersTest` compares the ids with the server's.
 */
const OFFERS: Record<keyof typeof t.checks, Offer & { manual: string }> = {
  alarms: {
    advice: t.advice.alarms,
    tasks: [TASKS.alarmWebhook, TASKS.alarmEmail, page(sections.monitoring, "/system/monitoring")],
    manual: "operate/alerts",
  },
  approvals: { advice: t.advice.approvals, tasks: [TASKS.safeguards], manual: "operate/approvals" },
  "audit-log": { advice: t.advice.auditLog, tasks: [TASKS.auditLog], manual: "operate/audit" },
  "backup-targets": {
    advice: t.advice.targets,
    tasks: [page(sections.overview, "/overview")],
    manual: "use/backup-target#its-state",
  },
  backups: { advice: alarms.advice.noBackup, tasks: [TASKS.schedule], manual: "operate/backup" },
  "factor-policies": { tasks: [page(palette.policies, "/people/policies")], manual: "reference/access#second-factor" },
  "key-rights": {
    advice: t.advice.keyRights,
    tasks: [page(palette.accounts, "/people/accounts")],
    manual: "operate/admin-command#review-access-keys",
  },
  "longest-retention": { tasks: [TASKS.retention], manual: "operate/harden#the-longest-retention" },
  "new-buckets": { advice: t.advice.newBuckets, tasks: [TASKS.defaultWindow], manual: "use/recovery-window" },
  "operator-keys": {
    advice: t.advice.operatorKeys,
    tasks: [{ title: palette.createKey, to: "/keys?do=create", needs: "CreateAccessKey" }],
    manual: "console/files#keys",
  },
  pair: { tasks: [page(sections.pair, "/pair")], manual: "operate/harden" },
  "recovery-key": {
    advice: alarms.advice.recoveryKey,
    tasks: [TASKS.recoveryKey],
    manual: "operate/backup#the-recovery-key",
  },
  "recovery-windows": { advice: t.advice.windows, tasks: [TASKS.window], manual: "use/recovery-window" },
  "rescue-key": { manual: "operate/harden#if-you-are-locked-out" },
  "second-factor": {
    advice: t.advice.secondFactor,
    tasks: [page(sections.people, "/people"), TASKS.safeguards],
    manual: "use/second-factor#require-it-of-operators",
  },
  "target-bounds": {
    tasks: [TASKS.boundTargets, page(sections.quotas, "/quotas")],
    manual: "use/backup-target#bounds-on-space",
  },
  tls: { manual: "deploy/hosts#certificates" },
  "trusted-networks": { manual: "deploy/ports#a-trusted-storage-network" },
};

export const offerFor = (id: string) => (OFFERS as Record<string, Offer>)[id];

/** The page of a policy that is named as in "policy readers@acme" or "policy own of user ann@acme". */
function policyPage(policy: string) {
  const [, kind, name = "", account = ""] = /(policy|user|group|role) (\S+)@(\S+)$/.exec(policy) ?? [];
  return kind && pageOf({ kind: kind as Kind, account, name });
}

/** The items whose affected names have a place that mends each one. */
export const NAME_PAGES: Record<string, (name: string) => string | undefined> = {
  "factor-policies": policyPage,
  "recovery-windows": windowAddress,
  "target-bounds": bucketLimitsPage,
};
