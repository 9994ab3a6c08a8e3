package io.coffer.metaserver.background.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.UploadId;
import io.coffer.common.job.Step;
import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.lifecycle.LifecycleFilter;
import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.lifecycle.LifecycleRule.Expiration;
import io.coffer.common.lifecycle.LifecycleRule.Noncurrent;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.LedGroups;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients that write, delete, tag, lock and change rules, and leaders that apply the rules, come and go, and lose answers, on one thread
 * in simulated time. The group's rules are the real ones. Clients act inside every call of a leader. Nothing is ever removed
 * that a plain reading of the rules would not have removed since it was last looked at, and that still is what it was; when it is
 * quiet, nothing is left that the rules let go.
 */
@NullMarked
@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
final class LifecycleSim {
    private static final int RUNS = 80;
    private static final int STEPS = 250;
    private static final long DAY = 1000;
    private static final List<String> KEYS = List.of("a", "ab", "abc", "b/1", "b/2");
    private static final List<String> PREFIXES = List.of("", "a", "ab", "b/", "c");

    @Test
    void onlyWhatTheRulesLetGoGoesAndAllOfIt() throws Exception {
        AtomicInteger removed = new AtomicInteger();
        int runs = Seeds.simulate("LifecycleSim", RUNS, seed -> {
            try (Run simulation = new Run(new Random(seed))) {
                simulation.simulate();
                removed.addAndGet(simulation.removed);
            }
        });
        if (!Seeds.isReplay()) {
            assertThat(removed).as("removals in all runs").hasValueGreaterThan(runs);
        }
    }

    private static final class Run implements AutoCloseable {
        private final Random random;
        private final ManualTime time = new ManualTime(1_760_000_000_000L);
        private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();
        private final boolean locks;
        private final List<LifecycleEngine> leaders = new ArrayList<>();
        private Versioning versioning = Versioning.UNVERSIONED;
        private long settingsRevision;
        private List<LifecycleRule> rules = List.of();
        private double faultRate;
        private boolean clientsAct;
        int removed;

        /** The versions that were due in this span of time or the one before, with their kinds of removal. */
        private final Map<Long, Set<LifecycleRemoval.Kind>> due = new HashMap<>();

        private final Map<Long, Set<LifecycleRemoval.Kind>> wasDue = new HashMap<>();

        /** The current versions that have been due together with the older ones of their keys. */
        private final Set<Long> dueWithAll = new HashSet<>();

        private final Set<String> dueUploads = new HashSet<>();
        private final Set<String> wasDueUploads = new HashSet<>();

        /**
         * The steps of each leader in this span, which ends when all have done enough to remove the versions that they
         * had found before it.
         */
        private final Map<LifecycleEngine, Integer> steps = new HashMap<>();

        Run(Random random) throws RefusedException {
            this.random = random;
            metadata.given().unopenedBucket(bucket());
            metadata.execute(TestGroup.GROUP, TestGroup.openPartition("", ""));
            metadata.intercept(this::intercept);
            locks = random.nextInt(3) == 0;
            if (locks) {
                apply(Versioning.ENABLED);
            }
            lead();
        }

        private void apply(Versioning now) throws RefusedException {
            versioning = now;
            settingsRevision++;
            metadata.attempt(
                    TestGroup.GROUP,
                    new PartitionCommand.ApplySettings(
                            TestGroup.BUCKET,
                            TestGroup.PARTITION.partition(),
                            new PartitionSettings(
                                    now, locks ? new ObjectLock(true, null) : ObjectLock.OFF, settingsRevision)));
        }

        private void lead() {
            Calls calls = new Calls(metadata, time, random);
            leaders.add(new LifecycleEngine(
                    calls,
                    new LedGroups(List.of(TestGroup.GROUP), TestGroup.GROUP::equals),
                    new LifecyclePace(Duration.ofMillis(DAY / 10), 1000, new LifecycleDay(DAY)),
                    new LifecycleTally(),
                    Runnable::run));
        }

