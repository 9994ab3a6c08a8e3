package io.coffer.gateway.api.admin.monitoring;

import io.coffer.gateway.api.admin.language.Language;
import io.coffer.gateway.api.admin.route.Choices;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.gateway.feature.health.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** An alarm in the admin API. */
public record ListedAlarm(
        @Choices(AlarmKind.class) String kind,
        AlarmKind.Severity severity,

        @Meaning("The affected part, such as a disk with its host.")
        String subject,

        @Meaning("A sentence that says what is wrong.") String problem,
        @Meaning("A sentence that says what to do.") String remedy,

        @Meaning("Empty unless it concerns one node or disk.")
        String nodeId,

        @Meaning("Empty unless it concerns one disk.") String diskId,

        @Meaning("The id of the first cause or notice that has it.")
        String cause) {
    public static List<ListedAlarm> of(Verdict verdict, Language language) {
        Map<Alarm, String> causes = new HashMap<>();
        verdict.all().forEach(cause -> cause.alarms().forEach(alarm -> causes.putIfAbsent(alarm, cause.id())));
        return verdict.alarms().stream()
                .map(alarm -> of(alarm, Objects.requireNonNull(causes.get(alarm)), language))
                .toList();
    }

    static ListedAlarm of(Alarm alarm, String cause, Language language) {
        return new ListedAlarm(
                alarm.kind().name(),
                alarm.kind().severity(),
                language.subject(alarm.subject()),
                language.sentences(alarm.problem()),
                language.sentences(alarm.remedy()),
                Objects.toString(alarm.node(), ""),
                Objects.toString(alarm.disk(), ""),
                cause);
    }
}
