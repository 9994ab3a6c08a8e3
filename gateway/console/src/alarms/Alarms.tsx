import { ActionIcon, Box, Button, Group, Paper, Text } from "@mantine/core";
import { ArrowRight, BookOpen } from "lucide-react";
import { useState } from "react";
import { Link, useLocation } from "react-router";
import type { Schema } from "../api/admin";
import { manualAt } from "../ui/manual";
import { Prose } from "../ui/Prose";
import { State, Time, type Tone } from "../ui/values";
import { useOffer } from "./offers";
import { pageOf } from "./pages";
import { Remedy } from "./Remedy";
import { t } from "./texts";
import "./alarms.css";

type Cause = Schema["ListedCause"];

const SHOWN_AT_FIRST = 5;

const TONES: Record<Cause["severity"], Tone> = { CRITICAL: "bad", WARNING: "warning", NOTICE: "neutral" };

/** The subjects of these kinds say nothing that their titles do not. */
const WITHOUT_SUBJECT: Cause["kind"][] = [
  "REPAIR_BLOCKED",
  "REBUILDING",
  "NO_REDUNDANCY",
  "NO_BACKUP",
  "NO_DISK_BACKUP",
  "RECOVERY_KEY_UNCONFIRMED",
  "DISK_BACKUP_STALLED",
  "DISK_BACKUP_UNVERIFIED",
  "RENEWAL_STUCK",
];

export function Alarms({ causes, notices }: { causes: Cause[]; notices: Cause[] }) {
  const [expanded, setExpanded] = useState(false);
  const shown = [...(expanded ? causes : causes.slice(0, SHOWN_AT_FIRST)), ...notices];
  return (
    <Paper component="section" aria-label={t.alarms} withBorder className="alarms">
      <ul>
        {shown.map((cause) => (
          <CauseItem key={cause.id} cause={cause} />
        ))}
      </ul>
      {causes.length > SHOWN_AT_FIRST && (
        <Button variant="subtle" size="xs" m="xs" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          {expanded ? t.showFewer : t.showAll(causes.length)}
        </Button>
      )}
    </Paper>
  );
}

function Title({ of: { kind, subject } }: { of: Pick<Cause, "kind" | "subject"> }) {
  return (
    <>
      <b>{t.kinds[kind]}</b>
      {!WITHOUT_SUBJECT.includes(kind) && ` · ${subject}`}
    </>
  );
}

function CauseItem({ cause }: { cause: Cause }) {
  const { label, path } = pageOf(cause);
  const offer = useOffer(cause);
  const { pathname } = useLocation();
  const inManual = t.inManual(t.kinds[cause.kind]);
  return (
    <Group component="li" px="md" py="sm" gap="sm" align="flex-start">
      <Box miw={92}>
        <State tone={TONES[cause.severity]}>{t.severities[cause.severity]}</State>
      </Box>
      <Box flex="1 1 300px" className="wraps">
        <Text>
          <Title of={cause} />
          {cause.since && " · "}
          {cause.since && <Time at={cause.since} />}
        </Text>
        <Text>
          <Prose>{cause.problem}</Prose> <Prose>{cause.impact}</Prose>
        </Text>
        <Remedy text={cause.remedy} {...offer} />
        {cause.consequences.length > 0 && (
          <details>
            <summary>{t.consequences(cause.consequences.length)}</summary>
            {cause.consequences.map((alarm) => (
              <Text key={alarm.kind + alarm.subject + alarm.problem} size="sm">
                <Title of={alarm} />: <Prose>{alarm.problem}</Prose>
              </Text>
            ))}
          </details>
        )}
      </Box>
      <ActionIcon
        component="a"
        href={manualAt(`reference/alarms#the-alarms:~:text=${cause.kind}`)}
        target="_blank"
        variant="subtle"
        color="gray"
        size={30}
        title={inManual}
        aria-label={inManual}
      >
        <BookOpen />
      </ActionIcon>
      {path !== pathname && (
        <Button component={Link} to={path} variant="default" size="xs" rightSection={<ArrowRight />}>
          {label}
        </Button>
      )}
    </Group>
  );
}
