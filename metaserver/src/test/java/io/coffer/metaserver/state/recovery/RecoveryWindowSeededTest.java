package io.coffer.metaserver.state.recovery;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.ETAG;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static io.coffer.metaserver.machine.TestGroup.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.UploadId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.ObjectsPage;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.RolledBackReply;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Snapshot;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random changes, rollbacks and steps of the clock under a recovery window. A view must give the answers that the bucket gave at its moment, for the
 * whole length of the window. In the end no row may be left.
 */
@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
final class RecoveryWindowSeededTest {
    private static final int STEPS = 200;
    private static final long WINDOW = Duration.ofHours(6).toMillis();
    private static final List<String> KEYS = List.of("a", "a\0", "a/b", "a/c", "b/a", "c");
    private static final ByteSelection ALL = new ByteSelection.Range(0, Long.MAX_VALUE);
    private static final Versioning ANY = Versioning.UNVERSIONED;

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @Test
    void aViewAnswersAsItsBucketDid() {
        Seeds.simulate("RecoveryWindowSeededTest", 40, seed -> {
            try (TestGroup group = TestGroup.bucket(directory.resolve(Long.toString(seed)))) {
                new Run(group, new Random(seed), seed % 4 == 0 ? KnownVersions.RELEASE_0_4 : KnownVersions.RELEASE_0_5)
                        .run(Math.floorMod(seed, 3));
            }
        });
    }

    private record Answers(
            List<Entry<ObjectVersion>> objects,
            List<Entry<ObjectVersion>> folders,
            List<ObjectReply> versions,
            Map<String, List<DataRun>> bytes) {}

    /** @param elapsed the real time since the start */
    private record Past(long moment, long elapsed, Answers answers) {}

    private static final class Run {
        final TestGroup group;
        final WindowedGroup windowed;
        final Random random;
        final List<Past> pasts = new ArrayList<>();
        long elapsed;

        Run(TestGroup group, Random random, int version) throws RefusedException {
            this.group = group;
            this.windowed = new WindowedGroup(group, version);
            this.random = random;
        }

        /** @param kind 0 without versioning, 1 with it, 2 for a bucket that changes */
        void run(int kind) throws RefusedException {
            group.stopListingsAfter(random.nextBoolean() ? 120 : StateLimits.STEPPED_OVER);
            windowed.set(kind == 1 ? Versioning.ENABLED : Versioning.UNVERSIONED);
            for (int i = 0; i < 20; i++) {
                change();
            }
            windowed.set(RecoveryWindow.ofLength(WINDOW));
            for (int i = 0; i < STEPS; i++) {
                pasts.add(new Past(windowed.now(), elapsed, answers(PARTITION)));
                if (kind == 2 && i % 40 == 39) {
                    windowed.set(random.nextBoolean() ? Versioning.ENABLED : Versioning.SUSPENDED);
                }
                switch (random.nextInt(30)) {
                    case 0, 1 -> pass(random.nextLong(WINDOW / 3));
                    case 2 -> group.setAhead(random.nextLong(10 * WINDOW));
                    case 3, 4, 5 -> rollBack(any(pasts), any(List.of("", "a", "a/")));
                    default -> change();
                }
                Past past = any(pasts);
                assertThat(answers(WindowedGroup.at(past.moment()))).isEqualTo(past.answers());
                if (i % 20 == 0) {
                    try (Snapshot rows = group.snapshot()) {
                        RowInvariants.check(rows);
                        SharingVersionsInvariants.check(rows, PARTITION);
                    }
                }
            }
            group.execute(new ObjectCommand.PurgePartition(BUCKET, PARTITION.partition(), Query.BEGIN, 1000, 0));
            assertThat(answers(WindowedGroup.at(pasts.getLast().moment())))
                    .isEqualTo(pasts.getLast().answers());
            pass(2 * WINDOW);
            assertThat(windowed.history().keptVersions()).isZero();
            windowed.set(RecoveryWindow.NONE);
            group.pass(2 * WINDOW);
            group.releaseAll();
            group.execute(new ReclaimCommand.ForgetExtents(
                    group.due().stream().map(ExtentSlice::extent).toList()));
            // Replicas leave the rows 09 and 0a of the change log.
            assertThat(group.rows("requests")).allMatch(row -> row.matches("(PARTITIONS|COUNTERS|RECLAIM 0[9a]).*"));
        }

        <T> T any(List<T> items) {
            return items.get(random.nextInt(items.size()));
        }

