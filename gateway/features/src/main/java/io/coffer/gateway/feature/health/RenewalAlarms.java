package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.Host;
import io.coffer.common.renewal.Renewal;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.feature.renewal.RenewalProgress;
import java.util.List;
import java.util.Optional;

/** The alarm about a renewal that does not advance. */
final class RenewalAlarms {
    private static final int MAX_PROBLEM = 500;

    private RenewalAlarms() {}

    static List<Alarm> of(Optional<RenewalProgress> last, long nowMillis) {
        return last.filter(progress -> progress.isStuck(nowMillis)).map(RenewalAlarms::stuck).stream()
                .toList();
    }

    private static Alarm stuck(RenewalProgress progress) {
        Renewal renewal = progress.renewal();
        String problem = "The renewal has been at step %d of %d since %s."
                .formatted(progress.stepNumber(), progress.steps(), Wording.time(renewal.stepMillis()));
        if (!renewal.problem().isEmpty()) {
            problem += " " + Wording.sentence("the reason is: " + Redaction.forLog(renewal.problem(), MAX_PROBLEM));
        }
        if (progress.isDriverDown()) {
            problem += " The node %s leads it, and is down."
                    .formatted(progress.map().label(renewal.driver()));
        } else if (!progress.awaited().isEmpty()) {
            problem += " It waits for these hosts: %s."
                    .formatted(String.join(
                            ", ", progress.awaited().stream().map(Host::name).toList()));
        }
        return AlarmKind.RENEWAL_STUCK.of(
                "renewal of the secrets",
                problem,
                "See its state with 'coffer admin secrets status'. Remove the cause, or begin again with 'coffer admin secrets renew'.");
    }
}