        void simulate() throws Exception {
            faultRate = 0.1;
            clientsAct = true;
            for (int i = 0; i < STEPS; i++) {
                step();
                note();
            }
            faultRate = 0;
            clientsAct = false;
            for (int i = 0; i < 4; i++) {
                time.advance(Duration.ofMillis(DAY));
                // One walk can make more versions due: a marker is one more newer version, and may be alone later.
                for (int walk = 0; walk < 4; walk++) {
                    note();
                    leaders.clear();
                    lead();
                    while (leaders.getFirst().run() == Step.Progress.MORE) {}
                }
            }
            Map<Long, Set<LifecycleRemoval.Kind>> left = model().due(versions(), time.millis());
            List<ObjectVersion> all = versions();
            all.forEach(version -> {
                // A retention that is over may still hold: the lock clock is late after changes of the leader.
                if (!version.attributes().lock().equals(VersionLock.NONE)) {
                    left.remove(version.version().sequence());
                    all.stream()
                            .filter(newest -> newest.key().equals(version.key())
                                    && model().goesWithAllVersions(newest, time.millis()))
                            .forEach(newest -> left.remove(newest.version().sequence()));
                }
            });
            assertThat(left).as("left over by %s", rules).isEmpty();
            assertThat(model().dueUploads(uploads(), time.millis())).isEmpty();
        }

        private void step() throws Exception {
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> act();
                case 3 -> time.advance(Duration.ofMillis(random.nextInt((int) DAY)));
                case 4 -> {
                    if (random.nextInt(4) == 0) {
                        changeLeader();
                    }
                }
                default -> {
                    LifecycleEngine leader = leaders.get(random.nextInt(leaders.size()));
                    try {
                        leader.run();
                        steps.merge(leader, 1, Integer::sum);
                    } catch (MetadataUnavailableException e) {
                        // It goes on with its next step.
                    }
                }
            }
        }

        /** The one before may go on for a while, in the belief that it leads. */
        private void changeLeader() {
            if (leaders.size() > 1 || random.nextBoolean()) {
                leaders.removeFirst();
            }
            metadata.changeLeader(TestGroup.GROUP);
            lead();
        }

        private LifecycleModel model() {
            return new LifecycleModel(rules, DAY);
        }

        private void note() throws RefusedException {
            if (leaders.stream().allMatch(leader -> steps.getOrDefault(leader, 0) > 4)) {
                wasDue.clear();
                wasDue.putAll(due);
                due.clear();
                wasDueUploads.clear();
                wasDueUploads.addAll(dueUploads);
                dueUploads.clear();
                steps.clear();
            }
            model().due(versions(), time.millis())
                    .forEach((version, kinds) -> due.merge(version, kinds, (a, b) -> {
                        a.addAll(b);
                        return a;
                    }));
            versions().stream()
                    .filter(version -> model().goesWithAllVersions(version, time.millis()))
                    .forEach(version -> dueWithAll.add(version.version().sequence()));
            dueUploads.addAll(model().dueUploads(uploads(), time.millis()));
        }

        private List<ObjectVersion> versions() throws RefusedException {
            return items(metadata.ask(
                            TestGroup.GROUP,
                            new ObjectQuery.ListVersions(TestGroup.PARTITION, "", "", "", null, 1000, true, null))
                    .entries());
        }

        private List<Upload> uploads() throws RefusedException {
            return items(
                    metadata.ask(TestGroup.GROUP, TestValues.listUploads(TestGroup.PARTITION, "", "", "", null, 1000))
                            .entries());
        }

        private static <T> List<T> items(List<Reply.Entry<T>> entries) {
            List<T> items = new ArrayList<>();
            entries.forEach(entry -> {
                if (entry instanceof Reply.Entry.Item<T>(T item)) {
                    items.add(item);
                }
            });
            return items;
        }

        // Clients

        private void act() throws RefusedException {
            try {
                switch (random.nextInt(12)) {
                    case 0, 1, 2, 3 -> put();
                    case 4 -> metadata.attempt(TestGroup.GROUP, TestGroup.delete(key(), null, versioning));
                    case 5, 6 -> deleteVersion();
                    case 7 -> change(new VersionChange.Tags(tags()));
                    case 8 -> {
                        if (locks) {
                            change(new VersionChange.LegalHold(random.nextInt(3) == 0));
                        }
                    }
                    case 9 -> upload();
                    case 10 -> {
                        if (random.nextInt(5) == 0) {
                            changeRules();
                        }
                    }
                    default -> {
                        if (!locks && random.nextInt(5) == 0) {
                            apply(random.nextBoolean() ? Versioning.ENABLED : Versioning.SUSPENDED);
                        }
                    }
                }
            } catch (RefusedException e) {
                assertThat(e.refusal()).isIn(Refusal.NO_SUCH_KEY, Refusal.NO_SUCH_VERSION, Refusal.OBJECT_LOCKED);
            }
            note();
        }

