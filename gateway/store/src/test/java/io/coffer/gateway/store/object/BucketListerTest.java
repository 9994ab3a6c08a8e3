package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BucketListerTest {
    private static final GroupId OLD = new GroupId(1);
    private static final GroupId NEW = new GroupId(2);

    @AutoClose
    private final MemoryMetadata groups = new MemoryMetadata(() -> 0).upgraded();

    private final BucketLister lister = new BucketLister(new MetadataService(
            groups, () -> Instant.ofEpochMilli(0), () -> new SplittableRandom(1), Duration.ofSeconds(1)));

    private static Bucket bucket(long id, GroupId group) {
        return TestValues.bucket(
                new BucketId(id),
                "bucket",
                new AccountId("000000000001"),
                "us-east-1",
                0,
                Bucket.State.ACTIVE,
                "",
                List.of(new Partition(new PartitionId(id), "", "", group, 1)),
                BucketSettings.UNSET);
    }

    @Test
    void aPartitionThatHasMovedIsFollowed() throws RequestException {
        groups.given().object(groups.given().bucket(bucket(1, NEW)), "a/key", 1);

        assertThat(lister.objects(bucket(1, OLD), "", "/", "", 10).entries())
                .containsExactly(new Entry.CommonPrefix<>("a/"));
    }

    @Test
    void anotherBucketOfTheSameNameIsNotListedInItsPlace() {
        groups.given().bucket(bucket(2, NEW));
        for (int limit : new int[] {0, 10}) {
            assertThatThrownBy(() -> lister.objects(bucket(1, OLD), "", "/", "", limit))
                    .isInstanceOfSatisfying(
                            RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.NO_SUCH_BUCKET));
        }
    }
}
