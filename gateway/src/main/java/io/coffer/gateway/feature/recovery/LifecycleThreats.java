package io.coffer.gateway.feature.recovery;

import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.object.BucketService;
import java.util.List;
import java.util.Objects;

/** Finds and disables the lifecycle rules that would delete the keys of a rollback again. Thread-safe; blocks. */
public final class LifecycleThreats {
    private final BucketService buckets;

    public LifecycleThreats(BucketService buckets) {
        this.buckets = buckets;
    }

    /** Returns the ids of the rules. */
    public List<String> find(Bucket bucket, String prefix, boolean oneKey) throws RefusedException, RequestException {
        BucketDocumentReply stored = buckets.stored(bucket, DocumentKind.LIFECYCLE);
        return stored == null
                ? List.of()
                : LifecycleCodec.decode(stored.content()).rules().stream()
                        .filter(rule -> deletes(rule, prefix, oneKey))
                        .map(LifecycleRule::id)
                        .toList();
    }

    void disable(Bucket bucket, RollbackOrder order) throws RequestException {
        buckets.change(bucket, DocumentKind.LIFECYCLE, stored -> {
            if (stored == null) {
                return null;
            }
            LifecycleRules before = LifecycleCodec.decode(stored);
            List<LifecycleRule> rules = before.rules().stream()
                    .map(rule -> deletes(rule, order.prefix(), order.oneKey()) ? rule.disabled() : rule)
                    .toList();
            return LifecycleCodec.encode(new LifecycleRules(rules, before.minimumVaries()));
        });
    }

    private static boolean deletes(LifecycleRule rule, String prefix, boolean oneKey) {
        String covered = Objects.requireNonNullElse(rule.filter().prefix(), "");
        return rule.enabled()
                && (rule.expiration() != null || rule.noncurrent() != null)
                && (prefix.startsWith(covered) || (!oneKey && covered.startsWith(prefix)));
    }
}
