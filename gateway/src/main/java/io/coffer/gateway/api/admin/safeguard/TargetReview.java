package io.coffer.gateway.api.admin.safeguard;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.safeguard.HardeningCheck.Item;
import io.coffer.gateway.api.admin.setup.KnownTargets;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The checks of the backup targets among the first page of buckets. */
final class TargetReview {
    private TargetReview() {}

    static List<HardeningCheck> of(KnownTargets targets) throws RefusedException, RequestException {
        BucketsReply page = targets.parts().buckets().list(null, "", "", "", Query.MAX_PAGE);
        List<TargetFitness.State> states = targets.survey().examine(page.buckets());
        String gap = page.truncated() ? "Only the first " + page.buckets().size() + " buckets were checked." : "";
        return List.of(fitness(states, gap), bounds(targets, states, gap));
    }

    private static HardeningCheck fitness(List<TargetFitness.State> states, String gap) {
        return new Item(
                        "backup-targets",
                        "Backup targets that are fit",
                        "Follow the remedies in 'coffer admin health'.")
                .judge(
                        names(states, state -> !state.faults().isEmpty()).toList(),
                        "These backup targets may lose or refuse backups, or get none.",
                        gap,
                        "No backup target has a fault.");
    }

    private static HardeningCheck bounds(KnownTargets targets, List<TargetFitness.State> states, String gap)
            throws RefusedException, RequestException {
        Item item = new Item(
                "target-bounds",
                "Bounds on the space that a backup key can bind",
                "Run 'coffer admin harden --bound-targets'.");
        var keys = targets.parts().identities().keys().list(null, null, "", AdminRequest.MAX_LIMIT);
        List<String> unbounded = Stream.concat(
                        names(
                                states,
                                state -> state.quota() == 0 || state.target().longestLockMillis() == 0),
                        targets.unknownAmong(keys.items()).keySet().stream().map(Bucket::qualifiedName))
                .toList();
        if (unbounded.isEmpty() && !targets.areBounded()) {
            return item.missing("New backup targets get neither a quota nor a longest lock.", List.of());
        }
        return item.judge(
                unbounded,
                "These buckets have a backup key, but lack a quota or a longest lock.",
                gap.isEmpty() && !keys.next().isEmpty() ? HardeningRoutes.MORE_KEYS : gap,
                "Every backup target has a quota and a longest lock. Other buckets were not checked.");
    }

    private static Stream<String> names(List<TargetFitness.State> states, Predicate<TargetFitness.State> which) {
        return states.stream().filter(which).map(state -> state.bucket().qualifiedName());
    }
}
