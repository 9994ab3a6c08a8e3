package io.coffer.metaserver.state.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.recovery.AbandonedPeriods;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The golden rows and commands of {@code docs/internals/formats/recovery-window.md}. */
final class RecoveryWindowFormatTest {
    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @Test
    void theHistoryKeepsItsFormat() throws RefusedException {
        try (TestGroup group = TestGroup.bucket(directory)) {
            WindowedGroup windowed = new WindowedGroup(group);
            windowed.set(RecoveryWindow.ofLength(1000));
            group.execute(TestGroup.put("k", "a"));
            long moment = windowed.now();
            group.execute(TestGroup.put("k", "bb"));
            windowed.beginRollback();
            windowed.rollBack(moment, windowed.differences(moment, ""));

            assertThat(String.join("\n", group.rows("requests"))).isEqualToIgnoringWhitespace("""
                    PARTITIONS 0000000000000003 = 080712060803200128012a0a1802da020508e8071801
                    COUNTERS 0000000000000003 = 08011001280140024802
                    OBJECTS 00000000000000076b = 090a00ceeeb540060010012094b4e4f4cb032a10d41d8cd98f00b204e9800998ecf8427e3001590900ceeeb5400600d9010900ceeeb5400600e1010300ceeeb5400600
                    VERSIONS 80000000000000076b0001fff9bf4a1131fff9000640b5eece0009 = 090600ceeeb540060010012094b4e4f4cb032a10d41d8cd98f00b204e9800998ecf8427e3002590500ceeeb5400600d9010500ceeeb5400600
                    VERSIONS 80000000000000076b0001fff9bf4a1131fffb000640b5eece0005 = 090400ceeeb540060010012094b4e4f4cb032a10d41d8cd98f00b204e9800998ecf8427e3001590300ceeeb5400600d9010300ceeeb5400600e80101
                    INLINE 000640b5eece0003 = 61
                    INLINE 000640b5eece0005 = 6262
                    INLINE 000640b5eece0009 = 61
                    RECLAIM 0200000199c82cc000090000000000000007000640b5eece0002 =
                    RECLAIM 0200000199c82cc000090000000000000007000640b5eece0008 =
                    RECLAIM 400000000000000007 = 0803108280b8f6de969003208880b8f6de969003308880b8f6de96900378d5aefe0d
                    RECLAIM 4100000000000000076b0001000640b5eece0005 = 000640b5eece0004
                    RECLAIM 4100000000000000076b0001000640b5eece0009 = 000640b5eece0006
                    RECLAIM 420000000000000007000640b5eece0007 = 0a016b110500ceeeb5400600188080b3c19c33210400ceeeb5400600
                    RECLAIM 420000000000000007000640b5eece000b = 0a016b110900ceeeb5400600188080b3c19c33210600ceeeb5400600
                    RECLAIM 4300000000000000070000000001bf9755 = 08d5aefe0d1802200328013001388580b8f6de969003408580b8f6de969003
                    RECLAIM 4300000000000000070000000001bf975528726f6c6c6261636b29 = 08d5aefe0d120a28726f6c6c6261636b291801200128013002388980b8f6de969003408980b8f6de969003
                    """);
        }
    }

    @Test
    void aDeletedBucketWithAViewKeepsItsFormat() throws RefusedException {
        try (TestGroup group = TestGroup.system(directory)) {
            group.execute(new AccountCommand.CreateAccount(TestGroup.OWNER, "id", "owner", "", false));
            BucketId id = group.execute(
                            TestValues.createBucket("b", "b", TestGroup.OWNER, "r", "", BucketSettings.UNSET))
                    .bucket()
                    .id();
            for (Command<?> command : List.<Command<?>>of(
                    new BucketCommand.ActivateBucket(id),
                    new WindowCommand.SetWindow(id, 1000),
                    new WindowCommand.CreateView(id, "v", 1000 * group.nowMillis(), 5),
                    new BucketCommand.BeginBucketDeletion(id),
                    new BucketCommand.FinishBucketDeletion(id))) {
                group.execute(command);
            }

            assertThat(group.rows("requests").stream()
                            .filter(row -> row.startsWith("BUCKETS"))
                            .collect(Collectors.joining("\n")))
                    .isEqualToIgnoringWhitespace("""
                    BUCKETS 62627e31 = 0a3908011203627e311894b4e4f4cb03220172288080b3c19c3330034a060801200128015215080310011803da020c08e807108080b8f6de9690031203627e31
                    BUCKETS 6276 = 0a2608011201761894b4e4f4cb03220172288080b3c19c3330016a0c0a0162108080b8f6de969003120176
                    BUCKETS 690000000000000001 = 627e31
                    BUCKETS 6f313233343536373839303132627e31 = 627e31
                    BUCKETS 6f31323334353637383930313276 = 76
                    BUCKETS 770000000000000001 = 0a0710fc87b3c19c33108080b3c19c331a130a0176108080b8f6de969003188580b3c19c33
                    """);
        }
    }

