package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.AdminInterface;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Lets the {@link EarlierRelease} write the {@link Archives} of a single node with three disks, and of a cluster of three hosts. */
final class ArchiveWriter {
    private static final String ENCRYPTION = "encryption:\n  customer-keys: always\n";

    /** The line of a cluster's configurations that sets the encryption key. No object of the stopped archive needs it. */
    static final String ROOT_KEY = "  root-key: " + Base64.getEncoder().encodeToString(new byte[32]) + "\n";

    static final String SERVER = """
            directories: [disk-1, disk-2, disk-3]
            s3:
              address: store:9000
            admin:
              address: store:9001
            """ + ENCRYPTION;

    private static final String NODE = """
            node:
              name: NAME
              location: site/rack/NAME
              directory: data
              metaservers: ["node-1:9100", "node-2:9100", "node-3:9100"]
            TOKEN
            disks: [disk]
            s3:
              address: NAME:9000
            admin:
              address: NAME:9001
            rpc:
              address: NAME:9100
              advertise: NAME
            raft:
              address: NAME:9101
              advertise: NAME
            chunks:
              address: NAME:9200
              advertise: NAME
            metaserver:
              admin: NAME:9102
            dataserver:
              admin: NAME:9202
            """ + ENCRYPTION;

    private final Path program;
    private final Path scratch;
    private final Path directory;

    ArchiveWriter(Path scratch) throws IOException, InterruptedException {
        this.program = EarlierRelease.program();
        this.scratch = scratch;
        this.directory = Files.createDirectory(scratch.resolve("store"));
    }

    void writeSingleNode(String archive, List<DataKind> kinds) throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("store")).resolve("server.yaml"), SERVER);
        try (ArchivedStore store = new ArchivedStore(directory, scratch)) {
            store.launch(program, store.names(), Map.of("COFFER_STORAGE_PACK_AFTER", "1s"));
            fill(store, kinds);
        }
        Archives.pack(scratch, archive);
    }

    void writeCluster(String archive, List<DataKind> kinds) throws Exception {
        for (String name : List.of("node-1", "node-2", "node-3")) {
            Files.writeString(
                    Files.createDirectory(directory.resolve(name)).resolve("node.yaml"),
                    NODE.replace("TOKEN", name.equals("node-1") ? "initialize: true" : "  token-file: token")
                            .replace("NAME", name));
        }
        try (ArchivedStore store = new ArchivedStore(directory, scratch)) {
            String first = store.names().getFirst();
            store.launch(program, List.of(first), Map.of());
            store.awaitOutput(first, "(?m)^started metaserver");
            URI admin = URI.create("http://" + store.address(first) + ":9102");
            for (String name : store.names().subList(1, store.names().size())) {
                Files.writeString(directory.resolve(name + "/token"), AdminInterface.newToken(admin, "metaserver"));
                store.launch(program, List.of(name), Map.of());
            }
            fill(store, kinds);
        }
        Archives.pack(scratch, archive);
    }

    private void fill(ArchivedStore store, List<DataKind> kinds) throws Exception {
        store.webhook().answer(503);
        store.facts().setProperty("version", Integer.toString(EarlierRelease.CLUSTER_VERSION));
        awaitWhole(store);
        try (Store client = store.client()) {
            TestData data = new TestData(client, store.facts());
            writeAnswers(
                    store,
                    client,
                    Archives.STOPPED,
                    store.isCluster() ? OneOfEach.Size.WITHOUT_KEY : OneOfEach.Size.COMPACT);

            DataOfVersion6.writeEvent(data, ArchivedStore.WEBHOOK);
            store.facts().setProperty("event", DataOfVersion6.EVENT);
            for (DataKind kind : kinds) {
                kind.write(client, store.facts());
                addFact(store, "kinds", kind.name());
            }

            backUp(store, data);
        }
        stopAndKill(store);
    }

    private void stopAndKill(ArchivedStore store) throws Exception {
        store.stop();
        // A cluster gets its key only now, because it then encrypts every object, which an archive cannot compress.
        for (String name : store.names("node")) {
            Path config = store.directory().resolve(name).resolve(store.role(name) + ".yaml");
            Files.writeString(config, Files.readString(config).replace(ENCRYPTION, ENCRYPTION + ROOT_KEY));
        }
        keep(store, Archives.STOPPED);

        store.launch(program);
        awaitWhole(store);
        try (Store client = store.client()) {
            writeAnswers(store, client, Archives.KILLED, OneOfEach.Size.TINY);
        }
        store.kill();
        keep(store, Archives.KILLED);
    }

    private static void backUp(ArchivedStore store, TestData data) throws Exception {
        Path passphrase =
                Files.writeString(store.directory().resolve(ArchivedStore.PASSPHRASE), "four words and more\n");
        data.admin("backup create %s --key-file %s"
                .formatted(store.directory().resolve(ArchivedStore.BACKUP), passphrase));
    }

    /** Waits until each group has all its members, and each volume its copies. */
    private static void awaitWhole(ArchivedStore store) {
        store.awaitReady(store.names());
        try (Store client = store.client()) {
            TestData data = new TestData(client, store.facts());
            await().atMost(ArchivedStore.PATIENCE).untilAsserted(() -> {
                assertThat(data.get("status").path("redundancy").asString()).isEqualTo("WHOLE");
                if (store.isCluster()) {
                    assertThat(data.get("metaservers").path("items"))
                            .isNotEmpty()
                            .allSatisfy(group -> {
                                assertThat(group.path("members")).hasSize(3);
                                assertThat(group.path("behind")).isEmpty();
                            });
                }
            });
        }
    }

    private static void writeAnswers(ArchivedStore store, Store client, String name, OneOfEach.Size size)
            throws IOException {
        try (Store repeating = client.repeating()) {
            OneOfEach.write(repeating, name, size);
            Files.write(store.directory().resolve(name + ".answers"), OneOfEach.answers(repeating, name));
        }
        addFact(store, "answers", name);
    }

    private static void addFact(ArchivedStore store, String name, String word) {
        store.facts().merge(name, word, (words, more) -> words + " " + more);
    }

    private void keep(ArchivedStore store, String state) throws IOException, InterruptedException {
        store.facts().setProperty("archived", Instant.now().toString());
        try (Writer writer = Files.newBufferedWriter(store.directory().resolve(ArchivedStore.FACTS))) {
            store.facts().store(writer, null);
        }
        Archives.copy(store.directory(), scratch.resolve(state));
    }
}
