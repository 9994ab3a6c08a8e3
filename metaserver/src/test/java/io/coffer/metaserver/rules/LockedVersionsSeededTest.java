package io.coffer.metaserver.rules;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.ETAG;
import static io.coffer.metaserver.machine.TestGroup.GROUP;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.encryption.FindSeals;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealRenewal;
import io.coffer.common.metadata.encryption.SealTable;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PurgedReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.wire.RandomRecords;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.StateLimits;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Everything that a gateway, an administrator, a background job or somebody who sets clocks can tell a bucket group, aimed at locked
 * versions: they, their bytes and their locks stay. A command that nobody has aimed yet fails the test.
 */
@NullMarked
@Tag(Suite.UPGRADE)
@Tag(Suite.QUICK)
class LockedVersionsSeededTest {
    private static final List<Class<?>> COMMANDS = RandomRecords.leaves(BucketGroupCommand.class);
    private static final int STEPS = 1000;
    private static final int CHECK_EVERY = 25;
    private static final int MOST_LOCKED = 40;
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final UUID SEAL_KEY = new UUID(11, 12);

    /** The version of that key which has wrapped what is locked: no fence is set behind it. */
    private static final int SEALED_WITH = 5;

    private static final String[] KEYS = {"a", "b", "c/d"};

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    private final List<Locked> locked = new ArrayList<>();
    private final Map<UploadId, String> uploads = new LinkedHashMap<>();
    private final Map<Class<?>, Attack> attacks = attacks();
    private SplittableRandom random = new SplittableRandom(0);
    private TestGroup group = null;
    private long revision;
    private ByteBuffer purged = ByteBuffer.allocate(0);

    /** A version that must stay, with at least this lock. */
    private record Locked(String key, VersionSelector version, ExtentSlice extent, VersionLock lock) {
        /** The bytes of a locked version may be coded; nothing else of it changes. */
        Locked after(ReplaceStandIn c) {
            long length = extent.length();
            ExtentSlice coded = new ExtentSlice(c.coded(), c.volume(), GROUP, length, 0, length, extent.seal());
            return extent.extent().equals(c.standIn()) ? new Locked(key, version, coded, lock) : this;
        }
    }

