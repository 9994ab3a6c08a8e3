package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.adopt;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.tag;
import static io.coffer.it.replication.ReplicationSetup.tags;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** Changes tags, locks and the default retention on both sides of an adoption, and checks the finished bucket. */
final class ChangesAtOldStore {
    private static final Instant FAR = Instant.parse("2099-01-01T00:00:00Z");

    private ChangesAtOldStore() {}

    static void check(Store store, Store other) {
        String old = lockable(other);
        for (String key : List.of("held", "retained", "released", "untouched")) {
            put(other, old, key, "1");
        }
        String tagged = put(other, old, "tagged", "1");
        String ours = put(other, old, "ours", "1");
        hold(other, old, "released", "ON");
        setDefault(other, old, 1);
        String bucket = store.newBucket();

        adopt(store, bucket, other, old, 0);
        assertThat(defaultDays(store, bucket)).isEqualTo(1);
        assertThat(versions(store, bucket)).hasSize(6);
        hold(store, bucket, "released", "OFF");
        tag(store, bucket, "ours", ours, "here");
        put(store, bucket, "written", "1");
        Instant ofWritten = head(store, bucket, "written").objectLockRetainUntilDate();
        awaitState(store, bucket, "current");
        hold(other, old, "held", "ON");
        hold(other, old, "written", "ON");
        retain(other, old, "retained", "COMPLIANCE", FAR);
        tag(other, old, "tagged", tagged, "there");
        setDefault(other, old, 2);
        command(store, 0, "adopt finish " + bucket);

        assertThat(defaultDays(store, bucket)).isEqualTo(2);
        assertThat(Stream.of("held", "written", "released", "untouched")
                        .map(key -> head(store, bucket, key).objectLockLegalHoldStatusAsString()))
                .containsExactly("ON", "ON", "OFF", null);
        assertThat(Stream.of("retained", "written", "untouched")
                        .map(key -> head(store, bucket, key).objectLockRetainUntilDate()))
                .containsExactly(FAR, ofWritten, null);
        assertThat(ofWritten).isNotNull();
        assertThat(tags(store, bucket, "tagged", tagged)).containsExactly("there");
        assertThat(tags(store, bucket, "ours", ours)).containsExactly("here");
        assertThat(store.request("HEAD", "/" + bucket + "/held").send().header("x-amz-replication-status"))
                .isNull();
    }

    static void retain(Store store, String bucket, String key, String mode, Instant until) {
        store.s3()
                .putObjectRetention(put -> put.bucket(bucket)
                        .key(key)
                        .retention(retention -> retention.mode(mode).retainUntilDate(until)));
    }

    private static void hold(Store store, String bucket, String key, String status) {
        store.s3().putObjectLegalHold(put -> put.bucket(bucket).key(key).legalHold(hold -> hold.status(status)));
    }

    private static HeadObjectResponse head(Store store, String bucket, String key) {
        return store.s3().headObject(get -> get.bucket(bucket).key(key));
    }

    private static void setDefault(Store store, String bucket, int days) {
        store.s3()
                .putObjectLockConfiguration(put -> put.bucket(bucket)
                        .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                .rule(rule -> rule.defaultRetention(
                                        usual -> usual.mode("GOVERNANCE").days(days)))));
    }

    private static int defaultDays(Store store, String bucket) {
        return store.s3()
                .getObjectLockConfiguration(get -> get.bucket(bucket))
                .objectLockConfiguration()
                .rule()
                .defaultRetention()
                .days();
    }
}
