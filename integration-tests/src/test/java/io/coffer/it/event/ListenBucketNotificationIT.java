package io.coffer.it.event;

import static io.coffer.it.event.EventSetup.put;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(StoreExtension.class)
class ListenBucketNotificationIT {
    private final Store store;

    ListenBucketNotificationIT(Store store) {
        this.store = store;
    }

    @Test
    void aWatchStreamsLaterEventsAndALinkKeepsItsOwnParameter() {
        String bucket = store.newBucket();
        put(store, bucket, "new/earlier");
        assertThat(store.request("GET", "/" + bucket + "/new/earlier?events=3")
                        .send()
                        .text())
                .isEqualTo("content");
        String event = store.request("GET", "/" + bucket + "?events=s3%3AObjectCreated%3A%2A&prefix=new%2F")
                .send(answer -> {
                    BufferedReader lines = new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8));
                    assertThat(lines.readLine()).startsWith("HTTP/1.1 200");
                    put(store, bucket, "other");
                    put(store, bucket, "new/later%20on");
                    return lines.lines()
                            .limit(100)
                            .filter(line -> line.contains("eventName"))
                            .findFirst()
                            .orElseThrow();
                });
        assertThat(event).contains("\"key\":\"new/later on\"");
    }

    @Test
    void aWatchNeedsThePermissionToList() {
        String bucket = store.newBucket();
        try (Store other = store.newAccount()) {
            store.s3().putBucketPolicy(put -> put.bucket(bucket).policy("""
                    {"Statement":[{"Effect":"Allow","Principal":{"AWS":"%1$s"},"Action":"s3:List*","Resource":"arn:aws:s3:::%2$s"},
                                  {"Effect":"Deny","Principal":{"AWS":"%1$s"},"Action":"s3:ListBucket","Resource":"arn:aws:s3:::%2$s"}]}""".formatted(other.accountId(), bucket)));
            assertRefused(
                    403,
                    "AccessDenied",
                    other.request("GET", "/" + bucket + "?events=s3%3AObjectCreated%3A%2A")
                            .send());
        }
    }

    @Test
    void theParameterDeletesNoBucket() {
        String bucket = store.newBucket();
        assertThat(store.request("DELETE", "/" + bucket + "?events=s3%3AObjectCreated%3A%2A")
                        .send()
                        .status())
                .isEqualTo(405);
        assertThat(store.request("HEAD", "/" + bucket).send().status()).isEqualTo(200);
    }
}
