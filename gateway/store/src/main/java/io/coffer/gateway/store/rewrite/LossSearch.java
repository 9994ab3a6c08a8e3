package io.coffer.gateway.store.rewrite;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierExtents;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.OwnedTier;
import io.coffer.gateway.store.tier.TierObject;
import io.coffer.gateway.store.tier.TierProbe;
import io.coffer.gateway.store.tier.TierState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the listing of a sweep with the extents that the groups use in the tier. The remote is asked only for one object of each page, because
 * some stores do not list that they have archived an object, and to confirm the first few that are missing. Used by one thread.
 */
final class LossSearch implements TierUpkeep.Task {

    /** The listed objects that one walk of the groups covers. Each takes eight bytes, and three times that while they are sorted. */
    private static final int OBJECTS_PER_WALK = HeapShare.LOSS_SEARCH.entries(3 * Long.BYTES);

    /** After so many confirmed losses, the listing is believed. */
    private static final int MAX_CONFIRMED = 20;

    /** The lowest bit of a fingerprint. */
    private static final long ARCHIVED = 1;

    private final Rewrites rewrites;
    private final StorageClass defined;
    private final VolumeId tier;
    private final long beganMillis;

    /** The objects whose names follow {@code after}, up to {@code last}. That is empty at the end of the listing. */
    private LongStream.Builder listed = LongStream.builder();

    private int count;
    private String after = "";
    private String last = "";
    private boolean isListed;

    /** Null unless a walk is under way. */
    private long @Nullable [] sorted;

    private final Set<GroupId> walked = new HashSet<>();
    private final Map<GroupId, ExtentId> positions = new HashMap<>();
    private TierState.Losses losses = new TierState.Losses(0, 0);

    LossSearch(Rewrites rewrites, StorageClass defined) {
        this.rewrites = rewrites;
        this.defined = defined;
        this.tier = defined.id();
        this.beganMillis = rewrites.metadata.idClock().millis();
    }

    /** Takes a step with a listing of its own, for a tier that cannot be swept. */
    @Override
    public boolean step() throws RefusedException, RemoteException, RequestException {
        if (compare()) {
            return true;
        }
        if (isListed) {
            rewrites.tiers.change(defined, state -> state.withLosses(result()));
            return false;
        }
        note(rewrites.tiers.list(defined, last));
        return true;
    }

    /** Takes the next page of the listing. It changes nothing if it fails. */
    void note(OwnedTier.Page page) throws RemoteException, RequestException {
        List<TierObject> objects = page.objects();
        TierObject sample =
                objects.isEmpty() ? null : objects.get(Math.floorMod(rewrites.clock.millis(), objects.size()));
        TierProbe.State sampled = sample == null ? TierProbe.State.READABLE : probe(sample);
        for (TierObject object : objects) {
            TierProbe.State state = object.equals(sample) && sampled != TierProbe.State.READABLE
                    ? sampled
                    : page.archived().contains(object) && !defined.isRemoteArchive()
                            ? TierProbe.State.ARCHIVED
                            : TierProbe.State.READABLE;
            if (state != TierProbe.State.LOST) {
                listed.add(fingerprint(object) | (state == TierProbe.State.ARCHIVED ? ARCHIVED : 0));
            }
        }
        count += objects.size();
        last = page.next();
        isListed = last.isEmpty();
        if (isListed || count >= OBJECTS_PER_WALK) {
            sorted = listed.build().sorted().toArray();
            listed = LongStream.builder();
            count = 0;
        }
    }

    /** Compares a page of extents with the objects that were listed. Returns false if the listing has to go on first, or everything is compared. */
    boolean compare() throws RefusedException, RemoteException, RequestException {
        long[] known = sorted;
        if (known == null) {
            return false;
        }
        GroupId group = rewrites.bucketGroups().stream()
                .filter(one -> !walked.contains(one))
                .findFirst()
                .orElse(null);
        if (group == null) {
            sorted = null;
            walked.clear();
            after = last;
            return false;
        }
        TierExtents page = rewrites.metadata
                                .query(group, new TierQuery.GetTierUsage(tier.value()))
                                .extents()
                        == 0
                ? new TierExtents(List.of(), null)
                : rewrites.metadata.query(group, new TierQuery.ListTierExtents(tier, positions.get(group)));
        long lost = losses.lost();
        long archived = losses.archived();
        for (TierExtents.Extent extent : page.extents()) {
            TierProbe.State state =
                    stateOf(new TierObject(extent.id(), extent.length()), known, lost + archived < MAX_CONFIRMED);
            lost += state == TierProbe.State.LOST ? 1 : 0;
            archived += state == TierProbe.State.ARCHIVED ? 1 : 0;
        }
        losses = new TierState.Losses(lost, archived);
        if (page.next() == null) {
            positions.remove(group);
            walked.add(group);
        } else {
            positions.put(group, page.next());
        }
        return true;
    }

    /** An object that is outside this walk, or younger than the listing, passes as readable. */
    private TierProbe.State stateOf(TierObject object, long[] known, boolean confirms)
            throws RemoteException, RequestException {
        long fingerprint = fingerprint(object);
        if (Arrays.binarySearch(known, fingerprint) >= 0) {
            return TierProbe.State.READABLE;
        }
        if (Arrays.binarySearch(known, fingerprint | ARCHIVED) >= 0) {
            return TierProbe.State.ARCHIVED;
        }
        String name = object.name();
        if (object.extent().birthMillis() > beganMillis
                || name.compareTo(after) <= 0
                || (!last.isEmpty() && name.compareTo(last) > 0)) {
            return TierProbe.State.READABLE;
        }
        // Its upload may have ended after the listing had passed its name.
        return confirms ? probe(object) : TierProbe.State.LOST;
    }

    private TierProbe.State probe(TierObject object) throws RemoteException, RequestException {
        TierProbe.Finding finding = rewrites.tiers.probe().probe(tier, object, false);
        if (!finding.isKnown()) {
            throw new RemoteException(finding.problem());
        }
        return finding.state();
    }

    /** It covers the length, so that an object of another size counts as missing. The low word of an id is random. */
    private static long fingerprint(TierObject object) {
        return (object.extent().low() + 0x9E3779B97F4A7C15L * object.extent().high() + (object.length() << 1))
                & ~ARCHIVED;
    }

    /** Null if nothing is lost or archived. */
    TierState.@Nullable Losses result() {
        return losses.lost() + losses.archived() == 0 ? null : losses;
    }
}
