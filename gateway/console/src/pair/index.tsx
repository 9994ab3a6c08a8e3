import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ArrowLeftRight, Equal } from "lucide-react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { count, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { numberColumn, sentenceColumn, textColumn, timeColumn } from "../ui/columns";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { Failure } from "../ui/Failure";
import { ListSection } from "../ui/ListSection";
import { Loaded } from "../ui/Loaded";
import { Page, Section } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { Facts, State, Time, type Tone } from "../ui/values";
import { Warning } from "../ui/Warning";
import { StartPair, StopPair } from "./dialogs";
import { t } from "./texts";

const TONES: Record<Schema["PairStatus"]["state"], Tone> = {
  UNPAIRED: "neutral",
  UNREACHABLE: "bad",
  FAILING: "warning",
  SENDING: "neutral",
  CURRENT: "good",
};

export default function Pair() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const query = useAdmin("get", "/v1/pair", {}, { refetchInterval: 5000 });
  const stop = query.data && query.data.state !== "UNPAIRED" && may("StopPair") && (
    <Button variant="default" onClick={() => open((close) => <StopPair onClose={close} />)}>
      {t.stop}
    </Button>
  );
  return (
    <Page title={t.pair} description={t.pairText} actions={stop}>
      <Loaded query={query}>
        {(status) =>
          status.state === "UNPAIRED" ? (
            <Empty icon={ArrowLeftRight} title={t.UNPAIRED}>
              {may("StartPair") && (
                <Button onClick={() => open((close) => <StartPair onClose={close} />)}>{t.start}</Button>
              )}
            </Empty>
          ) : (
            <>
              <Section title={t.OTHER} actions={<State tone={TONES[status.state]}>{t[status.state]}</State>}>
                {status.error && <Warning>{sentence(status.error)}</Warning>}
                <Facts
                  facts={[
                    [t.endpoint, status.endpoint],
                    [t.cluster, status.peer],
                    [t.since, <Time key="since" at={status.since} />],
                  ]}
                />
              </Section>
              <ListSection<Schema["PairDirection"]>
                title={t.unsent}
                rows={rowsOf(query, ({ directions }) => directions)}
                rowKey={({ from }) => from}
                empty={null}
                columns={[
                  textColumn(t.from, ({ from }) => t[from]),
                  numberColumn(t.items, (row) => row.waitingItems + row.refusedItems, { width: undefined }),
                  numberColumn(t.changes, (row) => row.waitingChanges, { width: undefined }),
                  numberColumn(t.copying, (row) => row.copyingBuckets, { width: undefined, wideOnly: true }),
                  timeColumn(t.oldest, (row) => row.oldest),
                ]}
              />
              <ListSection<Schema["PairProblem"]>
                title={t.problems}
                rows={rowsOf(query, ({ problems }) => problems)}
                rowKey={({ from, item }) => `${from} ${item}`}
                empty={t.noProblems}
                columns={[
                  textColumn(t.from, ({ from }) => t[from], { width: 160, wideOnly: true }),
                  textColumn(t.item, (row) => row.item),
                  sentenceColumn(t.reason, (row) => row.reason),
                ]}
              />
              {may("VerifyPair") && <Comparison />}
            </>
          )
        }
      </Loaded>
      {dialog}
    </Page>
  );
}

function Comparison() {
  const comparison = useQuery({
    queryKey: ["pair-comparison"],
    queryFn: () => answer(admin.POST("/v1/pair/verify")),
    enabled: false,
    retry: false,
    gcTime: 0,
  });
  const { data, error, isFetching } = comparison;
  const compare = (
    <Button
      size="xs"
      variant="default"
      loading={isFetching}
      onClick={() => comparison.refetch({ cancelRefetch: false })}
    >
      {t.compare}
    </Button>
  );
  return (
    <Section title={t.comparison} description={t.comparisonText} actions={compare}>
      {error && <Failure error={error} />}
      {data && !error && !isFetching && (
        <DataTable<Schema["PairDifference"]>
          label={t.comparison}
          rows={rowsOf(comparison, ({ differences }) => differences)}
          rowKey={({ item }) => item}
          empty={
            <Empty
              icon={Equal}
              title={data.items > 0 ? t.equal : t.nothingCompared}
              text={t.compared(count(data.items))}
            />
          }
          columns={[textColumn(t.item, (row) => row.item), textColumn(t.difference, (row) => row.difference)]}
        />
      )}
    </Section>
  );
}
