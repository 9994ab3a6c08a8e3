package io.coffer.common.metadata.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.BucketView;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.recovery.ActivityPage;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.DifferencesPage;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.KeptPage;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.RolledBackReply;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.proto.metadata.ChangeMessages;
import io.coffer.proto.metadata.RecoveryMessages;
import io.coffer.proto.metadata.ReplicaMessages;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The bytes that release 0.4.0 writes for the fields of cluster version 7 which no test of their subject holds. */
final class Version7FormatTest {
    private static final BucketId BUCKET = new BucketId(7);
    private static final PartitionRef PARTITION = new PartitionRef(BUCKET, new PartitionId(3), 1);
    private static final AccountId OWNER = new AccountId("000000000002");
    private static final ObjectVersion VERSION = TestValues.objectVersion(
            "k", new VersionId(9), false, true, true, OWNER, "", 0, 0, 0, null, ObjectAttributes.EMPTY);
    private static final BucketSettings SETTINGS = BucketSettings.UNSET
            .with(new BucketSetting.MfaVersions(Versioning.ENABLED, true))
            .withWindow(new RecoveryWindow(1, 2, 3, 4, 5))
            .withDocument(DocumentKind.CUTS_ALLOWED, true)
            .withDocument(DocumentKind.DEFAULT_STORAGE_CLASS, true);

    private static String hex(MessageLite... messages) {
        return Stream.of(messages)
                .map(message -> HexFormat.of().formatHex(message.toByteArray()) + '\n')
                .collect(Collectors.joining());
    }

    /** Also requires that each value is read back as it was. */
    private static <V, M extends MessageLite> String hex(List<V> values, Function<V, M> encode, Function<M, V> decode) {
        assertThat(values.stream().map(encode).map(decode)).containsExactlyElementsOf(values);
        return hex(values.stream().map(encode).toArray(MessageLite[]::new));
    }

    @Test
    void commandsKeepTheirBytes() {
        List<Command<?>> commands = List.of(
                new ChangeCommand.AdvanceCursor(BUCKET, "c", 1, 2, "f", 3),
                new ChangeCommand.SetChangeAside(
                        BUCKET, "c", 1, new RefusedChange(2, "k", ByteBuffer.wrap(new byte[] {3}))),
                new ChangeCommand.DeleteSetAside(BUCKET, "c", List.of(1L, 2L)),
                new NodeCommand.SetDiskClass(new DiskId(new UUID(1, 2)), new DiskClass("flash")),
                new BucketCommand.SetBucketSetting(
                        BUCKET, new BucketSetting.MfaVersions(Versioning.ENABLED, true), true),
                new BucketCommand.SetBucketSetting(
                        BUCKET, new BucketSetting.MfaVersions(Versioning.SUSPENDED, false), false),
                new ObjectCommand.ChangeVersion(
                        PARTITION,
                        "k",
                        VersionSelector.NULL,
                        new VersionChange.Retention(
                                RetentionMode.COMPLIANCE, 1, new EventHold(new HoldDuration(2, 0), 3), false),
                        false,
                        true,
                        null),
                new ReplicaCommand.PutReplica(PARTITION, VERSION, null, false, true, true),
                new TierCommand.BeginRestore(
                        PARTITION, new VersionRestore(BUCKET, "k", new VersionId(9), 1, 2, Retrieval.BULK), true),
                new TierCommand.KeepCopy(new ExtentId(1, 2), null, 3, new ExtentId(4, 5)),
                new WindowCommand.SetWindow(BUCKET, 1, true, List.of()),
                new WindowCommand.PurgeWindow(BUCKET, 1),
                new WindowCommand.StartRollback(
                        BUCKET, new RollbackOrder(1, "", false, 0, "", "", false, true, false, false)),
                new WindowCommand.NoteRollback(BUCKET, 1, 2, Rollback.State.DONE, RollbackProgress.NONE, ""),
                new WindowCommand.NoteRollback(BUCKET, 1, 2, Rollback.State.CANCELLED, RollbackProgress.NONE, ""));

        assertThat(hex(commands, MetadataCodec::encode, MetadataCodec::decode)).isEqualTo("""
                ca2015080712016319010000000000000020022a01663003
                ea201808071201631901000000000000002208080212016b1a0103
                f2200908071201631a020102
                b2361b0a120901000000000000001102000000000000001205666c617368
                ea01080807b00101c00101
                ea01050807b80102
                9207260a0608071003180112016b1a0210012a1308011001220d0a0208021103000000000000005001
                9a21210a0608071003180112016b190900000000000000280130025a0062007801800101
                ca22210a060807100318011214080712016b190900000000000000200128023001c00201
                da222b0a120901000000000000001102000000000000001803c20212090400000000000000110500000000000000
                823206080710011801
                c2340408071001
                d232080807120408014001
                da320e08071001180220012a0432003a00
                da320e08071001180220022a0432003a00
                """);
    }