    @Test
    void abandonedPeriodsKeepTheirFormat() {
        AbandonedPeriods periods = AbandonedPeriods.NONE
                .with(new AbandonedPeriods.Period(1, 2, 3, true))
                .withCleared(new PartitionId(4));
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex("0a080801100218032001120104"));
        assertThat(periods.encode()).isEqualTo(golden);
        assertThat(AbandonedPeriods.decode(golden)).isEqualTo(periods);
    }

    @Test
    void theCommandsKeepTheirBytes() {
        BucketId id = TestGroup.BUCKET;
        Stream<Command<?>> commands = Stream.of(
                new WindowCommand.SetWindow(id, 1),
                new WindowCommand.CreateView(id, "v", 2, 3),
                new WindowCommand.DeleteView(id, "v"),
                new WindowCommand.UndeleteBucket(id),
                new WindowCommand.AdvanceWindow(id),
                new RollBackKeys(
                        WindowedGroup.at(9).signedBy("K"),
                        1,
                        2,
                        TestGroup.OWNER,
                        true,
                        List.of(new KeyDifference("k", KeyDifference.Kind.CHANGED, 3, 4)),
                        false));

        assertThat(commands.map(command -> HexFormat.of()
                                .formatHex(MetadataCodec.encode(command).toByteArray()))
                        .collect(Collectors.joining("\n")))
                .isEqualToIgnoringWhitespace("""
                    82320408071001
                    8a3209080712017618022003
                    9232050807120176
                    9a32020807
                    a232020807
                    aa322e0a0d080710031801d00209da02014b100118022094b4e4f4cb03280132100a016b10011903000000000000002004
                    """);
    }

    @Test
    void aRollbackAndAChangedSettingKeepTheirFormat() {
        RollbackProgress progress = RollbackProgress.readyAt(7)
                .at("k", 6)
                .plusChange(9)
                .plusOvertaken("o")
                .plusFailed("f");
        WindowState state = WindowState.NONE
                .withChange(new WindowState.SettingChange("cors", 10))
                .withRollback(new Rollback(
                        1,
                        new RollbackOrder(2, "p", true, 3, "n", "a", true, false, false, false),
                        Rollback.State.FAILED,
                        4,
                        5,
                        progress,
                        "x"));
        assertThat(HexFormat.of().formatHex(state.toMessage().toByteArray())).isEqualToIgnoringWhitespace("""
        2239 0801 1211 0802 120170 1801 2003 2a016e 320161 3801 1803 2004 2805
        3219 0a016b 1006 1807 2001 2809 3205080112016f 3a050801120166 3a0178 2a08 0a04636f7273 100a
        """);
        assertThat(WindowState.fromMessage(state.toMessage())).isEqualTo(state);
    }

    @Test
    void aRollbackKeepsItsBytes() throws RefusedException {
        try (TestGroup group = TestGroup.system(directory)) {
            group.execute(new AccountCommand.CreateAccount(TestGroup.OWNER, "id", "owner", "", false));
            BucketId id = group.execute(
                            TestValues.createBucket("b", "b", TestGroup.OWNER, "r", "", BucketSettings.UNSET))
                    .bucket()
                    .id();
            group.execute(new BucketCommand.ActivateBucket(id));
            group.execute(new WindowCommand.SetWindow(id, 1000));
            group.execute(new BucketCommand.SetBucketDocument(id, DocumentKind.LIFECYCLE, ByteBuffer.allocate(0)));
            WindowCommand start = new WindowCommand.StartRollback(
                    id, new RollbackOrder(1000 * group.nowMillis(), "p", true, 0, "", "a", true, false, false, false));
            long rollback = group.execute(start).bucket().window().rollback();
            WindowCommand note = new WindowCommand.NoteRollback(
                    id,
                    rollback,
                    0,
                    Rollback.State.RUNNING,
                    RollbackProgress.readyAt(5)
                            .plusChange(6)
                            .plusFailed("f")
                            .plusOvertaken("o")
                            .at("k", 7),
                    "x");
            group.execute(note);

            Stream<String> commands = Stream.of(start, note, new WindowCommand.CancelRollback(id, rollback))
                    .map(command -> HexFormat.of()
                            .formatHex(MetadataCodec.encode(command).toByteArray()));
            assertThat(Stream.concat(
                                    commands,
                                    group.rows("requests").stream().filter(row -> row.startsWith("BUCKETS 77")))
                            .collect(Collectors.joining("\n")))
                    .isEqualToIgnoringWhitespace("""
                    d2321708011213088080b8f6de96900312017018013201613801
                    da32290801108580b8f6de9690032a190a016b10071805200128063205080112016f3a050801120166320178
                    e2320b0801108580b8f6de969003
                    BUCKETS 770000000000000001 = 2245088580b8f6de9690031213088080b8f6de969003120170180132016138012001288088e5e19e3332190a016b10071805200128063205080112016f3a0508011201663a01782a140a096c6966656379636c65108480b8f6de969003
                    """);
        }
    }
}
