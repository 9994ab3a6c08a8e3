package io.coffer.gateway.feature.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.recovery.RecoveryException.Reason;
import io.coffer.gateway.store.bucket.RecoveryWindows;

/** Starts and cancels rollbacks. {@link Rollbacks} carries them out. Thread-safe; blocks. */
public final class RollbackOrders {
    private final RollbackDependencies dependencies;
    private final RecoveryWindows windows;

    public RollbackOrders(RollbackDependencies dependencies) {
        this.dependencies = dependencies;
        this.windows = dependencies.windows();
    }

    /** @param order has passed the checks of a {@link RollbackPlanner} */
    public void start(BucketPast past, RollbackOrder order)
            throws RecoveryException, RefusedException, RequestException {
        Bucket bucket = past.bucket();
        if (past.state().running() != null) {
            throw running();
        }
        Bucket target = order.isInPlace() ? null : createBeside(bucket, order.intoName());
        try {
            windows.change(new WindowCommand.StartRollback(bucket.id(), target == null ? order : order.into(target)));
        } catch (RefusedException e) {
            if (target != null) {
                dependencies.buckets().delete(target);
            }
            throw switch (e.refusal()) {
                case OUTSIDE_WINDOW -> pastOf(bucket).outside(order.momentMicros());
                case BUCKET_EXISTS -> displaced(bucket);
                case PRECONDITION_FAILED -> running();
                default -> throw e;
            };
        }
    }

    /** The new bucket has the protection and the profile settings of the old one, so that the objects stay in their sites and under their access mode. */
    private Bucket createBeside(Bucket bucket, String name) throws RequestException {
        BucketSettings settings = BucketSettings.UNSET
                .with(new BucketSetting.PublicAccess(PublicBlocks.EVERYTHING))
                .with(new BucketSetting.Encrypted(bucket.settings().encryption()))
                .withWindow(dependencies.defaults().window(bucket.owner()));

        Bucket created = dependencies
                .buckets()
                .create(
                        new BucketName(bucket.tenant(), name),
                        bucket.anyCase(),
                        bucket.owner(),
                        bucket.region(),
                        bucket.policy(),
                        settings);
        try {
            dependencies.profiles().copy(bucket, created);
        } catch (RequestException e) {
            dependencies.buckets().delete(created);
            throw e;
        }
        return created;
    }

    /** Cancels the running rollback, and returns the bucket afterwards. It is a protected act if the moment cannot be reached again. */
    public Bucket cancel(Bucket bucket, boolean byOperator, ActCheck check)
            throws RecoveryException, RefusedException, RequestException {
        Rollback running =
                windows.state(bucket.id()).windows().getFirst().state().running();
        if (running == null) {
            throw new RecoveryException(Reason.NO_SUCH_ROLLBACK, "no rollback of the bucket is running");
        }
        if (running.order().isOfOperator() && !byOperator) {
            throw RecoveryException.denied("an operator has started this rollback, and only an operator can cancel it");
        }
        if (running.order().momentMicros() < pastOf(bucket).earliestMicros()) {
            check.protect(Act.GIVE_UP_DATA, bucket, running.id());
        }
        Bucket stopped = windows.change(new WindowCommand.CancelRollback(bucket.id(), running.id()));
        windows.voidGrants(stopped, running.order(), true);
        return stopped;
    }

    /** Whether the requester may learn the keys that a rollback has changed. */
    public boolean seesKeys(Requester requester, Bucket bucket, RollbackOrder order) throws RequestException {
        return new RollbackRights(dependencies, requester, bucket).seesKeys(order.prefix());
    }

    private BucketPast pastOf(Bucket bucket) throws RefusedException, RequestException {
        return BucketPast.read(windows, bucket, dependencies.clock());
    }

    private static RecoveryException running() {
        return new RecoveryException(
                Reason.ROLLBACK_RUNNING, "a rollback of the bucket is running: wait for it, or cancel it");
    }

    static RecoveryException displaced(Bucket deleted) {
        return new RecoveryException(
                Reason.BUCKET_ALREADY_EXISTS,
                "another bucket or a view has taken the name %s: delete it, or roll %s back into a new bucket"
                        .formatted(deleted.resourceName(), deleted.qualifiedName()));
    }
}
