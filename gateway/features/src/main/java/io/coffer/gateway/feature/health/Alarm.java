package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.gateway.core.audit.Redaction;
import java.util.Comparator;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A condition that needs an operator's attention.
 *
 * @param subject the affected part, such as a disk with its host
 * @param problem a sentence that says what is wrong
 * @param remedy a sentence that says what to do
 */
public record Alarm(
        AlarmKind kind,
        String subject,
        String problem,
        String remedy,
        @Nullable NodeId node,
        @Nullable DiskId disk) {
    static final Comparator<Alarm> MOST_URGENT_FIRST = Comparator.comparing((Alarm alarm) -> alarm.kind.severity())
            .thenComparing(Alarm::kind)
            .thenComparing(Alarm::subject);

    private static final int MAX_SUBJECT = 200;

    /** A subject such as "3 of 40 volumes" changes while its alarm lasts. */
    private static final Pattern COUNT = Pattern.compile("\\d+ .*");

    /** So do the subjects of these kinds, which name the fullest disk or a set of groups. */
    private static final Set<AlarmKind> ONE_AT_A_TIME =
            Set.of(AlarmKind.METADATA_UNREACHABLE, AlarmKind.METADATA_DEGRADED, AlarmKind.DISK_NEARLY_FULL);

    /** One line that stays the same while the alarm lasts, even if its subject changes. */
    public String id() {
        boolean single = (ONE_AT_A_TIME.contains(kind) && !isOfClass())
                || (node == null && COUNT.matcher(subject).matches());
        return single ? kind.name() : id(kind, subject);
    }

    /** Whether its subject is a disk class. */
    boolean isOfClass() {
        return subject.startsWith(ClassUse.SUBJECT);
    }

    static String id(AlarmKind kind, String subject) {
        return kind + " " + Redaction.forLog(subject, MAX_SUBJECT);
    }

    /** An alarm about an act after its acknowledgement. It keeps its facts, because a thief with an operator's key can acknowledge too. */
    Alarm acknowledged(long endMillis, String inquiry) {
        return new Alarm(
                kind,
                subject,
                "This alarm is acknowledged, and ends by itself at " + Wording.time(endMillis) + ". " + problem,
                "If one of your operators has acknowledged it, you need not do anything. Otherwise an operator's key or password may be stolen. "
                        + inquiry,
                node,
                disk);
    }

    Alarm at(Node affected) {
        return new Alarm(kind, subject, problem, remedy, affected.id(), null);
    }

    Alarm at(Disk affected) {
        return new Alarm(kind, subject, problem, remedy, affected.node(), affected.id());
    }
}
