import { Alert, Button, Text } from "@mantine/core";
import { BadgeCheck, TriangleAlert } from "lucide-react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { Name, State, Time } from "../ui/values";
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
  return (
    <>
      <Text size="sm" c="dimmed" maw={760}>
        {t.certificatesText}
      </Text>
      {failed.map((certificate) => (
        <FailedOrder key={certificate.name} certificate={certificate} />
      ))}
      <DataTable
        label={t.certificates}
        rows={rowsOf(query, (answer) => answer.items)}
        rowKey={({ kind, name, node, expires }) => [kind, name, node, expires].join()}
        empty={<Empty icon={BadgeCheck} title={t.noCertificates} text={t.noCertificatesText} />}
        columns={[
          { title: common.name, cell: ({ kind, name, node }) => <Name>{kind === "NODE" ? node : name}</Name> },
          { title: t.purpose, width: 190, wideOnly: true, cell: ({ kind }) => t.purposes[kind] },
          { title: t.node, wideOnly: true, cell: ({ node }) => <Name>{node || "–"}</Name> },
          { title: t.expires, width: 120, cell: ({ expires }) => <Time at={expires} /> },
          { title: t.nextRenewal, width: 150, wideOnly: true, cell: ({ nextRenewal }) => <Time at={nextRenewal} /> },
          { title: t.state, width: 150, cell: ({ state }) => <State tone={TONES[state]}>{t.validity[state]}</State> },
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
    <Alert color="yellow" icon={<TriangleAlert />} title={`${t.validity.FAILING}: ${name}`} className="wraps">
      <Text size="sm">{lastError}</Text>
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
    </Alert>
  );
}
