import { Alert, Autocomplete, Button, Group, Select, SimpleGrid, Stack, Text, Textarea } from "@mantine/core";
import { CircleCheck, CircleX } from "lucide-react";
import { useState } from "react";
import { useSearchParams } from "react-router";
import { useAdmin } from "../api/admin";
import { sentence } from "../language/format";
import { AsCommand, shell } from "../ui/Command";
import { Loaded } from "../ui/Loaded";
import { PlaceInput } from "../ui/nameInputs";
import { Section } from "../ui/Page";
import { Facts } from "../ui/values";
import { useAccount } from "./entity";
import { NamePicker } from "./fields";
import { PeopleTab } from "./PeopleTab";
import { PolicyLinks } from "./PolicyLinks";
import { Hint } from "./parts";
import { t } from "./texts";

const COMMON_ACTIONS = [
  "s3:GetObject",
  "s3:PutObject",
  "s3:DeleteObject",
  "s3:ListBucket",
  "s3:ListAllMyBuckets",
  "s3:GetObjectVersion",
  "s3:DeleteObjectVersion",
  "s3:CreateBucket",
  "s3:DeleteBucket",
  "s3:PutBucketPolicy",
  "iam:CreateUser",
];

const ASKERS = ["user", "role", "root"] as const;

type Question = ReturnType<typeof questionIn>;

function questionIn(parameters: URLSearchParams) {
  return {
    kind: ASKERS.find((kind) => kind === parameters.get("kind")) ?? "user",
    name: parameters.get("name") ?? "",
    action: parameters.get("action") ?? "s3:GetObject",
    resource: parameters.get("resource") ?? "",
    context: parameters.get("context") ?? "",
  };
}

const CONDITION = /^\s*([^=]*[^=\s])\s*=(.*)$/;

function requestFor(account: string, { kind, name, action, resource, context }: Question) {
  const pairs = context.split("\n").flatMap((line) => {
    const [, key, value = ""] = CONDITION.exec(line) ?? [];
    return key ? [[key, value.trim()] as const] : [];
  });
  return {
    account,
    user: kind === "user" ? name : undefined,
    role: kind === "role" ? name : undefined,
    action,
    resource,
    context: Object.fromEntries(pairs),
  };
}

/** Answers "may this user read that key, and why not?". The question is kept in the address. */
export function Checker() {
  const account = useAccount();
  const [parameters, setParameters] = useSearchParams();
  const asked = questionIn(parameters);
  const [questions, setQuestions] = useState(0);
  const ask = (question: Question) => {
    setParameters({ account, ...question }, { replace: true });
    setQuestions(questions + 1);
  };
  return (
    <PeopleTab>
      <SimpleGrid cols={{ base: 1, md: 2 }} style={{ alignItems: "start" }}>
        <Section title={t.question} description={t.questionPurpose}>
          <QuestionForm account={account} initial={asked} onAsk={ask} />
        </Section>
        <Section title={t.answer}>
          <Stack aria-live="polite">
            {asked.resource ? (
              <Answer key={questions} body={requestFor(account, asked)} />
            ) : (
              <Hint>{t.noQuestion}</Hint>
            )}
          </Stack>
        </Section>
      </SimpleGrid>
    </PeopleTab>
  );
}

function QuestionForm({
  account,
  initial,
  onAsk,
}: {
  account: string;
  initial: Question;
  onAsk: (q: Question) => void;
}) {
  const [question, setQuestion] = useState(initial);
  const set = (change: Partial<Question>) => setQuestion({ ...question, ...change });
  const { kind } = question;
  const body = requestFor(account, question);
  const unread = question.context.split("\n").find((line) => line.trim() && !CONDITION.test(line));
  const command = shell(
    "coffer admin explain",
    [body.action, body.resource, "--account", account],
    kind !== "root" && [`--${kind}`, question.name],
    Object.entries(body.context).map((pair) => ["--context", pair.join("=")]),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        // The logs write the resource of ListBuckets as a slash, which leaves no place.
        onAsk({ ...question, resource: question.resource || "*" });
      }}
    >
      <Stack>
        <Group grow align="flex-start">
          <Select
            label={t.sender}
            allowDeselect={false}
            data={ASKERS.map((value) => ({ value, label: t.senders[value] }))}
            value={kind}
            onChange={(chosen) => chosen && set({ kind: chosen, name: "" })}
          />
          {kind !== "root" && (
            <NamePicker
              kind={kind}
              account={account}
              required
              value={question.name}
              onChange={(name) => set({ name })}
            />
          )}
        </Group>
        <Autocomplete
          label={t.action}
          description={t.actionForms}
          required
          data={COMMON_ACTIONS}
          filter={COMMON_ACTIONS.includes(question.action) ? ({ options }) => options : undefined}
          value={question.action}
          onChange={(action) => set({ action })}
        />
        <PlaceInput
          label={t.resource}
          description={t.resourceForms}
          placeholder="photos/2026/lisbon.jpg"
          required
          value={question.resource}
          onChange={(resource) => set({ resource })}
        />
        <Textarea
          label={t.conditions}
          description={t.conditionsForm}
          placeholder="aws:SourceIp=192.0.2.7"
          rows={2}
          spellCheck={false}
          ref={(input) => input?.setCustomValidity(unread ? t.notCondition(unread) : "")}
          value={question.context}
          onChange={(event) => set({ context: event.target.value })}
        />
        <AsCommand command={command} />
        <Group justify="flex-end">
          <Button type="submit">{t.check}</Button>
        </Group>
      </Stack>
    </form>
  );
}

function Answer({ body }: { body: ReturnType<typeof requestFor> }) {
  return (
    <Loaded query={useAdmin("post", "/v1/explain", { body }, { gcTime: 0 })}>
      {({ decision, why, principal, action, resource, note, policies }) => (
        <>
          <Alert
            color={decision === "ALLOWED" ? "green" : "red"}
            icon={decision === "ALLOWED" ? <CircleCheck /> : <CircleX />}
            title={t.decisions[decision]}
          >
            <Text size="sm" className="wraps">
              {sentence(why)}
            </Text>
          </Alert>
          <PolicyLinks policies={policies} />
          <Facts
            facts={[
              [t.sender, principal],
              [t.action, action],
              [t.resource, resource],
            ]}
          />
          {note && <Hint>{note}</Hint>}
        </>
      )}
    </Loaded>
  );
}
