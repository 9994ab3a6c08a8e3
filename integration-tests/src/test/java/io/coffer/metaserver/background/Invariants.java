package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Exposure;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.SiteBacklog;
import io.coffer.common.cluster.SiteTerm;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of a simulated cluster, checked against the actual content of its disks.
 *
 * <ul>
 *   <li>Every referenced extent has enough chunks to be read, each with the right bytes for its index.
 *   <li>A member lacks such a chunk only if the cluster map says that it is behind.
 *   <li>No extent is acknowledged without a chunk that a disk refused for lack of space.
 *   <li>While the code of {@code admin status} reports a healthy cluster, every extent survives the loss of any m disks. A chunk counts as lost once its
 *       damage is found.
 *   <li>Every extent tolerates as many further failures as {@code repair status} reports for its volume.
 *   <li>A node in maintenance is not declared lost before its time, unless one of its volumes is in danger ({@link Interventions}). A disk drain that
 *       the forecast allows finishes.
 *   <li>No move of rebalancing narrows the spread of a volume or degrades a healthy cluster. Each run ends with disks of mixed sizes and an added
 *       one, and the moves must end.
 *   <li>No rack has more members of a volume than the scheme can lose.
 * </ul>
 */
final class Invariants {
    private final SimulatedCluster cluster;

    /** The volumes as they were when their placement was last checked. */
    private final Map<VolumeId, Long> placedEpochs = new HashMap<>();

    /** A digest of the map, the objects and the disks at the last check. Most events change none of them. */
    private long checkedState;

    /** Racks that an operator has given up don't count, so a policy that names no domain may spread over hosts from then on. */
    private boolean sawNodeGivenUp;

