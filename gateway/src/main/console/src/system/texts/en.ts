import { plural } from "../../language/format";

export const en = {
  system: "System",
  upgrade: "Upgrade",
  jobs: "Jobs",
  certificates: "Certificates",
  branding: "Branding",
  state: "State",

  version: "Version",
  release: "Release of this server",
  clusterVersion: "Cluster version",
  newestVersion: "Newest known version",
  finished: "No upgrade is pending",
  finishedText: "The cluster version determines the formats that may be written. It is the newest that the nodes know.",
  unfinished: "The upgrade is not finished",
  unfinishedText:
    "Until you finish it, you can roll back to the earlier release, and features that need the newer version stay off.",
  finishUpgrade: "Finish the upgrade",
  finishText: (from: number, to: number) =>
    `This raises the cluster version from ${from} to ${to}. All data stay, but you cannot roll back afterwards: earlier releases no longer start.`,
  ignoreAway: "Proceed without the dataservers that are down",
  ignoreAwayHint: "They keep their disks, and need the new release to rejoin.",
  beforeUpgrade: "Before the next upgrade",
  checkAgain: "Check again",
  ready: "Ready for an upgrade",
  notReady: "Not ready for an upgrade",
  checkText:
    "Also run the new release's check, which knows its changes. Then restart one process at a time with the new release, and wait for complete redundancy in between.",
  nodes: "Nodes",
  noNodes: "No nodes",
  node: "Node",
  role: "Role",
  up: "Up",
  down: "Down",
  knownVersions: "Known versions",

  job: "Job",
  jobsText: "Background jobs. An idle job reports every ten minutes, so it may have run since its last report.",
  noJobs: "No jobs",
  progress: "Progress",
  lateBy: (time: string) => `${time} late`,
  lastRun: "Last run",
  lastError: "Last error",
  lastErrorTime: "Time of the error",
  owners: "Runs on",
  processes: "In each process",
  failing: "Failing",
  paused: "Paused",
  running: "Running",
  idle: "Idle",
  standby: "Standby",
  unknown: "Unknown",
  inactive: "Inactive",
  pause: "Pause",
  resume: "Resume",
  pauseJob: (job: string) => `Pause ${job}`,
  resumeJob: (job: string) => `Resume ${job}`,
  pausedNotice: (job: string) => `${job} is paused until you resume it, even across restarts.`,
  resumed: (job: string) => `${job} continues.`,
  notPausable: "It cannot be paused, because data, availability or access control depend on it.",

  certificatesText: "Nodes renew their own certificates. Those of endpoints and custom domains are yours to renew.",
  noCertificates: "No certificates",
  noCertificatesText: "Certificates appear here when TLS is enabled or a custom domain gets one.",
  purpose: "Purpose",
  expires: "Expires",
  purposes: {
    TLS: "Endpoint",
    DOMAIN: "Custom domain",
    NODE: "Node",
    AUTHORITY: "The cluster's authority",
  },
  validity: {
    VALID: "Valid",
    EXPIRING: "Expires soon",
    EXPIRED: "Expired",
  },

  heldOrphans: "Held orphan chunks",
  heldOrphansText:
    "No metadata refer to these chunks. They are kept until you decide, because lost metadata would make valid data look the same.",
  orphansOn: (chunks: number, size: string, disk: string) =>
    `${plural(chunks, "chunk", "chunks")} (${size}) on ${disk}`,
  manyOrphans:
    "They are unusually many. Delete them only if interrupted uploads explain them, and no metadata were lost.",
  restoredOrphans:
    "They were written after the backup that was restored. Restore a newer one if you have it; otherwise their objects are lost.",
  olderOrphans:
    "They are older than the metadata, and are never deleted. Stop the server, and bring the original metadata back.",
  beingDeleted: "Being deleted",
  deleteOrphans: "Delete the orphan chunks",
  deleteOrphansText: (size: string) =>
    `This deletes ${size} from the disk permanently. Listed objects stay, but objects whose metadata were lost can then no longer be recovered.`,
};
