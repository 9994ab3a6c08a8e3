package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ExpectedAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.s3.operation.DeleteConditions;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.VersionChanges;
import io.coffer.gateway.store.object.VersionCheck;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the protected acts in deletions of versions and in changes of their locks. Many programs always ask to bypass governance. Where that
 * overrides nothing, the bypass is dropped, so a retention that is set meanwhile still holds. Thread-safe.
 */
public record LockOverrides(ObjectService objects, S3Acts acts) {

    DeleteReply delete(Request request, Bucket bucket, DeleteTarget target) throws RequestException {
        return target.bypassGovernance() && acts.watchesLocksOf(bucket)
                ? acts.run(
                        "DeleteObject",
                        request,
                        check -> objects.delete(
                                bucket,
                                checked(check, request, bucket, List.of(target)).getFirst()))
                : objects.delete(bucket, target);
    }

    List<DeleteReply> deleteAll(Request request, Bucket bucket, List<DeleteTarget> targets) throws RequestException {
        return DeleteConditions.bypasses(request.headers()) && acts.watchesLocksOf(bucket)
                ? acts.run(
                        "DeleteObjects",
                        request,
                        check -> objects.deleteAll(bucket, checked(check, request, bucket, targets)))
                : objects.deleteAll(bucket, targets);
    }

    private List<DeleteTarget> checked(ActCheck check, Request request, Bucket bucket, List<DeleteTarget> targets)
            throws RequestException {
        for (DeleteTarget target : targets) {
            VersionLock lock = target.version() == null
                    ? VersionLock.NONE
                    : objects.lookup().lockOf(bucket, target.key(), target.version());
            if (lock.retains(request.nowMillis()) && !lock.forbidsDeletion(request.nowMillis(), true)) {
                check.protect(Act.BYPASS_GOVERNANCE, bucket);
                return targets;
            }
        }
        return targets.stream().map(DeleteTarget::withoutBypass).toList();
    }

    boolean concerns(Bucket bucket, VersionChange change) throws RequestException {
        boolean mayWeaken = change instanceof VersionChange.Retention asked
                ? asked.bypassing() || asked.eventHold() != null
                : change.equals(new VersionChange.LegalHold(false));
        return mayWeaken && acts.watchesLocksOf(bucket);
    }

    /** Changes the version that it has examined, and no later one of the key. Returns the headers that name it. */
    Headers change(
            String operation,
            Request request,
            Bucket bucket,
            VersionSelector asked,
            VersionChange change,
            @Nullable ExpectedAttributes expected)
            throws RequestException {
        VersionCheck permitted = new PermittedVersion(request);
        ObjectVersion found = objects.head(bucket, request.key(), asked, permitted);
        if (!(change instanceof VersionChange.LegalHold
                && found.attributes().lock().released())) {
            acts.run(operation, request, check -> {
                VersionChange allowed = checkedChange(check, bucket, found, change, request.nowMillis());
                return objects.changes()
                        .change(
                                bucket,
                                request.key(),
                                asked,
                                new VersionSelector.Exact(found.version()),
                                allowed,
                                permitted,
                                new VersionChanges.Conditions(!check.isProtected(), expected));
            });
        }
        Headers.Builder response = new Headers.Builder();
        ObjectHead.versionId(bucket, found, response);
        return response.build();
    }

    private static VersionChange checkedChange(
            ActCheck check, Bucket bucket, ObjectVersion found, VersionChange change, long nowMillis)
            throws RequestException {
        VersionLock lock = found.attributes().lock();
        if (!(change instanceof VersionChange.Retention asked)) {
            if (lock.hold()) {
                check.protect(Act.LIFT_HOLD, bucket, found.version());
            }
            return change;
        }
        boolean sooner = asked.untilMillis() != 0 && asked.untilMillis() < lock.retainedUntil(nowMillis);
        boolean overrides = asked.bypassing()
                && lock.mode() == RetentionMode.GOVERNANCE
                && lock.retains(nowMillis)
                && (sooner || asked.mode() != lock.mode());
        if (overrides) {
            check.protect(Act.BYPASS_GOVERNANCE, bucket, found.version(), String.valueOf(lock.holdDuration()));
        }
        if (asked.eventHold() != null
                && HoldDuration.isShorter(asked.eventHold().duration(), lock.holdDuration())) {
            check.protect(Act.LIFT_HOLD, bucket, found.version());
        }
        return new VersionChange.Retention(asked.mode(), asked.untilMillis(), asked.eventHold(), overrides);
    }
}
