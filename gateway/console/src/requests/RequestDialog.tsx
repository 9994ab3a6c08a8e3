import { Button, Group } from "@mantine/core";
import { Link } from "react-router";
import type { Schema } from "../api/admin";
import { CheckAccess } from "../audit/CheckAccess";
import { given } from "../audit/RecordDialog";
import { t as audit } from "../audit/texts";
import { bytes, decimal, exactTime, percent } from "../language/format";
import { RecordedDenial } from "../people/Denial";
import { Dialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { address } from "../ui/useParameter";
import { Facts, State } from "../ui/values";
import { t } from "./texts";

export type Request = Schema["RecentRequest"];

/** These answers about an object are no refusals, and the audit log omits them. */
const ROUTINE = [304, 404, 412, 416];

export const isRefused = ({ why, status }: Request) => why !== "" && !ROUTINE.includes(status);

export const took = ({ millis }: Request) =>
  millis < 1000 ? `${decimal(millis)}\u00a0ms` : `${decimal(millis / 1000)}\u00a0s`;

const PHASES = ["client", "admission", "limit", "metadata", "disks", "tier", "gateway"] as const;

/** The parties that have taken at least a tenth of a request's time, the slowest first. */
export function timeSpent({ timeSpent: spent }: Request): string {
  if (!spent) return "";
  const all = PHASES.reduce((sum, phase) => sum + spent[phase], 0);
  return PHASES.filter((phase) => spent[phase] > all / 10)
    .sort((one, other) => spent[other] - spent[one])
    .map((phase) => `${percent(spent[phase] / all)} ${t.phases[phase]}`)
    .join(", ");
}

/** The operation's name, or the method if the request was refused before it was identified. */
export const operationOf = ({ operation, method }: Request) => (operation === "None" ? method : operation);

export function Status({ request }: { request: Request }) {
  if (!request.complete) return <State tone="warning">{t.brokenOff}</State>;
  const usual = request.why ? "neutral" : "good";
  return (
    <State tone={request.status >= 500 ? "bad" : isRefused(request) ? "warning" : usual}>
      {String(request.status)}
    </State>
  );
}

export function RequestDialog({ request, onClose }: { request: Request; onClose: () => void }) {
  return (
    <Dialog title={operationOf(request)} size="lg" onClose={onClose}>
      <Facts
        facts={[
          [t.status, <Status key="status" request={request} />],
          ...given([
            [audit.response, request.code],
            [audit.reason, request.why],
            [audit.time, exactTime(request.time)],
            [t.duration, took(request)],
            [t.timeSpent, timeSpent(request)],
            [t.slowestDisk, request.timeSpent?.slowestDisk ?? ""],
            [audit.target, request.target],
            [audit.account, request.account],
            [audit.principal, request.principal],
            [audit.accessKey, request.claimed ? audit.claims(request.claimed) : request.key],
            [audit.from, request.from],
            [t.received, bytes(request.receivedBytes)],
            [t.sent, bytes(request.sentBytes)],
            [audit.node, request.node],
            [common.requestId, request.request],
          ]),
        ]}
      />
      <RecordedDenial request={request} />
      {isRefused(request) && (
        <Group gap="xs">
          <CheckAccess of={request} />
          <Button component={Link} to={address("/audit", { request: request.request })} variant="default">
            {t.inAuditLog}
          </Button>
        </Group>
      )}
    </Dialog>
  );
}
