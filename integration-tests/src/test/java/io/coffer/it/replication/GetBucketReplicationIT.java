package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.s3.model.ReplicationConfiguration;

@ExtendWith(StoreExtension.class)
class GetBucketReplicationIT {
    @Test
    void theSdkReadsWhatItHasWritten(Store store) {
        String source = versioned(store);
        String first = "arn:aws:s3:::" + versioned(store);
        String second = "arn:aws:s3:::" + remote(store, store) + "/" + versioned(store);
        ReplicationConfiguration written = ReplicationConfiguration.builder()
                .role("arn:aws:iam::000000000000:role/replication")
                .rules(
                        rule -> rule.id("one")
                                .priority(7)
                                .status("Enabled")
                                .filter(filter -> filter.and(and -> and.prefix("a & b")
                                        .tags(tag -> tag.key("k").value("v"))))
                                .deleteMarkerReplication(markers -> markers.status("Disabled"))
                                .sourceSelectionCriteria(
                                        criteria -> criteria.sseKmsEncryptedObjects(kms -> kms.status("Enabled"))
                                                .replicaModifications(changes -> changes.status("Enabled")))
                                .destination(to -> to.bucket(first)
                                        .storageClass("STANDARD_IA")
                                        .encryptionConfiguration(key -> key.replicaKmsKeyID("alias/other"))
                                        .metrics(metrics ->
                                                metrics.status("Enabled").eventThreshold(time -> time.minutes(15)))
                                        .replicationTime(control ->
                                                control.status("Enabled").time(time -> time.minutes(15)))),
                        rule -> rule.id("two")
                                .priority(1)
                                .status("Disabled")
                                .filter(filter -> filter.prefix(""))
                                .deleteMarkerReplication(markers -> markers.status("Enabled"))
                                .destination(to -> to.bucket(second)),
                        rule -> rule.id("three")
                                .priority(2)
                                .status("Enabled")
                                .filter(_ -> {})
                                .deleteMarkerReplication(markers -> markers.status("Enabled"))
                                .destination(to -> to.bucket(first)))
                .build();
        store.s3().putBucketReplication(put -> put.bucket(source).replicationConfiguration(written));

        assertThat(store.s3().getBucketReplication(get -> get.bucket(source)).replicationConfiguration())
                .isEqualTo(written);
    }
}
