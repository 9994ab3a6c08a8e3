package io.coffer.gateway.api.admin.monitoring;

import io.coffer.gateway.api.admin.language.Language;
import io.coffer.gateway.api.admin.route.Choices;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.gateway.feature.health.Cause;
import java.util.List;
import java.util.Objects;

/** A fault with its consequences, or a notice, in the admin API. */
public record ListedCause(
        @Meaning("It stays the same while the cause lasts.") String id,
        @Choices(AlarmKind.class) String kind,

        @Meaning("That of the worst consequence; NOTICE if nobody needs to act now.")
        AlarmKind.Severity severity,

        @Meaning("The affected part, such as a host, or a disk as HOST:PATH.")
        String subject,

        @Meaning("When a gateway first saw it; empty for a lasting state.")
        String since,

        @Meaning("Says what is wrong.") String problem,

        @Meaning("Says which requests still work, and the effect of the next failure; empty if neither is affected.")
        String impact,

        @Meaning("Says what to do.") String remedy,

        @Meaning("A node that it concerns; empty if there is none.")
        String nodeId,

        @Meaning("Empty unless it concerns one disk.") String diskId,
        @Meaning("The alarms that follow from it.") List<ListedAlarm> consequences) {
    public static List<ListedCause> of(List<Cause> causes, Language language) {
        return causes.stream()
                .map(cause -> new ListedCause(
                        cause.id(),
                        cause.kind().name(),
                        cause.severity(),
                        language.subject(cause.subject()),
                        Times.textOrNever(cause.sinceMillis()),
                        language.sentences(cause.problem()),
                        language.sentences(cause.impact()),
                        language.sentences(cause.remedy()),
                        Objects.toString(cause.node(), ""),
                        Objects.toString(cause.disk(), ""),
                        cause.consequences().stream()
                                .map(alarm -> ListedAlarm.of(alarm, cause.id(), language))
                                .toList()))
                .toList();
    }
}
