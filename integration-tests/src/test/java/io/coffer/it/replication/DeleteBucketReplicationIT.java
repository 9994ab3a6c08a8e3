package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.status;
import static io.coffer.it.replication.ReplicationSetup.text;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(StoreExtension.class)
class DeleteBucketReplicationIT {
    @Test
    void theReplicasStayAndVersioningCanBeSuspendedAgain(Store store) {
        String source = versioned(store);
        String copy = versioned(store);
        String suspend = "<VersioningConfiguration><Status>Suspended</Status></VersioningConfiguration>";
        replicate(store, source, copy);
        put(store, source, "sent", "1");
        awaitState(store, source, "current");
        assertRefused(
                409,
                "InvalidBucketState",
                store.request("PUT", "/" + source + "?versioning")
                        .document(suspend)
                        .send());

        store.s3().deleteBucketReplication(delete -> delete.bucket(source));

        assertRefused(
                404,
                "ReplicationConfigurationNotFoundError",
                store.request("GET", "/" + source + "?replication").send());
        assertThat(status(store, source).isMissingNode()).isTrue();
        assertThat(text(store, copy, "sent")).isEqualTo("1");
        ok(store.request("PUT", "/" + source + "?versioning").document(suspend).send());
    }
}
