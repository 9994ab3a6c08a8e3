package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import java.util.Comparator;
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

    Alarm at(Node affected) {
        return new Alarm(kind, subject, problem, remedy, affected.id(), null);
    }

    Alarm at(Disk affected) {
        return new Alarm(kind, subject, problem, remedy, affected.node(), affected.id());
    }
}
