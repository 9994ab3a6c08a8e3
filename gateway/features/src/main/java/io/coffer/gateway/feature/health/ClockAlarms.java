package io.coffer.gateway.feature.health;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The alarms about a time of day that contradicts the metadata.
 *
 * @param reachedMillis the latest time that the metadata have seen
 * @param unconfirmed the time by which the clock is ahead of the {@link TrustedTime} after a large jump; otherwise zero
 */
public record ClockAlarms(long reachedMillis, Duration unconfirmed) {
    /** Clients can still sign with a smaller error, and it ends before anybody could act. */
    private static final Duration BEHIND = Duration.ofMinutes(15);

    static ClockAlarms survey(MetadataService metadata, long nowMillis) throws RefusedException, RequestException {
        WindowsReply clocks = metadata.query(WindowQuery.ListWindows.CLOCKS);
        long lead = Math.min(nowMillis, clocks.clockMillis()) - TrustedTime.limit(clocks);
        return new ClockAlarms(metadata.idClock().millis(), Duration.ofMillis(clocks.hasJumped() ? lead : 0));
    }

    List<Alarm> at(long nowMillis) {
        List<Alarm> alarms = new ArrayList<>();
        if (unconfirmed.compareTo(TrustedTime.LARGE_JUMP) > 0) {
            alarms.add(AlarmKind.CLOCK_JUMPED.of(
                    "clock",
                    "The clock shows %s, which is %s later than the store has measured. Either the clock is wrong, or the store was switched off for that long."
                            .formatted(Wording.time(nowMillis), count(unconfirmed.toDays(), "day")),
                    "If the time is wrong, correct the clocks of the hosts. If it is right, objects and backups expire by it once the store has run with it for %s."
                            .formatted(count(TrustedTime.TRIAL.toDays(), "day"))));
        }
        if (reachedMillis - nowMillis > BEHIND.toMillis()) {
            alarms.add(
                    AlarmKind.CLOCK_BEHIND.of(
                            "clock",
                            "The clock shows %s, but the store has already seen %s."
                                    .formatted(Wording.time(nowMillis), Wording.time(reachedMillis)),
                            "If the time is wrong, correct the clocks of the hosts. If they were ahead before, take the moments of views and rollbacks from the timeline, and check that replication is current."));
        }
        return alarms;
    }
}
