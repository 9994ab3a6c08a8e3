import { Button, Text } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { ArrowLeftRight, CircleCheck } from "lucide-react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { count } from "../language/format";
import { useSession } from "../session/useSession";
import { DataTable } from "../ui/DataTable";
import { useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Failure } from "../ui/Failure";
import { Loaded } from "../ui/Loaded";
import { Page, Section } from "../ui/Page";
import { Facts, Name, State, Time, type Tone } from "../ui/values";
import { StartPair, StopPair } from "./dialogs";
import { t } from "./texts";

const TONES: Record<Schema["PairStatus"]["state"], Tone> = {
  UNPAIRED: "neutral",
  UNREACHABLE: "bad",
  FAILING: "warning",
  SENDING: "neutral",
  CURRENT: "good",
};

const sentence = (text: string) => (
  <Text size="sm" truncate title={text}>
    {text}
  </Text>
);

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
              <Section title={t.OTHER} description={status.error}>
                <Facts
                  facts={[
                    [
                      t.state,
                      <State key="state" tone={TONES[status.state]}>
                        {t[status.state]}
                      </State>,
                    ],
                    [t.endpoint, status.endpoint],
                    [t.cluster, status.peer],
                    [t.since, <Time key="since" at={status.since} />],
                  ]}
                />
              </Section>
              <Section title={t.unsent}>
                <DataTable
                  label={t.unsent}
                  rows={rowsOf(query, ({ directions }) => directions)}
                  rowKey={({ from }) => from}
                  empty={null}
                  columns={[
                    { title: t.from, cell: ({ from }) => t[from] },
                    { title: t.items, alignRight: true, cell: (row) => count(row.waitingItems + row.refusedItems) },
                    { title: t.changes, alignRight: true, cell: (row) => count(row.waitingChanges) },
                    { title: t.copying, alignRight: true, wideOnly: true, cell: (row) => count(row.copyingBuckets) },
                    { title: t.oldest, width: 140, wideOnly: true, cell: ({ oldest }) => <Time at={oldest} /> },
                  ]}
                />
              </Section>
              <Section title={t.problems}>
                <DataTable
                  label={t.problems}
                  rows={rowsOf(query, ({ problems }) => problems)}
                  rowKey={({ from, item }) => `${from} ${item}`}
                  empty={<Empty icon={CircleCheck} title={t.noProblems} />}
                  columns={[
                    { title: t.from, width: 160, wideOnly: true, cell: ({ from }) => t[from] },
                    { title: t.item, cell: ({ item }) => <Name>{item}</Name> },
                    { title: t.reason, cell: ({ reason }) => sentence(reason) },
                  ]}
                />
              </Section>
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
  const comparison = useMutation({ mutationFn: () => answer(admin.POST("/v1/pair/verify")) });
  const compare = (
    <Button size="xs" variant="default" loading={comparison.isPending} onClick={() => comparison.mutate()}>
      {t.compare}
    </Button>
  );
  return (
    <Section title={t.comparison} description={t.comparisonText} actions={compare}>
      {comparison.error && <Failure error={comparison.error} />}
      {comparison.data && (
        <DataTable
          label={t.comparison}
          rows={rowsOf({ ...comparison, refetch: () => comparison.mutate() }, ({ differences }) => differences)}
          rowKey={({ item }) => item}
          empty={<Empty icon={CircleCheck} title={t.equal} />}
          columns={[
            { title: t.item, cell: ({ item }) => <Name>{item}</Name> },
            { title: t.difference, cell: ({ difference }) => sentence(difference) },
          ]}
        />
      )}
    </Section>
  );
}
