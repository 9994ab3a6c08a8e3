import { Button, Progress, SimpleGrid, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Archive, CalendarClock } from "lucide-react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { nullIf } from "../api/queries";
import { bytes, sentence } from "../language/format";
import { useSession } from "../session/useSession";
import { AsCommand } from "../ui/Command";
import { Empty } from "../ui/Empty";
import { Loaded } from "../ui/Loaded";
import { act } from "../ui/notices";
import { Page, Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { Facts, State, Time } from "../ui/values";
import { Warning } from "../ui/Warning";
import { DiskBackup } from "./DiskBackup";
import { BackUp, EditSchedule, EndSchedule } from "./dialogs";
import { StoredBackups } from "./StoredBackups";
import { t } from "./texts";

const REFRESH_MILLIS = 15_000;

export default function Backups() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const last = useQuery({
    queryKey: ["backup"],
    queryFn: () => answer(admin.GET("/v1/backup")).catch(nullIf("NoSuchBackup")),
    refetchInterval: ({ state }) => (state.data?.state === "RUNNING" ? 1000 : REFRESH_MILLIS),
  });
  const schedule = useQuery({
    queryKey: ["backup", "schedule"],
    queryFn: () => answer(admin.GET("/v1/backup/schedule")).catch(nullIf("NoSuchSchedule")),
    refetchInterval: REFRESH_MILLIS,
  });
  const status = useAdmin("get", "/v1/status", {}, { refetchInterval: REFRESH_MILLIS }).data;
  const current = schedule.data ?? undefined;
  // The form has shown why it refused an attempt, which says nothing about the backups.
  const attempt = last.data?.refused ? undefined : last.data;
  const location = current?.location ?? attempt?.location ?? "";
  const initial = { location, node: current?.node ?? "", encrypted: current?.encrypted ?? true };
  const backUp = (start = {}) => open((close) => <BackUp initial={start} onClose={close} />);
  const edit = () => open((close) => <EditSchedule initial={initial} schedule={current} onClose={close} />);
  useRequestedAction("schedule", () => may("PutBackupSchedule") && edit(), !schedule.isPending && !last.isPending);
  const onDisks = Boolean(status?.diskBackup?.completeUntil);
  const running = last.data?.state === "RUNNING";
  const actions = may("CreateBackup") && schedule.data !== undefined && (
    <>
      {current && (
        <Button variant="default" disabled={running} onClick={() => backUp()}>
          {t.backUpElsewhere}
        </Button>
      )}
      <Button
        leftSection={<Archive />}
        disabled={running}
        onClick={() => (current ? act(() => admin.POST("/v1/backup/schedule/run")) : backUp(initial))}
      >
        {t.backUpNow}
      </Button>
    </>
  );
  const scheduleActions = current && may("PutBackupSchedule") && (
    <>
      <Button size="xs" variant="default" onClick={edit}>
        {common.edit}
      </Button>
      <Button size="xs" variant="default" onClick={() => open((close) => <EndSchedule onClose={close} />)}>
        {t.endSchedule}
      </Button>
    </>
  );
  return (
    <Page title={t.backups} description={t.backupsText} actions={actions}>
      {status?.backupOverdue && <Warning title={t.overdue}>{sentence(status.backupProblem)}</Warning>}
      {status?.diskBackup && <DiskBackup backup={status.diskBackup} />}
      <SimpleGrid cols={{ base: 1, md: 2 }}>
        <Section title={t.lastBackup}>
          <Loaded query={last} height={180}>
            {() =>
              attempt ? (
                <LastBackup backup={attempt} lastGood={status?.lastBackup} />
              ) : status?.lastBackup ? (
                <Facts facts={[[t.lastGood, <Time key="good" at={status.lastBackup} />]]} />
              ) : (
                <Empty icon={Archive} title={t.noBackup} text={onDisks ? t.noOutsideBackupText : t.noBackupText} />
              )
            }
          </Loaded>
        </Section>
        <Section title={t.schedule} actions={scheduleActions}>
          <Loaded query={schedule} height={180}>
            {(found) =>
              found ? (
                <Schedule schedule={found} />
              ) : (
                <Empty icon={CalendarClock} title={t.noSchedule} text={t.noScheduleText}>
                  {may("PutBackupSchedule") && (
                    <Button variant="default" onClick={edit}>
                      {t.scheduleBackups}
                    </Button>
                  )}
                </Empty>
              )
            }
          </Loaded>
        </Section>
      </SimpleGrid>
      {(current || (last.data && status?.lastBackup)) && <StoredBackups schedule={current} />}
      {dialog}
    </Page>
  );
}

function BackupState({ state }: { state: string }) {
  if (state === "RUNNING") return <State tone="neutral">{t.running}</State>;
  return state === "DONE" ? <State tone="good">{t.complete}</State> : <State tone="bad">{t.failed}</State>;
}

function LastBackup({ backup, lastGood }: { backup: Schema["ListedBackup"]; lastGood?: string }) {
  const { state } = backup;
  return (
    <>
      <Facts
        facts={[
          [t.state, <BackupState key="state" state={state} />],
          [t.begun, <Time key="begun" at={backup.begun} />],
          [t.target, backup.location],
          backup.node !== "" && [t.writer, backup.node],
          state === "DONE" && [t.size, t.sizeWithNew(bytes(backup.totalBytes), bytes(backup.newBytes))],
          backup.id !== "" && [t.id, backup.id],
          state === "FAILED" && [t.lastGood, <Time key="good" at={lastGood} />],
        ]}
      />
      {state === "RUNNING" && (
        <Progress value={(100 * backup.bytes) / Math.max(backup.totalBytes, 1)} aria-label={t.running} />
      )}
      {backup.problem && (
        <Text size="sm" fw={500} className="wraps">
          {sentence(backup.problem)}
        </Text>
      )}
    </>
  );
}

function Schedule({ schedule }: { schedule: Schema["ListedSchedule"] }) {
  return (
    <>
      <Facts
        facts={[
          [t.interval, schedule.every],
          [t.next, <Time key="next" at={schedule.next} />],
          [t.target, schedule.location],
          schedule.node !== "" && [t.writer, schedule.node],
          [t.encryption, schedule.encrypted ? t.withPassphrase : t.unencrypted],
          schedule.last > 0 && [t.keepLast, t.lastBackups(schedule.last)],
          schedule.days > 0 && [t.keepDays, t.days(schedule.days)],
        ]}
      />
      <AsCommand command={["coffer admin backup schedule", "coffer admin backup now"]} />
    </>
  );
}
