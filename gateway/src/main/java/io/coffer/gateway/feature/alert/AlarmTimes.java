package io.coffer.gateway.feature.alert;

import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.ClusterHealth;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Follows how long this gateway has seen each alarm, and how long it has not. Used by the job's thread. */
final class AlarmTimes {
    /** An alarm has ended after this time without it, so that one which comes and goes is announced only once. */
    private static final long END_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Duration criticalAfter;
    private final Duration warningAfter;
    private final Map<String, Long> lastSeen = new HashMap<>();
    private Map<String, Notice> active = Map.of();
    private long completeSince = Long.MAX_VALUE;
    private long now;

    AlarmTimes(Duration criticalAfter, Duration warningAfter) {
        this.criticalAfter = criticalAfter;
        this.warningAfter = warningAfter;
    }

    void observe(ClusterHealth.Latest latest, long nowMillis) {
        now = nowMillis;
        Map<String, Notice> found = new LinkedHashMap<>();
        for (Alarm alarm : latest.alarms()) {
            Notice notice = Notice.of(alarm, now);
            Notice earlier = active.get(notice.id());
            found.putIfAbsent(notice.id(), earlier == null ? notice : notice.since(earlier.sinceMillis()));
            lastSeen.put(notice.id(), now);
        }
        if (latest.complete()) {
            completeSince = Math.min(completeSince, now);
        } else {
            // The other alarms are unknown, so they neither end nor start their delay again.
            active.forEach(found::putIfAbsent);
            completeSince = Long.MAX_VALUE;
        }
        active = found;
        lastSeen.values().removeIf(seen -> now - seen >= END_MILLIS);
    }

    /** The alarms of the last observation that have lasted long enough, the most urgent first. */
    List<Notice> due() {
        return active.values().stream()
                .filter(notice -> lastSeen.getOrDefault(notice.id(), 0L) == now)
                .filter(notice ->
                        now - notice.sinceMillis() >= (notice.isCritical() ? criticalAfter : warningAfter).toMillis())
                .toList();
    }

    boolean hasEnded(Notice notice) {
        return !lastSeen.containsKey(notice.id()) && now - END_MILLIS >= completeSince;
    }
}
