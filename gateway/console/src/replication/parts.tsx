import { Autocomplete, Button, Stack, Text } from "@mantine/core";
import { type ReactNode, useEffect, useRef } from "react";
import { type Schema, useAdmin } from "../api/admin";
import { visible } from "../explorer/names";
import { sentence } from "../language/format";
import { stateColumn, textColumn } from "../ui/columns";
import { useDialog } from "../ui/useDialog";
import { State, Time, type Tone } from "../ui/values";
import { t } from "./texts";

export const LIVE = { refetchInterval: 5000 };

export const ofBucket = (bucket: string) => ({ params: { path: { bucket } } });

const TONES: Record<string, Tone> = { current: "good", proved: "good", failing: "warning", interrupted: "bad" };

export function StateBadge({ state }: { state: string }) {
  return <State tone={TONES[state] ?? "neutral"}>{t.states[state] ?? state}</State>;
}

/** The members in which replications and adoptions report their failures. */
type Failures = Pick<Schema["ListedReplication"], "failure" | "failed" | "moreFailed" | "warnings" | "unchecked">;

function failureOf({ failure, failed, moreFailed, warnings }: Failures) {
  const warning = warnings.length > 0 ? `${t.warnings}: ${warnings.join(" ")}` : "";
  return failure || (failed.length > 0 ? t.failedCount(failed.length, moreFailed) : warning);
}

export const failureColumn = textColumn(t.failure, failureOf, { wideOnly: true });
export const STATE = stateColumn<{ state: string }>(t.state, ({ state }) => [
  TONES[state] ?? "neutral",
  t.states[state] ?? state,
]);

export function FailureDetails({ of: { failure, failed, moreFailed, warnings, unchecked } }: { of: Failures }) {
  return (
    <>
      {failure && (
        <Text size="sm" className="wraps">
          {sentence(failure)}
        </Text>
      )}
      <Findings title={t.warnings} lines={warnings} />
      <Findings title={t.unchecked} lines={unchecked} />
      {failed.length > 0 && <Text fw={600}>{moreFailed ? t.theseAndMoreFailed : t.theseFailed}</Text>}
      {failed.map((one) => (
        <Version key={`${one.versionId} ${one.key}`} of={one}>
          <Time at={one.since} />: {one.cause}
        </Version>
      ))}
    </>
  );
}

function Findings({ title, lines }: { title: string; lines: string[] }) {
  return (
    lines.length > 0 && (
      <Stack gap={0} className="wraps">
        <Text fw={600}>{title}</Text>
        {lines.map((line) => (
          <Text key={line} size="sm">
            {line}
          </Text>
        ))}
      </Stack>
    )
  );
}

/** A version of an object, with a remark on it. */
export function Version({ of, children }: { of: { key: string; versionId: string }; children: ReactNode }) {
  return (
    <Stack gap={0} className="wraps">
      <Text size="sm" fw={500}>
        <bdi>{visible(of.key)}</bdi>
      </Text>
      <Text size="xs" c="dimmed">
        {of.versionId}
      </Text>
      <Text size="sm">{children}</Text>
    </Stack>
  );
}

export function DialogButton({ label, children }: { label: string; children: (close: () => void) => ReactNode }) {
  const [dialog, open] = useDialog();
  return (
    <>
      <Button size="xs" variant="default" onClick={() => open(children)}>
        {label}
      </Button>
      {dialog}
    </>
  );
}

/** An input for REMOTE/BUCKET, which suggests the remotes. */
export function RemoteBucketInput(props: {
  label: string;
  description: string;
  value: string;
  onChange: (value: string) => void;
}) {
  const remotes = useAdmin("get", "/v1/remotes").data?.items ?? [];
  return <Autocomplete required data={remotes.map(({ name }) => `${name}/`)} {...props} />;
}

/** Tells work of many requests whether its dialog is still open. */
export function useIsOpen(): () => boolean {
  const open = useRef(false);
  useEffect(() => {
    open.current = true;
    return () => {
      open.current = false;
    };
  }, []);
  return () => open.current;
}
