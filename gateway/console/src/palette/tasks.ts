import type { RouteName } from "../api/admin";
import { t } from "./texts";

/** A link that does a job, usually by opening its dialog. It is offered only to those who may call the route `needs`. */
export interface Task {
  title: string;
  to: string;
  needs?: RouteName;
}

/** The tasks that the palette finds, and that the remedies of alarms and of the hardening list offer. */
export const TASKS = {
  restore: { title: t.tasks.restore, to: "/buckets?do=restore", needs: "StartRollback" },
  undelete: { title: t.tasks.undelete, to: "/buckets?do=undelete", needs: "UndeleteBucket" },
  window: { title: t.tasks.window, to: "/buckets?do=window", needs: "SetRecoveryWindow" },
  defaultWindow: { title: t.tasks.defaultWindow, to: "/profiles?do=default-window", needs: "PatchClusterProfile" },
  harden: { title: t.tasks.harden, to: "/security?do=harden", needs: "GetHardening" },
  safeguards: { title: t.tasks.safeguards, to: "/security?do=safeguards", needs: "ChangeSafeguards" },
  auditLog: { title: t.tasks.auditLog, to: "/system/settings?do=audit-log", needs: "ChangeConfig" },
  alarmWebhook: { title: t.tasks.alarmWebhook, to: "/system/monitoring?do=webhook", needs: "ChangeConfig" },
  alarmEmail: { title: t.tasks.alarmEmail, to: "/system/monitoring?do=email", needs: "ChangeConfig" },
  logLevel: { title: t.tasks.logLevel, to: "/system/monitoring?do=log-level", needs: "SetLogLevel" },
  retention: { title: t.tasks.retention, to: "/system/settings?do=longest-retention", needs: "ChangeConfig" },
  boundTargets: { title: t.tasks.boundTargets, to: "/security?do=bound-targets", needs: "BoundBackupTargets" },
  schedule: { title: t.tasks.schedule, to: "/backups?do=schedule", needs: "PutBackupSchedule" },
  recoveryKey: { title: t.tasks.recoveryKey, to: "/backups?do=recovery-key", needs: "CreateRecoveryKey" },
  verify: { title: t.tasks.verify, to: "/verification?do=start", needs: "StartVerification" },
  addHost: { title: t.tasks.addHost, to: "/hardware?do=add-host", needs: "CreateJoinToken" },
  addDisk: { title: t.tasks.addDisk, to: "/hardware?do=add-disk", needs: "ReplaceDisk" },
  replaceDisk: { title: t.tasks.replaceDisk, to: "/hardware?do=replace-disk", needs: "ReplaceDisk" },
  finishUpgrade: { title: t.tasks.finishUpgrade, to: "/system/upgrade?do=finish", needs: "FinishUpgrade" },
} satisfies Record<string, Task>;
