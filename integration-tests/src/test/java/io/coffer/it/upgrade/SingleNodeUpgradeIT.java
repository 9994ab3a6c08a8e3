package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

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

    @Test
    void theEndOfTheUpgradeEncryptsEverythingAndChangesNothingElse(@TempDir Path scratch) throws Exception {
        try (ArchivedStore store = ArchivedStore.unpack(EarlierRelease.NAME + "/node/killed", scratch)) {
            store.launch(CofferCommand.program());
            store.awaitReady(store.names());
            try (Store client = store.client()) {
                // The archive's own objects may be encrypted already, unlike these.
                OneOfEach.write(client, "plain", OneOfEach.Size.COMPACT);
                List<String> names =
                        new ArrayList<>(List.of(store.fact("answers").split(" ")));
                names.add("plain");
                List<String> before = answers(client, names);
                assertThat(before).anyMatch(OneOfEach::isOfPlaintext);
                byte[] longest = new byte[(int) ChunkDescriptor.MAX_WRITTEN_LENGTH];
                new Random(1).nextBytes(longest);
                client.s3().createBucket(create -> create.bucket("extent"));
                client.s3().putObject(put -> put.bucket("extent").key("longest"), RequestBody.fromBytes(longest));

                new TestData(client, store.facts()).send("POST", "upgrade/finish", Map.of());

                // The job yields to clients, so it needs pauses between the requests.
                ConditionFactory patiently =
                        Awaitility.await().pollInterval(Duration.ofSeconds(10)).atMost(Duration.ofMinutes(3));
                patiently.until(() -> client.s3()
                                .headObject(head -> head.bucket("extent").key("longest"))
                                .serverSideEncryption()
                        == ServerSideEncryption.AES256);
                List<String> after = patiently.until(
                        () -> answers(client, names), all -> all.stream().noneMatch(OneOfEach::isOfPlaintext));
                assertThat(after)
                        .containsExactlyElementsOf(
                                before.stream().map(OneOfEach::encrypted).toList());
                byte[] read = client.s3()
                        .getObjectAsBytes(get -> get.bucket("extent").key("longest"))
                        .asByteArrayUnsafe();
                assertThat(Arrays.mismatch(read, longest)).isEqualTo(-1);
            }
            store.stop();
            assertThat(store.output())
                    .filteredOn(line -> line.contains(" ERROR "))
                    .isEmpty();
        }
    }

    private static List<String> answers(Store client, List<String> names) {
        return names.stream()
                .flatMap(name -> OneOfEach.answers(client, name).stream())
                .toList();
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
