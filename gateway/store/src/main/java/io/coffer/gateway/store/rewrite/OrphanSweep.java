package io.coffer.gateway.store.rewrite;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.OwnedTier;
import io.coffer.gateway.store.tier.TierObject;
import io.coffer.gateway.store.tier.TierState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One pass that deletes the objects of a remote tier which no bucket group names: the remains of interrupted moves. Groups refuse to commit an
 * old extent and are asked after the remote, so an old object that none of them names will never be named. Its listing also serves a
 * {@link LossSearch}. Used by one thread.
 */
final class OrphanSweep implements TierUpkeep.Task {

    /** The margin allows for clocks that differ. */
    private static final Duration MIN_AGE = ExtentId.COMMIT_LIMIT.plusHours(6);

    private final Rewrites rewrites;
    private final StorageClass swept;
    private final long heldBeforeMillis;
    private final boolean isFenced;

    /** Null if the tier is being removed. */
    private final @Nullable LossSearch losses;

    private String position = "";
    private boolean isListed;
    private long heldObjects;
    private long heldBytes;

    /** @param isFenced whether all groups refuse new extents in the tier, so that young orphans can go too */
    OrphanSweep(Rewrites rewrites, StorageClass swept, TierState.Claim claim, boolean isFenced) {
        this.rewrites = rewrites;
        this.swept = swept;
        this.heldBeforeMillis = claim.heldBeforeMillis();
        this.isFenced = isFenced;
        this.losses = isFenced ? null : new LossSearch(rewrites, swept);
    }

    @Override
    public boolean step() throws RefusedException, RemoteException, RequestException {
        if (losses != null && losses.compare()) {
            return true;
        }
        if (isListed) {
            TierState.Sweep ended = new TierState.Sweep(rewrites.clock.millis(), heldObjects, heldBytes);
            TierState.Losses found = losses == null ? null : losses.result();
            rewrites.tiers.change(
                    swept,
                    state -> state.claim().heldBeforeMillis() == heldBeforeMillis
                            ? state.with(ended).withLosses(found)
                            : state);
            return false;
        }
        long bornBefore = isFenced
                ? Long.MAX_VALUE
                : TrustedTime.at(rewrites.metadata, rewrites.metadata.idClock().millis()) - MIN_AGE.toMillis();
        OwnedTier.Page page = rewrites.tiers.own(swept).list(position);
        Map<Boolean, List<TierObject>> byHold = unnamed(rewrites, page.objects()).stream()
                .collect(Collectors.partitioningBy(object -> object.extent().birthMillis() < heldBeforeMillis));
        rewrites.tiers
                .own(swept)
                .delete(byHold.getOrDefault(false, List.of()).stream()
                        .filter(object -> object.extent().birthMillis() < bornBefore)
                        .toList());
        List<TierObject> held = byHold.getOrDefault(true, List.of());
        if (losses != null) {
            losses.note(page);
        }
        heldObjects += held.size();
        heldBytes += held.stream().mapToLong(TierObject::length).sum();
        position = page.next();
        isListed = position.isEmpty();
        return true;
    }

    /** Those of the objects that no group uses or is about to delete. */
    static List<TierObject> unnamed(Rewrites rewrites, List<TierObject> objects)
            throws RefusedException, RequestException {
        Set<ExtentId> unnamed = rewrites.allGroups()
                .unnamed(objects.stream().map(TierObject::extent).toList());
        return objects.stream()
                .filter(object -> unnamed.contains(object.extent()))
                .toList();
    }
}
