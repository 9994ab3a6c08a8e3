package io.coffer.deploy.cli.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.single.OlderStore;
import io.coffer.deploy.single.StoreMigration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PodMigrationTest {
    private final List<String> log = new CopyOnWriteArrayList<>();

    @TempDir
    private Path volume;

    @Test
    void anEmptyVolumeIsNotAwaited() throws Exception {
        new PodCommand().awaitMigration(List.of(volume.resolve("store").toString()), log::add);

        assertThat(log).isEmpty();
    }

    @Test
    void anOlderStoreIsAwaitedUntilItIsMigrated() throws Exception {
        List<String> store = OlderStore.in(volume);
        FutureTask<?> waiting = new FutureTask<>(() -> {
            new PodCommand().awaitMigration(store, log::add);
            return true;
        });
        Thread.ofPlatform().daemon().start(waiting);

        await().until(() -> log.size() == 2);
        assertThat(log.getFirst()).endsWith("coffer migrate " + volume);
        await().during(Duration.ofSeconds(1)).until(() -> !waiting.isDone());

        ServerConfig config = ConfigLoader.load(ServerConfig.class, ConfigSource.ofEnvironment(Map.of(), Set.of()));
        assertThat(StoreMigration.run(config.withDirectories(store), false, _ -> {}))
                .isTrue();
        await().atMost(Duration.ofMinutes(1)).until(waiting::isDone);
        assertThat(waiting.get()).isEqualTo(true);
    }
}
