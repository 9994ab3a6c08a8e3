import {
  ArrowUpFromLine,
  Ban,
  Check,
  CircleDashed,
  HeartCrack,
  Lock,
  type LucideIcon,
  RefreshCw,
  Snail,
  TriangleAlert,
  Unplug,
  Wrench,
  X,
} from "lucide-react";
import type { Schema } from "../api/admin";
import type { Tone } from "../ui/values";

/** How the state of a disk or node is drawn. Those that are `urgent` wait for an operator. */
export const CONDITIONS = {
  healthy: { tone: "good", icon: Check, urgent: false },
  rebuilding: { tone: "warning", icon: RefreshCw, urgent: false },
  draining: { tone: "neutral", icon: ArrowUpFromLine, urgent: false },
  drainBlocked: { tone: "warning", icon: ArrowUpFromLine, urgent: true },
  drained: { tone: "neutral", icon: CircleDashed, urgent: true },
  maintenance: { tone: "neutral", icon: Wrench, urgent: false },
  failing: { tone: "warning", icon: HeartCrack, urgent: true },
  faulty: { tone: "warning", icon: HeartCrack, urgent: true },
  slow: { tone: "warning", icon: Snail, urgent: true },
  nearlyFull: { tone: "warning", icon: TriangleAlert, urgent: false },
  full: { tone: "warning", icon: Lock, urgent: true },
  readOnly: { tone: "warning", icon: Lock, urgent: true },
  placeholder: { tone: "neutral", icon: CircleDashed, urgent: true },
  unreachable: { tone: "bad", icon: Unplug, urgent: false },
  down: { tone: "bad", icon: Unplug, urgent: true },
  failed: { tone: "bad", icon: X, urgent: true },
  lost: { tone: "bad", icon: Ban, urgent: true },
  replaced: { tone: "neutral", icon: Ban, urgent: true },
} satisfies Record<string, { tone: Tone; icon: LucideIcon; urgent: boolean }>;

export type Condition = keyof typeof CONDITIONS;

/** Repair and new volumes avoid a disk with less than a tenth free, and the server counts one with less than 2 % as full. */
const NEARLY_FULL = 0.9;
const FULL = 0.98;

/** Whether a drive or a sensor waits for an operator. */
export const isFaulty = ({ condition }: { condition: Schema["ListedDrive"]["condition"] }) =>
  condition === "WARNING" || condition === "FAILING";

export function conditionOfNode(node: Schema["ListedNode"], faulty = false): Condition {
  if (node.state === "LOST") return "lost";
  if (node.maintenanceUntil) return "maintenance";
  if (node.state !== "UP") return "down";
  if (faulty) return "faulty";
  return node.draining ? "draining" : "healthy";
}

export function conditionOfDisk(
  disk: Schema["ListedDisk"],
  node: Schema["ListedNode"],
  fill: number,
  filling: boolean,
  drain: Schema["ListedDrain"] | undefined,
): Condition {
  if (!disk.path) return "replaced";
  if (disk.placeholder) return "placeholder";
  if (disk.state === "FAILED") return "failed";
  if (node.state !== "UP") return conditionOfNode(node) === "maintenance" ? "maintenance" : "unreachable";
  if (drain?.state === "EMPTY") return "drained";
  if (drain?.state === "BLOCKED") return "drainBlocked";
  if (disk.draining || drain) return "draining";
  if (disk.state === "READ_ONLY") return fill > FULL ? "full" : "readOnly";
  if (disk.smart === "WARNING" || disk.smart === "FAILING") return "failing";
  if (disk.slow) return "slow";
  if (filling) return "rebuilding";
  return fill > NEARLY_FULL ? "nearlyFull" : "healthy";
}