        void pass(long millis) throws RefusedException {
            group.pass(millis);
            elapsed += millis;
            while (group.execute(new ReclaimCommand.ReleaseParts(7)).more()) {}
            long earliest = windowed.history().earliestMicros();
            for (Past past : pasts) {
                if (past.moment() < earliest) {
                    assertThat(elapsed - past.elapsed()).isGreaterThanOrEqualTo(WINDOW);
                    assertThat(refusal(() -> answers(WindowedGroup.at(past.moment()))))
                            .isEqualTo(Refusal.OUTSIDE_WINDOW);
                }
            }
            pasts.removeIf(past -> past.moment() < earliest);
        }

        void change() throws RefusedException {
            group.pass(1);
            elapsed++;
            String key = any(KEYS);
            Payload payload = random.nextBoolean()
                    ? new Payload.Extents(List.of(group.extent(Long.BYTES)))
                    : new Payload.Inline(ByteBuffer.wrap(Keys.number(random.nextLong())));
            Command<?> command = switch (random.nextInt(12)) {
                case 0 -> TestGroup.delete(key, null, ANY);
                case 1, 2, 3 ->
                    new ObjectCommand.DeleteObjects(PARTITION, List.of(anyTarget(), anyTarget()), ANY, OWNER);
                case 4 ->
                    new ObjectCommand.AppendObject(
                            PARTITION,
                            key,
                            OWNER,
                            ETAG,
                            Long.BYTES,
                            List.of(),
                            false,
                            ObjectAttributes.EMPTY,
                            payload,
                            WriteCondition.NONE,
                            ANY,
                            -1);
                case 5 ->
                    new ObjectCommand.RenameObject(
                            PARTITION,
                            key,
                            null,
                            ObjectCondition.NONE,
                            any(KEYS.stream()
                                    .filter(other -> !other.equals(key))
                                    .toList()),
                            ObjectCondition.NONE,
                            ANY,
                            OWNER,
                            null);
                case 6 -> replica(key, payload);
                case 7 -> completion(key, payload);
                default -> TestGroup.put(key, Long.BYTES, payload, WriteCondition.NONE, ANY);
            };
            assertThat(refusal(() -> group.execute(command)))
                    .isIn(null, Refusal.NO_SUCH_KEY, Refusal.INVALID_BUCKET_STATE);
        }

        DeleteTarget anyTarget() throws RefusedException {
            List<ObjectVersion> versions = versions(PARTITION);
            if (versions.isEmpty()) {
                return TestGroup.target(any(KEYS), null);
            }
            ObjectVersion version = any(versions);
            return TestGroup.target(version.key(), selector(version));
        }

        /** Its date lies before or after its arrival. */
        Command<?> replica(String key, Payload payload) {
            StoredVersion version = new StoredVersion(
                    1000 * (group.nowMillis() - WINDOW) + random.nextLong(1500 * WINDOW),
                    false,
                    false,
                    OWNER,
                    ETAG,
                    Long.BYTES,
                    0,
                    null,
                    ObjectAttributes.EMPTY,
                    Content.EMPTY);
            return new ReplicaCommand.PutReplica(
                    PARTITION,
                    version.withProvenance(Provenance.of(Provenance.Source.COFFER, ""))
                            .toObjectVersion(key, true),
                    payload,
                    false,
                    false,
                    false);
        }

        Command<?> completion(String key, Payload payload) throws RefusedException {
            UploadId upload = group.upload();
            group.execute(new UploadCommand.CreateUpload(
                    PARTITION, key, upload, OWNER, OWNER, ObjectAttributes.EMPTY, null, null));
            group.execute(new UploadCommand.PutPart(PARTITION, key, upload, 1, ETAG, Long.BYTES, null, payload));
            return new UploadCommand.CompleteUpload(
                    PARTITION, key, upload, List.of(new PartName(1, ETAG, null)), -1, null, WriteCondition.NONE, ANY);
        }