    @Test
    void queriesKeepTheirBytes() {
        List<Query<?>> queries = List.of(
                new WindowQuery.ListWindows(1),
                new HistoryQuery.GetHistory(PARTITION),
                new HistoryQuery.FindDifferences(PARTITION, "p", true, "s", 1, false),
                new HistoryQuery.ReadActivity(PARTITION, 1, 2, 3));

        assertThat(hex(queries, MetadataCodec::encode, MetadataCodec::decode)).isEqualTo("""
                8a32020801
                9232080a06080710031801
                9a32120a0608071003180112017018012201732801
                a2320e0a06080710031801100118022003
                """);
    }

    @Test
    void repliesKeepTheirBytes() {
        Bucket bucket = TestValues.bucket(BUCKET, "b", OWNER, "r", 1, Bucket.State.ACTIVE, "", List.of(), SETTINGS);
        WindowState shrinking = WindowState.NONE.withShortening(new WindowState.Shortening(1, 2));
        List<Reply> replies = List.of(
                new WindowsReply(List.of(new WindowsReply.BucketWindow(bucket, shrinking)), 1, 2, 3, 0, false),
                new HistoryReply(1, 2, 3, 4, 5, 6, 7, false),
                new DifferencesPage(
                        List.of(
                                new KeyDifference("a", KeyDifference.Kind.ADDED, 1, 2),
                                new KeyDifference("b", KeyDifference.Kind.MISSING_VERSION, 3, 4)),
                        "n",
                        5),
                new RolledBackReply(List.of(1), List.of(2)),
                new KeptPage(List.of(new KeptPage.KeptVersion(VERSION, 1))),
                new ActivityPage(List.of(new BucketActivity(1, "a", 2, 3, 4, 5, 6, 7)), 8));

        assertThat(hex(replies, MetadataCodec::encode, MetadataCodec::decode)).isEqualTo("""
                8232450a3d0a3308071201621802220172280130013801522108041802420508e9041003420408111004da020a08011002180320042805e0020112060a0408011002100118022003
                8a321008011002180320042805d03206d83207
                9232290a100a0161100219010000000000000020020a100a01621003190300000000000000200412016e1805
                a232060a0101120102
                a2331a0a180a140a016b11090000000000000020012801300262001001
                9a32150a1108011201611802200328043005380640071008
                """);
    }

    @Test
    void refusalsKeepTheirBytes() {
        assertThat(hex(Stream.of(Refusal.OUTSIDE_WINDOW, Refusal.READ_ONLY_VIEW, Refusal.MFA_REQUIRED)
                        .map(refusal -> MetadataCodec.refused(new RefusedException(refusal, "m")))
                        .toArray(MessageLite[]::new)))
                .isEqualTo("""
                120608a00612016d
                120608a10612016d
                120608d20612016d
                """);
    }

    @Test
    void valuesKeepTheirBytes() {
        Node replaced = new Node(
                new NodeId(new UUID(1, 2)),
                Node.Role.DATASERVER,
                "n",
                "l",
                "a",
                "",
                Node.State.UP,
                false,
                0,
                Node.Departure.AWAITING_SUCCESSOR);

        assertThat(hex(
                        replaced.toMessage(),
                        SETTINGS.partition().toMessage(),
                        new BucketView("b", 1, true).toMessage(),
                        new DeleteTarget("k", null, WriteCondition.NONE, -1, -1, false, null, null, true).toMessage(),
                        new ChangeTotals(1, 2, 3, 4, 5, 6).toMessage()))
                .isEqualTo("""
                0a1209010000000000000011020000000000000012016c1a01612a016ed00101
                08011802da020a08011002180320042805e00201
                0a016210011801
                0a016b1a004801
                080110021803200428053006
                """);
    }

    /** The program uses these as messages, without a record of its own. */
    @Test
    void plainMessagesKeepTheirBytes() {
        assertThat(hex(
                        ChangeMessages.ObjectChange.newBuilder()
                                .setKind(ChangeMessages.ChangeKind.TIME_SET)
                                .build(),
                        ChangeMessages.ChangeLogRow.newBuilder()
                                .setSetAside(1)
                                .setSetAsideMillis(2)
                                .build(),
                        RecoveryMessages.HistoryRow.newBuilder()
                                .setExpiredTick(1)
                                .setFirstMinute(2)
                                .build(),
                        RowMessages.UploadRow.newBuilder().setSurplusParts(1).build(),
                        ReplicaMessages.ReplicaQuestion.newBuilder()
                                .setTrialKey("k")
                                .addTrialActions("a")
                                .build(),
                        ReplicaMessages.ReplicaBucket.newBuilder()
                                .setTried(true)
                                .addDenied("a")
                                .build()))
                .isEqualTo("""
                1009
                a00101a80102
                18012802
                5001
                22016b2a0161
                40014a0161
                """);
    }
}
