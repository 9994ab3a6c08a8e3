package io.coffer.metaserver.state.recovery;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.store.Snapshot;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of cluster version 8, by which a rollback gives back the dates, the locks and the use of its moment. */
final class ExactRollbackTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Versioning ANY = Versioning.UNVERSIONED;
    private static final ClassMark COLD = new ClassMark(0x4000_0000_0000_0001L, false);

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @AutoClose
    TestGroup group;

    WindowedGroup windowed;

    @BeforeEach
    void switchOn() throws RefusedException {
        group = TestGroup.bucket(directory);
        windowed = new WindowedGroup(group, KnownVersions.RELEASE_0_5);
        windowed.set(RecoveryWindow.ofLength(DAY));
    }

    @AfterEach
    void checkRows() {
        try (Snapshot rows = group.snapshot()) {
            RowInvariants.check(rows);
            SharingVersionsInvariants.check(rows, PARTITION);
        }
    }

    private long moment() throws RefusedException {
        group.pass(2000);
        windowed.beginRollback();
        long now = windowed.now();
        group.pass(2000);
        return now;
    }

    /** Returns the moment that undoes it. */
    private long rollBack(long moment) throws RefusedException {
        long before = moment();
        assertThat(windowed.rollBack(moment, windowed.differences(moment, "")).failed())
                .isEmpty();
        assertThat(windowed.differences(moment, "")).isEmpty();
        return before;
    }

    private ObjectVersion put(String key, String content) throws RefusedException {
        group.execute(TestGroup.put(key, content));
        return group.get(key).version();
    }

    private void rename(String from, String to) throws RefusedException {
        group.execute(new ObjectCommand.RenameObject(
                PARTITION, from, null, ObjectCondition.NONE, to, ObjectCondition.NONE, ANY, OWNER, null));
    }

    private void moveToCold(String key, VersionId version) throws RefusedException {
        group.execute(new TierCommand.SetClasses(PARTITION, List.of(new ClassChange(key, version, 0, COLD, "COLD"))));
    }

    private void assertBytes(long live, long kept) throws RefusedException {
        assertThat(List.of(group.usage().bytes(), group.usage().keptBytes())).containsExactly(live, kept);
    }

    @Test
    void anObjectGetsItsDateAndOnlyAskingGivesItANewOne() throws RefusedException {
        long date = put("key", "good").modifiedMillis();
        long moment = moment();
        put("key", "bad");
        rollBack(moment);
        assertThat(group.get("key").version())
                .returns(date, ObjectVersion::modifiedMillis)
                .returns(group.nowMillis(), ObjectVersion::writtenMillis);

        windowed.keepsDates = false;
        rollBack(moment);
        assertThat(group.get("key").version().modifiedMillis()).isEqualTo(group.nowMillis());
        windowed.keepsDates = true;
        rollBack(moment);
        assertThat(group.get("key").version().modifiedMillis()).isEqualTo(date);
        assertBytes(4, 3);
    }

    @Test
    void aVersionThatReturnsWithItsIdIsMarkedAsRestoredEvenWithNewDates() throws RefusedException {
        windowed.set(Versioning.ENABLED);
        ObjectVersion good = put("key", "good");
        long moment = moment();
        group.execute(TestGroup.delete("key", new VersionSelector.Exact(good.version()), ANY));
        windowed.keepsDates = false;
        rollBack(moment);
        assertThat(group.get("key").version())
                .returns(good.version(), ObjectVersion::version)
                .returns(good.modifiedMillis(), ObjectVersion::modifiedMillis)
                .returns(group.nowMillis(), ObjectVersion::writtenMillis);
    }

    @Test
    void aReplicaCannotBringADateThatNoClientCouldRead() throws RefusedException {
        windowed.set(Versioning.ENABLED);
        ObjectVersion own = put("key", "good");
        for (long date : List.of(-1L, Long.MAX_VALUE)) {
            Provenance told =
                    Provenance.of(Provenance.Source.COFFER, "").restored(new Restoration(1, date, false, false));
            ObjectVersion given = own.with(OWNER, own.attributes(), told);
            assertThatThrownBy(() ->
                            group.execute(new ReplicaCommand.PutReplica(PARTITION, given, null, false, false, false)))
                    .hasMessageContaining("date");
        }
    }

    @Test
    void theBytesOfAnAppendThatIsRolledBackCountOnce() throws RefusedException {
        put("key", "good");
        long moment = moment();
        group.execute(new ObjectCommand.AppendObject(
                PARTITION,
                "key",
                OWNER,
                TestGroup.ETAG,
                1,
                List.of(),
                false,
                ObjectAttributes.EMPTY,
                new Payload.Inline(ByteBuffer.allocate(1)),
                WriteCondition.NONE,
                ANY,
                -1));
        rollBack(moment);
        assertThat(group.usage().bytesWithKept()).isEqualTo(5);
    }

    @Test
    void markersAreRemovedAndTheirReturnHidesTheObjectAgain() throws RefusedException {
        windowed.set(Versioning.ENABLED);
        VersionId id = put("key", "good").version();
        long moment = moment();
        group.execute(TestGroup.delete("key", null, ANY));
        group.execute(TestGroup.delete("key", null, ANY));
        long undo = rollBack(moment);
        assertThat(group.get("key").version().version()).isEqualTo(id);
        assertThat(group.usage()).isEqualTo(new UsageReply(1, 1, 0, 0, 4, 2, 0, 0L));

        rollBack(undo);
        assertThat(group.usage()).returns(0L, UsageReply::objects).returns(3L, UsageReply::deleteMarkers);
        rollBack(moment);
        assertThat(group.get("key").version().version()).isEqualTo(id);
    }

    @Test
    void aCopyHasTheLockOfItsOriginalAndNoDefault() throws RefusedException {
        lockWith(null, 100);
        put("held", "good");
        put("free", "good");
        group.execute(
                TestValues.changeVersion(PARTITION, "held", VersionSelector.LATEST, new VersionChange.LegalHold(true)));
        long moment = windowed.now();
        lockWith(new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 36_500, 0, null), 101);
        put("held", "bad");
        put("free", "bad");
        lockWith(new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 36_500, 0, null), 102);
        group.execute(new RollBackKeys(PARTITION, 102, moment, OWNER, true, windowed.differences(moment, ""), true));

        assertThat(List.of(group.body("held"), group.body("free"))).containsOnly("good");
        assertThat(group.get("held").version().attributes().lock()).isEqualTo(VersionLock.NONE.withHold(true));
        assertThat(group.get("free").version().attributes().lock()).isEqualTo(VersionLock.NONE);
    }

    private void lockWith(ObjectLock.DefaultRetention standard, long revision) throws RefusedException {
        RecoveryWindow running = RecoveryWindow.ofLength(DAY).withPins(0, revision);
        group.execute(new PartitionCommand.ApplySettings(
                BUCKET,
                PARTITION.partition(),
                new PartitionSettings(
                        Versioning.ENABLED,
                        new ObjectLock(true, standard),
                        revision,
                        PolicyChange.NONE,
                        List.of(),
                        running,
                        false)));
    }

    @Test
    void twoLiveVersionsCountOnceWhicheverIsDeleted() throws RefusedException {
        windowed.set(Versioning.ENABLED);
        VersionId original = put("key", "good").version();
        long moment = moment();
        put("key", "x");
        rollBack(rollBack(rollBack(moment)));
        assertBytes(5, 0);

        group.execute(TestGroup.delete("key", new VersionSelector.Exact(original), ANY));
        group.execute(TestGroup.delete(
                "key", new VersionSelector.Exact(group.get("key").version().version()), ANY));
        assertBytes(1, 4);
        rollBack(moment);
        group.execute(TestGroup.delete(
                "key", new VersionSelector.Exact(group.get("key").version().version()), ANY));
        group.pass(2 * DAY);
        group.releaseAll();
        assertBytes(5, 0);
    }

    @Test
    void theUndoneRenamesOfRansomwareCountOnceAndStoreNoFurtherBytes() throws RefusedException {
        put("a", "good");
        put("z", "good");
        long moment = moment();
        rename("a", "m1");
        rename("z", "m2");
        rollBack(rollBack(rollBack(moment)));

        assertBytes(8, 0);
        assertThat(group.rows("requests"))
                .filteredOn(row -> row.startsWith("INLINE"))
                .hasSize(2);
    }

    @Test
    void aKeptVersionFollowsItsHeirIntoAnotherClass() throws RefusedException {
        put("part", "good");
        long moment = moment();
        rename("part", "whole");
        moveToCold("whole", group.get("whole").version().version());

        assertThat(ClassMark.of(group.ask(new ObjectQuery.GetObject(
                                WindowedGroup.at(moment), "part", VersionSelector.LATEST, ByteSelection.NONE))
                        .version()
                        .attributes()))
                .isEqualTo(COLD);
        assertThat(group.ask(new TierQuery.ListMoves(new ListRevisits(null, 10)))
                        .revisits())
                .map(Revisit::key)
                .containsExactly("part", "whole");
        assertBytes(4, 0);
    }

    @Test
    void bytesThatStayBehindInTheirClassCountAgain() throws RefusedException {
        windowed.set(Versioning.ENABLED);
        VersionId original = put("key", "good").version();
        long moment = moment();
        put("key", "x");
        rollBack(moment);
        moveToCold("key", original);
        assertBytes(9, 0);

        windowed.set(Versioning.SUSPENDED);
        put("0", "many");
        for (int i = 0; i < 102; i++) {
            rename(Integer.toString(i), Integer.toString(i + 1));
        }
        assertBytes(13, 0);
        moveToCold("102", group.get("102").version().version());
        assertBytes(13, 4);
    }

    @Test
    void anOlderVersionDoesNotBringBackAnObjectThatWasLeftOut() throws RefusedException {
        windowed.set(Versioning.ENABLED);
        VersionId older = put("key", "older").version();
        put("key", "lost");
        long moment = moment();
        put("key", "readable");
        group.execute(TestGroup.delete("key", new VersionSelector.Exact(older), ANY));
        windowed.beginRollback();
        windowed.rollBack(moment, windowed.differences(moment, "").subList(1, 2));

        assertThat(group.body("key")).isEqualTo("readable");
        assertThat(group.usage().versions()).isEqualTo(3);
    }

    @Test
    void theRowsAndCommandsKeepTheirFormat() throws RefusedException {
        put("k", "a");
        long moment = windowed.now();
        put("k", "bb");
        windowed.beginRollback();
        windowed.rollBack(moment, windowed.differences(moment, ""));
        Stream<Command<?>> commands = Stream.of(
                new RollBackKeys(PARTITION, 1, 2, OWNER, false, List.of(), true),
                new WindowCommand.StartRollback(
                        BUCKET, new RollbackOrder(1, "", false, 0, "", "", false, false, true, true)),
                new ObjectCommand.PutObject(
                        PARTITION,
                        "k",
                        OWNER,
                        "",
                        0,
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Inline(ByteBuffer.allocate(0)),
                        WriteCondition.NONE,
                        ANY,
                        5,
                        ""));

        assertThat(Stream.of(
                                group.rows("requests").stream()
                                        .filter(row -> row.matches("(OBJECTS|VERSIONS|INLINE|RECLAIM 44).*")),
                                commands.map(command -> HexFormat.of()
                                        .formatHex(MetadataCodec.encode(command).toByteArray())),
                                Stream.of(HexFormat.of()
                                        .formatHex(Provenance.NONE
                                                .restored(new Restoration(1, 2, true, true))
                                                .toMessage()
                                                .toByteArray())))
                        .flatMap(lines -> lines)
                        .collect(Collectors.joining("\n")))
                .isEqualToIgnoringWhitespace("""
                OBJECTS 00000000000000076b = 090900ceeeb540060010012094b4e4f4cb032a10d41d8cd98f00b204e9800998ecf8427e3001590300ceeeb5400600d201145212090900ceeeb5400600108080b3c19c331801d9010900ceeeb5400600e1010300ceeeb5400600f201150a016b110400ceeeb5400600190500ceeeb5400600
                VERSIONS 80000000000000076b0001fff9bf4a1131fff9000640b5eece0009 = 090600ceeeb540060010012094b4e4f4cb032a10d41d8cd98f00b204e9800998ecf8427e3002590500ceeeb5400600d9010500ceeeb5400600
                VERSIONS 80000000000000076b0001fff9bf4a1131fffb000640b5eece0005 = 090400ceeeb540060010012094b4e4f4cb032a10d41d8cd98f00b204e9800998ecf8427e3001590300ceeeb5400600d9010300ceeeb5400600e80101fa010c0a016b110900ceeeb5400600
                INLINE 000640b5eece0003 = 61
                INLINE 000640b5eece0005 = 6262
                RECLAIM 44000640b5eece0003 = 0000000000000001
                aa32150a06080710031801100118022094b4e4f4cb033801
                d2320a08071206080148015001
                c2061c0a0608071003180112016b1894b4e4f4cb033a0042020a004a005805
                520f090100000000000000100218012001
                """);
    }
}
