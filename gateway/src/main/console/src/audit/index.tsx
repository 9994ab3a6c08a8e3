import { Anchor, Button, Group, Text } from "@mantine/core";
import { useMediaQuery } from "@mantine/hooks";
import { RefreshCw, ScrollText, SearchX } from "lucide-react";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { usePages } from "../api/queries";
import { locale } from "../language/catalogue";
import { exactTime } from "../language/format";
import { useSession } from "../session/useSession";
import { AsCommand, shell } from "../ui/Command";
import { DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { Name } from "../ui/values";
import { Filters, useFilters } from "./Filters";
import { Omissions } from "./Omissions";
import { Outcome, RecordDialog } from "./RecordDialog";
import { senderOf } from "./sender";
import { t } from "./texts";

const PAGE_SIZE = 200;
const shortTime = new Intl.DateTimeFormat(locale, {
  month: "short",
  day: "numeric",
  hour: "2-digit",
  minute: "2-digit",
  second: "2-digit",
  hour12: false,
});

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
  const wide = useMediaQuery("(min-width: 62em)");
  const filtered = Object.keys(filters).length > 0;
  return (
    <>
      <Omissions omissions={omissions} />
      <DataTable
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
          {
            title: t.time,
            width: 150,
            wideOnly: true,
            cell: ({ time }) => (
              <time dateTime={time} title={exactTime(time)}>
                {shortTime.format(new Date(time))}
              </time>
            ),
          },
          {
            title: t.operation,
            width: wide ? 200 : undefined,
            cell: (record) => (
              <Anchor
                component="button"
                maw="100%"
                truncate
                onClick={() => open((close) => <RecordDialog record={record} onClose={close} />)}
              >
                {record.operation}
              </Anchor>
            ),
          },
          {
            title: t.sender,
            width: 160,
            wideOnly: true,
            cell: (record) => (record.api === "audit" && !record.principal ? "–" : <Name>{senderOf(record)}</Name>),
          },
          {
            title: t.target,
            cell: (record) => <Target record={record} sought={filters.target ?? filters.text ?? ""} />,
          },
          { title: t.outcome, width: 128, cell: (record) => <Outcome record={record} /> },
        ]}
      />
      {dialog}
    </>
  );
}

/** For a deletion of several files, this shows the file that matches the search. A creation has its name in the details. */
function Target({ record: { operation, target, details }, sought }: { record: Schema["AuditRecord"]; sought: string }) {
  const named = details.name && operation.startsWith("Create") && target.startsWith("/v1/");
  const paths = details.keys?.split("\n").map((key) => `${target}/${key}`) ?? [
    named ? `${target}: ${details.name}` : target,
  ];
  const shown = paths.find((path) => path.toLowerCase().includes(sought.toLowerCase())) ?? paths[0];
  return (
    <Group gap={6} wrap="nowrap">
      <Name>{shown || "–"}</Name>
      {paths.length > 1 && (
        <Text span c="dimmed">
          {t.andMore(paths.length - 1)}
        </Text>
      )}
    </Group>
  );
}