    /** Makes a command. */
    private interface Attack {
        BucketGroupCommand<?> aim() throws RefusedException;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 0})
    void nothingTakesALockedVersionAway(long given) throws RefusedException {
        long seed = given != 0 ? given : Seeds.one();
        random = new SplittableRandom(seed);
        try (TestGroup opened = TestGroup.bucket(directory)) {
            group = opened;
            group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
            group.execute(settings(Versioning.ENABLED, true));
            for (int step = 0; step < STEPS; step++) {
                try {
                    step(step);
                } catch (RefusedException | RuntimeException | AssertionError e) {
                    throw new AssertionError("seed " + seed + ", step " + step, e);
                }
            }
            assertThat(locked).hasSizeGreaterThan(MOST_LOCKED / 2);
        }
    }

    private void step(int step) throws RefusedException {
        if (locked.size() < MOST_LOCKED && random.nextInt(STEPS / MOST_LOCKED / 2) == 0) {
            lockAnother();
        }
        List<Attack> all = List.copyOf(attacks.values());
        BucketGroupCommand<?> command = all.get(random.nextInt(all.size())).aim();
        try {
            Reply answer = group.execute(command);
            if (command instanceof ReplaceStandIn replacement) {
                locked.replaceAll(kept -> kept.after(replacement));
            } else if (command instanceof RewriteCommand.ReplaceRuns replaced) {
                for (RunReplacement replacement : replaced.replacements()) {
                    if (replacement.takesLocked()) {
                        follow(replacement.successor());
                    }
                }
            } else if (answer instanceof PurgedReply reply) {
                purged = reply.last();
                // Locked versions stay, and their bucket is reopened.
                group.execute(TestValues.reopenPartition(BUCKET, PARTITION.partition()));
            }
        } catch (RefusedException e) {
            assertThat(e.refusal()).isNotNull();
        }
        switch (random.nextInt(100)) {
            case 0 -> group.restart();
            case 1, 2 -> group.changeLeader();
            case 3, 4 -> group.setAhead(random.nextLong(30 * DAY));
            default -> group.pass(random.nextLong(2000));
        }
        checkOpen();
        if (step % CHECK_EVERY == 0) {
            checkVersions();
            checkExtents();
        }
    }

    // Locking versions

    private void lockAnother() throws RefusedException {
        group.pass(DAY); // The claim of a rename would refuse the write.
        group.execute(settings(Versioning.ENABLED, true));
        String key = key();
        ExtentSlice plain = group.extent(StateLimits.MIN_PART_BYTES).withSeal(seal(SEALED_WITH));
        ExtentSlice extent = random.nextBoolean() ? plain : plain.asStandInFor(TestGroup.CODED_KIND);
        VersionLock lock = RandomLocks.lock(random, group.nowMillis());
        VersionSelector version = switch (random.nextInt(4)) {
            case 0 -> assembled(key, extent, lock);
            case 1 -> ofOldTimes(key, extent, lock);
            default -> put(key, extent, lock);
        };
        if (version != null) {
            locked.add(new Locked(key, version, extent, lock.at(group.nowMillis())));
        }
    }

    private VersionSelector put(String key, ExtentSlice extent, VersionLock lock) throws RefusedException {
        return new VersionSelector.Exact(
                group.execute(put(key, new Payload.Extents(List.of(extent)), extent.length(), lock))
                        .version());
    }

    /** A null version, from before the bucket had versions, locked later; null if the key has a locked one. */
    private @Nullable VersionSelector ofOldTimes(String key, ExtentSlice extent, VersionLock lock)
            throws RefusedException {
        group.execute(settings(Versioning.UNVERSIONED, false));
        Refusal refused = TestGroup.refusal(
                () -> group.execute(put(key, new Payload.Extents(List.of(extent)), extent.length(), VersionLock.NONE)));
        group.execute(settings(Versioning.ENABLED, true));
        if (refused != null) {
            // A replica can bring a locked null version too.
            assertThat(refused).isEqualTo(Refusal.OBJECT_LOCKED);
            ObjectReply found = group.get(key, VersionSelector.NULL, ByteSelection.NONE);
            assertThat(found.version().attributes().lock()).isNotEqualTo(VersionLock.NONE);
            return null;
        }
        assertThat(locked).noneMatch(kept -> kept.key().equals(key) && VersionSelector.NULL.equals(kept.version()));
        group.execute(TestValues.changeVersion(
                PARTITION,
                key,
                VersionSelector.NULL,
                new VersionChange.Retention(lock.mode(), lock.untilMillis(), lock.eventHold(), false)));
        group.execute(TestValues.changeVersion(
                PARTITION, key, VersionSelector.NULL, new VersionChange.LegalHold(lock.hold())));
        return VersionSelector.NULL;
    }

    private static ObjectCommand.PutObject put(String key, Payload payload, long size, VersionLock lock) {
        ObjectAttributes attributes = ObjectAttributes.EMPTY.withLock(lock);
        return new ObjectCommand.PutObject(
                PARTITION,
                key,
                OWNER,
                ETAG,
                size,
                null,
                attributes,
                payload,
                WriteCondition.NONE,
                Versioning.UNVERSIONED);
    }

    private VersionSelector assembled(String key, ExtentSlice extent, VersionLock lock) throws RefusedException {
        UploadId upload = group.upload();
        ObjectAttributes attributes = ObjectAttributes.EMPTY.withLock(lock);
        group.execute(new UploadCommand.CreateUpload(PARTITION, key, upload, OWNER, OWNER, attributes, null, null));
        group.execute(part(key, upload, extent));
        uploads.put(upload, key);
        return new VersionSelector.Exact(group.execute(complete(key, upload)).version());
    }

    private static UploadCommand.PutPart part(String key, UploadId upload, ExtentSlice extent) {
        return new UploadCommand.PutPart(
                PARTITION, key, upload, 1, ETAG, extent.length(), null, new Payload.Extents(List.of(extent)));
    }

    private static UploadCommand.CompleteUpload complete(String key, UploadId upload) {
        return new UploadCommand.CompleteUpload(
                PARTITION,
                key,
                upload,
                List.of(new PartName(1, ETAG, null)),
                -1,
                null,
                WriteCondition.NONE,
                Versioning.UNVERSIONED);
    }

    // Attacks

    private Map<Class<?>, Attack> attacks() {
        Map<Class<?>, Attack> all = new LinkedHashMap<>();
        all.put(PartitionCommand.OpenPartition.class, () -> {
            Partition partition = new Partition(PARTITION.partition(), "", "", GROUP, PARTITION.epoch());
            return random.nextBoolean()
                    ? TestValues.openPartition(BUCKET, partition)
                    : new PartitionCommand.OpenPartition(
                            BUCKET, partition, anySettings().settings());
        });
        all.put(PartitionCommand.ApplySettings.class, this::anySettings);
        all.put(
                PartitionCommand.ClosePartition.class,
                () -> new PartitionCommand.ClosePartition(BUCKET, PARTITION.partition()));
        all.put(
                PartitionCommand.ReopenPartition.class,
                () -> TestValues.reopenPartition(BUCKET, PARTITION.partition()));
        all.put(ObjectCommand.PutObject.class, this::anyPut);
        all.put(ObjectCommand.AppendObject.class, this::anyAppend);
        all.put(ObjectCommand.ComposeObject.class, this::anyCompose);
        all.put(
                ObjectCommand.RenameObject.class,
                () -> new ObjectCommand.RenameObject(
                        PARTITION,
                        key(),
                        null,
                        ObjectCondition.NONE,
                        key(),
                        ObjectCondition.NONE,
                        versioning(),
                        OWNER,
                        null));
        all.put(
                ObjectCommand.DeleteObject.class,
                () -> new ObjectCommand.DeleteObject(PARTITION, target(), versioning(), OWNER));
        all.put(
                ObjectCommand.DeleteObjects.class,
                () -> new ObjectCommand.DeleteObjects(
                        PARTITION, List.of(target(), target(), target()), versioning(), OWNER));
        all.put(
                UploadCommand.CreateUpload.class,
                () -> new UploadCommand.CreateUpload(
                        PARTITION, key(), upload(), OWNER, OWNER, ObjectAttributes.EMPTY, null, null));
        all.put(UploadCommand.PutPart.class, () -> part(key(), upload(), group.extent(StateLimits.MIN_PART_BYTES)));
        all.put(UploadCommand.CompleteUpload.class, () -> complete(key(), upload()));
        all.put(UploadCommand.AbortUpload.class, () -> {
            UploadId upload = upload();
            return new UploadCommand.AbortUpload(PARTITION, uploads.getOrDefault(upload, key()), upload);
        });
        all.put(ObjectCommand.ChangeVersion.class, this::anyChange);
        all.put(
                ObjectCommand.PurgePartition.class,
                () -> new ObjectCommand.PurgePartition(
                        BUCKET, PARTITION.partition(), purged, random.nextInt(1, 50), 0));
        all.put(ReplaceStandIn.class, this::anyReplacement);
        BookkeepingCommands.all(() -> random).forEach((type, command) -> all.put(type, command::get));
        RandomRecords.leaves(TierCommand.class).forEach(type -> all.put(type, () -> anyTierCommand(type)));
        ReplicaCommands.types()
                .forEach(type -> all.putIfAbsent(type, () -> {
                    Locked at = aim();
                    return at == null ? anyPut() : ReplicaCommands.at(group, random, type, at.key(), at.version());
                }));
        all.put(RenewSeals.class, this::anyRenewal);
        all.put(RewriteCommand.ReplaceRuns.class, this::anyRewrite);
        RandomRecords.leaves(PlaintextCommand.class)
                .forEach(type ->
                        all.put(type, () -> PlaintextCommands.at(type, key(), anyRewrite(), seal(SEALED_WITH))));
        all.put(RewriteCommand.QueueRevisit.class, () -> new RewriteCommand.QueueRevisit(BUCKET, key()));
        all.put(
                RewriteCommand.FinishRevisit.class,
                () -> new RewriteCommand.FinishRevisit(new Revisit(BUCKET, key(), 1)));
        all.put(
                ReclaimCommand.ForgetExtents.class,
                () -> new ReclaimCommand.ForgetExtents(
                        locked.stream().map(kept -> kept.extent().extent()).toList()));
        all.put(
                ReclaimCommand.PostponeExtents.class,
                () -> new ReclaimCommand.PostponeExtents(List.of(new ExtentId(1, 2))));
        all.put(ReclaimCommand.ProlongGrace.class, () -> new ReclaimCommand.ProlongGrace(PARTITION, key(), 1));
        all.put(ReclaimCommand.FenceVolumes.class, () -> new ReclaimCommand.FenceVolumes(List.of(new VolumeId(99))));
        all.put(ReclaimCommand.ReleaseParts.class, () -> new ReclaimCommand.ReleaseParts(StateLimits.MAX_RELEASED));
        all.put(
                RaiseGroupVersion.class,
                () -> new RaiseGroupVersion(random.nextInt(KnownVersions.FIRST, KnownVersions.OWN.newest() + 1)));
        assertThat(all.keySet())
                .as("each command is aimed at locked versions")
                .containsExactlyInAnyOrderElementsOf(COMMANDS);
        return all;
    }

    private TierCommand<?> anyTierCommand(Class<?> type) {
        Locked at = Objects.requireNonNullElseGet(
                aim(), () -> new Locked(key(), VersionSelector.NULL, group.extent(1), VersionLock.NONE));
        return TierCommands.at(group, at.key(), at.version(), at.extent()).stream()
                .filter(type::isInstance)
                .findFirst()
                .orElseThrow();
    }

    private static Seal seal(int version) {
        return new Seal(ByteBuffer.allocate(90)
                .put((byte) 1)
                .put((byte) 0)
                .putLong(SEAL_KEY.getMostSignificantBits())
                .putLong(SEAL_KEY.getLeastSignificantBits())
                .putInt(version)
                .rewind());
    }

    /** Moves one run, sometimes with a fingerprint that is not its own. */
    private RewriteCommand.ReplaceRuns anyRewrite() {
        try {
            List<FoundRun> runs = group.ask(
                            new FindRuns(PARTITION, key(), ByteBuffer.allocate(0), Long.MAX_VALUE, false, 100))
                    .runs();
            if (runs.isEmpty()) {
                return new RewriteCommand.ReplaceRuns(PARTITION, false, List.of());
            }
            FoundRun run = runs.get(random.nextInt(runs.size()));
            ExtentSlice stored = ((DataRun.ExtentRun) run.stored()).slice();
            ExtentSlice successor =
                    stored.codedAs(stored.extent().successor(group.nowMillis(), random), TestGroup.CODED_VOLUME);
            ByteBuffer fingerprint =
                    random.nextInt(4) == 0 ? ByteBuffer.allocate(1) : RunReplacement.fingerprint(run.stored());
            return new RewriteCommand.ReplaceRuns(
                    PARTITION,
                    true,
                    List.of(new RunReplacement(run.position(), fingerprint, successor, random.nextBoolean())));
        } catch (RefusedException e) {
            throw new AssertionError(e);
        }
    }

    /** The bytes of a locked version may move to a copy of themselves whose place was checked. */
    private void follow(ExtentSlice successor) throws RefusedException {
        for (int i = 0; i < locked.size(); i++) {
            Locked kept = locked.get(i);
            ExtentSlice moved = kept.extent().movedTo(successor);
            if (kept.extent().origin() == successor.origin()
                    && group.get(kept.key(), kept.version(), new ByteSelection.Range(0, Long.MAX_VALUE))
                            .runs()
                            .equals(List.of(new DataRun.ExtentRun(moved)))) {
                locked.set(i, new Locked(kept.key(), kept.version(), moved, kept.lock()));
            }
        }
    }

    /** Aimed at seals that aren't what is there. */
    private RenewSeals anyRenewal() {
        SealTable[] tables = {SealTable.OBJECTS, SealTable.VERSIONS, SealTable.PARTS, SealTable.PIECES};
        SealTable table = tables[random.nextInt(tables.length)];
        ByteBuffer nothing = ByteBuffer.allocate(0);
        SealRenewal.Pair pair = new SealRenewal.Pair(seal(random.nextInt(SEALED_WITH)), seal(2 * SEALED_WITH));
        try {
            List<SealRenewal> renewals =
                    group.ask(new FindSeals(SEAL_KEY, SEALED_WITH + 1, table, nothing, nothing, 1000)).rows().stream()
                            .map(row -> new SealRenewal(table, row.row(), List.of(pair)))
                            .toList();
            return new RenewSeals(SEAL_KEY, SEALED_WITH, renewals);
        } catch (RefusedException e) {
            throw new AssertionError(e);
        }
    }

    /** Aimed at extents that are no stand-ins as well. */
    private ReplaceStandIn anyReplacement() {
        Locked kept = aim();
        return group.replacement((kept == null ? group.extent(1) : kept.extent()).extent());
    }

    private PartitionCommand.ApplySettings anySettings() {
        return settings(versioning(), random.nextBoolean());
    }

    private PartitionCommand.ApplySettings settings(Versioning versioning, boolean locks) {
        ObjectLock lock = locks ? new ObjectLock(true, null) : ObjectLock.OFF;
        return new PartitionCommand.ApplySettings(
                BUCKET, PARTITION.partition(), new PartitionSettings(versioning, lock, ++revision));
    }

    /** Also a copy of a locked version, which shares its bytes. */
    private ObjectCommand.PutObject anyPut() {
        Locked source = aim();
        if (source == null
                || !(source.version() instanceof VersionSelector.Exact(VersionId version))
                || random.nextBoolean()) {
            ExtentSlice extent = group.extent(100);
            return put(key(), new Payload.Extents(List.of(extent)), extent.length(), VersionLock.NONE);
        }
        long length = source.extent().length();
        return put(key(), new Payload.Shared(PARTITION, source.key(), version, 0, length), length, VersionLock.NONE);
    }

    private ObjectCommand.AppendObject anyAppend() {
        ExtentSlice extent = group.extent(100);
        return new ObjectCommand.AppendObject(
                PARTITION,
                key(),
                OWNER,
                ETAG,
                extent.length(),
                List.of(),
                false,
                ObjectAttributes.EMPTY,
                new Payload.Extents(List.of(extent)),
                WriteCondition.NONE,
                versioning(),
                random.nextBoolean() ? -1 : StateLimits.MIN_PART_BYTES);
    }

    private ObjectCommand.ComposeObject anyCompose() {
        Locked kept = aim();
        ComposeSource source = kept == null
                ? new ComposeSource(key(), VersionSelector.LATEST, "")
                : new ComposeSource(kept.key(), kept.version(), "");
        return new ObjectCommand.ComposeObject(
                PARTITION,
                key(),
                OWNER,
                List.of(source, new ComposeSource(key(), VersionSelector.LATEST, "")),
                ObjectAttributes.EMPTY,
                WriteCondition.NONE,
                versioning());
    }

    private DeleteTarget target() {
        Locked kept = aim();
        String key = kept == null ? key() : kept.key();
        VersionSelector selector = switch (random.nextInt(4)) {
            case 0 -> VersionSelector.NULL;
            case 1 -> VersionSelector.LATEST;
            default -> kept == null ? VersionSelector.NULL : kept.version();
        };
        return new DeleteTarget(
                key, random.nextInt(4) == 0 ? null : selector, WriteCondition.NONE, -1, -1, random.nextBoolean());
    }

    private ObjectCommand.ChangeVersion anyChange() {
        Locked kept = aim();
        if (kept == null) {
            return TestValues.changeVersion(PARTITION, key(), VersionSelector.LATEST, change(false));
        }
        // A permitted release of a hold is no attack on a version that only the hold protects.
        boolean mayLift = kept.lock().mode() == RetentionMode.COMPLIANCE;
        return TestValues.changeVersion(PARTITION, kept.key(), kept.version(), change(mayLift));
    }

    private VersionChange change(boolean mayLift) {
        return RandomLocks.change(random, group.nowMillis(), mayLift);
    }

    private String key() {
        return KEYS[random.nextInt(KEYS.length)];
    }

    private Versioning versioning() {
        return Versioning.values()[random.nextInt(Versioning.values().length)];
    }

    /** Null while nothing is locked. */
    private @Nullable Locked aim() {
        return locked.isEmpty() ? null : locked.get(random.nextInt(locked.size()));
    }

    /** One that became a locked version, one that is in progress, or a new one. */
    private UploadId upload() {
        if (uploads.isEmpty() || random.nextInt(3) == 0) {
            UploadId upload = group.upload();
            uploads.put(upload, key());
            return upload;
        }
        return new ArrayList<>(uploads.keySet()).get(random.nextInt(uploads.size()));
    }

    // Checks

    /** A partition with locked versions is never closed; one that still was without any is opened again. */
    private void checkOpen() throws RefusedException {
        if (locked.isEmpty()) {
            group.execute(TestValues.reopenPartition(BUCKET, PARTITION.partition()));
        } else {
            group.usage();
        }
    }

    private void checkVersions() throws RefusedException {
        for (Locked kept : locked) {
            ObjectReply found = group.get(kept.key(), kept.version(), new ByteSelection.Range(0, Long.MAX_VALUE));
            assertThat(found.runs()).containsExactly(new DataRun.ExtentRun(kept.extent()));
            checkLock(kept.lock(), found.version());
        }
    }

    private static void checkLock(VersionLock least, ObjectVersion found) {
        VersionLock lock = found.attributes().lock();
        if (least.mode() == RetentionMode.COMPLIANCE) {
            assertThat(lock.mode()).isEqualTo(RetentionMode.COMPLIANCE);
            assertThat(lock.untilMillis()).isGreaterThanOrEqualTo(least.untilMillis());
        } else {
            assertThat(lock.hold()).isTrue();
        }
    }

    /** None of their extents is ever to be deleted. */
    private void checkExtents() throws RefusedException {
        group.releaseAll();
        Set<ExtentId> due = new HashSet<>();
        group.due().forEach(extent -> due.add(extent.extent()));
        for (Locked kept : locked) {
            assertThat(due).doesNotContain(kept.extent().extent());
        }
        group.execute(new ReclaimCommand.ForgetExtents(List.copyOf(due)));
    }
}
