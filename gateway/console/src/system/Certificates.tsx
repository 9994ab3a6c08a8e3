import { Button, Text } from "@mantine/core";
import { BadgeCheck } from "lucide-react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { stateColumn, textColumn, timeColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { Prose } from "../ui/Prose";
import { common } from "../ui/texts";
import { Warning } from "../ui/Warning";
import { t } from "./texts";

export const TONES = {
  VALID: "good",
  EXPIRING: "warning",
  EXPIRED: "bad",
  PENDING: "neutral",
  FAILING: "warning",
} as const;

export function Certificates() {
  const query = useAdmin("get", "/v1/certificates");
  const failed = query.data?.items.filter(({ lastError }) => lastError !== "") ?? [];
  const down = useAdmin("get", "/v1/hosts").data?.items.filter(({ state }) => state !== "UP") ?? [];
  return (
    <>
      <Text size="sm" c="dimmed" maw={760}>
        {t.certificatesText}
      </Text>
      {down.length > 0 && <Warning>{t.silentHosts(down.map(({ name }) => name).join(", "))}</Warning>}
      {failed.map((certificate) => (
        <FailedOrder key={certificate.name} certificate={certificate} />
      ))}
      <DataTable<Schema["ListedCertificate"]>
        label={t.certificates}
        rows={rowsOf(query, (answer) => answer.items)}
        rowKey={({ kind, name, node, expires }) => [kind, name, node, expires].join()}
        empty={<Empty icon={BadgeCheck} title={t.noCertificates} text={t.noCertificatesText} />}
        columns={[
          textColumn(common.name, ({ kind, name, node }) => (kind === "NODE" ? node : name)),
          textColumn(t.purpose, ({ kind }) => t.purposes[kind], { width: 190, wideOnly: true }),
          textColumn(t.node, (row) => row.node, { wideOnly: true }),
          timeColumn(t.expires, (row) => row.expires, { width: 120 }),
          timeColumn(t.nextRenewal, (row) => row.nextRenewal, { width: 150 }),
          stateColumn(t.state, ({ state }) => [TONES[state], t.validity[state]], { width: 150 }),
        ]}
      />
      <AsCommand
        command={[
          "coffer admin certificate list",
          ...failed.map(({ name }) => shell("coffer admin certificate renew", name)),
        ]}
      />
    </>
  );
}

export function FailedOrder({ certificate: { name, lastError } }: { certificate: Schema["ListedCertificate"] }) {
  const { may } = useSession();
  const retry = () => admin.POST("/v1/certificates/renew", { body: { name } });
  return (
    <Warning title={`${t.validity.FAILING}: ${name}`}>
      <Text size="sm">
        <Prose>{lastError}</Prose>
      </Text>
      {may("RenewCertificate") && (
        <Button
          mt="xs"
          size="compact-sm"
          variant="default"
          aria-label={t.retryOrder(name)}
          onClick={() => act(retry, t.retrying(name))}
        >
          {t.retryNow}
        </Button>
      )}
    </Warning>
  );
}
