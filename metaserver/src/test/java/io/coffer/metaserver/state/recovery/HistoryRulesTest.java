package io.coffer.metaserver.state.recovery;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.ETAG;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static io.coffer.metaserver.machine.TestGroup.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistoryRulesTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final RecoveryWindow WINDOW = RecoveryWindow.ofLength(DAY);

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @AutoClose
    TestGroup group;

    WindowedGroup windowed;
    VersionId first;
    long moment;

    @BeforeEach
    void writeUnderAWindow() throws RefusedException {
        group = TestGroup.bucket(directory);
        windowed = new WindowedGroup(group);
        windowed.set(WINDOW);
        first = group.execute(TestGroup.put("key", "good")).version();
        moment = windowed.now();
    }

    private String then() throws RefusedException {
        return TestGroup.text(group.ask(new ObjectQuery.GetObject(
                        WindowedGroup.at(moment), "key", VersionSelector.LATEST, new ByteSelection.Range(0, 100)))
                .runs());
    }

    @Test
    void neitherAWrongClockNorNewLeadersEndTheWindowEarly() throws RefusedException {
        group.execute(TestGroup.put("key", "bad"));
        for (int i = 0; i < 10; i++) {
            group.setAhead(365 * DAY);
            group.changeLeader();
            group.releaseAll();
        }
        group.pass(DAY - 1000);
        group.execute(new ReclaimCommand.ReleaseParts(100));
        group.setAhead(DAY);
        group.execute(new ReclaimCommand.ReleaseParts(100));
        assertThat(then()).isEqualTo("good");

        group.releaseAll();
        assertThat(refusal(this::then)).isEqualTo(Refusal.OUTSIDE_WINDOW);
    }

    @Test
    void aListingGivesAnArrivalToTheCopyOfARollbackFromBeforeVersion8() throws RefusedException {
        group.pass(1000);
        group.execute(TestGroup.put("key", "bad"));
        windowed.beginRollback();
        windowed.rollBack(moment, windowed.differences(moment, ""));
        group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_5));
        assertThat(listedArrival()).isPositive();
    }

    private long listedArrival() throws RefusedException {
        Entry<ObjectVersion> entry = group.ask(new ObjectQuery.ListVersions(PARTITION, "", "", "", null, 1, true, null))
                .entries()
                .getFirst();
        return entry instanceof Entry.Item<ObjectVersion>(ObjectVersion version)
                ? version.provenance().arrivedMillis()
                : -1;
    }

    @Test
    void aPurgeFromAClockThatIsAheadSparesLaterRemovals() throws RefusedException {
        group.execute(TestGroup.put("key", "later"));
        windowed.set(WINDOW.purgedUntil(Long.MAX_VALUE));
        assertThat(refusal(this::then)).isEqualTo(Refusal.OUTSIDE_WINDOW);
        moment = windowed.now();
        group.execute(TestGroup.put("key", "bad"));
        group.pass(1000);
        group.execute(new ReclaimCommand.ReleaseParts(100));

        assertThat(then()).isEqualTo("later");
        assertThat(group.usage().keptVersions()).isOne();
    }

    @Test
    void aPinOutlastsTheWindow() throws RefusedException {
        windowed.set(RecoveryWindow.NONE.withPins(moment, 0));
        group.execute(TestGroup.put("key", "bad"));
        group.pass(10 * DAY);
        group.releaseAll();
        assertThat(then()).isEqualTo("good");

        windowed.set(WINDOW);
        group.releaseAll();
        assertThat(group.usage().keptVersions()).isZero();
    }

    @Test
    void aWindowThatWasOffShowsNothingFromBefore() throws RefusedException {
        windowed.set(RecoveryWindow.NONE);
        group.execute(TestGroup.put("key", "unrecorded"));
        windowed.set(WINDOW);

        assertThat(refusal(this::then)).isEqualTo(Refusal.OUTSIDE_WINDOW);
    }

    @Test
    void aViewIsTheSourceOfCopiesAndTakesNoCommand() throws RefusedException {
        group.execute(TestGroup.put("key", "bad"));
        group.execute(TestGroup.put(
                "copy",
                4,
                new Payload.Shared(WindowedGroup.at(moment), "key", first, 0, 4),
                WriteCondition.NONE,
                Versioning.UNVERSIONED));

        assertThat(group.body("copy")).isEqualTo("good");
        assertThat(refusal(() -> group.execute(new ObjectCommand.DeleteObject(
                        WindowedGroup.at(moment), TestGroup.target("key", null), Versioning.UNVERSIONED, OWNER))))
                .isEqualTo(Refusal.READ_ONLY_VIEW);
    }

    @Test
    void aDownloadOutlivesTheRemovalOfItsVersion() throws RefusedException {
        group.execute(TestGroup.put("key", "bad"));

        assertThat(TestGroup.text(group.ask(new ObjectQuery.ReadRuns(PARTITION, "key", first, 2, 2))
                        .runs()))
                .isEqualTo("od");
    }

    @Test
    void appendsRenamesAndRollbacksCountTheirBytesOnce() throws RefusedException {
        group.execute(new ObjectCommand.AppendObject(
                PARTITION,
                "key",
                OWNER,
                ETAG,
                6,
                List.of(),
                false,
                ObjectAttributes.EMPTY,
                new Payload.Inline(ByteBuffer.allocate(6)),
                WriteCondition.NONE,
                Versioning.UNVERSIONED,
                -1));
        group.execute(new ObjectCommand.RenameObject(
                PARTITION,
                "key",
                null,
                ObjectCondition.NONE,
                "other",
                ObjectCondition.NONE,
                Versioning.UNVERSIONED,
                OWNER,
                null));
        assertThat(group.usage()).isEqualTo(new UsageReply(1, 1, 0, 0, 10, 2, 0, 0L));

        long renamed = windowed.now();
        group.execute(TestGroup.delete("other", null, Versioning.UNVERSIONED));
        assertThat(group.usage()).isEqualTo(new UsageReply(0, 0, 0, 0, 0, 3, 10, 0L));

        windowed.beginRollback();
        windowed.rollBack(renamed, windowed.differences(renamed, ""));
        assertThat(group.usage()).isEqualTo(new UsageReply(1, 1, 0, 0, 10, 3, 0, 0L));
    }

    @Test
    void aRollbackSparesLaterWritesAndEndsWithItsSuccessor() throws RefusedException {
        long former = windowed.beginRollback();
        group.execute(TestGroup.put("key", "newer"));
        List<KeyDifference> differences = windowed.differences(moment, "");

        assertThat(windowed.rollBack(moment, differences).overtaken()).containsExactly(0);
        windowed.beginRollback();
        assertThat(refusal(() ->
                        group.execute(new RollBackKeys(PARTITION, former, moment, OWNER, false, differences, false))))
                .isEqualTo(Refusal.PRECONDITION_FAILED);
        assertThat(group.body("key")).isEqualTo("newer");
    }

    @Test
    void aReplicaWithTheIdAndTheEtagOfADeletedVersionIsNotTakenForIt() throws RefusedException {
        windowed.set(Versioning.ENABLED);
        VersionId id = group.execute(TestGroup.put("key", "true")).version();
        ObjectVersion description = group.get("key").version();
        moment = windowed.now();
        group.execute(TestGroup.delete("key", new VersionSelector.Exact(id), Versioning.ENABLED));
        group.execute(new ReplicaCommand.PutReplica(
                PARTITION,
                description,
                new Payload.Inline(StandardCharsets.UTF_8.encode("fake")),
                false,
                false,
                false));
        assertThat(then()).isEqualTo("true");

        windowed.beginRollback();
        assertThat(windowed.rollBack(moment, windowed.differences(moment, "")).failed())
                .isEmpty();
        assertThat(group.get("key").version().version()).isEqualTo(id);
        assertThat(group.body("key")).isEqualTo("true");
    }

    @Test
    void aRollbackRemovesNoLockedVersion() throws RefusedException {
        group.execute(TestGroup.put("key", "held"));
        RecoveryWindow running = WINDOW.withPins(moment, 1);
        group.execute(new PartitionCommand.ApplySettings(
                BUCKET,
                PARTITION.partition(),
                new PartitionSettings(
                        Versioning.ENABLED,
                        new ObjectLock(true, null),
                        9,
                        PolicyChange.NONE,
                        List.of(),
                        running,
                        false)));
        group.execute(
                TestValues.changeVersion(PARTITION, "key", VersionSelector.NULL, new VersionChange.LegalHold(true)));

        group.execute(new RollBackKeys(PARTITION, 1, moment, OWNER, false, windowed.differences(moment, ""), false));

        assertThat(group.body("key")).isEqualTo("good");
        assertThat(TestGroup.text(group.get("key", VersionSelector.NULL, new ByteSelection.Range(0, 4))
                        .runs()))
                .isEqualTo("held");
    }

    @Test
    void aCopyOntoItselfCountsTwiceOnlyIfItChangesTheClass() throws RefusedException {
        VersionId second = copyOntoItself(PARTITION, first, ObjectAttributes.EMPTY);
        assertThat(group.usage().keptBytes()).isZero();

        copyOntoItself(
                PARTITION, second, new ClassMark(0x4000_0000_0000_0001L, false).onto(ObjectAttributes.EMPTY, "COLD"));
        assertThat(group.usage().keptBytes()).isEqualTo(4);
    }

    @Test
    void aCopyFromAViewDoesNotTakeOverTheBytesOfAReplicaWithTheSameId() throws RefusedException {
        ObjectVersion description = group.get("key").version();
        group.execute(TestGroup.delete("key", null, Versioning.UNVERSIONED));
        windowed.set(Versioning.ENABLED);
        group.execute(new ReplicaCommand.PutReplica(
                PARTITION,
                description,
                new Payload.Inline(StandardCharsets.UTF_8.encode("more")),
                false,
                false,
                false));
        windowed.set(Versioning.SUSPENDED);

        copyOntoItself(WindowedGroup.at(moment), first, ObjectAttributes.EMPTY);

        assertThat(group.usage()).isEqualTo(new UsageReply(1, 1, 0, 0, 4, 2, 8, 0L));
    }

    private VersionId copyOntoItself(PartitionRef from, VersionId version, ObjectAttributes attributes)
            throws RefusedException {
        Payload shared = new Payload.Shared(from, "key", version, 0, 4);
        return group.execute(new ObjectCommand.PutObject(
                        PARTITION,
                        "key",
                        OWNER,
                        ETAG,
                        4,
                        null,
                        attributes,
                        shared,
                        WriteCondition.NONE,
                        Versioning.UNVERSIONED))
                .version();
    }
}
