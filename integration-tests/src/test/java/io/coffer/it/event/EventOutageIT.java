package io.coffer.it.event;

import static io.coffer.it.event.EventSetup.bucketFor;
import static io.coffer.it.event.EventSetup.client;
import static io.coffer.it.event.EventSetup.json;
import static io.coffer.it.event.EventSetup.put;
import static io.coffer.it.event.EventSetup.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Events outlive a target that is down and a store that is killed, up to the bound of the change log. */
@OwnStore
@Tag(Suite.FEATURES)
class EventOutageIT {
    @Test
    void aTargetThatIsDownDelaysNoOtherAndGetsItsEventsOrTheirNumber(@TempDir Path directory) throws Exception {
        try (Webhook down = new Webhook();
                Webhook up = new Webhook()) {
            String bucket;
            List<String> versions = new ArrayList<>();
            try (StoreProcess process = StoreProcess.start(List.of(directory));
                    Store store = client(process)) {
                bucket = bucketFor(
                        store, target(store, Map.of("url", down.url())), target(store, Map.of("url", up.url())));
                store.s3()
                        .putBucketVersioning(put ->
                                put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
                down.answer(500);
                for (int i = 0; i < 50; i++) {
                    versions.add(put(store, bucket, "key").header("x-amz-version-id"));
                }
                up.awaitEvents(50);
                await().atMost(Webhook.PATIENCE)
                        .untilAsserted(() -> assertThat(
                                        store.admin("GET", "/v1/events").send().text())
                                .contains("\"waiting\":50", "status 500"));
                versions.add(put(store, bucket, "key").header("x-amz-version-id"));
                process.kill();
            }
            down.answer(200);
            try (StoreProcess process = StoreProcess.start(List.of(directory));
                    Store store = client(process)) {
                for (Webhook hook : List.of(down, up)) {
                    hook.awaitEvents(51);
                    assertThat(hook.records())
                            .extracting(
                                    record -> record.at("/s3/object/versionId").asString())
                            .isEqualTo(versions);
                }

                await().atMost(Webhook.PATIENCE)
                        .until(() -> json(store.admin("GET", "/v1/events").send())
                                        .path("bytes")
                                        .asLong()
                                == 0);
                down.answer(500);
                CofferCommand.admin(process.admin().toString(), "event", "limit", "64KiB");
                for (int i = 0; i < 100; i++) {
                    put(store, bucket, "long".repeat(250) + i);
                    await().pollInterval(Duration.ofMillis(5))
                            .atMost(Webhook.PATIENCE)
                            .until(up::events, hasAtLeast(51 + i - 30));
                }
                up.awaitEvents(151);
                JsonNode state = CofferCommand.admin(process.admin().toString(), "event", "backlog");
                assertThat(state.path("bytes").asLong()).isBetween(60L << 10, 64L << 10);
                int lost = state.at("/backlogs/0/lost").asInt();
                assertThat(lost).isBetween(30, 60);

                down.answer(200);
                assertThat(down.awaitEvents(151 - lost)).hasSize(151 - lost);
                assertThat(down.received())
                        .filteredOn(message -> message.body().contains("coffer:EventsLost"))
                        .extracting(message -> message.json().path("Changes").asInt())
                        .containsOnly(lost);
                assertThat(store.admin("GET", "/metrics").send().text()).contains("coffer_events_lost_total " + lost);

                store.request("GET", "/" + bucket + "?events=s3%3AObjectCreated%3A%2A")
                        .send(watch -> {
                            assertThat(watch.read()).isPositive();
                            return process.stop();
                        });
                assertThat(process.output()).as("a watch does not delay a stop").doesNotContain("connections are cut");
            }
        }
    }

    /** The healthy target must stay within the small limit. */
    private static Predicate<List<String>> hasAtLeast(int count) {
        return events -> events.size() >= count;
    }
}
