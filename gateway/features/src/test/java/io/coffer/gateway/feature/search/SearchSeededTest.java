package io.coffer.gateway.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.common.seal.Sealer;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.request.Disclosure;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectLookup;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.state.search.SearchQueries;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares searches with a model while objects change, the index is switched and loses entries, and groups split. The groups answer with tiny
 * limits, so that every way to end a page is taken.
 */
@Tag(Suite.FEATURES)
final class SearchSeededTest {
    private static final String BUCKET = "photos";
    private static final List<String> FOLDERS = List.of("", "a/", "a/b/", "m/", "é/");
    private static final List<String> NAMES = List.of(
            "Cat.jpg",
            "cat.png",
            "dog.JPG",
            "notes",
            "Ünder.tar.gz",
            "U\u0308ber.gz",
            "x\0y.jpg",
            "sub/",
            "l".repeat(50) + "1",
            "l".repeat(50) + "2");
    private static final List<String> NAME_PATTERNS = List.of(
            "cat.JPG",
            "cat*",
            "*.jpg",
            "*g.jpg",
            "*ot*",
            "ü*.gz",
            "über.gz",
            "u\u0308*",
            "*ü*",
            "x\0*",
            "sub",
            "l".repeat(50) + "1",
            "c*t*g",
            "cat.*.png");
    private static final List<String> VALUES = List.of("red", "rose", "");
    private static final List<String> VALUE_PATTERNS = List.of("red", "red", "rose", "", "*", "r*", "*e", "none");
    private static final Disclosure EVERYTHING = new Disclosure(new Disclosure.Permissions() {
        @Override
        public boolean allowsAll(String action, String prefix) {
            return true;
        }

        @Override
        public Permit ask(String action, String key, @Nullable String versionId) {
            return Permit.ANY;
        }
    });

    private long now = 1_800_000_000_000L;

    @AutoClose
    final MemoryMetadata groups = new MemoryMetadata(() -> now).upgraded();

