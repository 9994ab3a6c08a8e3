package io.coffer.gateway.feature.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.recovery.DifferencesPage;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.KeyDifference.Kind;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.recovery.RecoveryException.Reason;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the order of a rollback or an undeletion, chooses its guards, and previews its changes. The scope of an order is the order without its author
 * and its guards. Used by one request; blocks.
 */
public final class RollbackPlanner {
    private static final int PAGES_PER_PLAN = 20;
    private static final int EXAMPLES_PER_KIND = 3;

    private final RollbackDependencies dependencies;
    private final Rollbacks rollbacks;
    private final BucketPast past;
    private final RollbackRights rights;
    private final SuspectSettings suspects;

    /**
     * The changes on some pages of a plan.
     *
     * @param examples the first changes of each kind
     * @param changedSettings the settings of the bucket that a thief may have changed
     * @param last the page after which the plan continues
     */
    public record Preview(
            Map<Kind, Long> counts,
            long restoredBytes,
            List<KeyDifference> examples,
            List<String> changedSettings,
            String warning,
            DifferencesPage last) {
        public long count(Kind kind) {
            return counts.getOrDefault(kind, 0L);
        }
    }

    public RollbackPlanner(RollbackDependencies dependencies, Requester requester, BucketPast past)
            throws RequestException {
        this.dependencies = dependencies;
        this.rollbacks = dependencies.rollbacks();
        this.past = past;
        this.rights = new RollbackRights(dependencies, requester, past.bucket());
        this.suspects = new SuspectSettings(dependencies.windows(), dependencies.delivery(), dependencies.resources());
    }

    /** The scope that brings a bucket back as it was at its deletion. */
    public static RollbackOrder undeletion(BucketPast past) throws RecoveryException {
        if (!past.isDeleted()) {
            throw new RecoveryException(
                    Reason.BUCKET_NOT_DELETED,
                    "the bucket exists; 'coffer admin bucket rollback' brings its objects back");
        }
        long moment = Math.min(past.history().openUntilMicros(), past.history().clockMicros());
        return new RollbackOrder(moment, "", false, 0, "", "", false, true, false, false);
    }

    /** Refuses an order that the requester may not give, or that the window cannot serve. */
    public void check(RollbackOrder order) throws RecoveryException, RequestException {
        Bucket bucket = past.bucket();
        rights.require(order);
        if (!past.state().hasViewAt(order.momentMicros())) {
            past.require(order.momentMicros());
        }
        if (order.isInPlace() && bucket.isLive() && !past.hasWindow()) {
            throw new RecoveryException(
                    Reason.NO_RECOVERY_WINDOW,
                    "the recovery window has ended, so this rollback could not be undone: set a window first, or roll back into a new bucket");
        }
        if (!order.isInPlace() && exists(bucket, order.intoName())) {
            throw RecoveryException.taken(order.intoName());
        }
        if (order.isInPlace() && !bucket.isLive() && exists(bucket, bucket.resourceName())) {
            throw RollbackOrders.displaced(bucket);
        }
    }

    private boolean exists(Bucket beside, String name) throws RequestException {
        return dependencies
                .buckets()
                .find(new BucketName(beside.tenant(), name))
                .filter(found -> found.state() != Bucket.State.CREATING)
                .isPresent();
    }

    /** The ids of the lifecycle rules that a rollback in place disables, because a thief may have added them. */
    public List<String> rulesToDisable(RollbackOrder scope)
            throws RecoveryException, RefusedException, RequestException {
        // The permission to undelete does not include that to change rules. The plan still names their change.
        boolean distrustsRules =
                (!past.isDeleted() || rights.mayDisableRules()) && suspects.includeRules(past, scope.momentMicros());
        List<String> rules = distrustsRules ? rollbacks.threats(past.bucket(), scope) : List.of();
        if (!rules.isEmpty()) {
            rights.requireDisablingRules();
        }
        return rules;
    }

    /** Whether a deleted bucket must return with its public access blocked. */
    public boolean blocksPublicAccess(RollbackOrder scope) throws RequestException {
        return suspects.mayPublish(past, scope.momentMicros());
    }

    /** The stored form of the identity with whose rights the rollback runs; empty for a full operator. */
    public String author() throws RequestException {
        return rights.author();
    }

    /** Refuses a key or prefix that matches nothing, because it is probably misspelt. */
    public void requireMatch(RollbackOrder order) throws RecoveryException, RefusedException, RequestException {
        if (!order.prefix().isEmpty() && !rollbacks.matchesAnyKey(past.bucket(), order)) {
            throw order.intoName().isEmpty()
                    ? unmatched(order.oneKey())
                    : new RecoveryException(
                            Reason.NO_SUCH_KEY,
                            "no key matched at that moment, so there is nothing to copy: check the spelling and the moment");
        }
    }

    private static RecoveryException unmatched(boolean oneKey) {
        return new RecoveryException(
                Reason.NO_SUCH_KEY,
                oneKey
                        ? "the bucket has no such key, and had none at that moment: check its spelling, or give a folder as a prefix"
                        : "no key begins with this prefix, and none did at that moment: check its spelling, and leave out the bucket's name and a leading slash");
    }

    /** Whether the requester may learn the keys that an order changes. */
    public boolean seesKeys(RollbackOrder order) throws RequestException {
        return rights.seesKeys(order.prefix());
    }

    /** Counts the changes on a bounded number of the pages that follow a page. */
    public Preview preview(RollbackOrder order, DifferencesPage after, boolean withExamples)
            throws RefusedException, RequestException {
        Map<Kind, Long> counts = new EnumMap<>(Kind.class);
        List<KeyDifference> examples = new ArrayList<>();
        long bytes = 0;
        DifferencesPage page = after;
        int pages = 0;
        do {
            page = rollbacks.changes(past.bucket(), order, page.nextKey(), page.below());
            for (KeyDifference one : page.differences()) {
                bytes += one.restoredBytes();
                if (counts.merge(one.kind(), 1L, Long::sum) <= EXAMPLES_PER_KIND && withExamples) {
                    examples.add(one);
                }
            }
        } while (!page.nextKey().isEmpty() && ++pages < PAGES_PER_PLAN);
        return new Preview(
                counts,
                bytes,
                examples,
                SuspectSettings.changed(past, order.momentMicros()),
                warning(order, counts.isEmpty() && page.nextKey().isEmpty()),
                page);
    }

    private String warning(RollbackOrder order, boolean changesNothing) throws RequestException {
        boolean wasEmptied =
                order.undeletes() && changesNothing && past.history().keptVersions() > 0;
        return Stream.of(
                        past.warning(),
                        order.isInPlace() ? past.rollbackWarning(order.momentMicros()) : "",
                        wasEmptied
                                ? "The bucket was emptied before its deletion. Its window keeps the objects: find the moment with 'coffer admin bucket timeline', and roll back to it."
                                : "",
                        order.isInPlace() && suspects.isNewlyPublic(past, order.momentMicros())
                                ? "The bucket is public, and its access settings were changed after the moment. Everybody can read the restored objects unless you block its public access first."
                                : "")
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
