package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.background.bucket.BucketFinisher;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.memory.LedGroups;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Gateways that switch the versioning of a bucket in two groups, and others that write and delete with a view of it
 * that is up to a second old, on one thread: rules, gateways' changes and caches and the finisher are the real ones;
 * calls and time are simulated. Inside any call another gateway may act, and a gateway may die before or behind it. An
 * acknowledged change applies to every later write and delete: while versioning is enabled, no existing version is
 * lost.
 */
@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
final class BucketSettingsSim {
    private static final int RUNS = 40;
    private static final int STEPS = 120;
    private static final String MIDDLE = "m";
    private static final GroupId LOW = new GroupId(1);
    private static final GroupId HIGH = new GroupId(2);

    @Test
    void nothingGoesAwayBehindAnEnableThatWasAcknowledged() throws Exception {
        Seeds.simulate("BucketSettingsSim", RUNS, seed -> simulate(seed, true));
    }

    @Test
    void withoutTellingPartitionsItFails() {
        assertThatThrownBy(() -> {
                    for (int run = 0; run < RUNS; run++) {
                        simulate(run, false);
                    }
                })
                .isInstanceOf(AssertionError.class);
    }

    private void simulate(long seed, boolean tellsPartitions) throws Exception {
        try (Run run = new Run(new Random(seed), tellsPartitions)) {
            run.simulate();
        } catch (AssertionError e) {
            throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
        }
    }

    /** The end of a gateway. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class Run implements AutoCloseable {
        private final Random random;
        private final boolean tellsPartitions;
        private final ManualTime time = new ManualTime(1_800_000_000_000L);
        private final MemoryMetadata groups = new MemoryMetadata(time).upgraded();
        private final InstantSource clock = () -> Instant.ofEpochMilli(time.millis());
        private final MetadataService metadata;
        private final Gateway[] gateways;
        private final BucketFinisher finisher;

        /**
         * The versioning states that clients must consider possible: more than one while a change is under way or its
         * gateway has died.
         */
        private final Set<Versioning> possible = EnumSet.of(Versioning.UNVERSIONED);

        private int changes;
        private int underWay;

        /** How deep calls are inside others; nobody acts before all is set up. */
        private int nested = 1;

        private boolean mortal;

        Run(Random random, boolean tellsPartitions) {
            this.random = random;
            this.tellsPartitions = tellsPartitions;
            groups.intercept(this::intercept);
            metadata = new MetadataService(groups, clock, () -> random, Duration.ofSeconds(1));
            gateways = new Gateway[] {new Gateway(), new Gateway(), new Gateway()};
            finisher = new BucketFinisher(new Calls(groups, time, random), LedGroups.of(LOW, HIGH), time);
            AccountId owner = new AccountId("000000000001");
            groups.given()
                    .bucket(TestValues.bucket(
                            new BucketId(1),
                            "bucket",
                            owner,
                            "us-east-1",
                            time.millis(),
                            Bucket.State.ACTIVE,
                            "",
                            List.of(
                                    new Partition(new PartitionId(1), "", MIDDLE, LOW, 1),
                                    new Partition(new PartitionId(2), MIDDLE, "", HIGH, 1)),
                            BucketSettings.UNSET.asFirst()));
        }

        private final class Gateway {
            BucketCache buckets = new BucketCache(metadata, clock);
            BucketService changing = new BucketService(metadata, buckets);

            void startAgain() {
                buckets = new BucketCache(metadata, clock);
                changing = new BucketService(metadata, buckets);
            }

            void act() {
                mortal = random.nextInt(3) == 0;
                try {
                    switch (random.nextInt(6)) {
                        case 0 -> change(random.nextInt(3) == 0 ? Versioning.SUSPENDED : Versioning.ENABLED);
                        case 1 -> look();
                        case 2, 3 -> overwrite(false);
                        default -> overwrite(true);
                    }
                } catch (Killed e) {
                    startAgain();
                } catch (RequestException | RefusedException e) {
                    throw new AssertionError(e);
                } finally {
                    mortal = false;
                }
            }

            private void change(Versioning versioning) throws RequestException {
                possible.add(versioning);
                int begun = ++changes;
                underWay++;
                try {
                    changing.set(buckets.fetch("bucket"), new BucketSetting.Versions(versioning));
                } finally {
                    underWay--;
                }
                if (changes == begun && underWay == 0) {
                    possible.clear();
                    possible.add(versioning);
                }
            }

