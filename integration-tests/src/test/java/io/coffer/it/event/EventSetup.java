package io.coffer.it.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The calls with which tests add targets and rules. */
final class EventSetup {
    static final String ALL =
            "s3:ObjectCreated:* s3:ObjectRemoved:* s3:ObjectTagging:* s3:ObjectAcl:Put s3:LifecycleExpiration:*";

    private EventSetup() {}

    static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    static RawResponse tryTarget(Store store, String path, Map<String, ?> definition) {
        return store.admin("PUT", "/v1/" + path)
                .header("Content-Type", "application/json")
                .body(JsonMapper.shared().writeValueAsString(definition))
                .send();
    }

    /** Adds a target of the cluster under a new name. */
    static JsonNode target(Store store, Map<String, ?> definition) {
        return json(tryTarget(store, "event-targets/" + store.freshName(), definition));
    }

    static JsonNode json(RawResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.text());
    }

    static QueueConfiguration.Builder rule(JsonNode target, String events) {
        return QueueConfiguration.builder()
                .queueArn(target.path("arn").asString())
                .eventsWithStrings(events.split(" "));
    }

    static void configure(Store store, String bucket, QueueConfiguration.Builder... rules) {
        store.s3()
                .putBucketNotificationConfiguration(put -> put.bucket(bucket)
                        .notificationConfiguration(configuration -> configuration.queueConfigurations(Stream.of(rules)
                                .map(QueueConfiguration.Builder::build)
                                .toList())));
    }

    /** A new bucket that sends all its events to these targets. */
    static String bucketFor(Store store, JsonNode... targets) {
        String bucket = store.newBucket();
        configure(
                store,
                bucket,
                Stream.of(targets).map(target -> rule(target, ALL)).toArray(QueueConfiguration.Builder[]::new));
        return bucket;
    }

    static RawResponse put(Store store, String bucket, String key) {
        RawResponse response =
                store.request("PUT", "/" + bucket + "/" + key).body("content").send();
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response;
    }
}
