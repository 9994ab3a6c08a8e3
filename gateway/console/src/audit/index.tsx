import { Anchor, Button } from "@mantine/core";
import { RefreshCw, ScrollText, SearchX } from "lucide-react";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { usePages } from "../api/queries";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { textColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { TIME } from "./columns";
import { Filters, useFilters } from "./Filters";
import { operationOf, senderOf, targetOf } from "./names";
import { Omissions } from "./Omissions";
import { Outcome, RecordDialog } from "./RecordDialog";
import { t } from "./texts";
import { useHardwareNames } from "./useHardwareNames";

const PAGE_SIZE = 200;

export default function Audit() {
  const filters = useFilters();
  const [searches, setSearches] = useState(0);
  // Only the operators of the cluster may list requests, and only they see the whole log.
  const operator = useSession().may("ListRequests");
  const refresh = (
    <Button variant="default" leftSection={<RefreshCw />} onClick={() => setSearches(searches + 1)}>
      {t.refresh}
    </Button>
  );
  const options = Object.entries(filters).map(([name, value]) => `--${name}=${value}`);
  return (
    <Page title={t.title} description={operator ? t.description : t.descriptionOfTenant} actions={refresh}>
      <Filters withStrangers={operator} />
      <AsCommand command={shell("coffer admin audit search", options)} />
      <Records key={JSON.stringify([filters, searches])} filters={filters} search={searches} />
    </Page>
  );
}

function Records({ filters, search }: { filters: Record<string, string>; search: number }) {
  const [dialog, open] = useDialog();
  const [omissions, setOmissions] = useState<Schema["Omission"][]>([]);
  const rows = usePages(["audit", filters, search], async (after, signal) => {
    const page = await answer(
      admin.GET("/v1/audit", { params: { query: { ...filters, after, limit: PAGE_SIZE } }, signal }),
    );
    setOmissions((earlier) => [...(after ? earlier : []), ...page.omissions]);
    // Records have no id, and a request can have several.
    const id = (index: number) => `${after?.slice(0, 20)} ${index}`;
    return { next: page.next, items: page.items.map((record, index) => ({ ...record, id: id(index) })) };
  });
  const named = useHardwareNames();
  const filtered = Object.keys(filters).length > 0;
  return (
    <>
      <Omissions omissions={omissions} />
      <DataTable<Schema["AuditRecord"] & { id: string }>
        label={t.title}
        rows={rows}
        rowKey={(record) => record.id}
        empty={
          filtered ? (
            <Empty icon={SearchX} title={t.noMatch} text={t.noMatchText} />
          ) : (
            <Empty icon={ScrollText} title={t.empty} text={t.emptyText} />
          )
        }
        columns={[
          TIME,
          {
            title: t.operation,
            sortBy: operationOf,
            cell: (record) => (
              <Anchor
                component="button"
                maw="100%"
                truncate
                onClick={() => open((close) => <RecordDialog record={record} onClose={close} />)}
              >
                {operationOf(record)}
              </Anchor>
            ),
          },
          textColumn(t.sender, (record) => (record.api === "audit" && !record.principal ? "" : senderOf(record)), {
            width: 220,
            wideOnly: true,
          }),
          textColumn(t.target, (record) => named(record, targetOf(record, filters.target ?? filters.text ?? ""))),
          { title: t.outcome, width: 128, sortBy: (row) => row.outcome, cell: (row) => <Outcome record={row} /> },
        ]}
      />
      {dialog}
    </>
  );
}