        private String key() {
            return KEYS.get(random.nextInt(KEYS.size()));
        }

        private Map<String, String> tags() {
            return random.nextBoolean() ? Map.of() : Map.of("t", Integer.toString(random.nextInt(2)));
        }

        private void put() throws RefusedException {
            byte[] bytes = new byte[random.nextInt(4)];
            VersionLock lock = locks && random.nextInt(3) == 0
                    ? new VersionLock(
                            RetentionMode.COMPLIANCE,
                            time.millis() + 1 + random.nextInt(3 * (int) DAY),
                            random.nextInt(4) == 0)
                    : VersionLock.NONE;
            metadata.attempt(
                    TestGroup.GROUP,
                    new ObjectCommand.PutObject(
                            TestGroup.PARTITION,
                            key(),
                            TestGroup.OWNER,
                            TestGroup.ETAG,
                            bytes.length,
                            null,
                            ObjectAttributes.EMPTY.withTags(tags()).withLock(lock),
                            new Payload.Inline(ByteBuffer.wrap(bytes)),
                            WriteCondition.NONE,
                            versioning));
        }

        private @Nullable ObjectVersion anyVersion() throws RefusedException {
            List<ObjectVersion> all = versions();
            return all.isEmpty() ? null : all.get(random.nextInt(all.size()));
        }

        private void deleteVersion() throws RefusedException {
            ObjectVersion version = anyVersion();
            if (version != null) {
                metadata.attempt(
                        TestGroup.GROUP,
                        TestGroup.delete(version.key(), new VersionSelector.Exact(version.version()), versioning));
            }
        }

        private void change(VersionChange change) throws RefusedException {
            ObjectVersion version = anyVersion();
            if (version != null) {
                metadata.attempt(
                        TestGroup.GROUP,
                        TestValues.changeVersion(
                                TestGroup.PARTITION,
                                version.key(),
                                new VersionSelector.Exact(version.version()),
                                change));
            }
        }

        private void upload() throws RefusedException {
            List<Upload> all = uploads();
            if (!all.isEmpty() && random.nextBoolean()) {
                Upload upload = all.get(random.nextInt(all.size()));
                metadata.attempt(
                        TestGroup.GROUP, new UploadCommand.AbortUpload(TestGroup.PARTITION, upload.key(), upload.id()));
            } else {
                UploadId id = UploadId.create(time.millis(), random);
                metadata.attempt(
                        TestGroup.GROUP,
                        new UploadCommand.CreateUpload(
                                TestGroup.PARTITION,
                                key(),
                                id,
                                TestGroup.OWNER,
                                TestGroup.OWNER,
                                ObjectAttributes.EMPTY,
                                null,
                                null));
            }
        }

