package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An older cluster has been off for so long that the certificates of all its nodes have expired. */
@OwnCluster
@Tag(Suite.UPGRADE)
class ExpiredCertificatesIT {
    private static final Duration OUTAGE = Duration.ofDays(3 * 365);

    @TempDir
    private Path scratch;

    @Test
    void hostsWithAMetaserverNeedOnlyTheMigration() throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack("0.3.0/cluster/stopped", scratch)) {
            store.setAge(OUTAGE);
            Migration.complete(store, Migration.startInVain(store));
            requireAnswers(store);
        }
    }

    @Test
    void separateProcessesGetTheirTokensAfterTheMigration() throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack("0.2.0/cluster/stopped", scratch)) {
            store.setAge(OUTAGE);
            store.launch(CofferCommand.program());
            List<String> others = store.names("dataserver", "gateway");
            for (String name : others) {
                assertThat(store.awaitEnd(store.process(name))).isNotZero();
            }
            store.names("metaserver").forEach(name -> store.awaitOutput(name, Migration.NOTICE));
            Migration.complete(store, Migration.printedCommand(store));
            store.awaitReady(store.names("metaserver"));

            try (Store metaserver = store.client(store.names().getFirst())) {
                TestData admin = new TestData(metaserver, store.facts());
                for (String name : others) {
                    Files.writeString(
                            store.directory().resolve(name + "/token"),
                            admin.send("POST", "tokens", Map.of("role", store.role(name)))
                                    .required("token")
                                    .asString());
                }
            }
            store.launch(CofferCommand.program(), others, Map.of());
            requireAnswers(store);
        }
    }

    private static void requireAnswers(ArchivedStore store) {
        store.awaitReady(store.names());
        try (Store client = store.client()) {
            await().ignoreExceptions().untilAsserted(() -> store.requireAnswers(client));
        }
    }
}
