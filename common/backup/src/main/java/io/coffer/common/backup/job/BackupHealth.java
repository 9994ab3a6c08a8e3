package io.coffer.common.backup.job;

import io.coffer.common.unit.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The health of a cluster's backups, as shown to operators.
 *
 * @param lastMillis when the newest whole backup was made; 0 if there is none
 * @param overdue whether that is too long ago. A cluster that has neither a backup nor a schedule is not overdue
 * @param problem a description of the problem in a sentence or two; empty if there is none
 */
public record BackupHealth(long lastMillis, boolean overdue, String problem) {
    public static final BackupHealth NONE = new BackupHealth(0, false, "");

    /** How old a backup may be without a schedule: a daily one, with time to make it. */
    private static final Duration UNSCHEDULED_AGE = Duration.ofHours(26);

    static final String LAST_ATTEMPT = "the last attempt failed: ";

    private static final String STOPPED = "the outside backups have stopped, because the secrets were renewed";

    /** Whether the backups need a new location and passphrase. */
    public boolean isStopped() {
        return problem.equals(STOPPED);
    }

    /** The time since the newest backup became overdue. It is not positive while the backup is recent, or if there is none. */
    public Duration lateness(BackupAgenda agenda, long nowMillis) {
        return lastMillis == 0
                ? Duration.ZERO
                : Duration.ofMillis(nowMillis - lastMillis).minus(allowedAge(agenda));
    }

    private static Duration allowedAge(BackupAgenda agenda) {
        return agenda.schedule()
                .map(schedule -> schedule.every().multipliedBy(2))
                .orElse(UNSCHEDULED_AGE);
    }

    static BackupHealth of(long lastMillis, BackupAgenda agenda, long nowMillis) {
        Duration allowed = allowedAge(agenda);
        boolean overdue = lastMillis == 0 ? agenda.schedule().isPresent() : nowMillis - lastMillis > allowed.toMillis();
        if (agenda.stopped()) {
            return new BackupHealth(lastMillis, overdue, STOPPED);
        }
        List<String> problems = new ArrayList<>();
        if (overdue) {
            problems.add(
                    lastMillis == 0
                            ? "no backup of the metadata has succeeded yet"
                            : "the last backup of the metadata is older than " + Durations.print(allowed));
        }
        agenda.job()
                .filter(last -> overdue || !last.isRefused())
                .map(BackupJob::progress)
                .filter(last -> !last.problem().isEmpty())
                .ifPresent(last ->
                        problems.add((last.state() == BackupJob.State.FAILED ? LAST_ATTEMPT : "") + last.problem()));
        return new BackupHealth(lastMillis, overdue, String.join("; ", problems));
    }
}
