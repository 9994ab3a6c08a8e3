package io.coffer.metaserver;

import static io.coffer.metaserver.Servers.GROUP;
import static io.coffer.metaserver.Servers.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.consensus.CopyChoice;
import io.coffer.metaserver.consensus.CopySet;
import io.coffer.metaserver.consensus.RaftSettings;
import io.coffer.metaserver.consensus.ScrubPace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Real metadata in two or three directories, of which one rots in each round while the store writes, takes checkpoints, is killed and fills an
 * emptied directory. After a scrub, a store that calls itself healthy has every acknowledged object in each of its directories alone. The seed decides
 * the faults, but not the order of the threads.
 */
@Tag(Suite.STORAGE)
final class MetadataRotSim {
    private static final int SEEDS = 10;
    private static final int ROUNDS = 3;
    private static final long[] ONCE_FAILED = {1798319653267000000L, 1798320684753000007L};
    private static final RaftSettings SMALL_SEGMENTS = new RaftSettings(
            Duration.ofMillis(300), Duration.ofMillis(600), true, 32 << 10, 8 << 10, 32L << 20, 1_000_000, 10);

    @TempDir(factory = MemoryTempDirFactory.class)
    private Path temp;

    /** Ratis reports each directory that can't be opened many times over. */
    @BeforeAll
    static void quiet() {
        ((Logger) LoggerFactory.getLogger("org.apache.ratis")).setLevel(Level.OFF);
    }

    @Test
    void rotInOneDirectoryLosesNothingAndSpreadsNowhere() {
        Seeds.simulate("MetadataRotSim", SEEDS, ONCE_FAILED, seed -> {
            Path root = temp.resolve("seed-" + seed);
            try (Life life = new Life(root, seed)) {
                life.run(() -> {
                    for (int round = 0; round < ROUNDS; round++) {
                        life.round();
                    }
                });
            }
            RealFileSystem.at(temp).deleteRecursively(root.getFileName().toString());
        });
    }

    /** The procedure of the manual, for directories that are damaged in different files. */
    @Test
    @Tag(Suite.CI)
    void aFileFromAnotherDamagedDirectoryRepairsTheOneInUse() throws Exception {
        try (Life life = new Life(temp, 0)) {
            life.run(life::rotEverywhereAndRepairByHand);
        }
    }

    private static final class Life implements AutoCloseable {
        private final Path root;
        private final Random random;
        private final List<Path> directories = new ArrayList<>();
        private final Map<String, String> acknowledged = new HashMap<>();
        private final List<String> events = new ArrayList<>();
        private @Nullable MetaServer server;

        Life(Path root, long seed) {
            this.root = root;
            // The first numbers of neighbouring seeds are alike.
            this.random = new Random(new Random(seed).nextLong());
            for (int i = 2 + random.nextInt(2); i > 0; i--) {
                directories.add(root.resolve("d" + i));
            }
        }

        /** Founds the store and takes the steps. A failure names the steps so far, and keeps its own reason as the last cause. */
        void run(Executable steps) {
            try {
                start(List.of());
                Servers.openPartition(server.client());
                settle();
                steps.execute();
            } catch (Throwable e) {
                throw new AssertionError("after " + events, e);
            }
        }

        void round() throws Exception {
            events.add("new round");
            write();
            server.checkpoint();
            awaitCheckpointEverywhere();
            write();
            Path rotten = directories.get(random.nextInt(directories.size()));
            boolean killed = random.nextBoolean();
            if (killed) {
                kill();
            }
            rot(rotten);
            if (killed) {
                start(List.of());
            }
            if (random.nextBoolean()) {
                events.add("checkpoint");
                checkpointIfPossible();
            }
            if (directories.size() > 2 && random.nextBoolean()) {
                emptyAnother(rotten);
            }
            settle();
            requireEverything(server);
            for (Path directory : directories) {
                requireEverythingAlone(directory);
            }
        }

        void rotEverywhereAndRepairByHand() throws Exception {
            write();
            server.checkpoint();
            awaitCheckpointEverywhere();
            write();
            Path used = Path.of(server.copies().getFirst().path());
            Path damaged = Rot.BLOB.files(used, GROUP).getFirst();
            List<Path> others =
                    directories.stream().filter(other -> !other.equals(used)).toList();
            Rot.flip(damaged, 100, 0);
            for (Path other : others) {
                Rot.flip(Rot.TABLE.files(other, GROUP).getFirst(), 10, 0);
            }
            server.scrubber().scrub(ScrubPace.UNLIMITED);
            assertThat(server.hasBetterCopy()).isFalse();
            await().alias("a refill that meets the damage")
                    .atMost(PATIENCE)
                    .until(() -> server.copies().stream()
                            .skip(1)
                            .allMatch(copy -> copy.problem().contains(damaged.toString())));
            stop();

            Files.write(damaged, Files.readAllBytes(others.getFirst().resolve(used.relativize(damaged))));
            start(List.of());
            settle();
            for (Path directory : directories) {
                requireEverythingAlone(directory);
            }
        }

        private void write() throws Exception {
            for (int i = 5 + random.nextInt(20); i > 0; i--) {
                String key = "key-" + acknowledged.size();
                String body = Long.toHexString(random.nextLong()).repeat(random.nextBoolean() ? 1 : 100);
                Servers.get(
                        server.client().submit(GROUP, Servers.request(), Servers.put(key, body, WriteCondition.NONE)));
                acknowledged.put(key, body);
            }
        }

