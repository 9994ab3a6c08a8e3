import { Alert, Button, Group, Loader, Stack, Text } from "@mantine/core";
import { visible } from "../explorer/names";
import { bytes, exactTime } from "../language/format";
import { act } from "../ui/notices";
import { common } from "../ui/texts";
import { Facts, Name, State, Time, type Tone } from "../ui/values";
import { useMay } from "./queries";
import { cancelRollback, type Order, type Status, scopeOf, undoOf } from "./rollback";
import { t } from "./texts";

function verdictOf({ state, problem, failed, overtaken, altered }: Status): [Tone, string] {
  if (state === "running") return problem ? ["warning", t.waiting] : ["neutral", t.running];
  if (state === "done") return failed + overtaken + altered > 0 ? ["warning", t.partlyDone] : ["good", t.done];
  return state === "cancelled" ? ["warning", t.stopped] : ["bad", t.failed];
}

/** The progress or the result of a rollback. */
export function Outcome({ status, onUndo }: { status: Status; onUndo: (order: Order) => void }) {
  const may = useMay(status.exactName);
  const [tone, verdict] = verdictOf(status);
  const running = status.state === "running";
  return (
    <Stack gap="sm" className="wraps">
      <Group gap="xs">
        <Group gap="xs" role="status" flex={1}>
          <State tone={tone}>{verdict}</State>
          <Text>{t.changesMade(status.changes, bytes(status.restoredBytes))}</Text>
          {running && <Loader size="xs" />}
        </Group>
        {running && may("CancelRollback") && (
          <Button variant="default" size="xs" onClick={() => act(() => cancelRollback(status.exactName))}>
            {t.stop}
          </Button>
        )}
        {!running && status.undoTo && may("StartRollback") && (
          <Button variant="default" size="xs" onClick={() => onUndo(undoOf(status))}>
            {common.undo}
          </Button>
        )}
      </Group>
      {status.problem && <Alert color={running ? "yellow" : "red"}>{status.problem}</Alert>}
      {status.failed > 0 && (
        <Alert color="red">
          {t.failedKeys(status.failed)}
          <Keys keys={status.failedKeys} />
        </Alert>
      )}
      {status.overtaken > 0 && (
        <Alert color="yellow">
          {t.overtakenKeys(status.overtaken)}
          <Keys keys={status.overtakenKeys} />
        </Alert>
      )}
      {status.altered > 0 && (
        <Alert color="yellow">
          {t.planned.altered(status.altered)}
          <Keys keys={status.alteredKeys} />
        </Alert>
      )}
      <Facts
        facts={[
          [t.scope, scopeOf(status)],
          [t.moment, exactTime(status.to)],
          !!status.into && [t.newBucket, status.into],
          [t.started, <Time key="started" at={status.started} />],
        ]}
      />
      {status.blocksPublicAccess && <Alert color="yellow">{t.blockedPublicAccess}</Alert>}
      {!running && status.warning && <Text c="dimmed">{t.unread}</Text>}
      {status.state !== "done" && <Text c="dimmed">{running ? t.runsOnServer : t.unfinished}</Text>}
    </Stack>
  );
}

export function Keys({ keys }: { keys: string[] }) {
  return [...new Set(keys)].map((key) => (
    <Text key={key} size="xs" ff="monospace" display="flex">
      <Name>{visible(key)}</Name>
    </Text>
  ));
}
