import { Anchor, List, Progress, Text } from "@mantine/core";
import { type Schema, useAdmin } from "../api/admin";
import { POLLING } from "../overview/polling";
import { useSession } from "../session/useSession";
import { Snippet } from "../ui/Command";
import { Loaded } from "../ui/Loaded";
import { manualAt } from "../ui/manual";
import { Section } from "../ui/Page";
import { Prose } from "../ui/Prose";
import { common } from "../ui/texts";
import { Facts, Time } from "../ui/values";
import { Warning } from "../ui/Warning";
import { Affected } from "./Affected";
import { t } from "./texts";

/** The pages on which exposed secrets are replaced. The command that lists the remedies has those without a page. */
const PAGES: Record<keyof typeof t.secrets.kinds, string | null> = {
  OPERATORS: "/people",
  ACCESS_KEYS: "/people/accounts",
  PASSWORDS: "/people",
  DEVICES: "/people",
  REMOTES: "/replication",
  PAIR: "/pair",
  EVENT_TARGETS: "/events",
  SETTINGS: "/system/settings",
  PURGE_HOOKS: "/profiles",
  DELIVERY_LINKS: "/buckets",
  SWIFT_LINK_KEYS: null,
  CERTIFICATES: "/system/certificates",
  ACME_CERTIFICATES: "/system/certificates",
  ENCRYPTION_KEY: null,
  BACKUP_PASSPHRASE: "/backups",
  METRICS_TOKEN: "/system/monitoring",
};

/** A renewal is started only by its command, because it ends the session and its keys must be saved in a file. */
export function Secrets() {
  const query = useAdmin("get", "/v1/secrets", undefined, POLLING);
  const { may } = useSession();
  const manual = (
    <Anchor href={manualAt("operate/renew-secrets")} target="_blank" size="sm">
      {common.manual}
    </Anchor>
  );
  return (
    <Section title={t.secrets.title} description={t.secrets.text} actions={manual}>
      <Loaded query={query} height={76}>
        {({ renewed, renewal }) => (
          <>
            <Facts
              facts={[
                [t.secrets.renewed, renewed ? <Time key="renewed" at={renewed} /> : t.secrets.never],
                !!renewal?.leftOut.length && [t.secrets.leftOut, renewal.leftOut.join(", ")],
              ]}
            />
            {renewal?.running && <Running renewal={renewal} />}
            {renewed && !renewal?.running && may("ListExposedSecrets") && <Exposed />}
            <Snippet text={`coffer admin secrets ${renewal?.running ? "status" : "renew"}`} label={common.asCommand} />
          </>
        )}
      </Loaded>
    </Section>
  );
}

function Running({ renewal }: { renewal: Schema["ListedRenewal"] }) {
  const step = t.secrets.step(renewal.stepNumber, renewal.steps);
  return (
    <>
      <Text fw={600}>{renewal.scope === "AUTHORITY" ? t.secrets.runningAuthority : t.secrets.running}</Text>
      <Progress value={(100 * Math.max(0, renewal.stepNumber - 1)) / renewal.steps} aria-label={step} />
      <Facts
        facts={[
          [step, t.secrets.steps[renewal.step]],
          [t.secrets.begun, <Time key="begun" at={renewal.begun} />],
          renewal.awaited.length > 0 && [t.secrets.awaited, renewal.awaited.join(", ")],
        ]}
      />
      {renewal.driverDown && <Warning>{t.secrets.driverDown(renewal.driver)}</Warning>}
      {renewal.problem && (
        <Warning title={t.secrets.problem}>
          <Prose>{renewal.problem}</Prose>
        </Warning>
      )}
    </>
  );
}

function Exposed() {
  const query = useAdmin("get", "/v1/secrets/exposed");
  return (
    <Loaded query={query} height={24}>
      {({ items }) =>
        items.length > 0 && (
          <Warning title={t.secrets.exposed}>
            <List size="sm">
              {items.map(({ kind, count }) => (
                <List.Item key={kind}>
                  <Affected name={`${t.secrets.kinds[kind]}: ${count}`} to={PAGES[kind]} />
                </List.Item>
              ))}
            </List>
            <Snippet text="coffer admin secrets status" label={t.secrets.remedies} />
          </Warning>
        )
      }
    </Loaded>
  );
}
