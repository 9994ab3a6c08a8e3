import { Anchor, Box, Group, Stack, Text } from "@mantine/core";
import { Fragment, useRef } from "react";
import { Link } from "react-router";
import { type Offer, Remedy } from "../alarms/Remedy";
import { t as alarms } from "../alarms/texts";
import { type Schema, useAdmin } from "../api/admin";
import { windowAddress } from "../buckets/useBuckets";
import { TASKS } from "../palette/tasks";
import { t as palette } from "../palette/texts";
import { bucketLimitsPage } from "../people/entity";
import { t as sections } from "../shell/texts";
import { AsCommand } from "../ui/Command";
import { useRequestedAction } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { State } from "../ui/values";
import { t } from "./texts";

const TONES = { MET: "good", MISSING: "warning", NOT_CHECKED: "neutral" } as const;
const NAMES_SHOWN = 10;
const TITLES: Record<string, string> = t.checks;

const page = (title: string, to: string) => ({ title: t.goTo(title), to });

/** The console's part in closing each gap. The other gaps are closed on the hosts or in policies. */
const OFFERS: Record<string, Offer> = {
  alarms: { advice: t.advice.alarms, tasks: [page(sections.monitoring, "/system/monitoring")] },
  approvals: { advice: t.advice.approvals, tasks: [TASKS.safeguards] },
  "audit-log": { advice: t.advice.auditLog, tasks: [TASKS.auditLog] },
  "backup-targets": { advice: t.advice.targets, tasks: [page(sections.overview, "/overview")] },
  backups: { advice: alarms.advice.noBackup, tasks: [TASKS.schedule] },
  "key-rights": { advice: t.advice.keyRights, tasks: [page(sections.people, "/people/accounts")] },
  "new-buckets": { advice: t.advice.newBuckets, tasks: [TASKS.defaultWindow] },
  "operator-keys": {
    advice: t.advice.operatorKeys,
    tasks: [{ title: palette.createKey, to: "/keys?do=create", needs: "CreateAccessKey" }],
  },
  "recovery-key": { advice: alarms.advice.recoveryKey, tasks: [TASKS.recoveryKey] },
  "recovery-windows": { advice: t.advice.windows, tasks: [TASKS.window] },
  "second-factor": { advice: t.advice.secondFactor, tasks: [page(sections.people, "/people"), TASKS.safeguards] },
  "target-bounds": { tasks: [page(sections.quotas, "/quotas")] },
};

/** The items whose names are buckets, with the place that mends each one. */
const BUCKET_PAGES: Record<string, (bucket: string) => string> = {
  "recovery-windows": windowAddress,
  "target-bounds": bucketLimitsPage,
};

export function Hardening() {
  const query = useAdmin("get", "/v1/hardening");
  const list = useRef<HTMLDivElement>(null);
  useRequestedAction("harden", () => list.current?.closest("section")?.scrollIntoView(), !!query.data);
  return (
    <Section title={t.hardening} description={t.hardeningText}>
      <Loaded query={query} height={400}>
        {({ items }) => (
          <Stack ref={list} component="ul" m={0} p={0}>
            {items.map((check) => (
              <Check key={check.id} check={check} />
            ))}
          </Stack>
        )}
      </Loaded>
      <AsCommand command="coffer admin harden" />
    </Section>
  );
}

function Check({ check: { id, title, state, finding, names, affected, remedy } }: { check: Schema["HardeningCheck"] }) {
  const pageOf = BUCKET_PAGES[id];
  return (
    <Group component="li" gap="xs" align="flex-start">
      <Box miw={116}>
        <State tone={TONES[state]}>{t.results[state]}</State>
      </Box>
      <Box flex="1 1 300px" className="wraps">
        <Text fw={600}>{TITLES[id] ?? title}</Text>
        <Text>{finding}</Text>
        <Text ff="monospace" size="sm">
          {names.slice(0, NAMES_SHOWN).map((name, at) => (
            <Fragment key={name}>
              {at > 0 && ", "}
              {pageOf ? (
                <Anchor component={Link} to={pageOf(name)} underline="always" inherit>
                  {name}
                </Anchor>
              ) : (
                name
              )}
            </Fragment>
          ))}{" "}
          {affected > NAMES_SHOWN && t.andMore(affected - NAMES_SHOWN)}
        </Text>
        {state !== "MET" && <Remedy text={remedy} {...OFFERS[id]} />}
      </Box>
    </Group>
  );
}
