package io.coffer.common.backup.log;

import io.coffer.common.id.GroupId;
import io.coffer.proto.backup.BackupMessages.GroupIndex;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** The index of one log entry for each of some groups. A group that is missing stands before its first entry. */
public record LogPositions(SortedMap<GroupId, Long> indexes) {
    public static final LogPositions NONE = of(Map.of());

    public LogPositions {
        indexes = Collections.unmodifiableSortedMap(new TreeMap<>(indexes));
    }

    public static LogPositions of(Map<GroupId, Long> indexes) {
        return new LogPositions(new TreeMap<>(indexes));
    }

    /** The position before a group's first entry. A forked group begins with the state of its parent, which counts as entry 1. */
    public static long start(GroupId group) {
        return group.isForked() ? 1 : -1;
    }

    public long get(GroupId group) {
        return indexes.getOrDefault(group, start(group));
    }

    public Set<GroupId> groups() {
        return indexes.keySet();
    }

    /** Whether the other has an entry that this lacks. */
    public boolean isBehind(LogPositions other) {
        return other.groups().stream().anyMatch(group -> get(group) < other.get(group));
    }

    /** Rises with every entry of any group, so it orders the cuts of one cluster. */
    public long sum() {
        return indexes.values().stream().mapToLong(index -> index + 1).sum();
    }

    public LogPositions latest(LogPositions other) {
        return merged(other, Math::max);
    }

    public LogPositions earliest(LogPositions other) {
        return merged(other, Math::min);
    }

    private LogPositions merged(LogPositions other, BinaryOperator<Long> rule) {
        SortedMap<GroupId, Long> both = new TreeMap<>();
        groups().forEach(group -> both.put(group, rule.apply(get(group), other.get(group))));
        other.groups().forEach(group -> both.put(group, rule.apply(get(group), other.get(group))));
        return new LogPositions(both);
    }

    /** The ranges from here to later positions, without their entries, in the order of their groups. */
    public List<LogRun> rangesTo(LogPositions later) {
        return later.groups().stream()
                .filter(group -> get(group) < later.get(group))
                .map(group -> new LogRun(group, get(group), later.get(group), List.of()))
                .toList();
    }

    public List<GroupIndex> toMessages() {
        return groups().stream()
                .map(group -> GroupIndex.newBuilder()
                        .setGroup(group.value())
                        .setApplied(get(group))
                        .build())
                .toList();
    }

    public static LogPositions fromMessages(List<GroupIndex> messages) {
        SortedMap<GroupId, Long> indexes = new TreeMap<>();
        messages.forEach(one -> indexes.put(new GroupId(one.getGroup()), one.getApplied()));
        return new LogPositions(indexes);
    }
}
