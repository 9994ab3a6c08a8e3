package io.coffer.metaserver.restore;

import static com.google.common.base.Verify.verify;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.restore.DiskSurvey.Holder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a restored volume the members that have its chunks. Since the backup, disks may have been replaced, nodes drained and copies added, and metadata name
 * volumes, not disks: with the old members, objects that are whole would be unreadable. Pure.
 *
 * <p>The slots of a coded volume have different bytes, and those of a scheme for each site have their sites, so a disk never gets a slot only because it is left over: it may be away with the chunks of
 * another. A slot without a disk gets one that is made up, and that the cluster replaces like a failed one.
 *
 * <p>Invariant: no disk gets two slots, no slot with chunks is dropped, and only a volume of plain copies changes its number of members.
 */
final class VolumeRelocation {
    private final Volume volume;

    /** The members that the backup knows; none if the volume was made after it. */
    private final List<Member> former;

    private final Map<Holder, Long> chunks;
    private final long extents;
    private final Set<Member.Location> listed;

    /** The disk of each slot; no disk has two. */
    private final NavigableMap<Integer, Member.Location> places = new TreeMap<>();

    /**
     * @param chunks how many chunks of the backup's extents each disk has of this volume
     * @param extents how many of these extents were found on any disk
     * @param listed the disks whose content is known
     */
    VolumeRelocation(Volume volume, Map<Holder, Long> chunks, long extents, Set<Member.Location> listed) {
        this(volume, volume.members(), chunks, extents, listed);
    }

    private VolumeRelocation(
            Volume volume, List<Member> former, Map<Holder, Long> chunks, long extents, Set<Member.Location> listed) {
        this.volume = volume;
        this.former = former;
        this.chunks = chunks;
        this.extents = extents;
        this.listed = listed;
    }

    /** A coded volume that only its chunks tell of. It takes no new extents, since nobody has checked how its members are spread. */
    static Volume discover(
            VolumeId id, VolumeKind kind, Map<Holder, Long> chunks, long extents, Set<Member.Location> listed) {
        List<Member> unknown = madeUp(listed, kind.scheme().width()).stream()
                .map(location -> new Member(location.node(), location.disk()))
                .toList();
        Volume volume = new Volume(id, 1, kind.toString(), kind.scheme(), Volume.State.READ_ONLY, unknown);
        return new VolumeRelocation(volume, List.of(), chunks, extents, listed).result();
    }

    Volume result() {
        boolean fixed = !(volume.scheme() instanceof ProtectionScheme.Replicated);
        int before = volume.members().size();
        int widest = fixed ? before : ProtectionScheme.MAX_COPIES;
        chunks.keySet().stream()
                .filter(holder -> listed.contains(holder.location()) && holder.slot() < widest)
                .sorted(Comparator.comparingLong(this::count)
                        .thenComparing(this::isAsBefore)
                        .reversed())
                .forEach(holder -> assign(holder.slot(), holder.location()));
        int width = places.isEmpty() ? before : Math.max(before, places.lastKey() + 1);
        for (int slot = 0; slot < former.size(); slot++) {
            assign(slot, former.get(slot).location());
        }
        // The remaining slots have no chunk that was found, and their disk is unknown or has another slot now.
        if (places.size() < width) {
            if (!fixed) {
                fill(
                        width,
                        Stream.concat(former.stream().map(Member::location), listed.stream())
                                .toList());
            }
            fill(width, madeUp(listed, width));
        }
        List<Member> members = IntStream.range(0, width)
                .mapToObj(slot -> withBacklog(slot, member(slot)))
                .toList();
        if (members.size() == before) {
            return new Volume(volume.id(), volume.epoch(), volume.policy(), volume.scheme(), volume.state(), members);
        }
        verify(!fixed, "volume %s would change its protection scheme", volume.id());
        VolumeKind grown = VolumeKind.of(volume).with(new ProtectionScheme.Replicated(members.size()));
        return new Volume(volume.id(), volume.epoch(), grown.toString(), grown.scheme(), volume.state(), members);
    }

    private void fill(int width, List<Member.Location> spare) {
        for (int slot = 0; slot < width; slot++) {
            for (Member.Location location : spare) {
                assign(slot, location);
            }
        }
    }

    /** Disks that don't exist, on a node that does. All volumes get the same ones, so that there are few. */
    private static List<Member.Location> madeUp(Set<Member.Location> listed, int count) {
        NodeId node = listed.stream()
                .map(Member.Location::node)
                .min(Comparator.comparing(NodeId::value))
                .orElseThrow();
        return IntStream.range(0, count)
                .mapToObj(number -> UUID.nameUUIDFromBytes((node + " " + number).getBytes(StandardCharsets.UTF_8)))
                .map(id -> new Member.Location(node, new DiskId(id)))
                .toList();
    }

    private void assign(int slot, Member.Location location) {
        if (!places.containsValue(location)) {
            places.putIfAbsent(slot, location);
        }
    }

    private long count(Holder holder) {
        return chunks.getOrDefault(holder, 0L);
    }

    private boolean isAsBefore(Holder holder) {
        return before(holder.slot()).map(Member::location).equals(Optional.of(holder.location()));
    }

    private Optional<Member> before(int slot) {
        return slot < former.size() ? Optional.of(former.get(slot)) : Optional.empty();
    }

    /**
     * The map is copied at another moment than the objects, and every write in between puts an asynchronous member behind. Only the disks tell
     * whether it has caught up, so it and the members that writes wait for must all have been listed.
     */
    private Member withBacklog(int slot, Member member) {
        boolean mayLag = volume.scheme().isAsync(slot)
                && !member.isBehindFromTheStart()
                && IntStream.range(0, former.size())
                        .filter(other -> other == slot || !volume.scheme().isAsync(other))
                        .anyMatch(other -> !listed.contains(places.get(other)));
        return mayLag ? member.behindSince(Member.BEHIND_AT_ANY_AGE) : member;
    }

    private Member member(int slot) {
        Holder holder = new Holder(slot, Objects.requireNonNull(places.get(slot)));
        Member.Location location = holder.location();
        if (isAsBefore(holder) && (!listed.contains(location) || count(holder) == extents)) {
            return before(slot).orElseThrow();
        }
        Member.Location previous = secondPlace(slot, count(holder) < extents).orElse(null);
        if (count(holder) == 0) {
            return new Member(location.node(), location.disk(), Member.BEHIND_FROM_THE_START, previous, false);
        }
        boolean complete = count(holder) == extents && previous == null && !mayBeHalfFilled(slot);
        return new Member(location.node(), location.disk(), complete ? 0 : Member.BEHIND_AT_ANY_AGE, previous, false);
    }

    /** Whether the slot was added since the backup, and a member that is away may have extents that were not yet copied to it. */
    private boolean mayBeHalfFilled(int slot) {
        return before(slot).isEmpty() && former.stream().anyMatch(member -> !listed.contains(member.location()));
    }

    /** Another disk that may have what the slot's disk lacks: one with chunks of the slot, or one that had the slot and is away. */
    private Optional<Member.Location> secondPlace(int slot, boolean lacksSome) {
        Stream<Member.Location> holding = chunks.keySet().stream()
                .filter(other -> lacksSome && other.slot() == slot && listed.contains(other.location()))
                .sorted(Comparator.comparingLong(this::count).reversed())
                .map(Holder::location);
        Stream<Member.Location> away = before(slot).stream()
                .flatMap(member -> Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous())))
                .filter(location -> !listed.contains(location));
        return Stream.concat(holding, away)
                .filter(location -> !places.containsValue(location))
                .findFirst();
    }
}
