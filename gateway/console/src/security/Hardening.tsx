import { Box, Group, Stack, Text } from "@mantine/core";
import { Fragment, useRef } from "react";
import { Remedy } from "../alarms/Remedy";
import { type Schema, useAdmin } from "../api/admin";
import { AsCommand } from "../ui/Command";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { Prose } from "../ui/Prose";
import { useRequestedAction } from "../ui/useDialog";
import { State } from "../ui/values";
import { Affected } from "./Affected";
import { BoundTargets } from "./BoundTargets";
import { NAME_PAGES, offerFor } from "./offers";
import { t } from "./texts";

const TONES = { MET: "good", MISSING: "warning", NOT_CHECKED: "neutral" } as const;
const NAMES_SHOWN = 10;
const TITLES: Record<string, string> = t.checks;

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
      <BoundTargets />
    </Section>
  );
}

function Check({ check: { id, title, state, finding, names, affected, remedy } }: { check: Schema["HardeningCheck"] }) {
  return (
    <Group component="li" gap="xs" align="flex-start">
      <Box miw={116}>
        <State tone={TONES[state]}>{t.results[state]}</State>
      </Box>
      <Box flex="1 1 300px" className="wraps">
        <Text fw={600}>{TITLES[id] ?? title}</Text>
        <Text>
          <Prose>{finding}</Prose>
        </Text>
        <Text ff="monospace" size="sm">
          {names.slice(0, NAMES_SHOWN).map((name, at) => (
            <Fragment key={name}>
              {at > 0 && ", "}
              <Affected name={name} to={NAME_PAGES[id]?.(name)} />
            </Fragment>
          ))}{" "}
          {affected > NAMES_SHOWN && t.andMore(affected - NAMES_SHOWN)}
        </Text>
        {state !== "MET" && <Remedy text={remedy} {...offerFor(id)} />}
      </Box>
    </Group>
  );
}
