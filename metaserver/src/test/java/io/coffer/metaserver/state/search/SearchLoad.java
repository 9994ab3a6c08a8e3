package io.coffer.metaserver.state.search;

import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.SearchPage;
import io.coffer.common.metadata.search.SearchPosition;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.query.BucketGroupQueries;
import io.coffer.metaserver.rules.BucketGroupRules;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.AppliedIndex;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.StoreResources;
import io.coffer.metaserver.store.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/** Fills a group on disk, builds its index with the real rules, and times the first pages of searches: {@code SearchLoad DIRECTORY OBJECTS}. */
public final class SearchLoad {
    private static final long FIRST_MILLIS = 1_700_000_000_000L;
    private static final int RUNS = 21;

    private SearchLoad() {}

    public static void main(String[] args) throws Exception {
        int objects = Integer.parseInt(args[1]);
        try (StoreResources resources = new StoreResources(256 << 20, 128 << 20);
                GroupStore store = GroupStore.open(args[0], GroupKind.BUCKET, resources)) {
            fill(store, objects);
            long before = bytes(store, args[0]);
            long began = System.nanoTime();
            build(store);
            System.out.printf("build: %.1f s%n", (System.nanoTime() - began) / 1e9);
            System.out.printf(
                    "index: %d bytes for each object, beside %d%n",
                    (bytes(store, args[0]) - before) / objects, before / objects);
            int lots = objects / 100;
            Search.Condition common = new Search.Condition("colour", "c0");
            time(
                    store,
                    "a rare tag",
                    run -> search(Search.ANY, 0, Search.Order.KEY, new Search.Condition("lot", "l" + run % lots)));
            time(
                    store,
                    "a rare and a common tag, largest first",
                    run -> search(
                            Search.ANY,
                            0,
                            Search.Order.LARGEST,
                            common,
                            new Search.Condition("lot", "l" + (run + 40) % lots)));
            time(store, "the start of a name", run -> search("scan-%05d*".formatted(run), 0, Search.Order.KEY));
            time(
                    store,
                    "the last 100 changes",
                    run -> search(Search.ANY, FIRST_MILLIS + objects - 99 - run, Search.Order.KEY));
            time(store, "a common tag", _ -> search(Search.ANY, 0, Search.Order.KEY, common));
            time(store, "a common tag, largest first", _ -> search(Search.ANY, 0, Search.Order.LARGEST, common));
            time(store, "a part of a name that no object has", _ -> search("*nothing*", 0, Search.Order.NEWEST));
        }
    }

    /** Each lot has 100 objects, which are spread over all keys. */
    private static void fill(GroupStore store, int objects) throws RefusedException {
        BucketGroupRules rules = new BucketGroupRules(TestGroup.GROUP);
        SplittableRandom random = new SplittableRandom(1);
        Transaction tx = store.begin();
        Subscription index = new Subscription(Subscription.SEARCH, ByteBuffer.wrap(Keys.number(1)), true, 0);
        for (Command<?> command : List.<Command<?>>of(
                TestGroup.openPartition("", ""),
                new ChangeCommand.SetSubscriptions(
                        TestGroup.BUCKET, TestGroup.PARTITION.partition(), 1, List.of(index)))) {
            rules.apply(tx, Stamp.after(tx), new RequestId(1, 1), command);
        }
        for (int i = 0; i < objects; i++) {
            ObjectAttributes attributes = new ObjectAttributes(
                            Map.of("content-type", "image/tiff"), Map.of("author", "a" + random.nextInt(1000)))
                    .withTags(Map.of("lot", "l" + i % (objects / 100), "colour", "c" + random.nextInt(4)));
            tx.put(
                    ObjectRows.OBJECTS,
                    ObjectRows.object(TestGroup.BUCKET, "archive/%04d/scan-%07d.tif".formatted(i / 1000, i)),
                    new StoredVersion(
                            (FIRST_MILLIS + i + 1) * 1000,
                            true,
                            false,
                            TestGroup.OWNER,
                            "%016x%016x".formatted(random.nextLong(), random.nextLong()),
                            random.nextInt(1 << 30),
                            0,
                            null,
                            attributes,
                            Content.EMPTY));
            if (i % 10_000 == 0) {
                store.commit(tx, new AppliedIndex(1, 1));
                tx = store.begin();
            }
        }
        store.commit(tx, new AppliedIndex(1, 1));
    }

    private static void build(GroupStore store) {
        for (boolean more = true; more; ) {
            Transaction tx = store.begin();
            more = ((SearchIndexState)
                            SearchRules.update(tx, Stamp.after(tx), new UpdateSearchIndex(TestGroup.BUCKET, 2000)))
                    .hasWork();
            store.commit(tx, new AppliedIndex(1, 1));
        }
    }

    private static long bytes(GroupStore store, String directory) throws IOException {
        store.flush();
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static Search search(String name, long since, Search.Order order, Search.Condition... tags) {
        return new Search("", name, List.of(tags), List.of(), 0, Long.MAX_VALUE, since, Long.MAX_VALUE, order);
    }

    private static void time(GroupStore store, String what, Function<Integer, Search> search) throws RefusedException {
        BucketGroupQueries queries = new BucketGroupQueries();
        double[] millis = new double[RUNS];
        SearchPage page = null;
        for (int run = 0; run < RUNS; run++) {
            long began = System.nanoTime();
            page = (SearchPage) queries.answer(
                    store,
                    new SearchQuery.FindObjects(
                            TestGroup.PARTITION, search.apply(run), SearchPosition.START, Query.MAX_PAGE));
            millis[run] = (System.nanoTime() - began) / 1e6;
        }
        Arrays.sort(millis);
        System.out.printf(
                "%s: %d results of %d examined, median %.1f ms, longest %.1f ms%n",
                what, page.objects().size(), page.examined(), millis[RUNS / 2], millis[RUNS - 1]);
    }
}
