package io.coffer.gateway.feature.alert;

import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An alarm as a destination is told of it. Every text is one line without control characters. The kind is a text, because a later release may
 * have stored it.
 *
 * @param id stays the same while the alarm lasts, even if its subject changes
 * @param problem empty after the alarm has been announced, like the remedy
 */
record Notice(
        String id, String kind, String severity, String subject, String problem, String remedy, long sinceMillis) {
    private static final int MAX_SUBJECT = 200;
    private static final int MAX_SENTENCE = 1000;

    /** A subject such as "3 of 40 volumes" changes while its alarm lasts. */
    private static final Pattern COUNT = Pattern.compile("\\d+ .*");

    /** So do the subjects of these kinds, which name the fullest disk or a set of groups. */
    private static final Set<AlarmKind> ONE_AT_A_TIME =
            Set.of(AlarmKind.METADATA_UNREACHABLE, AlarmKind.METADATA_DEGRADED, AlarmKind.DISK_NEARLY_FULL);

    static Notice of(Alarm alarm, long sinceMillis) {
        String kind = alarm.kind().name();
        String subject = Redaction.forLog(alarm.subject(), MAX_SUBJECT);
        boolean single = ONE_AT_A_TIME.contains(alarm.kind())
                || (alarm.node() == null && COUNT.matcher(subject).matches());
        return new Notice(
                single ? kind : kind + ' ' + subject,
                kind,
                alarm.kind().severity().name(),
                subject,
                Redaction.forLog(alarm.problem(), MAX_SENTENCE),
                Redaction.forLog(alarm.remedy(), MAX_SENTENCE),
                sinceMillis);
    }

    boolean isCritical() {
        return severity.equals(AlarmKind.Severity.CRITICAL.name());
    }

    Notice since(long millis) {
        return new Notice(id, kind, severity, subject, problem, remedy, millis);
    }
}
