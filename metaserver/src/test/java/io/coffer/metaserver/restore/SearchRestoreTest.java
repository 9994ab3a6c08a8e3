package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.SearchPage;
import io.coffer.common.metadata.search.SearchPosition;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.metaserver.store.Keys;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A backup has the index, the change log and the objects of one moment. */
final class SearchRestoreTest extends RestoreFixture {
    @Test
    void theIndexAndItsWaitingChangesAreRestored() throws Exception {
        store(COPIES, put("indexed", extent(COPIES)), 0, 1, 2);
        Subscription index = new Subscription(Subscription.SEARCH, ByteBuffer.wrap(Keys.number(1)), true, 0);
        group.execute(
                new ChangeCommand.SetSubscriptions(bucket.id(), ref(bucket).partition(), 1, List.of(index)));
        group.execute(new UpdateSearchIndex(bucket.id(), 100));
        store(COPIES, put("waiting", extent(COPIES)), 0, 1, 2);

        assertThat(restore()).isEmpty();

        PartitionRef partition =
                ref(restored.ask(new BucketQuery.GetBucket("b")).bucket());
        assertThat(ask(new SearchQuery.GetSearchIndex(partition), SearchIndexState.class))
                .isEqualTo(new SearchIndexState(true, true, false, 1, 1));
        Search search = new Search(
                "", Search.ANY, List.of(), List.of(), 1, Long.MAX_VALUE, 0, Long.MAX_VALUE, Search.Order.NEWEST);
        assertThat(ask(new SearchQuery.FindObjects(partition, search, SearchPosition.START, 10), SearchPage.class)
                        .objects())
                .extracting(ObjectVersion::key)
                .containsExactlyInAnyOrder("indexed", "waiting");
    }
}
