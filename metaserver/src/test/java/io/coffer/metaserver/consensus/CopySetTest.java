package io.coffer.metaserver.consensus;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.SETTINGS;
import static io.coffer.metaserver.consensus.Groups.get;
import static io.coffer.metaserver.consensus.Groups.propose;
import static io.coffer.metaserver.consensus.Groups.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Metadata in several directories survive the loss of any one of them, whatever the others are started with. */
@Tag(Suite.CLUSTER)
final class CopySetTest extends CopySetFixture {
    /** The way in which a directory is lost. */
    private enum Loss {
        REMOVED,
        EMPTIED,
        OLD_COPY,
        FAILING
    }

    @Test
    @Tag(Suite.CI)
    void eachDirectoryAloneHasWhatWasAcknowledged() throws Exception {
        try (Running store = start(List.of("a", "b"))) {
            put(store.group(), "early", "one");
            store.awaitCopies(1);
            put(store.group(), "late", "two");
        }
        for (String name : List.of("b", "a")) {
            copyAll(temp.resolve(name), temp.resolve("alone-" + name));
            try (Running store = start(List.of("alone-" + name))) {
                assertThat(get(store.group(), "early")).isEqualTo("one");
                assertThat(get(store.group(), "late")).isEqualTo("two");
            }
        }
    }

    @Test
    void nothingIsAcknowledgedBeforeEveryCopyHasIt() throws Exception {
        CountDownLatch reached = new CountDownLatch(1);
        CountDownLatch answers = new CountDownLatch(1);
        try (Running store = start(List.of("a", "b"))) {
            store.awaitCopies(1);
            directory("b").inject(attempt -> attempt.is(Attempt.Operation.SYNC), new Fault.Before(() -> {
                reached.countDown();
                awaitUninterruptibly(answers);
            }));
            CompletableFuture<List<Outcome>> put = propose(store.group(), "a", "one");
            assertThat(reached.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            await().during(Duration.ofMillis(500)).atMost(PATIENCE).until(() -> !put.isDone());
            answers.countDown();
            assertThat(put.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .singleElement()
                    .isInstanceOf(Outcome.Applied.class);
            assertThat(store.roles()).containsExactly(CopySet.Role.LIVE, CopySet.Role.COPY);
        } finally {
            answers.countDown();
        }
    }

    @Test
    void whatTheStateFailsOnIsNoFaultOfADisk() throws Exception {
        try (Running store = start(List.of("a", "b"))) {
            store.awaitCopies(1);
            ConsensusGroup group = store.group();
            propose(group, "a", TextState.POISON);
            await().atMost(PATIENCE).until(() -> group.failure().isPresent());
            assertThat(group.failure().orElseThrow()).isNotInstanceOf(IOException.class);
            assertThat(store.roles()).containsExactly(CopySet.Role.LIVE, CopySet.Role.COPY);
        }
    }

    @Test
    void aStoreWithOneDirectoryHasNoRecordAndNoThreadForCopies() throws Exception {
        try (Running store = start(List.of("a"))) {
            put(store.group(), "a", "one");
            store.node().checkpointAll();
            // Those of other tests may be ending.
            await().atMost(PATIENCE)
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().startsWith("copy-")));
            assertThat(temp.resolve("a").resolve(CopyRecord.FILE)).doesNotExist();
        }
    }

    @Test
    void whatIsLargerThanTheLogIsCopiedAsACheckpoint() throws Exception {
        try (Running store = start(List.of("a"))) {
            put(store.group(), "early", "one");
            store.node().checkpointAll();
            put(store.group(), "late", "two");
        }
        try (Running store = start(List.of("b", "a"))) {
            store.awaitCopies(1);
            put(store.group(), "last", "three");
            store.node().checkpointAll();
        }
        delete(temp.resolve("a"));
        try (Running store = start(List.of("a", "b"))) {
            assertThat(get(store.group(), "early")).isEqualTo("one");
            assertThat(get(store.group(), "late")).isEqualTo("two");
            assertThat(get(store.group(), "last")).isEqualTo("three");
        }
    }

