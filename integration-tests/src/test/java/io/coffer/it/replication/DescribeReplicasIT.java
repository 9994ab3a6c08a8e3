package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.tag;
import static io.coffer.it.replication.ReplicationSetup.tags;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
class DescribeReplicasIT {
    @Test
    void aComparisonNamesALossAndAResyncRepairsIt(Store store) throws Exception {
        String one = versioned(store);
        String other = versioned(store);
        String remote = remote(store, store);
        replicate(store, one, remote + "/" + other);
        replicate(store, other, remote + "/" + one);
        IntStream.range(0, 520)
                .parallel()
                .forEach(i -> put(store, i % 2 == 0 ? one : other, "key" + i % 100, "text" + i));
        String replica = put(store, other, "made-there", "1");
        awaitState(store, one, "current");
        awaitState(store, other, "current");
        tag(store, one, "made-there", replica, "changed at the replica");
        awaitState(store, one, "current");
        assertThat(versions(store, other)).hasSize(521).isEqualTo(versions(store, one));

        store.s3().deleteObject(delete -> delete.bucket(other).key("made-there").versionId(replica));
        assertThat(findings(store, one)).containsExactly("different made-there it is missing");
        assertThat(findings(store, other)).containsExactly("only-at-destination made-there ");

        String admin = store.adminEndpoint().toString();
        CofferCommand.admin(admin, "replication", "resync", one);
        awaitState(store, one, "current");
        assertThat(CofferCommand.admin(admin, "replication", "verify", one, "--strict")
                        .path("equal")
                        .asLong())
                .isEqualTo(521);
        assertThat(tags(store, other, "made-there", replica)).containsExactly("changed at the replica");
    }
}
