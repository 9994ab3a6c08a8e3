import { Text } from "@mantine/core";
import type { Schema } from "../api/admin";
import { Section } from "../ui/Page";
import { Facts } from "../ui/values";
import { t } from "./texts";

type Level = Schema["ToleratedFailures"];

const isNamed = (level: Level): level is Level & { domain: keyof typeof t.domains } => level.domain in t.domains;

/** The server lists the levels from the narrowest to the widest. */
const widestOf = (tolerance: Level[]) => tolerance.filter(isNamed).findLast((level) => level.failures > 0);

/** Says in one sentence which failures the store survives, on every page alike. */
export function survival(tolerance: Level[]): string {
  const widest = widestOf(tolerance);
  if (widest) return `${t.survives}: ${t.anyOf[widest.domain](widest.failures)}`;
  return tolerance[0]?.limitedByMetadata ? t.nextStopsStore : t.nextLosesObjects;
}

export function Tolerance({ tolerance }: { tolerance: Level[] }) {
  const levels = tolerance.filter(isNamed);
  const widest = widestOf(tolerance);
  return (
    <Section title={t.survives}>
      <p className="headline" data-exposed={!widest}>
        {widest ? t.anyOf[widest.domain](widest.failures) : survival(tolerance)}
      </p>
      <Facts facts={levels.map(({ domain, failures, present }) => [t.domains[domain], t.mayFail(failures, present)])} />
      {levels.some((level) => level.limitedByMetadata) && (
        <Text size="xs" c="dimmed">
          {t.limitedByMetadata}
        </Text>
      )}
    </Section>
  );
}
