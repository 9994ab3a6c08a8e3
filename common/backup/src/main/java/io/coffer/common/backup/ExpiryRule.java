package io.coffer.common.backup;

import io.coffer.common.metadata.clock.TrustedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The retention of backups: the last few stay, and those that are younger than some days. The newest good one always stays.
 *
 * @param last the number of backups to keep; 0 if only their age counts
 * @param days the age up to which backups are kept; 0 if only their number counts
 * @param every the interval of the schedule, or zero. With it, extra backups do not make scheduled ones expire early
 */
public record ExpiryRule(int last, int days, Duration every) {
    public ExpiryRule(int last, int days) {
        this(last, days, Duration.ZERO);
    }

    public ExpiryRule {
        if (last < 0 || days < 0 || last + days == 0) {
            throw new IllegalArgumentException("a rule keeps some backups or some days");
        }
    }

    /**
     * The rule for a host whose clock no store confirms, and may therefore have jumped. The time since the newest backup does not count
     * towards the days. Nor does a long gap between two backups, until further backups have followed it for a {@link TrustedTime#TRIAL}.
     */
    ExpiryRule doubting(List<BackupSummary> newestFirst, Instant now) {
        long doubted = 0;
        Instant newest = null;
        Instant later = now;
        for (BackupSummary backup : newestFirst) {
            if (backup.time().isAfter(now)) {
                continue;
            }
            Duration gap = Duration.between(backup.time(), later);
            if (newest == null || gap.compareTo(TrustedTime.LARGE_JUMP) > 0) {
                doubted += gap.toDays();
            }
            later = backup.time();
            newest = newest == null ? later : newest;
            if (Duration.between(later, newest).compareTo(TrustedTime.TRIAL) >= 0) {
                break;
            }
        }
        return days == 0 ? this : new ExpiryRule(last, (int) Math.min(Integer.MAX_VALUE, days + doubted), every);
    }

    /**
     * Returns the ids of the expired backups. A damaged backup does not count among those that are kept. Nor does one that is dated in the
     * future, because a wrong clock may have made it long before the others.
     *
     * @param newestFirst all backups
     * @param good ids of those that can be restored
     */
    List<String> expired(List<BackupSummary> newestFirst, Set<String> good, Instant now) {
        Duration ofLast = every.multipliedBy(last).minus(every.dividedBy(2));
        Instant oldest = now.minus(Collections.max(List.of(Duration.ofDays(days), ofLast)));
        List<String> expired = new ArrayList<>();
        int kept = 0;
        for (BackupSummary backup : newestFirst) {
            if (kept >= Math.max(1, last) && !backup.time().isAfter(oldest)) {
                expired.add(backup.id());
            } else if (good.contains(backup.id()) && !backup.time().isAfter(now)) {
                kept++;
            }
        }
        return expired;
    }
}
