package io.coffer.gateway.feature.verify;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeLoss;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.Cursor.InBucket;
import io.coffer.gateway.store.metadata.AllGroups;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the objects of the volumes that are beyond repair, one page for each call, and gives such volumes up. A listing first makes its volumes read-only,
 * so that none gains an object behind the walk. Its totals are stored after the last page, and a volume is given up only on their basis.
 * Thread-safe.
 */
public final class LostVolumes {
    /** The cursor carries their totals, and has to fit into a request. */
    private static final int VOLUMES_PER_LISTING = 200;

    /** The number of totals that are stored, which keeps the value below its size limit. */
    private static final int STORED_LISTINGS = 5000;

    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final ChunkStores stores;
    private final Supplier<Allowance> allowances;
    private final NamedValue<List<VolumeListing>, RequestException> listings;

    /** The position of a listing, with its totals so far. The caller keeps it between pages. */
    public record Position(InBucket at, List<VolumeListing> totals) {
        public Position {
            Objects.requireNonNull(at);
            totals = List.copyOf(totals);
        }
    }

    /** @param next null after the last page */
    public record Page(List<LostObject> objects, @Nullable Position next) {}

    /** @param listing null if its objects have not been listed since its members last changed */
    public record Lost(Volume volume, @Nullable VolumeListing listing) {}

    LostVolumes(MetadataService metadata, ClusterMapCache maps, ChunkStores stores, Supplier<Allowance> allowances) {
        this.metadata = metadata;
        this.maps = maps;
        this.stores = stores;
        this.allowances = allowances;
        this.listings = new NamedValue<>(
                metadata, ValueNames.LOST_VOLUMES, List.of(), VolumeListing::decode, VolumeListing::encode);
    }

    /** The volumes of a map that are beyond repair, in the order of their ids. */
    public List<Lost> of(ClusterMap map) throws RequestException {
        Map<Long, VolumeListing> listed = new HashMap<>();
        listings.read().value().forEach(listing -> listed.put(listing.volume(), listing));
        return map.volumes().values().stream()
                .filter(volume -> VolumeLoss.isBeyondRepair(map, volume))
                .sorted(Comparator.comparing(Volume::id))
                .map(volume -> {
                    VolumeListing listing = listed.get(volume.id().value());
                    return new Lost(volume, listing != null && listing.describes(volume) ? listing : null);
                })
                .toList();
    }

    /** Makes the volumes read-only and returns the first page. If there are too many for one listing, those without a listing come first. */
    public Page first() throws RefusedException, RequestException {
        ClusterMap map = maps.refresh();
        List<Volume> volumes = of(map).stream()
                .sorted(Comparator.comparing(lost -> lost.listing() != null))
                .limit(VOLUMES_PER_LISTING)
                .map(Lost::volume)
                .toList();
        if (volumes.isEmpty()) {
            return new Page(List.of(), null);
        }
        List<VolumeListing> totals = new ArrayList<>();
        for (Volume volume : volumes) {
            totals.add(VolumeListing.begin(makeReadOnly(volume)));
        }
        new AllGroups(metadata, map)
                .submit(new ReclaimCommand.FenceVolumes(
                        volumes.stream().map(Volume::id).toList()));
        return page(new Position(InBucket.start(""), totals));
    }

    private Volume makeReadOnly(Volume volume) throws RefusedException, RequestException {
        if (volume.state() == Volume.State.READ_ONLY) {
            return volume;
        }
        return metadata.submit(new VolumeCommand.UpdateVolume(volume.with(Volume.State.READ_ONLY), volume.epoch()))
                .volume();
    }

    /** A page may be repeated. */
    public Page page(Position from) throws RefusedException, RequestException {
        Map<VolumeId, VolumeListing> totals = new LinkedHashMap<>();
        from.totals().forEach(listing -> totals.put(new VolumeId(listing.volume()), listing));
        Allowance allowance = allowances.get();
        LostObjectSearch search = new LostObjectSearch(
                new Lookups(metadata), new Disks(stores, maps.refresh()), totals.keySet(), allowance);
        InBucket next = new BucketWalk(metadata, "", search, allowance).walkAll(from.at());
        List<LostObject> found = search.found();
        found.forEach(object -> totals.computeIfPresent(object.volume(), (_, listing) -> listing.plus(object.state())));
        if (next == null) {
            store(totals);
        }
        return new Page(found, next == null ? null : new Position(next, List.copyOf(totals.values())));
    }

    private void store(Map<VolumeId, VolumeListing> totals) throws RefusedException, RequestException {
        Set<VolumeId> known = maps.get().volumes().keySet();
        listings.update(before -> Stream.concat(
                        totals.values().stream(),
                        before.stream().filter(listing -> !totals.containsKey(new VolumeId(listing.volume()))))
                .filter(listing -> known.contains(new VolumeId(listing.volume())))
                .limit(STORED_LISTINGS)
                .toList());
    }

    /**
     * Takes a volume off the map, which makes all its objects unreadable.
     *
     * @param discardReadable whether objects that are still readable may be lost with it
     * @return the listing on which the decision rests
     */
    public VolumeListing giveUp(VolumeId id, boolean discardReadable)
            throws GiveUpRefusal, RefusedException, RequestException {
        ClusterMap map = maps.refresh();
        VolumeListing listing = requireLost(map, id, discardReadable);
        metadata.submit(new VolumeCommand.GiveUpVolume(
                id, Objects.requireNonNull(map.volumes().get(id)).epoch()));
        maps.refresh();
        return listing;
    }

    /** Makes the checks of {@link #giveUp}, and changes nothing. */
    public VolumeListing requireLost(ClusterMap map, VolumeId id, boolean discardReadable)
            throws GiveUpRefusal, RefusedException, RequestException {
        Volume volume = map.volumes().get(id);
        if (volume == null) {
            throw new RefusedException(Refusal.NO_SUCH_VOLUME);
        }
        VolumeListing listing = of(map).stream()
                .filter(lost -> lost.volume().id().equals(id))
                .findFirst()
                .orElseThrow(() -> GiveUpRefusal.repairable(map, volume))
                .listing();
        if (listing == null) {
            throw GiveUpRefusal.unlisted(volume);
        }
        if (listing.unknown() > 0) {
            throw GiveUpRefusal.undecided(listing);
        }
        if (listing.readable() > 0 && (listing.lost() == 0 || !discardReadable)) {
            throw GiveUpRefusal.readable(listing);
        }
        return listing;
    }
}