    private final InstantSource clock = () -> Instant.ofEpochMilli(now);
    private final Random ids = new Random(1);
    private final MetadataService metadata = new MetadataService(groups, clock, () -> ids, Duration.ofSeconds(5));
    private final BucketCache cache = new BucketCache(metadata, clock);
    private final BucketService buckets = new BucketService(metadata, cache);
    private final Searches searches = new Searches(
            metadata,
            new ObjectLookup(metadata),
            new Subscriptions(buckets, new BucketDocuments(metadata, cache)),
            new ChangeLogs(metadata, new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY), buckets),
            (_, _, _) -> {},
            new Sealer(new byte[32], new SecureRandom()));

    /** The versions of each key, oldest first. A delete marker is empty. */
    private final Map<String, List<Optional<Stored>>> model = new TreeMap<>(KeyOrder::compare);

    private final Set<GroupId> used = new LinkedHashSet<>(Set.of(GroupId.ONLY_BUCKETS));
    private SplittableRandom random;
    private boolean on;

    private record Stored(long size, long millis, Map<String, String> tags, Map<String, String> metadata) {}

    static LongStream seeds() {
        return Seeds.some(40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag(Suite.CI)
    void searchesAgreeWithTheModel(long seed) throws Exception {
        random = new SplittableRandom(seed);
        groups.given().bucket(BUCKET, TestGroup.OWNER);
        if (seed % 2 == 0) {
            buckets.set(bucket(), new BucketSetting.Versions(Versioning.ENABLED));
        }
        groups.intercept((call, proceed) -> call.message() instanceof SearchQuery.FindObjects query
                ? withTinyLimits(call.group(), query)
                : proceed.get());
        for (int round = 0; round < 12; round++) {
            for (int i = 0; i < 60; i++) {
                now += random.nextInt(2);
                act();
            }
            if (random.nextInt(3) == 0) {
                settle();
            }
            for (int i = 0; i < 8; i++) {
                check(randomSearch());
            }
        }
        searches.switchOn(bucket(), false);
        on = true;
        settle();
        buckets.purge(bucket());
        for (Partition partition : bucket().partitions()) {
            groups.execute(
                    partition.group(),
                    new ObjectCommand.PurgePartition(bucket().id(), partition.id(), ByteBuffer.allocate(0), 1000, 0));
        }
        for (GroupId group : used) {
            work(group);
            groups.execute(group, new ChangeCommand.TrimChangeLog(bucket().id(), true));
            work(group);
            assertThat(rows(group, 0x0f))
                    .as("the progress after the bucket's deletion")
                    .isEmpty();
            assertThat(rows(group, 0x30)).isEmpty();
            assertThat(rows(group, 0x31)).isEmpty();
        }
    }

    private CompletableFuture<Reply> withTinyLimits(GroupId group, SearchQuery.FindObjects query) {
        return groups.read(group, store -> {
            try (Snapshot rows = store.snapshot()) {
                return CompletableFuture.completedFuture(
                        new SearchQueries(1 + random.nextInt(12), 20).answer(rows, query));
            } catch (RefusedException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }

    private Bucket bucket() {
        return groups.bucket(BUCKET);
    }

    private void act() throws Exception {
        String key = randomKey();
        int choice = random.nextInt(200);
        if (choice < 90) {
            put(key);
        } else if (choice < 110) {
            tag(key);
        } else if (choice < 125) {
            metadata.submit(
                    bucket(),
                    key,
                    ref -> new ObjectCommand.DeleteObject(
                            ref, TestGroup.target(key, null), bucket().versioning(), TestGroup.OWNER));
            add(key, Optional.empty());
        } else if (choice < 135) {
            deleteNewestVersion(key);
        } else if (choice < 150) {
            rename(key, randomKey());
        } else if (choice < 190) {
            for (GroupId group : used) {
                groups.execute(group, new UpdateSearchIndex(bucket().id(), 1 + random.nextInt(150)));
            }
        } else if (choice < 194) {
            on = random.nextInt(5) > 0;
            if (on) {
                searches.switchOn(bucket(), random.nextInt(4) == 0);
            } else {
                searches.switchOff(bucket());
            }
        } else if (choice < 196) {
            overflow(key);
        } else if (used.size() > 1 && choice < 198) {
            groups.splits().dropLeftovers();
        } else if (used.size() < 5
                && choice < 199
                && !MetadataService.partitionOf(bucket(), key).startKey().equals(key)) {
            split(key);
        }
    }

    /** Without waiting changes, only the split itself can wake the index. */
    private void split(String key) throws RequestException {
        boolean idle = random.nextBoolean();
        if (idle) {
            settle();
        }
        used.add(
                random.nextInt(4) == 0
                        ? groups.splits().move(BUCKET, key)
                        : groups.splits().cut(BUCKET, key));
        if (idle) {
            settle();
        }
    }

    private void put(String key) throws Exception {
        int size = random.nextInt(12);
        ObjectAttributes attributes = new ObjectAttributes(Map.of(), randomPairs()).withTags(randomPairs());
        PutReply reply = metadata.submit(
                bucket(),
                key,
                ref -> new ObjectCommand.PutObject(
                        ref,
                        key,
                        TestGroup.OWNER,
                        TestGroup.ETAG,
                        size,
                        null,
                        attributes,
                        new Payload.Inline(ByteBuffer.allocate(size)),
                        WriteCondition.NONE,
                        bucket().versioning()));
        add(key, Optional.of(new Stored(size, reply.modifiedMillis(), attributes.tags(), attributes.userMetadata())));
    }

    private void tag(String key) throws Exception {
        Stored was = current(key).orElse(null);
        if (was != null) {
            Map<String, String> tags = randomPairs();
            metadata.submit(
                    bucket(),
                    key,
                    ref -> TestValues.changeVersion(ref, key, VersionSelector.LATEST, new VersionChange.Tags(tags)));
            model.get(key).removeLast();
            add(key, Optional.of(new Stored(was.size(), was.millis(), tags, was.metadata())));
        }
    }

    private void deleteNewestVersion(String key) throws Exception {
        if (bucket().versioning() == Versioning.ENABLED
                && !model.getOrDefault(key, List.of()).isEmpty()) {
            VersionId id = metadata.query(
                            bucket(),
                            key,
                            ref -> new ObjectQuery.GetObject(ref, key, VersionSelector.LATEST, ByteSelection.NONE))
                    .version()
                    .version();
            metadata.submit(
                    bucket(),
                    key,
                    ref -> new ObjectCommand.DeleteObject(
                            ref,
                            TestGroup.target(key, new VersionSelector.Exact(id)),
                            Versioning.ENABLED,
                            TestGroup.OWNER));
            model.get(key).removeLast();
        }
    }

    private void rename(String source, String key) throws Exception {
        Stored was = current(source).orElse(null);
        if (was != null
                && !source.equals(key)
                && MetadataService.partitionOf(bucket(), source).contains(key)) {
            PutReply reply = metadata.submit(
                    bucket(),
                    key,
                    ref -> new ObjectCommand.RenameObject(
                            ref,
                            source,
                            null,
                            ObjectCondition.NONE,
                            key,
                            ObjectCondition.NONE,
                            bucket().versioning(),
                            TestGroup.OWNER,
                            null));
            add(source, Optional.empty());
            add(key, Optional.of(new Stored(was.size(), reply.modifiedMillis(), was.tags(), was.metadata())));
        }
    }

    /** A log without room loses the entry of a write at once. */
    private void overflow(String key) throws Exception {
        GroupId group = MetadataService.partitionOf(bucket(), key).group();
        groups.execute(group, new ChangeCommand.LimitChangeLogs(1));
        put(key);
        groups.execute(group, new ChangeCommand.LimitChangeLogs(1 << 20));
    }

    private void add(String key, Optional<Stored> version) {
        model.computeIfAbsent(key, _ -> new ArrayList<>()).add(version);
    }

    private Optional<Stored> current(String key) {
        List<Optional<Stored>> versions = model.getOrDefault(key, List.of());
        return versions.isEmpty() ? Optional.empty() : versions.getLast();
    }

    /** Takes steps only while the log says that they are due, as the job does. */
    private void work(GroupId group) {
        while (groups.ask(group, new ChangeQuery.ListChangeLogs(now, Query.BEGIN)).logs().stream()
                .flatMap(log -> log.consumers().stream())
                .anyMatch(consumer -> consumer.cursor().dueMillis(consumer.isBehind()) <= now)) {
            groups.execute(group, new UpdateSearchIndex(bucket().id(), 100));
        }
    }

    /** Once the work is done, each group has rows for exactly its own objects. */
    private void settle() throws RequestException {
        long all = 0;
        for (GroupId group : used) {
            work(group);
            List<String> own = model.keySet().stream()
                    .filter(key -> on
                            && current(key).isPresent()
                            && MetadataService.partitionOf(bucket(), key)
                                    .group()
                                    .equals(group))
                    .toList();
            assertThat(rows(group, 0x30).stream().map(row -> Keys.text(row, 9))).containsExactlyElementsOf(own);
            assertThat(rows(group, 0x31))
                    .hasSize(own.stream().mapToInt(this::termsOf).sum());
            all += own.size();
        }
        assertThat(searches.state(bucket())).isEqualTo(new SearchIndexState(on, on, false, all, 0));
    }

    private int termsOf(String key) {
        Stored object = current(key).orElseThrow();
        return (key.contains(".") ? 4 : 3)
                + object.tags().size()
                + object.metadata().size();
    }

    private List<byte[]> rows(GroupId group, int part) {
        return groups.read(
                group,
                store -> store.begin().keys(new Table<>(Family.RECLAIM, ScalarRows.BYTES), new byte[] {(byte) part}));
    }

    private void check(Search search) throws RequestException {
        List<String> found = new ArrayList<>();
        int limit = 1 + random.nextInt(8);
        int pages = 0;
        String token = "";
        do {
            Searches.Found page;
            try {
                page = searches.find(bucket(), search, token, limit, EVERYTHING);
            } catch (RequestException e) {
                assertThat(e.error()).isEqualTo(RequestError.INVALID_BUCKET_STATE);
                assertThat(search.order()).isNotEqualTo(Search.Order.KEY);
                assertThat(searches.state(bucket()).complete()).isFalse();
                return;
            }
            assertThat(page.objects()).hasSizeLessThanOrEqualTo(limit);
            assertThat(++pages).as("the pages of %s", search).isLessThan(2000);
            page.objects().forEach(object -> found.add(object.key()));
            token = page.next();
        } while (!token.isEmpty());
        Comparator<String> order = Comparator.comparingLong(key -> switch (search.order()) {
            case KEY -> 0;
            case NEWEST -> -current(key).orElseThrow().millis();
            case LARGEST -> -current(key).orElseThrow().size();
        });
        assertThat(found)
                .as("%s", search)
                .isEqualTo(model.keySet().stream()
                        .filter(key -> matches(search, key))
                        .sorted(order)
                        .toList());
    }

    private boolean matches(Search search, String key) {
        Stored object = current(key).orElse(null);
        return object != null
                && key.startsWith(search.prefix())
                && like(
                        Normalizer.normalize(search.name(), Normalizer.Form.NFC),
                        Normalizer.normalize(key, Normalizer.Form.NFC)
                                .replaceAll("/$", "")
                                .replaceAll(".*/", "")
                                .toLowerCase(Locale.ROOT))
                && search.tags().stream()
                        .allMatch(tag -> like(tag.pattern(), object.tags().get(tag.name())))
                && search.userMetadata().stream()
                        .allMatch(
                                entry -> like(entry.pattern(), object.metadata().get(entry.name())))
                && search.minSize() <= object.size()
                && object.size() <= search.maxSize()
                && search.minMillis() <= object.millis()
                && object.millis() <= search.maxMillis();
    }

    private static boolean like(String pattern, @Nullable String text) {
        return text != null && text.matches(pattern.replace(".", "[.]").replace("*", ".*"));
    }

    private Search randomSearch() {
        return new Search(
                sometimes() ? oneOf(FOLDERS) : "",
                sometimes() ? oneOf(NAME_PATTERNS) : Search.ANY,
                randomConditions(),
                randomConditions(),
                sometimes() ? random.nextInt(12) : 0,
                sometimes() ? 3 + random.nextInt(9) : Long.MAX_VALUE,
                sometimes() ? now - random.nextInt(60) : 0,
                sometimes() ? now - random.nextInt(20) : Long.MAX_VALUE,
                oneOf(List.of(Search.Order.values())));
    }

    private List<Search.Condition> randomConditions() {
        return Stream.of("colour", "shade")
                .filter(_ -> sometimes())
                .map(name -> new Search.Condition(name, oneOf(VALUE_PATTERNS)))
                .toList();
    }

    private Map<String, String> randomPairs() {
        return Stream.of("colour", "shade")
                .filter(_ -> !sometimes())
                .collect(Collectors.toMap(name -> name, _ -> random.nextBoolean() ? "red" : oneOf(VALUES)));
    }

    private String randomKey() {
        return oneOf(FOLDERS) + oneOf(NAMES);
    }

    private boolean sometimes() {
        return random.nextInt(5) == 0;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
