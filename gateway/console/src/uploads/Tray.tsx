import { Alert, Button, Group, Paper, Progress, Stack, Text } from "@mantine/core";
import { ChevronDown, ChevronUp, Pause, Play, TriangleAlert, X } from "lucide-react";
import { useState } from "react";
import { bytes, duration } from "../language/format";
import { Finality } from "../recovery/Finality";
import { LinkedNames } from "../sharing/LinkedNames";
import { common } from "../ui/texts";
import { cancelAll, clear, decide, mayRetry, pause, queue, resume, retry } from "./queue";
import { IconButton, TrayRow } from "./TrayRow";
import { t } from "./texts";
import { showTray } from "./UploadTray";
import type { Status } from "./upload";
import { type Summary, useSummary } from "./useSummary";
import "./uploads.css";

function titleOf({ count, busy, paused }: Summary): string {
  const done = count("done");
  const all = done + count("running") + count("waiting") + count("exists") + count("failed");
  if (busy) return paused ? t.paused(done, all) : t.uploading(done, all);
  return done === all ? t.uploaded(done) : t.uploadedSome(done, all);
}

function detailsOf({ count, busy, paused, delayed, total, left, bytesPerSecond }: Summary): string {
  if (delayed) return t.reconnecting;
  const moving = busy && !paused && bytesPerSecond > 0;
  return [
    busy ? t.partOf(bytes(total - left), bytes(total)) : count("done") > 0 && bytes(total),
    moving && `${bytes(bytesPerSecond)}/s`,
    moving && t.timeLeft(duration(Math.max(1, left / bytesPerSecond))),
    ...(["failed", "skipped", "cancelled"] as const).map(
      (status) => count(status) > 0 && t.counts[status](count(status)),
    ),
  ]
    .filter(Boolean)
    .join(" · ");
}

function keysByBucket(statuses: Status[]): Map<string, Set<string>> {
  const keys = new Map<string, Set<string>>();
  for (const { batch, key, status } of queue.uploads) {
    if (statuses.includes(status)) keys.set(batch.bucket, (keys.get(batch.bucket) ?? new Set<string>()).add(key));
  }
  return keys;
}

function close() {
  clear();
  showTray(null);
}

/** The progress of all uploads, in a corner of every page. */
export function Tray() {
  const [summary, refresh] = useSummary();
  const { count, busy, paused, total, left, rows, all } = summary;
  const [chosenOpen, setOpen] = useState<boolean>();
  const [chosenFailure, setFailure] = useState<number>();
  const open = chosenOpen ?? (busy || count("failed") + count("exists") > 0);
  const failures = rows.filter(({ status }) => status === "failed");
  const explained = failures.find(({ id }) => id === chosenFailure) ?? (count("exists") > 0 ? undefined : failures[0]);
  return (
    // Every click inside may have changed the queue.
    <Paper component="section" aria-label={t.uploads} className="upload-tray" withBorder shadow="lg" onClick={refresh}>
      <Stack gap={6} p="sm">
        <Group gap={2} wrap="nowrap">
          <Text fw={600} flex={1} aria-live={busy ? "off" : "polite"}>
            {titleOf(summary)}
          </Text>
          {busy && (
            <IconButton
              label={paused ? t.resume : t.pause}
              icon={paused ? Play : Pause}
              onClick={paused ? resume : pause}
            />
          )}
          <IconButton
            label={open ? t.hideFiles : t.showFiles}
            icon={open ? ChevronDown : ChevronUp}
            onClick={() => setOpen(!open)}
          />
          {busy ? (
            <Button size="compact-sm" variant="default" ml={4} onClick={cancelAll}>
              {t.cancelAll}
            </Button>
          ) : (
            <IconButton label={common.close} icon={X} onClick={close} />
          )}
        </Group>
        {busy && (
          <Progress
            value={total && (100 * (total - left)) / total}
            color={paused ? "gray" : undefined}
            size={6}
            aria-label={t.progress}
          />
        )}
        <Group gap="xs" justify="space-between" wrap="nowrap">
          <Text size="xs" c="dimmed">
            {detailsOf(summary)}
          </Text>
          {count("failed") > 1 && failures.some(mayRetry) && (
            <Button size="compact-xs" variant="default" flex="none" onClick={() => retry(queue.uploads)}>
              {t.retryAll}
            </Button>
          )}
        </Group>
        {queue.uploads.some(({ fromFolderDialog }) => fromFolderDialog) && (
          <Text size="xs" c="dimmed">
            {t.withoutEmptyFolders}
          </Text>
        )}
        {[...keysByBucket(["exists", "waiting", "running", "done"])].map(([bucket, keys]) => (
          <LinkedNames key={bucket} bucket={bucket} isWritten={(key) => keys.has(key)} />
        ))}
        {count("exists") > 0 && <Question existing={count("exists")} busy={busy} />}
      </Stack>
      {open && rows.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the list
        <ul tabIndex={0} aria-label={t.files}>
          {rows.map((upload) => (
            <TrayRow
              key={upload.id}
              upload={upload}
              explained={upload === explained}
              explain={() => setFailure(upload.id)}
            />
          ))}
          {all > rows.length && (
            <Text component="li" size="xs" c="dimmed">
              {t.more(all - rows.length)}
            </Text>
          )}
        </ul>
      )}
    </Paper>
  );
}

function Question({ existing, busy }: { existing: number; busy: boolean }) {
  return (
    <Alert color="yellow" icon={<TriangleAlert />} title={t.exist(existing)} p="sm">
      {[...keysByBucket(["exists"]).keys()].map((bucket) => (
        <Finality key={bucket} bucket={bucket} otherwise={t.replacingLoses} />
      ))}
      {busy && <Text>{t.appliesToRest}</Text>}
      <Group gap="xs" mt="xs">
        <Button size="xs" color="red" onClick={() => decide("replace")}>
          {t.replace}
        </Button>
        <Button size="xs" variant="default" onClick={() => decide("skip")}>
          {t.skip}
        </Button>
      </Group>
    </Alert>
  );
}
