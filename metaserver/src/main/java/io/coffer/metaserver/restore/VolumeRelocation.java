package io.coffer.metaserver.restore;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.metaserver.restore.DiskSurvey.Holder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a restored volume the members that have its chunks. Since the backup, disks may have been replaced, nodes drained and copies added, and metadata name
 * volumes, not disks: with the old members, objects that are whole would be unreadable. Pure.
 */
final class VolumeRelocation {
    /** Marks a member that has to compare all its extents with the others, but counts as a source of what it has. */
    private static final long BEHIND_AT_ANY_AGE = Member.BEHIND_FROM_THE_START + 1;

    private final Volume volume;
    private final Map<Holder, Long> chunks;
    private final long extents;
    private final Set<Member.Place> listed;

    /** The disk of each slot; no disk has two. */
    private final NavigableMap<Integer, Member.Place> places = new TreeMap<>();

    /**
     * @param chunks how many chunks of the backup's extents each disk has of this volume
     * @param extents how many of these extents were found on any disk
     * @param listed the disks whose content is known
     */
    VolumeRelocation(Volume volume, Map<Holder, Long> chunks, long extents, Set<Member.Place> listed) {
        this.volume = volume;
        this.chunks = chunks;
        this.extents = extents;
        this.listed = listed;
    }

    Volume result() {
        chunks.keySet().stream()
                .filter(holder -> listed.contains(holder.place()))
                .sorted(Comparator.comparingLong(this::count)
                        .thenComparing(this::isAsBefore)
                        .reversed())
                .forEach(holder -> assign(holder.slot(), holder.place()));
        int before = volume.members().size();
        int width = places.isEmpty() ? before : Math.max(before, places.lastKey() + 1);
        for (int slot = 0; slot < before; slot++) {
            assign(slot, volume.members().get(slot).place());
        }
        // What is left are slots of which nothing was found, and whose disk has another slot now or isn't known.
        List<Member.Place> spare = Stream.concat(volume.members().stream().map(Member::place), listed.stream())
                .toList();
        for (int slot = 0; slot < width; slot++) {
            for (Member.Place place : spare) {
                assign(slot, place);
            }
        }
        List<Member> members = IntStream.range(0, width)
                .takeWhile(places::containsKey)
                .mapToObj(this::member)
                .toList();
        // Only replicated volumes grow, and their policy is called like their scheme.
        boolean grown = members.size() > before;
        ProtectionScheme scheme = grown ? new ProtectionScheme.Replicated(members.size()) : volume.scheme();
        return new Volume(
                volume.id(),
                volume.epoch(),
                grown ? scheme.toString() : volume.policy(),
                scheme,
                volume.state(),
                members);
    }

    private void assign(int slot, Member.Place place) {
        if (!places.containsValue(place)) {
            places.putIfAbsent(slot, place);
        }
    }

    private long count(Holder holder) {
        return chunks.getOrDefault(holder, 0L);
    }

    private boolean isAsBefore(Holder holder) {
        return before(holder.slot()).map(Member::place).equals(Optional.of(holder.place()));
    }

    private Optional<Member> before(int slot) {
        return slot < volume.members().size() ? Optional.of(volume.members().get(slot)) : Optional.empty();
    }

    private Member member(int slot) {
        Holder holder = new Holder(slot, Objects.requireNonNull(places.get(slot)));
        Member.Place place = holder.place();
        if (isAsBefore(holder) && (!listed.contains(place) || count(holder) == extents)) {
            return before(slot).orElseThrow();
        }
        Member.Place previous = secondPlace(slot, count(holder) < extents).orElse(null);
        if (count(holder) == 0) {
            return new Member(place.node(), place.disk(), Member.BEHIND_FROM_THE_START, previous, false);
        }
        boolean complete = count(holder) == extents && previous == null && !mayBeHalfFilled(slot);
        return new Member(place.node(), place.disk(), complete ? 0 : BEHIND_AT_ANY_AGE, previous, false);
    }

    /** Whether the slot was added since the backup, and a member that is away may have extents that were not yet copied to it. */
    private boolean mayBeHalfFilled(int slot) {
        return before(slot).isEmpty() && volume.members().stream().anyMatch(member -> !listed.contains(member.place()));
    }

    /** Another disk that may have what the slot's disk lacks: one with chunks of the slot, or one that had the slot and is away. */
    private Optional<Member.Place> secondPlace(int slot, boolean lacksSome) {
        Stream<Member.Place> holding = chunks.keySet().stream()
                .filter(other -> lacksSome && other.slot() == slot && listed.contains(other.place()))
                .sorted(Comparator.comparingLong(this::count).reversed())
                .map(Holder::place);
        Stream<Member.Place> away = before(slot).stream()
                .flatMap(member -> Stream.concat(Stream.of(member.place()), Stream.ofNullable(member.previous())))
                .filter(place -> !listed.contains(place));
        return Stream.concat(holding, away)
                .filter(place -> !places.containsValue(place))
                .findFirst();
    }
}
