import { UnstyledButton } from "@mantine/core";
import { Link } from "react-router";
import { type Schema, useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";
import { t } from "../shell/texts";
import { State, type Tone } from "../ui/values";
import { POLLING, useOutdated } from "./polling";

function summary(alarms: Schema["ListedAlarm"][] | undefined): [Tone, string] {
  if (!alarms) return ["bad", t.health.unknown];
  if (alarms.some((alarm) => alarm.severity === "CRITICAL")) return ["bad", t.health.critical];
  return alarms.length ? ["warning", t.health.warnings(alarms.length)] : ["good", t.health.healthy];
}

/** The state of the cluster, for operators. Without a fresh answer it is unknown, because an old green light would mislead. */
export function HealthBadge() {
  const enabled = useSession().may("GetHealth");
  const health = useAdmin("get", "/v1/health", undefined, { ...POLLING, enabled, refetchInterval: 20_000 });
  const outdated = useOutdated(health);
  if (!enabled || !(health.isFetched || outdated)) return null;
  const [tone, word] = summary(outdated ? undefined : health.data?.alarms);
  return (
    <UnstyledButton
      component={Link}
      to="/overview"
      display="flex"
      flex="none"
      py={4}
      aria-label={`${t.cluster}: ${word}`}
    >
      <State tone={tone}>{word}</State>
    </UnstyledButton>
  );
}
