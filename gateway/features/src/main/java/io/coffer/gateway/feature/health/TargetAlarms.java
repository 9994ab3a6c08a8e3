package io.coffer.gateway.feature.health;

import static io.coffer.common.text.Plural.count;

import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.feature.health.fitness.TargetFault;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import io.coffer.gateway.feature.health.window.FairOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The alarms about backup targets. Each fault has its own, so that a known one hides no new one. */
final class TargetAlarms {
    /** Customers can cause these alarms. */
    private static final int MAX_NAMED = 20;

    private static final int MAX_PROBLEM = 400;

    private TargetAlarms() {}

    static List<Alarm> of(List<TargetFitness.State> unfit) {
        List<TargetFitness.State> gravestFirst = FairOrder.of(
                unfit.stream()
                        .sorted(Comparator.comparing(
                                state -> state.faults().getFirst().kind()))
                        .toList(),
                TargetFitness.State::customer);
        List<Alarm> alarms = new ArrayList<>();
        for (TargetFitness.State state : gravestFirst.subList(0, Math.min(MAX_NAMED, unfit.size()))) {
            for (TargetFault fault : state.faults()) {
                alarms.add(AlarmKind.BACKUP_TARGET_UNFIT.of(
                        "bucket %s (%s)"
                                .formatted(
                                        state.bucket().qualifiedName(),
                                        fault.kind().name().toLowerCase(Locale.ROOT)),
                        Redaction.forLog(fault.problem(), MAX_PROBLEM),
                        fault.remedy(state.bucket())));
            }
        }
        if (unfit.size() > MAX_NAMED) {
            alarms.add(AlarmKind.BACKUP_TARGET_UNFIT.of(
                    count(unfit.size() - MAX_NAMED, "more bucket"),
                    "Too many buckets have this alarm to name them all.",
                    "See them with 'coffer admin harden --check'."));
        }
        return alarms;
    }
}
