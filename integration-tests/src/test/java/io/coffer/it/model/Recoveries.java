package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.io.RealFileSystem;
import io.coffer.it.CofferCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import tools.jackson.databind.JsonNode;

/** The loss of system disks in a cluster, and its return by {@code coffer recover} and {@code coffer join}. The model stays valid. */
final class Recoveries {
    private static final List<String> DISKS = List.of("disk-1", Flash.DIRECTORY);

    /** The first hosts run them. */
    private static final int METASERVERS = 3;

    private final Scene scene;
    private final Site store;
    private final Checks checks;
    private final Path keyFile;

    Recoveries(Scene scene, Checks checks) {
        this.scene = scene;
        this.store = scene.store;
        this.checks = checks;
        this.keyFile = scene.directory.resolve("recovery.key");
    }

    void storeKey() throws IOException {
        String key = store.admin("POST", "recovery-key", Map.of()).path("key").asString();
        store.admin("POST", "recovery-key/confirm", Map.of("key", key));
        replaceKey(key);
    }

    void replaceKey(String key) throws IOException {
        Files.writeString(keyFile, key);
    }

    /** The hosts are stopped in order, at once or one by one. One metaserver may survive, on any host. */
    void loseMostSystemDisks(Random random) throws Exception {
        LastWrites writes = beginLastWrites(random);
        if (random.nextBoolean()) {
            store.hosts.forEach(Host::stop);
        } else {
            Parallel.forEach("stop", store.hosts.size(), store.hosts, Host::stop);
        }
        writes.end();
        Host survivor = random.nextBoolean() ? anyWithMetaserver(random) : null;
        emptySystemDisks(store.hosts.stream().filter(host -> host != survivor).toList());
        recover(random, () -> writes.check(true));
    }

    /** The hosts are killed. Every policy of the test can lose one data disk. The others move to the next host. */
    void loseAllSystemDisks(Random random) throws Exception {
        LastWrites writes = beginLastWrites(random);
        Parallel.forEach("kill", store.hosts.size(), store.hosts, Host::kill);
        writes.end();
        emptySystemDisks(store.hosts);
        String lostName = Choice.any(random, DISKS);
        Host loser = Choice.any(random, store.hosts);
        scene.journal.note(lostName + " of " + loser.name + " is lost too");
        empty(disk(loser, lostName));
        if (lostName.equals(Flash.DIRECTORY)) {
            Flash.label(disk(loser, lostName));
        }
        for (String name : DISKS) {
            Path aside = Files.createTempDirectory(scene.directory, "disk");
            Path free = aside;
            for (Host host : store.hosts) {
                move(disk(host, name), free);
                free = disk(host, name);
            }
            move(aside, free);
        }
        recover(random, () -> writes.check(false));
    }

    /** Returns at a random moment after the backup has the writes of the model's clients, which rest. The background work goes on. */
    private LastWrites beginLastWrites(Random random) throws InterruptedException {
        LastWrites writes = new LastWrites(scene);
        writes.begin();
        Instant rest = scene.clock.now();
        Waits.untilNone(Promise.DISKS.words, () -> {
            JsonNode backup = store.get("health").path("diskBackup");
            String until = backup.path("completeUntil").asString();
            return !until.isEmpty() && Instant.parse(until).isAfter(rest) ? "" : backup.toString();
        });
        Thread.sleep(random.nextInt(1500));
        return writes;
    }

    private void emptySystemDisks(List<Host> losers) throws IOException {
        for (Host host : losers) {
            scene.journal.note(host.name + " loses its system disk");
            empty(host.disks.getFirst().root().resolve("data"));
        }
    }

    private void recover(Random random, Runnable checkLastWrites) throws Exception {
        store.hosts.forEach(host -> host.environment.remove(Deployment.ROLES));
        Host first = anyWithMetaserver(random);
        Path line = Files.createTempDirectory(scene.directory, "recovery").resolve("line");
        try (ExecutorService terminal = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<String> recovery = terminal.submit(() -> run(first, line, "recover", "--key-file=" + keyFile));
            Waits.until("the recovery prints its line", () -> Files.exists(line) || recovery.isDone());
            for (Host host : store.hosts) {
                if (host != first && !recovery.isDone()) {
                    scene.journal.note(host.name + " joins, and reads:\n" + run(host, line, "join"));
                    host.launch();
                }
            }
            scene.journal.note(first.name + " recovers, and reads:\n" + recovery.get());
        }
        first.launch();
        store.hosts.forEach(Host::awaitReady);
        scene.journal.count("recover", true);
        scene.isRecovered = true;
        Disaster.takeOverTiers(store);
        checkLastWrites.run();
        checks.afterRound();
        Waits.untilNone(Promise.DISKS.words, () -> {
            List<JsonNode> nodes = store.list("nodes");
            List<JsonNode> groups = store.list("metaservers");
            boolean isWhole = nodes.size() == 2 * store.hosts.size() + METASERVERS
                    && groups.stream().allMatch(group -> group.path("members").size() == METASERVERS);
            return isWhole ? "" : nodes + " " + groups;
        });
        checks.backgroundWork();
    }

    private Host anyWithMetaserver(Random random) {
        return Choice.any(random, store.hosts.subList(0, METASERVERS));
    }

    private static String run(Host host, Path line, String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--yes", "--line-file=" + line, "--config=" + Deployment.config(host)));
        return CofferCommand.run(host.environment, all.toArray(String[]::new));
    }

    private static Path disk(Host host, String name) {
        return host.disks.get(DISKS.indexOf(name)).root().resolve(name);
    }

    private static void empty(Path directory) throws IOException {
        RealFileSystem.at(directory.getParent())
                .deleteRecursively(directory.getFileName().toString());
        Files.createDirectory(directory);
    }

    /** The two directories are on different file systems. */
    private static void move(Path from, Path to) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("cp", "-a", from + "/.", to.toString())
                        .inheritIO()
                        .start()
                        .waitFor())
                .isZero();
        empty(from);
    }
}
