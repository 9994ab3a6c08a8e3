package io.coffer.gateway.api.admin.setup;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.api.admin.quota.QuotaRoutes;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.backuptarget.TargetException;
import io.coffer.gateway.store.backup.KnownTarget;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the changes of backup targets that a request asks for, and translates their refusals. Blocks. */
record TargetChanges(KnownTargets targets, AdminRequest request) {

    /** Reads the member {@code longestLock}; zero stands for no bound. */
    Duration longestLock(Duration otherwise) throws AdminException {
        if (!request.has("longestLock")) {
            return otherwise;
        }
        String text = request.required("longestLock");
        if (Durations.isOff(text)) {
            return Duration.ZERO;
        }
        Duration longest = text.equals("0") ? Duration.ZERO : Times.duration("longestLock", text, otherwise);
        if (longest.isZero() || longest.toNanosPart() != 0) {
            throw AdminException.invalid("'longestLock' must be a length such as 400d, or off for no bound");
        }
        Optional<String> objection = targets.locks().objectionTo(longest);
        if (objection.isPresent()) {
            throw AdminException.invalid(
                    "the longest lock (--longest-lock) exceeds the bound of the store. " + objection.get());
        }
        return longest;
    }

    KnownTarget bounded(Bucket bucket, KnownTarget target, Duration longest) throws AdminException {
        try {
            return KnownTargets.bounded(bucket, target, longest, isByOperator());
        } catch (TargetException e) {
            throw refusal(e);
        }
    }

    Bucket replace(Bucket bucket, @Nullable KnownTarget before, @Nullable KnownTarget after)
            throws AdminException, RequestException {
        try {
            return targets.replace(bucket, before, after, isByOperator(), request.check());
        } catch (TargetException e) {
            throw refusal(e);
        }
    }

    void giveQuota(Bucket bucket) throws RefusedException, RequestException {
        giveQuota(bucket, 1);
    }

    void giveQuota(Bucket bucket, int shares) throws RefusedException, RequestException {
        targets.giveQuota(
                bucket,
                shares,
                QuotaRoutes.authority(request),
                bytes -> request.note("quotaBytes", Long.toString(bytes)));
    }

    private boolean isByOperator() {
        return request.scope() == Scope.CLUSTER;
    }

    static AdminException unfit(String why) {
        return new AdminException(409, "BucketUnfit", why);
    }

    static AdminException refusal(TargetException e) {
        String why = String.valueOf(e.getMessage());
        return switch (e.reason()) {
            case UNFIT -> unfit(why);
            case NEEDS_OPERATOR -> AdminException.denied(why);
        };
    }
}