    Invariants(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Checks what holds at any time. */
    void check() {
        ClusterMap map = cluster.metadata.map();
        long state = 31 * map.revision() + cluster.ledger.changes();
        for (SimulatedNode node : cluster.nodes) {
            state = 31 * state + node.waitingChunks();
            for (SimulatedChunks.Content disk : node.disks) {
                state = 31 * state + disk.sequence + System.identityHashCode(disk) + (disk.setBackUnnoticed ? 1 : 0);
            }
        }
        if (state == checkedState) {
            return;
        }
        checkedState = state;
        for (Ledger.Extent extent : cluster.ledger.extents()) {
            Volume volume = map.volumes().get(extent.slice().volume());
            check(extent, volume);
            checkExposure(extent, volume, Exposure.of(map, volume).spare());
        }
        if (cluster.isHealthy()) {
            cluster.network.tally.saw(Tally.Seen.HEALTHY);
            for (Ledger.Extent extent : cluster.ledger.extents()) {
                checkFullProtection(extent, map.volumes().get(extent.slice().volume()));
            }
        }
        sawNodeGivenUp |=
                map.nodes().values().stream().anyMatch(node -> node.state() == Node.State.LOST && node.draining());
        for (Volume volume : map.volumes().values()) {
            if (!Long.valueOf(volume.epoch()).equals(placedEpochs.put(volume.id(), volume.epoch()))) {
                checkPlacement(volume);
            }
        }
    }

    /** A member may lack a chunk only if the map says that it may, or if its disk has suffered something that nobody can know of yet. */
    private void check(Ledger.Extent extent, Volume volume) {
        BitSet slots = new BitSet();
        for (int index = 0; index < volume.members().size(); index++) {
            Member member = volume.members().get(index);
            if (isIntact(member.location(), extent, index)) {
                slots.set(index);
                continue;
            }
            slots.set(index, isIntact(member.previous(), extent, index));
            SimulatedChunks.Content disk = cluster.content(member.location());
            if (disk != null && disk.refused.contains(extent.key(index))) {
                throw failure(
                        "extent %s counts, although member %d had no room for it: %s",
                        extent.slice().extent(), index, describe(volume));
            }
            boolean isOwed = member.isCurrent() || extent.slice().extent().birthMillis() < member.behindSinceMillis();
            if (isOwed && disk != null && !disk.setBackUnnoticed && !disk.chunks.containsKey(extent.key(index))) {
                throw failure(
                        "member %d lacks extent %s, and the map doesn't say so: %s",
                        index, extent.slice().extent(), describe(volume));
            }
        }
        if (pieces(volume, slots) < volume.scheme().readQuorum()) {
            throw failure(
                    "only the chunks %s are left of extent %s in %s",
                    slots, extent.slice().extent(), describe(volume));
        }
    }

    /** Counts the different chunks among some slots. Each site repeats the chunks of a code. */
    private static long pieces(Volume volume, BitSet slots) {
        return slots.stream()
                .map(slot -> slot % volume.scheme().layout().width())
                .distinct()
                .count();
    }

    /** An extent survives at least as many further losses as the status says of its volume, even while members move. */
    private void checkExposure(Ledger.Extent extent, Volume volume, int spare) {
        BitSet slots = new BitSet();
        for (int index = 0; index < volume.members().size(); index++) {
            Member member = volume.members().get(index);
            Member.Location previous = member.previous();
            SimulatedChunks.Key key = extent.key(index);
            slots.set(index, seemsToHave(member.location(), key) || previous != null && seemsToHave(previous, key));
        }
        if (volume.scheme().spare(slots::get) < spare) {
            throw failure(
                    "the status says that %d more members may be lost, and extent %s has only the chunks %s: %s",
                    spare, extent.slice().extent(), slots, describe(volume));
        }
    }

    /** While the status says healthy, an extent survives the loss of as many disks as its policy tolerates, whichever they are. */
    private void checkFullProtection(Ledger.Extent extent, Volume volume) {
        BitSet holders = new BitSet();
        for (int index = 0; index < volume.members().size(); index++) {
            Member member = volume.members().get(index);
            // The status shows the backlog of an asynchronous site separately.
            boolean isBacklog = volume.scheme().isAsync(index) && isInBacklog(volume, index, extent);
            SimulatedChunks.Key key = extent.key(index);
            if (isBacklog
                    || Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous()))
                            .anyMatch(place -> seemsToHave(place, key) && !isKnownDamaged(place, key))) {
                holders.set(index);
            }
        }
        int losses =
                cluster.policy.kindFor(extent.slice().extentLength()).scheme().losses();
        if (volume.scheme().spare(holders::get) < losses) {
            throw failure(
                    "the status says healthy, and extent %s does not survive the loss of %d disks: %s",
                    extent.slice().extent(), losses, describe(volume));
        }
    }

    private boolean isInBacklog(Volume volume, int index, Ledger.Extent extent) {
        String site = cluster.node(volume.members().get(index).node()).site();
        return SiteBacklog.of(cluster.metadata.map()).stream()
                .anyMatch(backlog -> backlog.site().equals(site)
                        && backlog.volumes() > 0
                        && backlog.sinceMillis() <= extent.slice().extent().birthMillis());
    }

    /** Whether a place has a chunk, or has lost it in a way that the cluster map cannot show yet. */
    private boolean seemsToHave(Member.Location location, SimulatedChunks.Key key) {
        SimulatedChunks.Content disk = cluster.content(location);
        return disk == null || disk.setBackUnnoticed || disk.chunks.containsKey(key);
    }

    private boolean isKnownDamaged(Member.Location location, SimulatedChunks.Key key) {
        SimulatedChunks.Content disk = cluster.content(location);
        SimulatedChunks.Stored stored = disk == null ? null : disk.chunks.get(key);
        return stored != null && cluster.node(location.node()).knowsDamage(stored);
    }

    /** Checks an object that was written while nothing was wrong but a lack of room: only a lost disk may lack one of its chunks. */
    void checkWrittenInFull(String key) {
        for (Ledger.Extent extent : cluster.ledger.extents(key)) {
            Volume volume = cluster.metadata.map().volumes().get(extent.slice().volume());
            for (int index = 0; index < volume.members().size(); index++) {
                Member member = volume.members().get(index);
                boolean mayLag = volume.scheme().isAsync(index)
                        && !cluster.metadata.map().isNearlyFull(member.disk());
                if (!mayLag && !seemsToHave(member.location(), extent.key(index))) {
                    throw failure(
                            "%s was written without member %d during a shortage: %s", key, index, describe(volume));
                }
            }
        }
    }

    /** Whether a place has an undamaged chunk. One with other bytes than it should have is a failure. */
    private boolean isIntact(Member.@Nullable Location location, Ledger.Extent extent, int index) {
        SimulatedChunks.Content disk = location == null ? null : cluster.content(location);
        SimulatedChunks.Stored stored = disk == null ? null : disk.chunks.get(extent.key(index));
        if (stored == null || stored.damaged) {
            return false;
        }
        if (!stored.verified && !Arrays.equals(stored.bytes, extent.chunks().get(index))) {
            throw failure(
                    "chunk %d of extent %s has wrong bytes on %s",
                    index, extent.slice().extent(), location);
        }
        stored.verified = true;
        return true;
    }

    private void checkPlacement(Volume volume) {
        if (volume.scheme() instanceof PerSiteScheme(List<SiteTerm> terms)) {
            List<String> wanted = terms.stream()
                    .flatMap(term -> Collections.nCopies(term.scheme().width(), term.site()).stream())
                    .toList();
            if (!volume.members().stream()
                    .map(member -> cluster.node(member.node()).site())
                    .toList()
                    .equals(wanted)) {
                throw failure("the members are not in the sites %s: %s", wanted, volume);
            }
        }
        if (sawNodeGivenUp && VolumeKind.of(volume).across() == null) {
            return;
        }
        Map<String, Integer> racks = new TreeMap<>();
        volume.members()
                .forEach(member -> racks.merge(cluster.node(member.node()).rack(), 1, Integer::sum));
        if (racks.values().stream().anyMatch(members -> members > SimulatedCluster.mostInOneRack(volume.scheme()))) {
            throw failure("too many members share a rack, %s: %s", racks, volume);
        }
    }

    /** Whether enough chunks of an object are on nodes that a gateway can reach. */
    boolean isReadable(String key) {
        Predicate<Member.@Nullable Location> isReached = location -> {
            SimulatedNode node = location == null ? null : cluster.node(location.node());
            return node != null && node.serving && !node.frozen && !node.cutOff;
        };
        for (Ledger.Extent extent : cluster.ledger.extents(key)) {
            Volume volume = cluster.metadata.map().volumes().get(extent.slice().volume());
            BitSet slots = new BitSet();
            IntStream.range(0, volume.members().size())
                    .filter(index -> Stream.of(
                                    volume.members().get(index).location(),
                                    volume.members().get(index).previous())
                            .anyMatch(location -> isReached.test(location) && isIntact(location, extent, index)))
                    .forEach(slots::set);
            if (pieces(volume, slots) < volume.scheme().readQuorum()) {
                return false;
            }
        }
        return true;
    }

    /** Names a member that is behind or gone, in one of some volumes; null if there is none. */
    @Nullable
    String firstUnsettledMember(Predicate<Volume> among) {
        ClusterMap map = cluster.metadata.map();
        for (Volume volume : map.volumes().values().stream().filter(among).toList()) {
            for (Member member : volume.members()) {
                if (!member.isCurrent()
                        || cluster.content(member.location()) == null
                        || map.isGone(member.location())) {
                    return member + " is not whole in " + describe(volume);
                }
            }
        }
        return null;
    }

    /** Says what is not yet as it should be once the troubles are over; null if all is well. */
    @Nullable
    String firstLack() {
        String unsettled = firstUnsettledMember(volume -> true);
        if (unsettled != null) {
            return unsettled;
        }
        ClusterMap map = cluster.metadata.map();
        for (Ledger.Extent extent : cluster.ledger.extents()) {
            Volume volume = map.volumes().get(extent.slice().volume());
            for (int index = 0; index < volume.members().size(); index++) {
                if (!isIntact(volume.members().get(index).location(), extent, index)) {
                    return "chunk " + index + " of extent " + extent.slice().extent() + " is not repaired in "
                            + describe(volume);
                }
            }
        }
        for (Volume volume : map.volumes().values()) {
            for (Member member : volume.members()) {
                if (!cluster.content(member.location()).wantedClass().equals(volume.diskClass())) {
                    return member + " is outside its class in " + volume;
                }
            }
        }
        return map.volumes().isEmpty() ? "there are no volumes" : null;
    }

    /** Whether an empty volume for a site's outage was made on disks whose loss was not known yet. Only its deletion ends it, which comes after repair. */
    boolean hasTemporaryVolumeOnLostDisks() {
        ClusterMap map = cluster.metadata.map();
        return map.volumes().values().stream()
                .filter(volume -> !VolumeKind.of(volume).sites().equals(cluster.policy.sites()))
                .filter(volume -> cluster.ledger.extents().stream()
                        .noneMatch(extent -> extent.slice().volume().equals(volume.id())))
                .anyMatch(volume ->
                        !volume.scheme().isReadQuorum(volume.slots(member -> !map.isGone(member.location()))));
    }

    /** Whether two slots of a volume have lost what they had. Repair then can't tell the rest of a failed write from an extent that was lost. */
    boolean hasTwoLosses() {
        return cluster.metadata.map().volumes().values().stream().anyMatch(this::hasTwoLosses);
    }

    /**
     * Whether a volume has no current member on a surviving disk, and so many of its slots have lost chunks that they make a write quorum. Nothing
     * then proves that no acknowledged extent is lost, and its members stay behind until an operator gives the lost disks up.
     */
    boolean hasUnprovableVolume() {
        return cluster.metadata.map().volumes().values().stream()
                .anyMatch(volume -> volume.members().stream()
                                .noneMatch(member -> member.isCurrent() && cluster.content(member.location()) != null)
                        && volume.scheme().isWriteQuorum(volume.slots(this::mayHaveLostChunks))
                        && volume.members().stream().anyMatch(this::namesLostDisk));
    }

    /** A moving member has lost nothing while its previous place is complete and both disks survive. */
    private boolean mayHaveLostChunks(Member member) {
        return namesLostDisk(member) || member.isBehindFromTheStart() && !member.previousComplete();
    }

    /** Whether a chunk that nothing references is damaged. If it is the only copy, repair waits for it as for any other. */
    boolean hasDamagedOrphan() {
        Set<ExtentId> referenced = referenced();
        return cluster.nodes.stream()
                .flatMap(node -> node.disks.stream())
                .flatMap(disk -> disk.chunks.values().stream())
                .anyMatch(chunk ->
                        chunk.damaged && !referenced.contains(chunk.address().extent()));
    }

    private Set<ExtentId> referenced() {
        Set<ExtentId> extents = new HashSet<>();
        cluster.ledger.extents().forEach(extent -> extents.add(extent.slice().extent()));
        return extents;
    }

    private boolean namesLostDisk(Member member) {
        return cluster.content(member.location()) == null
                || member.previous() != null && cluster.content(member.previous()) == null;
    }

    private boolean hasTwoLosses(Volume volume) {
        return emptiedSlots(volume) > 1;
    }

    private long emptiedSlots(Volume volume) {
        return volume.members().stream()
                .filter(member -> member.isBehindFromTheStart() || cluster.content(member.location()) == null)
                .count();
    }

    /** Names a chunk that no version references, or that is not in its slot; null if there is none. */
    @Nullable
    String firstLeak() {
        Set<ExtentId> referenced = referenced();
        for (SimulatedNode node : cluster.nodes) {
            for (SimulatedChunks.Content disk : node.disks) {
                for (SimulatedChunks.Key key : disk.chunks.keySet()) {
                    Volume volume = cluster.metadata.map().volumes().get(key.volume());
                    if (!referenced.contains(key.extent())) {
                        return "nothing references " + key + " on disk " + disk.id;
                    }
                    if (!volume.members().get(key.index()).disk().equals(disk.id)) {
                        return key + " is astray on disk " + disk.id;
                    }
                }
            }
        }
        return null;
    }

    /** A volume and its extents that are not whole: + is a chunk, ! a damaged one, - none, and x a lost disk, each beside its previous place. */
    private String describe(Volume volume) {
        Map<ExtentId, String> extents = new TreeMap<>();
        cluster.nodes.stream()
                .flatMap(node -> node.disks.stream())
                .flatMap(disk -> disk.chunks.keySet().stream())
                .filter(key -> key.volume().equals(volume.id()))
                .forEach(key -> extents.put(key.extent(), "unreferenced"));
        cluster.ledger
                .extents()
                .forEach(extent -> extents.replace(extent.slice().extent(), "referenced"));
        StringBuilder text = new StringBuilder(volume.toString());
        extents.forEach((extent, use) -> {
            List<String> slots = new ArrayList<>();
            for (Member member : volume.members()) {
                SimulatedChunks.Key key = new SimulatedChunks.Key(extent, volume.id(), slots.size());
                slots.add(
                        sign(member.location(), key) + (member.previous() == null ? "" : sign(member.previous(), key)));
            }
            if (!slots.stream().allMatch(slot -> slot.startsWith("+"))) {
                text.append("\n%s %s %s".formatted(extent, slots, use));
            }
        });
        return text.toString();
    }

    private String sign(Member.Location location, SimulatedChunks.Key key) {
        SimulatedChunks.Content disk = cluster.content(location);
        SimulatedChunks.Stored stored = disk == null ? null : disk.chunks.get(key);
        return disk == null ? "x" : stored == null ? "-" : stored.damaged ? "!" : "+";
    }

    private static AssertionError failure(String format, Object... arguments) {
        return new AssertionError(format.formatted(arguments));
    }
}