        void rollBack(Past past, String prefix) throws RefusedException {
            Map<String, List<DataRun>> before = answers(PARTITION).bytes();
            windowed.beginRollback();
            for (List<KeyDifference> some : windowed.differences(past.moment(), prefix).stream()
                    .gather(Gatherers.windowFixed(3))
                    .toList()) {
                assertThat(windowed.rollBack(past.moment(), some)).isEqualTo(new RolledBackReply(List.of(), List.of()));
                List<ObjectVersion> once = versions(PARTITION);
                windowed.rollBack(past.moment(), some);
                assertThat(versions(PARTITION)).isEqualTo(once);
            }
            assertThat(windowed.differences(past.moment(), prefix)).isEmpty();
            Map<String, List<DataRun>> after = answers(PARTITION).bytes();
            for (String key : KEYS) {
                assertThat(after.get(key))
                        .isEqualTo((key.startsWith(prefix) ? past.answers().bytes() : before).get(key));
            }
            if (windowed.keepsDates) {
                assertThat(dates(answers(PARTITION), prefix)).isEqualTo(dates(past.answers(), prefix));
            }
            for (ObjectReply then : past.answers().versions()) {
                ObjectVersion version = then.version();
                if (version.key().startsWith(prefix) && !version.nullVersion()) {
                    assertThat(group.get(version.key(), selector(version), ALL).runs())
                            .isEqualTo(then.runs());
                }
            }
            assertThat(answers(WindowedGroup.at(windowed.history().rollbackMicros()))
                            .bytes())
                    .isEqualTo(before);
        }

        static List<String> dates(Answers answers, String prefix) {
            return answers.objects().stream()
                    .map(entry -> ((Entry.Item<ObjectVersion>) entry).value())
                    .filter(object -> object.key().startsWith(prefix))
                    .map(object -> object.key() + " " + object.modifiedMillis())
                    .toList();
        }

        /** A later rollback changes the provenance of a version that it uncovers. */
        static ObjectVersion asClientsSee(ObjectVersion version) {
            return version.with(version.owner(), version.attributes(), Provenance.NONE);
        }

        Answers answers(PartitionRef ref) throws RefusedException {
            List<ObjectReply> versions = new ArrayList<>();
            for (ObjectVersion version : versions(ref)) {
                ObjectReply found = group.ask(new ObjectQuery.GetObject(ref, version.key(), selector(version), ALL));
                assertThat(found.version().latest()).isEqualTo(version.latest());
                assertThat(group.ask(new ObjectQuery.ReadRuns(ref, version.key(), version.version(), 0, Long.MAX_VALUE))
                                .runs())
                        .isEqualTo(found.runs());
                versions.add(
                        new ObjectReply(asClientsSee(found.version()), found.offset(), found.length(), found.runs()));
            }
            Map<String, List<DataRun>> bytes = new HashMap<>();
            for (String key : KEYS) {
                assertThat(refusal(() -> bytes.put(
                                key,
                                group.ask(new ObjectQuery.GetObject(ref, key, VersionSelector.LATEST, ALL))
                                        .runs())))
                        .isIn(null, Refusal.NO_SUCH_KEY);
            }
            bytes.values().removeIf(List::isEmpty);
            return new Answers(objects(ref, ""), objects(ref, "/"), versions, bytes);
        }

        static VersionSelector selector(ObjectVersion version) {
            return version.nullVersion() ? VersionSelector.NULL : new VersionSelector.Exact(version.version());
        }

        List<Entry<ObjectVersion>> objects(PartitionRef ref, String delimiter) throws RefusedException {
            List<Entry<ObjectVersion>> all = new ArrayList<>();
            ObjectsPage page = new ObjectsPage(List.of(), true, "");
            for (String after = ""; page.truncated(); after = page.entries().isEmpty() ? after : page.last()) {
                page = group.ask(new ObjectQuery.ListObjects(
                        ref, "", delimiter, after, random.nextInt(1, 5), false, page.resume()));
                page.entries()
                        .forEach(entry -> all.add(
                                entry instanceof Entry.Item<ObjectVersion>(ObjectVersion object)
                                        ? new Entry.Item<>(asClientsSee(object))
                                        : entry));
            }
            return all;
        }

        List<ObjectVersion> versions(PartitionRef ref) throws RefusedException {
            List<ObjectVersion> all = new ArrayList<>();
            for (VersionsPage page = new VersionsPage(List.of(), true); page.truncated(); ) {
                page = group.ask(new ObjectQuery.ListVersions(
                        ref,
                        "",
                        "",
                        all.isEmpty() ? "" : all.getLast().key(),
                        all.isEmpty() ? null : selector(all.getLast()),
                        random.nextInt(1, 20),
                        false,
                        page.resume()));
                page.entries().forEach(entry -> all.add(((Entry.Item<ObjectVersion>) entry).value()));
            }
            return all;
        }
    }
}