        private void awaitCheckpointEverywhere() {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> directories.stream()
                                    .map(Rot::checkpoints)
                                    .distinct()
                                    .count()
                            == 1);
        }

        private void checkpointIfPossible() throws InterruptedException {
            try {
                server.checkpoint();
            } catch (IOException e) {
                assertThat(server.isDamaged()).as("%s", e).isTrue();
            }
        }

        private void rot(Path directory) throws IOException {
            Rot kind = Rot.values()[random.nextInt(Rot.values().length)];
            List<Path> files = kind.files(directory, GROUP);
            if (random.nextInt(4) == 0) {
                files.addAll(kind.files(directory, GroupId.SYSTEM));
            }
            if (!files.isEmpty()) {
                Path file = files.get(random.nextInt(files.size()));
                events.add("rot in " + root.relativize(file) + " at " + Rot.flip(file, random));
            }
        }

        private void kill() throws IOException {
            events.add("kill");
            Path image = root.resolve("killed");
            for (Path directory : directories) {
                Servers.copy(directory, image.resolve(directory.getFileName()));
            }
            stop();
            for (Path directory : directories) {
                Servers.copy(image.resolve(directory.getFileName()), directory);
            }
        }

        /** Leaves one directory that is neither rotten nor empty. */
        private void emptyAnother(Path rotten) throws Exception {
            Path other = directories.get((directories.indexOf(rotten) + 1) % directories.size());
            events.add("emptied " + other.getFileName());
            stop();
            RealFileSystem.at(root).deleteRecursively(other.getFileName().toString());
            start(List.of());
        }

        /** Scrubs, and leaves a damaged directory as a server does, until the store calls itself healthy. */
        private void settle() throws Exception {
            boolean healthy = false;
            while (!healthy) {
                server.scrubber().scrub(ScrubPace.UNLIMITED);
                await().alias("a healthy store or a copy to move to")
                        .atMost(PATIENCE)
                        .until(() -> server.isDamaged() ? server.hasCopy() : hasAllCopies());
                healthy = !server.isDamaged();
                if (!healthy) {
                    assertThat(server.hasBetterCopy()).as("a better copy").isTrue();
                    String damaged = server.copies().getFirst().path();
                    events.add("leaves " + damaged);
                    stop();
                    start(List.of(damaged));
                }
            }
        }

        private boolean hasAllCopies() throws IOException {
            server.dropMissingCopies();
            for (Path directory : directories) {
                if (!directory.toString().equals(server.copies().getFirst().path())) {
                    server.keepCopyIn(RealFileSystem.at(directory));
                }
            }
            return server.copies().stream()
                            .filter(copy -> copy.role() != CopySet.Role.BEHIND)
                            .count()
                    == directories.size();
        }

        private void start(List<String> passedOver) throws Exception {
            Collections.shuffle(directories, random);
            List<FileSystem> used = directories.stream()
                    .filter(Files::exists)
                    .<FileSystem>map(RealFileSystem::at)
                    .toList();
            List<FileSystem> failed = new ArrayList<>(used);
            failed.removeIf(files -> !passedOver.contains(files.realPath("").orElseThrow()));
            while (server == null) {
                Optional<CopyChoice> choice = CopyChoice.among(
                                used.isEmpty() ? List.of(RealFileSystem.at(directories.getFirst())) : used,
                                Servers.IDENTITY.cluster())
                        .without(failed);
                assertThat(choice).as("a usable directory").isPresent();
                try {
                    server = MetaServer.open(config(), choice.get(), WallClock.SYSTEM, Ticker.SYSTEM);
                    server.awaitLeaders(PATIENCE);
                } catch (IOException e) {
                    events.add("can't open: " + e.getMessage());
                    stop();
                    failed.add(choice.get().complete().getFirst());
                }
            }
        }

        private static MetaServerConfig config() {
            return Servers.config().withRaft(SMALL_SEGMENTS);
        }

        private void requireEverythingAlone(Path directory) throws Exception {
            events.add(directory.getFileName() + " alone");
            Path alone = root.resolve("alone");
            Servers.copy(directory, alone);
            FileSystem files = RealFileSystem.at(alone);
            try (MetaServer survivor = MetaServer.open(
                    config(),
                    CopyChoice.among(List.of(files), Servers.IDENTITY.cluster()),
                    WallClock.SYSTEM,
                    Ticker.SYSTEM)) {
                survivor.awaitLeaders(PATIENCE);
                requireEverything(survivor);
            }
        }

        private void requireEverything(MetaServer from) throws Exception {
            for (Map.Entry<String, String> object : acknowledged.entrySet()) {
                try {
                    assertThat(Servers.body(from.client(), object.getKey()))
                            .as(object.getKey())
                            .isEqualTo(object.getValue());
                } catch (ExecutionException e) {
                    throw new AssertionError(object.getKey() + " can't be read", e);
                }
            }
        }

        private void stop() {
            try {
                if (server != null) {
                    server.close();
                }
            } catch (IOException e) {
                events.add("can't close: " + e.getMessage());
            } finally {
                server = null;
            }
        }

        @Override
        public void close() {
            stop();
        }
    }
}
