import { Button, Group, Paper, Stack, Text, Title } from "@mantine/core";
import { admin, useAdmin } from "../api/admin";
import { visible } from "../explorer/names";
import { POLLING } from "../overview/polling";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import { Facts, State, Time } from "../ui/values";
import { type Approval, about, isOpen, outlook } from "./approval";
import { t } from "./texts";

const ENDED_SHOWN = 20;

type Decision = "approve" | "veto";

/** The requests for approval: all of them for an operator, and their own for everybody else. */
export function Approvals() {
  const query = useAdmin("get", "/v1/approvals", { params: { query: { all: true } } }, POLLING);
  const [dialog, open] = useDialog();
  // A new request moves the list under the pointer, so the dialog repeats the request that is decided.
  const decide = (request: Approval, decision: Decision) =>
    open((close) => (
      <FormDialog
        title={t.acts[request.act]}
        size="lg"
        submit={t[decision]}
        command={shell("coffer admin approval", decision, request.id)}
        onSubmit={() => admin.POST(`/v1/approvals/{id}/${decision}`, about(request.id))}
        onClose={close}
      >
        <Details request={request} />
        <Text>{t[`${decision}Text`]}</Text>
      </FormDialog>
    ));
  const card = (request: Approval) => <Card key={request.id} request={request} decide={decide} />;
  return (
    <Section title={t.requests} description={t.requestsText}>
      <Loaded query={query} height={24}>
        {({ items }) => (
          <>
            {items.some(isOpen) ? items.filter(isOpen).map(card) : <Text>{t.noRequests}</Text>}
            {!items.every(isOpen) && (
              <details className="as-command">
                <summary>{t.ended}</summary>
                <Stack gap="sm">
                  {items
                    .filter((request) => !isOpen(request))
                    .slice(0, ENDED_SHOWN)
                    .map(card)}
                </Stack>
              </details>
            )}
          </>
        )}
      </Loaded>
      {dialog}
    </Section>
  );
}

function Card({ request, decide }: { request: Approval; decide: (request: Approval, decision: Decision) => void }) {
  const { act, state, mayApprove, mayVeto } = request;
  const button = (decision: Decision) => (
    <Button size="xs" variant="default" onClick={() => decide(request, decision)}>
      {t[decision]}
    </Button>
  );
  return (
    <Paper component="article" aria-label={t.acts[act]} withBorder p="sm">
      <Stack gap="xs" className="wraps">
        <Group gap="xs">
          <Title order={3}>{t.acts[act]}</Title>
          <State tone={isOpen(request) ? "warning" : "neutral"}>{t.states[state]}</State>
          <Group gap="xs" ml="auto">
            {mayApprove && button("approve")}
            {mayVeto && button("veto")}
          </Group>
        </Group>
        {(isOpen(request) || state === "VETOED") && <Text>{outlook(request)}</Text>}
        <Details request={request} />
      </Stack>
    </Paper>
  );
}

function Details({ request }: { request: Approval }) {
  const { id, subject, requester, from, requested, approvedBy, operation } = request;
  const values = Object.entries(request.arguments).map(([name, value]) => (
    <Text key={name} ff="monospace" size="sm">
      <b>{visible(name)}</b> = <bdi>{visible(value)}</bdi>
    </Text>
  ));
  return (
    <Facts
      facts={[
        [t.subject, visible(subject)],
        [t.requester, `${requester} (${from})`],
        [t.requested, <Time key="requested" at={requested} />],
        approvedBy.length > 0 && [t.approvedBy, approvedBy.join(", ")],
        [t.call, operation],
        values.length > 0 && [t.arguments, values],
        [t.id, id],
      ]}
    />
  );
}
