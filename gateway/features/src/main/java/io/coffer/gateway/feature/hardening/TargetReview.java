package io.coffer.gateway.feature.hardening;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.key.KeyReview;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.hardening.Check.Item;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import java.util.ArrayList;
import java.util.List;

/** The checks of the backup targets among the first page of buckets. */
final class TargetReview {
    private TargetReview() {}

    static List<Check> of(KnownTargets targets, Identities identities) throws RefusedException, RequestException {
        BucketsReply page = targets.buckets().list(null, "", "", "", Query.MAX_PAGE);
        List<TargetFitness.State> states = targets.survey().examine(page.buckets());
        String gap = page.truncated() ? "Only the first " + page.buckets().size() + " buckets were checked." : "";
        return List.of(fitness(states, gap), bounds(targets, identities, states, gap));
    }

    private static Check fitness(List<TargetFitness.State> states, String gap) {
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

    private static Check bounds(
            KnownTargets targets, Identities identities, List<TargetFitness.State> states, String gap)
            throws RefusedException, RequestException {
        Item item = new Item(
                "target-bounds",
                "Bounds on the space that a backup key can bind",
                "Run 'coffer admin harden --bound-targets'. Lower a quota that is too large with 'coffer admin quota set'.");
        var keys = identities.keys().list(null, null, "", KeyReview.PAGE);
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
        if (unbounded.isEmpty() && shareOfAll(targets, states) > 1) {
            return item.missing(
                    "The quotas of these backup targets together exceed the free space, so a thief with their keys could fill the store.",
                    states.stream().map(state -> state.bucket().qualifiedName()).toList());
        }
        return item.judge(
                unbounded,
                "These buckets have a backup key, but lack a quota or a longest lock, or their quota exceeds the free space.",
                gap.isEmpty() && !keys.next().isEmpty() ? Hardening.MORE_KEYS : gap,
                "Every backup target has a quota and a longest lock. Other buckets were not checked.");
    }

    private static double shareOfAll(KnownTargets targets, List<TargetFitness.State> states) throws RequestException {
        double sum = 0;
        for (TargetFitness.State state : states) {
            sum += targets.survey().fitness().shareOfFreeSpace(state.bucket());
        }
        return sum;
    }
}
