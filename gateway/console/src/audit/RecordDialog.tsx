import { Button, Group, Stack, Title } from "@mantine/core";
import { Link } from "react-router";
import type { Schema } from "../api/admin";
import { count, exactTime } from "../language/format";
import { RecordedDenial } from "../people/Denial";
import { Snippet } from "../ui/Command";
import { Dialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { address } from "../ui/useParameter";
import { Facts, State } from "../ui/values";
import { CheckAccess } from "./CheckAccess";
import { operationOf } from "./names";
import { t } from "./texts";

type AuditRecord = Schema["AuditRecord"];

const TONES = { succeeded: "good", refused: "warning", failed: "bad" } as const;

export function Outcome({ record: { outcome } }: { record: AuditRecord }) {
  const known = outcome === "succeeded" || outcome === "refused" || outcome === "failed";
  return known ? <State tone={TONES[outcome]}>{t.outcomes[outcome]}</State> : "–";
}

/** Facts without those that are empty. */
export const given = (facts: [label: string, value: string][]) => facts.filter(([, value]) => value);

const isLong = (value: string) => value.length > 80 || value.includes("\n");

export function RecordDialog({ record, onClose }: { record: AuditRecord; onClose: () => void }) {
  const { keys = "", ...others } = record.details;
  const details = Object.entries(others);
  const links = [
    record.request && { title: t.ofRequest, to: address("/audit", { request: record.request }) },
    record.principal && { title: t.ofSender, to: address("/audit", { principal: record.principal }) },
  ];
  return (
    <Dialog title={operationOf(record)} size="lg" onClose={onClose}>
      <Facts
        facts={[
          record.outcome !== "" && [t.outcome, <Outcome key="outcome" record={record} />],
          ...given([
            [t.response, record.status ? `${record.status} ${record.code}` : ""],
            [t.reason, record.why],
            [t.time, exactTime(record.time)],
            [t.target, record.target],
            [t.sender, record.claimed && t.claims(record.claimed)],
            [t.tenant, record.tenant],
            [t.account, record.account],
            [t.principal, record.principal],
            [t.accessKey, record.key],
            [t.from, record.from],
            [t.api, record.api],
            [t.node, record.node],
            [common.requestId, record.request],
            [t.part, record.part ? count(record.part) : ""],
            [t.dropped, record.dropped ? count(record.dropped) : ""],
            ...details.filter(([, value]) => !isLong(value)),
          ]),
        ]}
      />
      {record.api === "s3" && <RecordedDenial request={record} />}
      {given([[t.deletedKeys, keys], ...details.filter(([, value]) => isLong(value))]).map(([name, value]) => (
        <Stack key={name} gap={4}>
          <Title order={3}>{name}</Title>
          <Snippet label={name} text={value} />
        </Stack>
      ))}
      <Group gap="xs">
        {record.api === "s3" && <CheckAccess of={record} />}
        {links.map(
          (link) =>
            link && (
              <Button key={link.title} component={Link} to={link.to} variant="default" onClick={onClose}>
                {link.title}
              </Button>
            ),
        )}
      </Group>
    </Dialog>
  );
}
