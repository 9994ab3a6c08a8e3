package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node goes from the previous release to this one and back. Each start finds all data of the earlier starts. */
@OwnStore
@Tag(Suite.UPGRADE)
class SingleNodeUpgradeIT {
    private final Map<String, List<String>> written = new LinkedHashMap<>();

    @Test
    void eachReleaseOpensWhatTheOtherHasWritten(@TempDir Path scratch) throws Exception {
        Path previous = EarlierRelease.program();
        try (ArchivedStore store = ArchivedStore.unpack(EarlierRelease.NAME + "/node/killed", scratch)) {
            serve(store, CofferCommand.program());
            store.stop();
            serve(store, previous);
            store.stop();
            // After the kill, the previous release must apply the entries that this one has written.
            serve(store, CofferCommand.program());
            store.kill();
            serve(store, previous);
            store.stop();
            assertThat(store.output())
                    .filteredOn(line -> line.contains(" ERROR "))
                    .isEmpty();
        }
    }

    private void serve(ArchivedStore store, Path program) throws Exception {
        store.launch(program);
        store.awaitReady(store.names());
        try (Store client = store.client()) {
            store.requireWhole(client);
            written.forEach((name, answers) ->
                    assertThat(OneOfEach.answers(client, name)).isEqualTo(answers));
            String name = "start-" + written.size();
            OneOfEach.write(client, name, OneOfEach.Size.COMPACT);
            written.put(name, OneOfEach.answers(client, name));
        }
    }
}
