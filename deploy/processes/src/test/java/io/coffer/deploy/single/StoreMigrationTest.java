package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.migration.MigrationPlan;
import io.coffer.metaserver.MetaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreMigrationTest {
    private static final MigrationPlan OLDEST = new MigrationPlan(KnownVersions.FIRST);

    private final List<MigrationPlan> asked = new ArrayList<>();

    @TempDir
    private Path temp;

    @Test
    void withoutConsentNoFileChangesAndTheStartNamesTheCommand() throws Exception {
        ServerConfig config = config(OlderStore.in(temp.resolve("it's old")));
        List<String> before = files();

        assertThatThrownBy(() -> CofferServer.start(config, Map.of(), AcceptedLosses.NONE))
                .isInstanceOf(StoreMigration.DueException.class)
                .hasMessageContaining("cluster version 1")
                .hasMessageEndingWith("coffer migrate '" + temp + "/it'\\''s old'");
        assertThatThrownBy(() -> StoreMigration.run(config, false, _ -> {
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void theOperatorIsAskedOnce() throws Exception {
        ServerConfig config = config(OlderStore.in(temp));

        assertThat(StoreMigration.run(config, false, asked::add)).isTrue();
        assertThat(StoreMigration.run(config, false, asked::add)).isFalse();

        assertThat(asked).containsExactly(OLDEST);
        assertThat(StoreMigration.stored(config.directories())).contains(new MigrationPlan(KnownVersions.SERVED));
    }

    /** The copy in another directory of a store has logs and checkpoints, but no state. */
    @Test
    void aStoreWhoseFilesDoNotShowItsVersionIsNeitherServedNorMigratedUnasked() throws Exception {
        ServerConfig config = config(OlderStore.in(temp));

        deleteStates();
        assertThat(StoreMigration.stored(config.directories())).isEmpty();
        assertThatThrownBy(() -> CofferServer.start(config, Map.of(), AcceptedLosses.NONE))
                .isInstanceOf(StoreMigration.DueException.class);

        deleteStates();
        assertThat(StoreMigration.run(config, false, asked::add)).isTrue();
        assertThat(asked).containsExactly(OLDEST);
    }

    @Test
    void aMistypedDirectoryDoesNotBecomeAStore() throws Exception {
        ServerConfig config = config(List.of(temp.resolve("typo").toString()));

        assertThatThrownBy(() -> StoreMigration.run(config, false, asked::add))
                .hasMessageStartingWith("there is no store in " + temp.resolve("typo"));

        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void theDirectoryAboveAStoreIsRefusedAsNoStore() throws Exception {
        OlderStore.in(temp.resolve("server"));

        assertThatThrownBy(() -> StoreMigration.run(config(List.of(temp.toString())), false, asked::add))
                .hasMessageStartingWith("there is no store in " + temp + ": name the directories");
    }

    @Test
    void aDirectoryIsNotMigratedWithoutTheOthersUnlessEmptyOnesReplaceThem() throws Exception {
        String one = OlderStore.in(temp.resolve("one")).getFirst();
        String two = temp.resolve("two").toString();
        UUID own = UUID.randomUUID();
        Files.writeString(
                temp.resolve("one/meta/copies"),
                "coffer-copies: 1\ndirectory: %s\ngeneration: 2\nmembers: %s %s\n"
                        .formatted(own, own, UUID.randomUUID()));
        List<String> before = files();

        assertThatThrownBy(() -> StoreMigration.run(config(List.of(one)), false, asked::add))
                .hasMessageStartingWith("the store has its metadata in 2 directories: name all");
        assertThatThrownBy(() -> StoreMigration.run(config(List.of(one, two)), false, asked::add))
                .hasMessageContaining("there is no directory " + two);
        assertThat(asked).isEmpty();
        assertThat(files()).isEqualTo(before);

        Files.createDirectory(Path.of(two));
        assertThatThrownBy(() -> StoreMigration.run(config(List.of(one, two)), false, asked::add))
                .hasMessageContainingAll("only 1 of the 2 directories", "--accept-older-metadata");
        assertThat(StoreMigration.run(config(List.of(one, two)), true, asked::add))
                .isTrue();
    }

    @Test
    void aRunningServerMustBeStoppedFirst() throws Exception {
        ServerConfig config = config(OlderStore.in(temp));
        StoreDirectories directories = StoreDirectories.at(config.directories());

        try (MetaServer _ = StoreMetadata.open(
                config.recovery(), directories, directories.identity(UUID::randomUUID), false, Optional.empty())) {
            assertThatThrownBy(() -> StoreMigration.run(config, false, asked::add))
                    .hasMessageEndingWith("stop the server first");
        }
    }

    @Test
    void thePlanNamesOnlyTheChangesOfLaterVersions() {
        assertThat(new MigrationPlan(KnownVersions.RELEASE_0_3).lines())
                .anyMatch(line -> line.contains("fetched back from remote tiers"))
                .noneMatch(line -> line.contains("rebalance"));
        assertThat(new MigrationPlan(KnownVersions.RELEASE_0_4).lines())
                .anyMatch(line -> line.contains("cannot be undone"))
                .noneMatch(line -> line.contains("remote tiers"));
    }

    private static ServerConfig config(List<String> directories) throws Exception {
        String yaml = "{s3: {address: '127.0.0.1:0'}, admin: {address: '127.0.0.1:0'}}";
        return ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of()))
                .withDirectories(directories);
    }

    private void deleteStates() throws IOException {
        FileSystem groups = RealFileSystem.at(temp.resolve("meta/raft"));
        for (String group : groups.list("")) {
            groups.deleteRecursively(group + "/store");
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(temp)) {
            return all.map(file -> file + " " + file.toFile().lastModified() + " "
                            + file.toFile().length())
                    .sorted()
                    .toList();
        }
    }
}
