package io.coffer.metaserver.consensus;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.get;
import static io.coffer.metaserver.consensus.Groups.propose;
import static io.coffer.metaserver.consensus.Groups.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.suite.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Directories that lack an acknowledged change are never enough for a start. */
@Tag(Suite.CLUSTER)
final class CopyQuorumTest extends CopySetFixture {
    private static final Predicate<Attempt> ALLOCATING =
            attempt -> attempt.is(Attempt.Operation.WRITE) && !attempt.path().equals(CopyRecord.FILE);

    @Test
    @Tag(Suite.CI)
    void nothingIsAcknowledgedWithoutCopiesThatCouldStartAlone() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
            ConsensusGroup group = store.group();
            failAtOnce(store, _ -> true, new Fault.InputOutputError(), "b", "c");
            assertThat(propose(group, "a", "one")).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);
            CompleteCopies complete = store.copies().complete();
            assertThat(complete.allowsContinuing(quorum("a"))).isFalse();
            assertThat(List.of("b", "c"))
                    .as("no record excludes either, so both are still waited for")
                    .allMatch(name -> complete.includes(directory(name)));
        }
        directories.values().forEach(FaultyFileSystem::clear);
        assertThat(quorum("b", "c").allowsStart()).isTrue();
        assertThat(quorum("a").allowsStart()).isFalse();
    }

    @Test
    void copiesThatFailOneAfterTheOtherCannotStartAlone() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
            for (String name : List.of("b", "c")) {
                failAtOnce(store, _ -> true, new Fault.InputOutputError(), name);
                put(store.group(), name, "gone");
            }
        }
        directories.values().forEach(FaultyFileSystem::clear);
        assertThat(quorum("b", "c").allowsStart()).isFalse();
        assertThat(quorum("a").allowsStart()).isTrue();
    }

    @Test
    void copiesThatFillUpAtOnceAreToldAndHoldUpNobody() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
            failAtOnce(store, ALLOCATING, new Fault.NoSpace(), "b", "c");
            put(store.group(), "a", "one");
            assertThat(quorum("b", "c").allowsStart()).isFalse();
        }
    }

    @Test
    void writesGoOnIfACopyIsFoundDeadWhileAFullOneIsDropped() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
            put(store.group(), "a", "one");
            // Only its record fails, so the full copy is the first to be dropped.
            failAtOnce(store, attempt -> attempt.path().startsWith(CopyRecord.FILE), new Fault.InputOutputError(), "c");
            failAtOnce(store, ALLOCATING, new Fault.NoSpace(), "b");
            put(store.group(), "b", "two");
            assertThat(store.roles()).containsExactly(CopySet.Role.LIVE, CopySet.Role.BEHIND, CopySet.Role.BEHIND);
        }
        directories.values().forEach(FaultyFileSystem::clear);
        assertThat(quorum("b", "c").allowsStart()).isFalse();
    }

    @Test
    @Tag(Suite.CI)
    void aGroupIsNotReopenedWithoutCopiesThatCouldStartAlone() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
            ConsensusGroup group = store.group();
            List<Path> marks = TextState.mark(temp.resolve("a"), TextState.FULL);
            assertThat(propose(group, "a", "one")).failsWithin(PATIENCE);
            await().atMost(PATIENCE).until(() -> group.failure().isPresent());
            for (Path mark : marks) {
                Files.delete(mark);
            }

            AtomicInteger attempts = new AtomicInteger();
            CompletableFuture<ConsensusGroup> reopened = new CompletableFuture<>();
            store.node()
                    .reopenStopped(
                            () -> {
                                if (attempts.incrementAndGet() == 1) {
                                    failAtOnce(store, _ -> true, new Fault.InputOutputError(), "b", "c");
                                }
                                return true;
                            },
                            reopened::complete);
            await().atMost(PATIENCE).until(() -> attempts.get() > 1 || reopened.isDone());
            assertThat(reopened).isNotDone();

            directories.values().forEach(FaultyFileSystem::clear);
            assertThat(reopened).succeedsWithin(PATIENCE);
            put(store.group(), "b", "two");
        }
        try (Running store = start(List.of("b", "c"))) {
            assertThat(get(store.group(), "b")).isEqualTo("two");
        }
    }

    @Test
    void releasedDirectoriesAreNeitherNeededNorEnoughForAStart() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
            store.copies().releaseAtClose(Set.of(CopyChoice.pathOf(directory("a")), CopyChoice.pathOf(directory("b"))));
            put(store.group(), "a", "one");
        }
        assertThat(quorum("a", "b").allowsStart()).isFalse();
        assertThat(quorum("c").allowsStart()).isTrue();
        try (Running store = start(List.of("c"))) {
            assertThat(get(store.group(), "a")).isEqualTo("one");
        }
    }

    @Test
    @Tag(Suite.CI)
    void aStartFailsIfTooManyMembersStopTakingWritesWhileItOpensThem() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
        }
        CopyChoice choice = new CopyChoice(List.of(directory("a"), directory("b")), List.of());
        try (CopySet copies = CopySet.open(choice, Groups.SETTINGS)) {
            directory("b")
                    .inject(
                            attempt -> attempt.is(Attempt.Operation.WRITE)
                                    || attempt.path().startsWith(RaftNode.DIRECTORY),
                            new Fault.InputOutputError());
            assertThatThrownBy(() -> RaftNode.start(
                                    copies, CLUSTER, Groups.SELF, Groups.SETTINGS, TextState::open, List.of())
                            .close())
                    .hasMessageContaining("cannot record that the copy in " + CopyChoice.pathOf(directory("b")));
        }
        assertThat(quorum("a").allowsStart()).isFalse();
    }

    /** The set writes its records under its own lock, so it finds all these directories failing or none. */
    private void failAtOnce(Running store, Predicate<Attempt> attempts, Fault fault, String... names) {
        synchronized (store.copies()) {
            Stream.of(names).forEach(name -> directory(name).inject(attempts, fault));
        }
    }

    private CopyQuorum quorum(String... names) {
        return CopyQuorum.among(
                Stream.of(names).<FileSystem>map(this::directory).toList(), CLUSTER);
    }
}