    @Test
    void aDirectoryThatWasAwayIsNotBelieved() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
        }
        Files.move(temp.resolve("b"), temp.resolve("away"));
        try (Running store = start(List.of("c", "a"))) {
            put(store.group(), "a", "one");
        }
        Files.move(temp.resolve("away"), temp.resolve("b"));
        try (Running store = start(List.of("b", "c"))) {
            assertThat(get(store.group(), "a")).isEqualTo("one");
            store.awaitCopies(1);
        }
        try (Running store = start(List.of("b"))) {
            assertThat(get(store.group(), "a")).isEqualTo("one");
        }
    }

    @Test
    void directoriesThatWereUsedOneWithoutTheOtherAreRefused() throws Exception {
        try (Running store = start(List.of("a", "b"))) {
            store.awaitCopies(1);
        }
        for (String name : List.of("a", "b")) {
            try (Running store = start(List.of(name))) {
                put(store.group(), name, "alone");
            }
        }
        assertThatThrownBy(() -> start(List.of("a", "b")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("one without the other");
    }

    @Test
    void aCopyThatCantBeWrittenHoldsUpNobodyAndIsKnownToBeOld() throws Exception {
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
            directory("b").inject(attempt -> attempt.is(Attempt.Operation.SYNC), new Fault.InputOutputError());
            put(store.group(), "a", "one");
            assertThat(store.roles())
                    .containsExactlyInAnyOrder(CopySet.Role.LIVE, CopySet.Role.BEHIND, CopySet.Role.COPY);
            directory("b").clear();
            store.awaitCopies(2);
            put(store.group(), "b", "two");
        }
        try (Running store = start(List.of("b"))) {
            assertThat(get(store.group(), "a")).isEqualTo("one");
            assertThat(get(store.group(), "b")).isEqualTo("two");
        }
    }

    @Test
    void aDirectoryThatIsEmptiedWhileTheStoreServesIsFilledAgain() throws Exception {
        try (Running store = start(List.of("a", "b"))) {
            store.awaitCopies(1);
            delete(temp.resolve("b"));
            put(store.group(), "a", "one");
            store.copies().keepIn(directory("b"), claimed -> {});
            store.awaitCopies(1);
        }
        try (Running store = start(List.of("b"))) {
            assertThat(get(store.group(), "a")).isEqualTo("one");
        }
    }

    /** A hung operation on the old disk would continue in files of the same names on the new one. */
    @Test
    void aNewDiskIsFilledOnceTheOldOneHasAnswered() throws Exception {
        CountDownLatch reached = new CountDownLatch(1);
        CountDownLatch answers = new CountDownLatch(1);
        try (Running store = start(List.of("a", "b"))) {
            store.awaitCopies(1);
            directory("b").inject(attempt -> attempt.is(Attempt.Operation.SYNC), new Fault.Before(() -> {
                reached.countDown();
                awaitUninterruptibly(answers);
            }));
            CompletableFuture<List<Outcome>> put = propose(store.group(), "a", "one");
            assertThat(reached.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            delete(temp.resolve("b"));
            assertThatThrownBy(() -> store.copies().keepIn(directory("b"), claimed -> {}))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("doesn't answer yet");
            put.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(temp.resolve("b")).doesNotExist();
            answers.countDown();
            store.copies().keepIn(directory("b"), claimed -> {});
            store.awaitCopies(1);
        } finally {
            answers.countDown();
        }
        try (Running store = start(List.of("b"))) {
            assertThat(get(store.group(), "a")).isEqualTo("one");
        }
    }

    @Test
    void aDirectoryGetsItsCopyWhileManyClientsWrite() throws Exception {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        try (Running store = start(List.of("a"))) {
            List<Load> clients = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                clients.add(new Load(store.group(), "client-" + i + "-", acknowledged));
            }
            clients.getFirst().awaitMore(100);
            store.copies().keepIn(directory("b"), claimed -> {});
            store.awaitCopies(1);
            for (Load client : clients) {
                client.end();
            }
        }
        try (Running store = start(List.of("b"))) {
            for (String key : acknowledged) {
                assertThat(get(store.group(), key)).isEqualTo(key);
            }
        }
    }

    @Test
    void aCopyWhoseDiskHangsIsGivenUp() throws Exception {
        CountDownLatch answers = new CountDownLatch(1);
        RaftSettings impatient = new RaftSettings(
                SETTINGS.electionTimeoutMin(),
                SETTINGS.electionTimeoutMax(),
                true,
                SETTINGS.segmentBytes(),
                SETTINGS.preallocatedBytes(),
                SETTINGS.checkpointLogBytes(),
                SETTINGS.checkpointCommands(),
                SETTINGS.keptEntries(),
                Duration.ofSeconds(1),
                List.of());
        try (Running store = start(List.of("a", "b", "c"), impatient)) {
            store.awaitCopies(2);
            // All but the record, as it is with a disk that is only slow.
            directory("b")
                    .inject(
                            attempt -> attempt.path().contains(RaftNode.DIRECTORY),
                            new Fault.Before(() -> awaitUninterruptibly(answers)));
            ConsensusGroup group = store.group();
            put(group, "a", "one");
            assertThat(store.roles())
                    .containsExactlyInAnyOrder(CopySet.Role.LIVE, CopySet.Role.BEHIND, CopySet.Role.COPY);
            FileSystem slow = RealFileSystem.at(temp.resolve("b"));
            await().atMost(PATIENCE)
                    .until(() -> !CopyRecord.read(slow).orElseThrow().isMember());
            // The log isn't kept for it either, or it would fill the disk in use.
            AtomicInteger more = new AtomicInteger();
            await().atMost(PATIENCE).until(() -> {
                put(group, "more", more.incrementAndGet() + "x".repeat((int) SETTINGS.segmentBytes() / 2));
                store.node().checkpointAll();
                return more.get() > 10 && group.figures().logEntries() < 10;
            });
            answers.countDown();
            store.awaitCopies(2);
        }
        try (Running store = start(List.of("b"))) {
            assertThat(get(store.group(), "a")).isEqualTo("one");
        }
    }

    @Test
    void anAbandonedDirectoryAcknowledgesNothingAndIsNotBelievedAgain() throws Exception {
        try (Running old = start(List.of("a", "b"))) {
            old.awaitCopies(1);
            ConsensusGroup group = old.group();
            put(group, "a", "one");
            assertThat(old.node().abandonHungDisk()).as("a disk that answers").isFalse();
            assertThat(old.copies().abandon()).isTrue();
            try (Running next = start(List.of("b"))) {
                put(next.group(), "a", "two");
            }
            assertThat(propose(group, "a", "late")).failsWithin(PATIENCE);
            assertThat(group.failure()).isPresent();
            assertThatThrownBy(() -> old.copies().keepIn(directory("b"), claimed -> {}))
                    .hasMessageContaining("no longer in use");
        }
        try (Running store = start(List.of("a", "b"))) {
            assertThat(store.copies().live()).isSameAs(directory("b"));
            assertThat(get(store.group(), "a")).isEqualTo("two");
        }
    }

    @Test
    void theScrubGoesOnWhenACopyHangsOnReads() throws Exception {
        CountDownLatch answers = new CountDownLatch(1);
        try (Running store = start(List.of("a", "b"))) {
            MetadataScrubber scrubber = new MetadataScrubber(store.node());
            store.awaitCopies(1);
            put(store.group(), "a", "one");
            String hung = GroupNames.nameOf(CLUSTER, DATA).toString();
            directory("b")
                    .inject(
                            attempt -> attempt.is(Attempt.Operation.READ)
                                    && attempt.path().contains(hung),
                            new Fault.Before(() -> awaitUninterruptibly(answers)));
            await().atMost(PATIENCE).until(() -> !scrubber.scrub(ScrubPace.UNLIMITED));
            long read = scrubber.metrics().value("coffer.metadata.scrubbed.bytes");
            assertThat(scrubber.scrub(ScrubPace.UNLIMITED)).isFalse();
            assertThat(scrubber.metrics().value("coffer.metadata.scrubbed.bytes"))
                    .isGreaterThan(read);
            answers.countDown();
            await().atMost(PATIENCE).until(() -> scrubber.scrub(ScrubPace.UNLIMITED));
        } finally {
            answers.countDown();
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aDirectoryThatIsGoneIsNotCountedAsACopy() throws Exception {
        try (Running store = start(List.of("a", "b"))) {
            store.awaitCopies(1);
            Files.move(temp.resolve("b"), temp.resolve("away"));
            store.copies().dropMissing();
            assertThat(store.roles()).containsExactly(CopySet.Role.LIVE, CopySet.Role.BEHIND);
            put(store.group(), "a", "one");
            assertThat(temp.resolve("b")).doesNotExist();
        }
    }

    @Test
    void aDirectoryThatWasCopiedFromAnotherOneIsOneOfItsOwn() throws Exception {
        try (Running store = start(List.of("a", "b"))) {
            store.awaitCopies(1);
            put(store.group(), "a", "one");
        }
        copyAll(temp.resolve("a"), temp.resolve("c"));
        try (Running store = start(List.of("a", "b", "c"))) {
            store.awaitCopies(2);
        }
        Set<UUID> ids = new HashSet<>();
        for (String name : List.of("a", "b", "c")) {
            ids.add(CopyRecord.read(directory(name)).orElseThrow().directory());
        }
        assertThat(ids).hasSize(3);
    }

    /** The process is killed under load, one directory is lost, and the others are started in another order, again and again. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void whatWasAcknowledgedSurvivesTheLossOfAnyDirectory(int count) throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        List<String> names = new ArrayList<>(List.of("a", "b", "c").subList(0, count));
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        String lost = "";
        for (int round = 0; round < 8; round++) {
            String what = "seed %d, %d directories, round %d".formatted(seed, count, round);
            Collections.shuffle(names, random);
            Set<String> before;
            Path killed = Files.createDirectory(temp.resolve("killed-" + round));
            try (Running store = start(names)) {
                ConsensusGroup group = store.group();
                for (String key : acknowledged) {
                    assertThat(get(group, key)).as(what + ": " + key).isEqualTo(key);
                }
                if (!lost.isEmpty()) {
                    directory(lost).clear();
                    store.copies().keepIn(directory(lost), claimed -> {});
                }
                store.awaitCopies(count - 1);
                Load load = new Load(group, "round-" + round + "-", acknowledged);
                load.awaitMore(10 + random.nextInt(200));
                if (random.nextBoolean()) {
                    store.node().checkpointAll();
                    load.awaitMore(random.nextInt(50));
                }
                before = Set.copyOf(acknowledged);
                for (String name : names) {
                    copyAll(temp.resolve(name), killed.resolve(name));
                }
                load.end();
            }
            acknowledged.retainAll(before);
            for (String name : names) {
                delete(temp.resolve(name));
                copyAll(killed.resolve(name), temp.resolve(name));
            }
            lost = names.get(random.nextInt(count));
            Loss loss = Loss.values()[random.nextInt(Loss.values().length)];
            Path old = temp.resolve("killed-" + (round - 1)).resolve(lost);
            if (loss == Loss.FAILING) {
                directory(lost).inject(attempt -> true, new Fault.InputOutputError());
            } else {
                delete(temp.resolve(lost));
                if (loss == Loss.EMPTIED) {
                    Files.createDirectory(temp.resolve(lost));
                } else if (loss == Loss.OLD_COPY && round > 0) {
                    copyAll(old, temp.resolve(lost));
                }
            }
        }
    }

    /** Puts of one client, one after the other. */
    private static final class Load {
        private final Thread thread;
        private final Set<String> acknowledged;
        private volatile boolean ending;

        Load(ConsensusGroup group, String prefix, Set<String> acknowledged) {
            this.acknowledged = acknowledged;
            this.thread = Thread.ofPlatform().start(() -> {
                try {
                    for (int i = 0; !ending; i++) {
                        String key = prefix + i;
                        propose(group, key, key).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                        acknowledged.add(key);
                    }
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            });
        }

        void awaitMore(int count) {
            int wanted = acknowledged.size() + count;
            await().atMost(PATIENCE).until(() -> acknowledged.size() >= wanted);
        }

        void end() throws InterruptedException {
            ending = true;
            thread.join();
        }
    }

    /** As a killed process leaves it; again if files were renamed meanwhile. */
    private static void copyAll(Path from, Path to) throws IOException {
        while (true) {
            List<Path> found = filesIn(from);
            try {
                for (Path file : found) {
                    Path target = to.resolve(from.relativize(file).toString());
                    if (Files.isDirectory(file)) {
                        Files.createDirectories(target);
                    } else {
                        Files.copy(file, target);
                    }
                }
                if (filesIn(from).equals(found)) {
                    return;
                }
            } catch (NoSuchFileException e) {
                // renamed
            }
            delete(to);
        }
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted().toList();
        } catch (java.io.UncheckedIOException e) {
            return List.of();
        }
    }

    private static void delete(Path directory) throws IOException {
        RealFileSystem.at(directory.getParent())
                .deleteRecursively(directory.getFileName().toString());
    }
}
