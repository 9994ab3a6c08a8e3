package io.coffer.gateway.api.admin.safeguard;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.safeguard.HardeningCheck.Item;
import io.coffer.gateway.api.admin.setup.KnownTargets;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import java.util.ArrayList;
import java.util.List;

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
                        states.stream()
                                .filter(state -> !state.faults().isEmpty())
                                .map(state -> state.bucket().qualifiedName())
                                .toList(),
                        "These backup targets may lose or refuse backups, or get none.",
                        gap,
                        "No backup target has a fault.");
    }

    private static HardeningCheck bounds(KnownTargets targets, List<TargetFitness.State> states, String gap)
            throws RefusedException, RequestException {
        Item item = new Item(
                "target-bounds",
                "Bounds on the space that a backup key can bind",
                "Run 'coffer admin harden --bound-targets'. Lower a quota that is too large with 'coffer admin quota set'.");
        var keys = targets.parts().identities().keys().list(null, null, "", AdminRequest.MAX_LIMIT);
        List<String> unbounded = new ArrayList<>();
        for (TargetFitness.State state : states) {
            if (state.quota() == 0
                    || state.target().longestLockMillis() == 0
                    || targets.survey().fitness().canFillStore(state.bucket())) {
                unbounded.add(state.bucket().qualifiedName());
            }
        }
        targets.unknownAmong(keys.items()).keySet().forEach(bucket -> unbounded.add(bucket.qualifiedName()));
        if (unbounded.isEmpty() && !targets.areBounded()) {
            return item.missing("New backup targets get neither a quota nor a longest lock.", List.of());
        }
        return item.judge(
                unbounded,
                "These buckets have a backup key, but lack a quota or a longest lock, or their quota exceeds the free space.",
                gap.isEmpty() && !keys.next().isEmpty() ? HardeningRoutes.MORE_KEYS : gap,
                "Every backup target has a quota and a longest lock. Other buckets were not checked.");
    }
}
