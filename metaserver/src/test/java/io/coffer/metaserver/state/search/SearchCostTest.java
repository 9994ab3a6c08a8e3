package io.coffer.metaserver.state.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchPage;
import io.coffer.common.metadata.search.SearchPosition;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.store.Keys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The objects that a search reads, which must not depend on the size of the bucket. */
final class SearchCostTest {
    private static final GroupId GROUP = GroupId.ONLY_BUCKETS;
    private static final int CANDIDATES = 20;
    private static final List<Search.Condition> NONE = List.of();
    private static final List<Search.Condition> COMMON = List.of(new Search.Condition("all", "yes"));

    private long now = 1_800_000_000_000L;

    @AutoClose
    final MemoryMetadata metadata = new MemoryMetadata(() -> now);

    private Bucket bucket;

    @BeforeEach
    void fill() {
        bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        for (int i = 0; i < 200; i++) {
            now++;
            Map<String, String> pairs = Map.of("all", "yes", "number", "n" + i, "only" + i, "yes");
            metadata.given()
                    .object(
                            bucket,
                            "f%1$d/Name%1$d.e%1$d".formatted(i),
                            new Payload.Inline(ByteBuffer.allocate(i)),
                            new ObjectAttributes(Map.of(), pairs).withTags(pairs));
        }
        Subscription index = new Subscription(Subscription.SEARCH, ByteBuffer.wrap(Keys.number(1)), true, 0);
        metadata.execute(
                GROUP,
                new ChangeCommand.SetSubscriptions(
                        bucket.id(), bucket.partitions().getFirst().id(), 1, List.of(index)));
        assertThat(metadata.execute(GROUP, new UpdateSearchIndex(bucket.id(), 4000))
                        .complete())
                .isTrue();
    }

    @Test
    void oneSelectiveConditionIsEnoughInEveryOrder() {
        List<Search.Condition> value = List.of(new Search.Condition("number", "n199"));
        List<Search.Condition> name = List.of(new Search.Condition("only199", Search.ANY));
        long max = Long.MAX_VALUE;
        for (Search.Order order : Search.Order.values()) {
            assertThat(List.of(
                            new Search("f199/", "*", COMMON, NONE, 0, max, 0, max, order),
                            new Search("", "name199.e199", COMMON, NONE, 0, max, 0, max, order),
                            new Search("", "name199*", COMMON, NONE, 0, max, 0, max, order),
                            new Search("", "*.e199", COMMON, NONE, 0, max, 0, max, order),
                            new Search("", "*", value, COMMON, 0, max, 0, max, order),
                            new Search("", "*", name, COMMON, 0, max, 0, max, order),
                            new Search("", "*", COMMON, value, 0, max, 0, max, order),
                            new Search("", "*", COMMON, name, 0, max, 0, max, order),
                            new Search("", "*", COMMON, NONE, 199, max, 0, max, order),
                            new Search("", "*", COMMON, NONE, 0, max, now, max, order)))
                    .allSatisfy(search -> assertThat(page(search))
                            .as("%s", search)
                            .extracting(page -> page.objects().size(), SearchPage::examined, SearchPage::next)
                            .containsExactly(1, 1L, null));
        }
    }

    @Test
    void thePageOfAnUnselectiveSearchEndsEarly() {
        for (Search.Order order : Search.Order.values()) {
            SearchPage page =
                    page(new Search("", "*nothing*", COMMON, NONE, 0, Long.MAX_VALUE, 0, Long.MAX_VALUE, order));

            assertThat(page.examined()).isEqualTo(CANDIDATES);
            assertThat(page.next()).isNotNull();
        }
    }

    @Test
    void anObjectWithManyPairsHasFewEntriesAndIsStillFound() {
        for (int version = KnownVersions.FIRST + 1; version <= KnownVersions.RELEASE_0_4; version++) {
            metadata.execute(new ClusterCommand.RaiseClusterVersion(version));
            metadata.execute(GROUP, new RaiseGroupVersion(version));
        }
        Map<String, String> pairs = new HashMap<>(Map.of("all", "yes"));
        IntStream.range(0, 100).forEach(i -> pairs.put("p" + i, "v"));
        int before = entries();
        for (int i = 0; i < 2 * CANDIDATES; i++) {
            metadata.given()
                    .object(
                            bucket,
                            "f" + i + "k".repeat(900),
                            new Payload.Inline(ByteBuffer.allocate(i)),
                            new ObjectAttributes(Map.of(), pairs));
        }
        assertThat(metadata.execute(GROUP, new UpdateSearchIndex(bucket.id(), 4000))
                        .waiting())
                .isZero();

        assertThat(entries() - before).isEqualTo(4 * 2 * CANDIDATES);
        for (Search.Order order : Search.Order.values()) {
            assertThat(keys(order, "all", "yes")).doesNotHaveDuplicates().hasSize(200 + 2 * CANDIDATES);
            assertThat(keys(order, "p7", Search.ANY)).doesNotHaveDuplicates().hasSize(2 * CANDIDATES);
            assertThat(keys(order, "number", "n199")).containsExactly("f199/Name199.e199");
        }
    }

    private int entries() {
        return metadata.read(
                GROUP,
                store -> store.begin()
                        .keys(SearchRows.ENTRIES, SearchRows.entry(bucket.id(), new byte[0], ""))
                        .size());
    }

    /** The results of all pages of a search by user metadata. */
    private List<String> keys(Search.Order order, String name, String pattern) {
        Search search = new Search(
                "",
                "*",
                NONE,
                List.of(new Search.Condition(name, pattern)),
                0,
                Long.MAX_VALUE,
                0,
                Long.MAX_VALUE,
                order);
        List<String> keys = new ArrayList<>();
        for (SearchPosition from = SearchPosition.START; from != null; ) {
            SearchPage page = page(search, from);
            page.objects().forEach(object -> keys.add(object.key()));
            from = page.next();
        }
        return keys;
    }

    private SearchPage page(Search search) {
        return page(search, SearchPosition.START);
    }

    private SearchPage page(Search search, SearchPosition from) {
        Partition partition = bucket.partitions().getFirst();
        SearchQuery.FindObjects query = new SearchQuery.FindObjects(
                new PartitionRef(bucket.id(), partition.id(), partition.epoch()), search, from, 100);
        return metadata.read(GROUP, store -> {
            try {
                return (SearchPage) new SearchQueries(CANDIDATES, 1000).answer(store.begin(), query);
            } catch (RefusedException e) {
                throw new AssertionError(e);
            }
        });
    }
}
