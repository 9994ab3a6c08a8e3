import { Button, Checkbox, Switch, Text } from "@mantine/core";
import { useState } from "react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { durationArgument } from "../language/durations";
import { useSession } from "../session/useSession";
import { DURATION, DurationInput } from "../ui/amountInputs";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { Facts, State } from "../ui/values";
import { t } from "./texts";

type Rule = Schema["SafeguardSettings"];

const NEVER = "never";

const OPTIONS = {
  secondFactor: "--second-factor",
  approvals: "--approvals",
  alarms: "--alarms",
  waitingTime: "--waiting-time",
};

function inWords(waitingTime: string) {
  const seconds = DURATION.read(waitingTime);
  return seconds === undefined ? t.noWaitingTime : DURATION.write(seconds);
}

export function Safeguards() {
  const query = useAdmin("get", "/v1/safeguards");
  const [dialog, open] = useDialog();
  const rule = query.data;
  const mayChange = useSession().may("ChangeSafeguards");
  const change = () => rule && open((close) => <RuleDialog before={rule} onClose={close} />);
  useRequestedAction("safeguards", () => mayChange && change(), !!rule);
  const edit = mayChange && rule && (
    <Button variant="default" size="xs" onClick={change}>
      {common.edit}
    </Button>
  );
  const state = (on: boolean) => <State tone={on ? "good" : "neutral"}>{on ? t.on : t.off}</State>;
  return (
    <Section title={t.safeguards} description={t.safeguardsText} actions={edit}>
      <Loaded query={query} height={76}>
        {({ secondFactor, approvals, alarms, waitingTime }) => (
          <Facts
            facts={[
              [t.rule.secondFactor, state(secondFactor)],
              [t.rule.approvals, state(approvals)],
              approvals && [t.rule.waitingTime, inWords(waitingTime)],
              [t.rule.alarms, state(alarms)],
            ]}
          />
        )}
      </Loaded>
      {dialog}
    </Section>
  );
}

function RuleDialog({ before, onClose }: { before: Rule; onClose: () => void }) {
  const [typed, setTyped] = useState(before);
  const implied = typed.secondFactor || typed.approvals;
  const waited = DURATION.read(before.waitingTime);
  const [seconds, setSeconds] = useState(waited);
  const [never, setNever] = useState(before.waitingTime === NEVER);
  const length = seconds === waited || seconds === undefined ? before.waitingTime : durationArgument(seconds);
  const waitingTime = !typed.approvals ? before.waitingTime : never ? NEVER : length;
  const rule = { ...typed, alarms: typed.alarms || implied, waitingTime };
  const changed = (Object.keys(OPTIONS) as (keyof Rule)[]).filter((name) => rule[name] !== before[name]);
  const word = (value: string | boolean) => (value === true ? "on" : value === false ? "off" : value);
  const toggle = (name: "secondFactor" | "approvals" | "alarms") => (
    <Switch
      label={t.rule[name]}
      description={t.ruleText[name]}
      checked={rule[name]}
      disabled={name === "alarms" && implied}
      onChange={() => setTyped({ ...typed, [name]: !rule[name] })}
    />
  );
  return (
    <FormDialog
      title={t.safeguards}
      submit={common.save}
      disabled={changed.length === 0}
      command={shell(
        "coffer admin safeguards set",
        changed.map((name) => [OPTIONS[name], word(rule[name])]),
      )}
      onSubmit={() =>
        admin.PATCH("/v1/safeguards", { body: Object.fromEntries(changed.map((name) => [name, rule[name]])) })
      }
      onClose={onClose}
    >
      {toggle("secondFactor")}
      {toggle("approvals")}
      {rule.approvals && (
        <>
          {!never && (
            <DurationInput
              label={t.rule.waitingTime}
              description={t.ruleText.waitingTime}
              required
              value={seconds}
              onChange={setSeconds}
            />
          )}
          <Checkbox
            label={t.noWaitingTime}
            description={t.ruleText.never}
            checked={never}
            onChange={() => setNever(!never)}
          />
        </>
      )}
      {toggle("alarms")}
      {(before.approvals || rule.approvals) && <Text>{t.ruleIsProtected}</Text>}
    </FormDialog>
  );
}
