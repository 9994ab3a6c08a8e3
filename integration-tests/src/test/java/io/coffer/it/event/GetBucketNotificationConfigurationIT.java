package io.coffer.it.event;

import static io.coffer.it.event.EventSetup.configure;
import static io.coffer.it.event.EventSetup.rule;
import static io.coffer.it.event.EventSetup.target;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(StoreExtension.class)
class GetBucketNotificationConfigurationIT {
    @Test
    void aRuleWithoutAnIdGetsOneAndOnlyTheOwnerReadsIt(Store store) throws IOException {
        String bucket = store.newBucket();
        try (Webhook hook = new Webhook();
                Store other = store.newAccount()) {
            configure(
                    store,
                    bucket,
                    rule(target(store, Map.of("url", hook.url(), "format", "minio")), "s3:ObjectCreated:*"));
            assertThat(store.s3()
                            .getBucketNotificationConfiguration(get -> get.bucket(bucket))
                            .queueConfigurations())
                    .singleElement()
                    .satisfies(rule -> {
                        assertThat(rule.id()).isNotEmpty();
                        assertThat(rule.eventsAsStrings()).containsExactly("s3:ObjectCreated:*");
                    });
            assertRefused(
                    403,
                    "AccessDenied",
                    () -> other.s3().getBucketNotificationConfiguration(get -> get.bucket(bucket)));
        }
    }
}