            /** A client that reads the setting may rely on the result. */
            private void look() throws RequestException {
                int begun = changes;
                Bucket bucket = buckets.fetch("bucket");
                changing.settle(bucket);
                if (changes == begun
                        && underWay == 0
                        && bucket.settings().partition().revision() == truth()) {
                    possible.clear();
                    possible.add(bucket.versioning());
                }
            }

            private void overwrite(boolean delete) throws RequestException, RefusedException {
                Bucket bucket = buckets.getCached("bucket");
                String key = random.nextBoolean() ? "a" : "z";
                Set<Long> before = versions(key);
                boolean enabled = possible.equals(EnumSet.of(Versioning.ENABLED));
                boolean versioned = !possible.contains(Versioning.UNVERSIONED);
                int begun = changes;
                boolean nullVersion = delete
                        ? metadata.submit(
                                        bucket,
                                        key,
                                        ref -> new ObjectCommand.DeleteObject(
                                                ref,
                                                new DeleteTarget(key, null, WriteCondition.NONE, -1, -1, false),
                                                bucket.versioning(),
                                                bucket.owner()))
                                .nullVersion()
                        : metadata.submit(
                                        bucket,
                                        key,
                                        ref -> new ObjectCommand.PutObject(
                                                ref,
                                                key,
                                                bucket.owner(),
                                                "d41d8cd98f00b204e9800998ecf8427e",
                                                1,
                                                null,
                                                ObjectAttributes.EMPTY,
                                                new Payload.Inline(ByteBuffer.allocate(1)),
                                                WriteCondition.NONE,
                                                bucket.versioning()))
                                .nullVersion();
                if (begun != changes) {
                    return;
                }
                if (enabled) {
                    assertThat(versions(key)).as("versions of %s", key).containsAll(before);
                    assertThat(nullVersion)
                            .as("%s became the null version", key)
                            .isFalse();
                } else if (versioned && !nullVersion) {
                    assertThat(possible).contains(Versioning.ENABLED);
                }
            }
        }

        private long truth() {
            return bucket().settings().partition().revision();
        }

        private Bucket bucket() {
            return groups.bucket("bucket");
        }

        private Set<Long> versions(String key) {
            Bucket bucket = bucket();
            Partition partition = MetadataService.partitionOf(bucket, key);
            VersionsPage page = groups.ask(
                    partition.group(),
                    TestValues.listVersions(MetadataService.ref(bucket, partition), key, "", "", null, Query.MAX_PAGE));
            Set<Long> found = new HashSet<>();
            page.entries().forEach(entry -> {
                if (entry instanceof Reply.Entry.Item<ObjectVersion>(ObjectVersion version)) {
                    found.add(version.version().sequence());
                }
            });
            return found;
        }

        void simulate() throws Exception {
            nested = 0;
            for (int step = 0; step < STEPS; step++) {
                time.advance(Duration.ofMillis(random.nextInt(400)));
                gateways[random.nextInt(gateways.length)].act();
                if (random.nextInt(20) == 0) {
                    finish();
                }
            }
            nested = 1;
            finish();
            assertThat(bucket().settings().isPending()).isFalse();
        }

        private void finish() throws Exception {
            finisher.run();
            time.advance(Duration.ofMinutes(1));
            int begun = changes;
            finisher.run();
            if (begun == changes && !bucket().settings().isPending()) {
                possible.clear();
                possible.add(bucket().versioning());
            }
        }

        /** Others act inside a call, and who calls may die before or behind it. */
        private boolean disturb() {
            boolean dies = mortal && random.nextInt(4) == 0;
            if (nested == 0 && random.nextInt(6) == 0) {
                boolean outer = mortal;
                nested++;
                gateways[random.nextInt(gateways.length)].act();
                nested--;
                mortal = outer;
            }
            return dies;
        }

        private CompletableFuture<Reply> intercept(MetadataCall call, Supplier<CompletableFuture<Reply>> proceed) {
            boolean dies = disturb();
            if (dies && (!call.isCommand() || random.nextBoolean())) {
                throw new Killed();
            }
            CompletableFuture<Reply> answer =
                    !tellsPartitions && call.message() instanceof PartitionCommand.ApplySettings
                            ? CompletableFuture.completedFuture(Reply.DONE)
                            : proceed.get();
            if (dies) {
                throw new Killed();
            }
            return answer;
        }

        @Override
        public void close() {
            groups.close();
        }
    }
}