        private void changeRules() {
            List<LifecycleRule> changed = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                changed.add(rule("r" + i));
            }
            rules = List.copyOf(changed);
            metadata.execute(new BucketCommand.SetBucketDocument(
                    TestGroup.BUCKET,
                    DocumentKind.LIFECYCLE,
                    rules.isEmpty() ? null : LifecycleCodec.encode(new LifecycleRules(rules, false))));
        }

        private LifecycleRule rule(String id) {
            int days = 1 + random.nextInt(3);
            LifecycleFilter filter = new LifecycleFilter(
                    random.nextBoolean() ? null : PREFIXES.get(random.nextInt(PREFIXES.size())),
                    random.nextInt(4) == 0 ? Map.of("t", "1") : Map.of(),
                    random.nextInt(5) == 0 ? random.nextInt(2) : LifecycleFilter.ANY_SIZE,
                    random.nextInt(5) == 0 ? 1 + random.nextInt(3) : LifecycleFilter.ANY_SIZE);
            boolean plain = filter.tags().isEmpty() && !filter.hasSizes();
            Expiration expiration = switch (random.nextInt(4)) {
                case 0 -> new Expiration.AfterDays(days);
                case 1 -> new Expiration.OnDate((time.millis() / DAY + random.nextInt(5) - 1) * DAY);
                case 2 -> plain ? new Expiration.LoneMarker(random.nextInt(4) > 0) : null;
                default -> null;
            };
            int newer = random.nextInt(3);
            return new LifecycleRule(
                    id,
                    random.nextInt(6) > 0,
                    false,
                    filter,
                    expiration,
                    random.nextBoolean() ? new Noncurrent(newer > 0 && random.nextBoolean() ? 0 : days, newer) : null,
                    plain && random.nextInt(3) == 0 ? days : 0,
                    expiration instanceof Expiration.AfterDays && random.nextBoolean(),
                    List.of());
        }

        // The calls of the leaders

        /** Clients act inside each call of a leader; the call or its answer may be lost; what a command has done is checked. */
        private CompletableFuture<Reply> intercept(MetadataCall call, Supplier<CompletableFuture<Reply>> proceed) {
            try {
                meanwhile();
                if (random.nextDouble() < faultRate) {
                    return CompletableFuture.failedFuture(new MetadataUnavailableException("before", null));
                }
                if (!call.isCommand()) {
                    return proceed.get();
                }
                List<ObjectVersion> before = versions();
                List<Upload> uploadsBefore = uploads();
                CompletableFuture<Reply> reply = proceed.get();
                check(before, uploadsBefore);
                return random.nextDouble() < faultRate
                        ? CompletableFuture.failedFuture(new MetadataUnavailableException("after", null))
                        : reply;
            } catch (RefusedException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        private void meanwhile() throws RefusedException {
            if (clientsAct && random.nextInt(3) == 0) {
                act();
            }
        }

        /** Every version that a leader's command has removed or hidden was due and unchanged. */
        private void check(List<ObjectVersion> before, List<Upload> uploadsBefore) throws RefusedException {
            Map<Long, ObjectVersion> after = new HashMap<>();
            versions().forEach(version -> after.put(version.version().sequence(), version));
            Set<String> expiredKeys = new HashSet<>();
            Set<String> wholeKeys = new HashSet<>();
            for (ObjectVersion version : before) {
                if (version.latest() && is(version, LifecycleRemoval.Kind.OBJECT)) {
                    expiredKeys.add(version.key());
                    if (dueWithAll.contains(version.version().sequence())) {
                        wholeKeys.add(version.key());
                    }
                }
            }
            Set<Long> known = new HashSet<>();
            for (ObjectVersion version : before) {
                known.add(version.version().sequence());
                ObjectVersion kept = after.get(version.version().sequence());
                if (kept != null) {
                    assertThat(kept.latest() && !version.latest())
                            .as("current again: %s", version)
                            .isFalse();
                    continue;
                }
                removed++;
                assertThat(version.attributes().lock().forbidsDeletion(time.millis(), false))
                        .as("locked: %s", version)
                        .isFalse();
                // A null marker takes the place of the null version, wherever that is.
                boolean replaced = version.nullVersion()
                        && versioning == Versioning.SUSPENDED
                        && expiredKeys.contains(version.key());
                boolean allowed = version.latest()
                        ? is(version, LifecycleRemoval.Kind.MARKER)
                                || is(version, LifecycleRemoval.Kind.OBJECT) && versioning == Versioning.UNVERSIONED
                        : is(version, LifecycleRemoval.Kind.VERSION);
                assertThat(allowed || replaced || wholeKeys.contains(version.key()))
                        .as("removed: %s by %s", version, rules)
                        .isTrue();
            }
            after.forEach((sequence, version) -> {
                if (!known.contains(sequence)) {
                    assertThat(version.deleteMarker() && expiredKeys.contains(version.key()))
                            .as("made: %s", version)
                            .isTrue();
                }
            });
            Set<String> uploadsAfter = new HashSet<>();
            uploads().forEach(upload -> uploadsAfter.add(upload.id().toString()));
            for (Upload upload : uploadsBefore) {
                String id = upload.id().toString();
                assertThat(uploadsAfter.contains(id) || dueUploads.contains(id) || wasDueUploads.contains(id))
                        .as("aborted: %s", upload)
                        .isTrue();
            }
        }

        private boolean is(ObjectVersion version, LifecycleRemoval.Kind kind) {
            long sequence = version.version().sequence();
            return due.getOrDefault(sequence, Set.of()).contains(kind)
                    || wasDue.getOrDefault(sequence, Set.of()).contains(kind);
        }

        private Bucket bucket() {
            return TestValues.bucket(
                    TestGroup.BUCKET,
                    "b",
                    TestGroup.OWNER,
                    "us-east-1",
                    0,
                    Bucket.State.ACTIVE,
                    "",
                    List.of(new Partition(
                            TestGroup.PARTITION.partition(), "", "", TestGroup.GROUP, TestGroup.PARTITION.epoch())),
                    BucketSettings.UNSET);
        }

        @Override
        public void close() {
            metadata.close();
        }
    }
}
