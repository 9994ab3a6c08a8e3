import { Text } from "@mantine/core";
import { BadgeCheck } from "lucide-react";
import { useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { AsCommand } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { common } from "../ui/texts";
import { Name, State, Time } from "../ui/values";
import { t } from "./texts";

const TONES = { VALID: "good", EXPIRING: "warning", EXPIRED: "bad" } as const;

export function Certificates() {
  const query = useAdmin("get", "/v1/certificates");
  return (
    <>
      <Text size="sm" c="dimmed" maw={760}>
        {t.certificatesText}
      </Text>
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
          { title: t.state, width: 130, cell: ({ state }) => <State tone={TONES[state]}>{t.validity[state]}</State> },
        ]}
      />
      <AsCommand command="coffer admin certificate list" />
    </>
  );
}
