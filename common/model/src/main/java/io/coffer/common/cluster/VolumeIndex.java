package io.coffer.common.cluster;

import io.coffer.common.id.VolumeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sorted lists of volume ids under keys that are derived from the volumes. Immutable. */
final class VolumeIndex<K> {
    private final Function<Volume, List<K>> keys;
    private final OrderedMap<K, List<VolumeId>> lists;

    /** @param keys returns the distinct keys under which a volume is listed */
    VolumeIndex(Function<Volume, List<K>> keys) {
        this(keys, OrderedMap.of(Map.of()));
    }

    private VolumeIndex(Function<Volume, List<K>> keys, OrderedMap<K, List<VolumeId>> lists) {
        this.keys = keys;
        this.lists = lists;
    }

    List<VolumeId> get(K key) {
        return lists.getOrDefault(key, List.of());
    }

    /** The volumes under all keys that meet a condition, with repetitions. */
    Stream<VolumeId> where(Predicate<K> condition) {
        return lists.entrySet().stream()
                .filter(list -> condition.test(list.getKey()))
                .flatMap(list -> list.getValue().stream());
    }

    /**
     * Returns the index after some changes. Only the affected lists are copied.
     *
     * @param order may depend on a volume's id and first disk only
     */
    VolumeIndex<K> after(
            Map<VolumeId, Volume> before,
            ClusterMapDelta.Changes<VolumeId, Volume> changes,
            Comparator<VolumeId> order) {
        Map<K, List<VolumeId>> edited = new HashMap<>();
        Function<K, List<VolumeId>> edit = key -> edited.computeIfAbsent(key, _ -> new ArrayList<>(get(key)));
        Set<VolumeId> outdated = new HashSet<>(changes.removed());
        List<Volume> added = new ArrayList<>();
        changes.changed().forEach((id, volume) -> {
            Volume old = before.get(id);
            if (old == null || outdated.contains(id) || !isListedAlike(old, volume)) {
                outdated.add(id);
                added.add(volume);
            }
        });
        outdated.stream()
                .flatMap(id -> Stream.ofNullable(before.get(id)))
                .flatMap(old -> keys.apply(old).stream())
                .distinct()
                .forEach(key -> edit.apply(key).removeAll(outdated));
        added.forEach(volume -> keys.apply(volume).forEach(key -> insert(edit.apply(key), volume.id(), order)));
        Set<K> touched = new HashSet<>(edited.keySet());
        edited.values().removeIf(List::isEmpty);
        edited.replaceAll((_, ids) -> List.copyOf(ids));
        return new VolumeIndex<>(keys, lists.with(edited, touched));
    }

    private static void insert(List<VolumeId> ids, VolumeId id, Comparator<VolumeId> order) {
        ids.add(-Collections.binarySearch(ids, id, order) - 1, id);
    }

    private boolean isListedAlike(Volume one, Volume other) {
        return keys.apply(one).equals(keys.apply(other))
                && one.members().getFirst().isSameDisk(other.members().getFirst());
    }
}
