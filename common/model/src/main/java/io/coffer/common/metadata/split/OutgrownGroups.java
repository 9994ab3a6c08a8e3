package io.coffer.common.metadata.split;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The groups that are above a limit of splits because of a bucket that may not be cut. The leader of each group keeps its entry current. */
public record OutgrownGroups(List<Entry> entries) {
    public static final OutgrownGroups NONE = new OutgrownGroups(List.of());

    /** The exceeded limit. The names are stored. */
    public enum Limit {
        SIZE,
        LOAD
    }

    public record Entry(GroupId group, BucketId bucket, Limit limit) {}

    public OutgrownGroups {
        entries = entries.stream()
                .sorted(Comparator.comparingInt(entry -> entry.group().value()))
                .toList();
    }

    /** The named value that stores the entries. It may be written from cluster version 7 on. */
    public static <X extends Exception> NamedValue<OutgrownGroups, X> in(SystemGroupCalls<X> group) {
        return new NamedValue<>(
                group, ValueNames.OUTGROWN_GROUPS, NONE, OutgrownGroups::decode, OutgrownGroups::encode);
    }

    /** Replaces or removes the entry of a group. */
    public OutgrownGroups with(GroupId group, Optional<Entry> entry) {
        return new OutgrownGroups(Stream.concat(
                        entries.stream().filter(other -> !other.group().equals(group)), entry.stream())
                .toList());
    }

    public ByteBuffer encode() {
        return StandardCharsets.UTF_8.encode(entries.stream()
                .map(entry -> entry.group().value() + "\t" + entry.bucket().value() + "\t" + entry.limit() + "\n")
                .collect(Collectors.joining()));
    }

    public static OutgrownGroups decode(ByteBuffer bytes) {
        return new OutgrownGroups(StandardCharsets.UTF_8
                .decode(bytes)
                .toString()
                .lines()
                .map(line -> line.split("\t", -1))
                .map(fields -> new Entry(
                        new GroupId(Integer.parseInt(fields[0])),
                        new BucketId(Long.parseLong(fields[1])),
                        Limit.valueOf(fields[2])))
                .toList());
    }
}
