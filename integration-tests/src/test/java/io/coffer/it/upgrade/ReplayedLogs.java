package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.CommandBatchCodec;
import io.coffer.metaserver.machine.TestGroup;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Applies the logs of a stopped metaserver from their first entry with the rules of this release, and compares the result with the rows that
 * the metaserver has, byte by byte. The first release computes no hash of its changes, so this is how its rules are compared with today's.
 */
final class ReplayedLogs {
    private static final int SEGMENT_HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;

    private ReplayedLogs() {}

    /**
     * @param raft the metaserver's directory of groups, which is only read
     * @param scratch where copies may be made
     * @return the names of the commands that were replayed. A group that has deleted the beginning of its log is left out
     */
    static Set<String> requireSameRows(Path raft, Path scratch) throws IOException {
        Set<String> commands = new TreeSet<>();
        // The name of a group's directory is the cluster's id plus the group's number.
        List<Path> groups = list(raft);
        assertThat(groups).hasSizeGreaterThan(1);
        for (int number = 0; number < groups.size(); number++) {
            GroupId id = new GroupId(number);
            try (TestGroup stored = openCopy(groups.get(number), id, scratch);
                    TestGroup replayed = TestGroup.existing(Files.createTempDirectory(scratch, "replayed"), id)) {
                NavigableMap<Long, LogEntryProto> log =
                        entries(groups.get(number).resolve("current"));
                if (!log.containsKey(0L)) {
                    continue;
                }
                for (LogEntryProto entry :
                        log.headMap(stored.machine().applied().index(), true).values()) {
                    if (entry.hasStateMachineLogEntry()) {
                        CommandBatch batch = batch(entry);
                        replayed.machine().applyBatch(entry.getTerm(), entry.getIndex(), batch);
                        commands.addAll(names(batch));
                    }
                }
                List<String> expected = stored.rows();
                List<String> actual = replayed.rows();
                assertThat(Stream.concat(onlyIn("stored", expected, actual), onlyIn("replayed", actual, expected)))
                        .as("rows of group %d that differ", number)
                        .isEmpty();
            }
        }
        return commands;
    }

    /** A command with its place in the log of a group. */
    record Logged(String group, long index, long term, String command) {}

    /** The commands in the logs of a metaserver, which may be running. */
    static List<Logged> commands(Path raft) throws IOException {
        List<Logged> commands = new ArrayList<>();
        for (Path group : list(raft)) {
            for (LogEntryProto entry : entries(group.resolve("current")).values()) {
                if (entry.hasStateMachineLogEntry()) {
                    names(batch(entry))
                            .forEach(name -> commands.add(new Logged(
                                    group.getFileName().toString(), entry.getIndex(), entry.getTerm(), name)));
                }
            }
        }
        return commands;
    }

    private static CommandBatch batch(LogEntryProto entry) throws IOException {
        return CommandBatchCodec.decode(
                entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
    }

    private static List<String> names(CommandBatch batch) {
        return batch.envelopes().stream()
                .map(one -> one.command().getClass().getSimpleName())
                .toList();
    }

    private static TestGroup openCopy(Path group, GroupId id, Path scratch) throws IOException {
        Path copy = Files.createTempDirectory(scratch, "stored");
        for (Path file : list(group.resolve("store"))) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        return TestGroup.existing(copy, id);
    }

    private static Stream<String> onlyIn(String name, List<String> rows, List<String> others) {
        return rows.stream()
                .filter(Predicate.not(new HashSet<>(others)::contains))
                .limit(3)
                .map(row -> name + ": " + row);
    }

    /** Reads the segments as docs/internals/formats/raft-storage.md describes them. */
    private static NavigableMap<Long, LogEntryProto> entries(Path directory) throws IOException {
        NavigableMap<Long, LogEntryProto> entries = new TreeMap<>();
        for (Path file : list(directory)) {
            if (!file.getFileName().toString().startsWith("log_")) {
                continue;
            }
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                in.readNBytes(SEGMENT_HEADER_BYTES);
                // An open segment ends in zeros.
                for (LogEntryProto entry;
                        (entry = LogEntryProto.parseDelimitedFrom(in)) != null && entry.getSerializedSize() > 0; ) {
                    entries.put(entry.getIndex(), entry);
                    in.skipNBytes(CHECKSUM_BYTES);
                }
            }
        }
        return entries;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
