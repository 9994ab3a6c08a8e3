import { Text } from "@mantine/core";
import type { Schema } from "../api/admin";
import { Section } from "../ui/Page";
import { Facts } from "../ui/values";
import { t } from "./texts";

type Level = Schema["ToleratedFailures"];

const isNamed = (level: Level): level is Level & { domain: keyof typeof t.domains } => level.domain in t.domains;

/** The server lists the levels from the narrowest to the widest. The headline names the widest that may fail. */
export function Tolerance({ tolerance }: { tolerance: Level[] }) {
  const levels = tolerance.filter(isNamed);
  const widest = levels.findLast((level) => level.failures > 0);
  return (
    <Section title={t.survives}>
      <p className="headline">{widest ? t.anyOf[widest.domain](widest.failures) : t.noFailure}</p>
      <Facts facts={levels.map(({ domain, failures, present }) => [t.domains[domain], t.mayFail(failures, present)])} />
      {levels.some((level) => level.limitedByMetadata) && (
        <Text size="xs" c="dimmed">
          {t.limitedByMetadata}
        </Text>
      )}
    </Section>
  );
}
