package io.coffer.metaserver.consensus;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.suite.Suite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starts a store with every subset of its directories, and crashes it before every write of a record, several times in a row. No
 * start may use a directory that lacks an acknowledged change. The records and the rules are real, and the metadata are one bit for each directory.
 */
final class CopyMembershipCrashTest {
    private final Set<String> seen = new HashSet<>();
    private final Deque<List<Drive>> waiting = new ArrayDeque<>();

    /** @param current whether it has every acknowledged change */
    private record Drive(CopyRecord record, boolean current) {}

    /** @param starts the number of starts in a row; the last one is only checked. With 20, every state is reached */
    @ParameterizedTest
    @CsvSource({"2, 20", "3, 20"})
    void noStartServesOutdatedMetadata(int count, int starts) throws IOException {
        SortedSet<UUID> all = new TreeSet<>(
                IntStream.range(0, count).mapToObj(i -> new UUID(0, i)).toList());
        reach(all.stream()
                .map(id -> new Drive(new CopyRecord(id, 1, all), true))
                .toList());
        for (int start = 1; start <= starts; start++) {
            for (int left = waiting.size(); left > 0; left--) {
                startWithEverySubset(waiting.remove(), start == starts);
            }
        }
        assertThat(seen).hasSizeGreaterThan(count);
    }

    @ParameterizedTest
    @CsvSource({"4, 20", "5, 3", "6, 3", "7, 3"})
    @Tag(Suite.STORAGE)
    void noStartOfManyDirectoriesServesOutdatedMetadata(int count, int starts) throws IOException {
        noStartServesOutdatedMetadata(count, starts);
    }

    private void startWithEverySubset(List<Drive> drives, boolean onlyCheck) throws IOException {
        Machine machine = new Machine(drives);
        assertThat(CopyQuorum.among(machine.directories, CLUSTER).allowsStart())
                .as("a start with all of %s", drives)
                .isTrue();
        List<String> described = describe(drives);
        Set<List<String>> tried = new HashSet<>();
        for (int present = 1; present < 1 << drives.size(); present++) {
            List<FileSystem> directories = subset(machine.directories, present);
            if (tried.add(subset(described, present))
                    && CopyQuorum.among(directories, CLUSTER).allowsStart()) {
                assertThat(machine.current.containsAll(
                                CopyChoice.among(directories, CLUSTER).complete()))
                        .as("a start from %s of %s is current", subset(drives, present), drives)
                        .isTrue();
                if (!onlyCheck) {
                    new Machine(drives).run(present);
                }
            }
        }
    }

    private static <T> List<T> subset(List<T> all, int mask) {
        return IntStream.range(0, all.size())
                .filter(i -> (mask >> i & 1) != 0)
                .mapToObj(all::get)
                .toList();
    }

    private void reach(List<Drive> drives) {
        List<String> described = describe(drives);
        if (seen.add(described.stream().sorted().toList().toString())) {
            waiting.add(IntStream.range(0, drives.size())
                    .boxed()
                    .sorted(Comparator.comparing(described::get))
                    .map(drives::get)
                    .toList());
        }
    }

    /** Describes each drive without ids and without generations before the last two, so that states of the same kind are visited once. */
    private static List<String> describe(List<Drive> drives) {
        CopyRecord newest =
                CopyRecord.newest(drives.stream().map(Drive::record).toList()).orElseThrow();
        return drives.stream()
                .map(drive -> {
                    CopyRecord own = drive.record();
                    long age = Math.min(2, newest.generation() - own.generation());
                    return List.of(
                                    age,
                                    drive.current(),
                                    own.isMember(),
                                    age < 2 ? own.members().size() : 0,
                                    newest.members().contains(own.directory()),
                                    age < 2 && own.coordinator() != null,
                                    drives.stream()
                                            .map(Drive::record)
                                            .anyMatch(other -> other.generation() == newest.generation()
                                                    && own.directory().equals(other.coordinator())))
                            .toString();
                })
                .toList();
    }

    private final class Machine {
        private final List<FileSystem> sound = new ArrayList<>();
        private final List<FileSystem> directories = new ArrayList<>();
        private final Set<FileSystem> current = new HashSet<>();

        Machine(List<Drive> drives) throws IOException {
            for (Drive drive : drives) {
                FileSystem files = new CrashableFileSystem();
                drive.record().write(files);
                FaultyFileSystem watched = new FaultyFileSystem(files);
                watched.inject(this::mayCrash, new Fault.InputOutputError());
                sound.add(files);
                directories.add(watched);
                if (drive.current()) {
                    current.add(watched);
                }
            }
        }

        /** Fails no call, but notes the state that a crash before it would leave. */
        private boolean mayCrash(Attempt attempt) {
            if (attempt.is(Attempt.Operation.RENAME)) {
                noteState();
            }
            return false;
        }

        private void noteState() {
            List<Drive> drives = new ArrayList<>();
            try {
                for (int i = 0; i < sound.size(); i++) {
                    drives.add(new Drive(
                            CopyRecord.read(sound.get(i)).orElseThrow(), current.contains(directories.get(i))));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            reach(drives);
        }

        /** Starts as a {@link CopySet} does, acknowledges a change, and refills the directories that are behind. */
        void run(int present) throws IOException {
            CopyChoice choice = CopyChoice.among(subset(directories, present), CLUSTER);
            CopyMembership membership =
                    new CopyMembership(CopyDirectory.open(choice.complete().getFirst(), true));
            membership.open(choice);
            membership.begin();
            current.retainAll(
                    membership.members().stream().map(member -> member.files).toList());
            for (CopyDirectory other : membership.others()) {
                if (!other.member) {
                    other.write(membership.record(other), false);
                    current.add(other.files);
                    membership.admit(other);
                }
            }
            noteState();
        }
    }
}
