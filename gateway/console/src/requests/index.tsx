import { Anchor, Button, Group } from "@mantine/core";
import { Activity, Pause, Play, Search, SearchX } from "lucide-react";
import { useState } from "react";
import { Route, Routes } from "react-router";
import { useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { TIME } from "../audit/columns";
import { FilterInput } from "../audit/FilterInput";
import { senderOf } from "../audit/names";
import { Omissions } from "../audit/Omissions";
import { soughtValue } from "../audit/sought";
import { t as audit } from "../audit/texts";
import { sentence } from "../language/format";
import { AsCommand, shell } from "../ui/Command";
import { bytesColumn, numberColumn, sentenceColumn, textColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { address, useParameter } from "../ui/useParameter";
import { State } from "../ui/values";
import { operationOf, type Request, RequestDialog, Status, timeSpent, took } from "./RequestDialog";
import { t } from "./texts";

type Kind = keyof typeof t.kinds;

const TABS: { kind: Kind; path: string }[] = [
  { kind: "recent", path: "" },
  { kind: "slow", path: "/slow" },
  { kind: "refused", path: "/refused" },
];
const POLL_MILLIS = 2000;
const SHOWN = 250;
const SHOWN_REFUSALS = 100;

export default function Requests() {
  return (
    <Routes>
      {TABS.map(({ kind, path }) => (
        <Route key={kind} path={path} element={<RequestsOf kind={kind} />} />
      ))}
    </Routes>
  );
}

function RequestsOf({ kind }: { kind: Kind }) {
  const [typed] = useParameter("text");
  const text = soughtValue(typed);
  const [paused, setPaused] = useState(false);
  const [dialog, open] = useDialog();
  const query = useAdmin(
    "get",
    "/v1/requests",
    { params: { query: { kind, text, limit: kind === "refused" ? SHOWN_REFUSALS : SHOWN } } },
    { refetchInterval: paused || dialog ? false : POLL_MILLIS, refetchOnReconnect: false, gcTime: 0 },
  );
  const actions = (
    <Group gap="sm">
      {!query.error && <State tone={paused ? "neutral" : "good"}>{paused ? t.paused : t.updating}</State>}
      <Button variant="default" leftSection={paused ? <Play /> : <Pause />} onClick={() => setPaused(!paused)}>
        {paused ? t.resume : t.pause}
      </Button>
    </Group>
  );
  const tabs = TABS.map((tab) => ({
    title: t.kinds[tab.kind].tab,
    to: address(`/requests${tab.path}`, { text: typed }),
  }));
  const show = (request: Request) => open((close) => <RequestDialog request={request} onClose={close} />);
  return (
    <Page title={t.title} description={t.kinds[kind].about} actions={actions} tabs={tabs}>
      <FilterInput
        name="text"
        read={soughtValue}
        aria-label={t.filter}
        placeholder={t.filterHint}
        leftSection={<Search />}
        maw={420}
      />
      <AsCommand command={shell("coffer admin request list", `--kind=${kind}`, text && `--text=${text}`)} />
      <Omissions omissions={query.data?.omissions ?? []} />
      <DataTable
        label={t.title}
        rows={rowsOf(query, (list) => list.items)}
        rowKey={(request) => request.request}
        columns={columns(kind, show)}
        empty={
          <Empty icon={text ? SearchX : Activity} title={text ? t.noMatch : t.kinds[kind].empty} text={t.emptyText} />
        }
      />
      {dialog}
    </Page>
  );
}

function columns(kind: Kind, show: (request: Request) => void): Column<Request>[] {
  const refused = kind === "refused";
  const measures: Column<Request>[] = [
    bytesColumn(t.size, (request) => request.receivedBytes + request.sentBytes, { wideOnly: true }),
    numberColumn(t.duration, (row) => row.millis, { wideOnly: kind !== "slow", cell: took }),
    ...(kind === "slow" ? [textColumn(t.timeSpent, timeSpent, { wideOnly: true })] : []),
  ];
  return [
    TIME,
    {
      title: audit.operation,
      sortBy: operationOf,
      width: 176,
      cell: (request) => (
        <Anchor component="button" maw="100%" truncate onClick={() => show(request)}>
          {operationOf(request)}
        </Anchor>
      ),
    },
    textColumn(audit.sender, (request) => senderOf(request), { width: 160, wideOnly: true }),
    textColumn(audit.target, (request) => request.target, { width: refused ? 200 : undefined, wideOnly: refused }),
    numberColumn(t.status, (row) => row.status, {
      wideOnly: kind !== "recent",
      cell: (row) => <Status request={row} />,
    }),
    ...(refused ? [sentenceColumn<Request>(audit.reason, ({ why }) => sentence(why))] : measures),
  ];
}
