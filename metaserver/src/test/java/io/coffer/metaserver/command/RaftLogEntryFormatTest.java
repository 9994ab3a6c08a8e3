package io.coffer.metaserver.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.RequestId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.object.ClientToken;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Golden bytes of {@code docs/internals/formats/raft-log-entry.md}. */
@NullMarked
class RaftLogEntryFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final AccountId OWNER = new AccountId("123456789012");
    private static final PartitionRef PARTITION = new PartitionRef(new BucketId(7), new PartitionId(3), 1);

    private static CommandBatch batch() {
        return TestBatches.of(
                1_760_000_000_000_001L,
                0,
                List.of(
                        new CommandBatch.Envelope(
                                new RequestId(1, 2),
                                new ObjectCommand.PutObject(
                                        PARTITION,
                                        "a/b",
                                        OWNER,
                                        "d41d8cd98f00b204e9800998ecf8427e",
                                        3,
                                        new StoredChecksum(
                                                ChecksumAlgorithm.CRC32C, StoredChecksum.Type.FULL_OBJECT, "AAAAAQ=="),
                                        new ObjectAttributes(Map.of("content-type", "a/b"), Map.of("z", "1", "a", "2")),
                                        new Payload.Inline(ByteBuffer.wrap(new byte[] {1, 2, 3})),
                                        new WriteCondition(List.of(), List.of("*")),
                                        Versioning.ENABLED)),
                        new CommandBatch.Envelope(
                                new RequestId(3, 4),
                                new ObjectCommand.DeleteObjects(
                                        PARTITION,
                                        List.of(new DeleteTarget(
                                                "k",
                                                new VersionSelector.Exact(new VersionId(9)),
                                                WriteCondition.NONE,
                                                0,
                                                -1,
                                                false)),
                                        Versioning.SUSPENDED,
                                        OWNER)),
                        new CommandBatch.Envelope(
                                new RequestId(5, 6),
                                new UploadCommand.CompleteUpload(
                                        PARTITION,
                                        "k",
                                        new UploadId(7, 8),
                                        List.of(new PartName(1, "e", null)),
                                        -1,
                                        null,
                                        WriteCondition.NONE,
                                        Versioning.UNVERSIONED)),
                        new CommandBatch.Envelope(
                                new RequestId(9, 10),
                                TestValues.createBucket("B", "b", OWNER, "us-east-1", "", Versioning.UNVERSIONED))));
    }

    @Test
    void aCompletionOfAllPartsHasTheseBytes() {
        CommandMessages.Command.Builder command = CommandMessages.Command.newBuilder();
        UploadCommand.CompleteUpload.ofAllParts(PARTITION, "k", new UploadId(7, 8), Versioning.UNVERSIONED)
                .writeTo(command);
        assertThat(HexFormat.of().formatHex(command.build().toByteArray()))
                .isEqualTo("ea06230a0608071003180112016b1a120907000000000000001108000000000000003a004801");
    }

    private static final String GOLDEN =
            "088180b8f6de9690031297010a12090100000000000000110200000000000000128001c2067d0a060807100318011203"
                    + "612f621894b4e4f4cb03222064343164386364393866303062323034653938303039393865636638343237652803320e"
                    + "080210011a084141414141513d3d3a250a130a0c636f6e74656e742d747970651203612f6212060a016112013212060a"
                    + "017a12013142050a030102034a0312012a5001123e0a120903000000000000001104000000000000001228d206250a06"
                    + "08071003180112120a016b12091909000000000000001a00200018022094b4e4f4cb0312410a12090500000000000000"
                    + "110600000000000000122bea06280a0608071003180112016b1a12090700000000000000110800000000000000220508"
                    + "011201653a0012300a12090900000000000000110a00000000000000121a42180a01421201621894b4e4f4cb03220975"
                    + "732d656173742d31";

    @Test
    void aBatchHasItsBytes() {
        ByteBuffer bytes = TestBatches.encode(batch());
        assertThat(HEX.formatHex(bytes.array())).isEqualTo(GOLDEN);
    }

    @Test
    void theBytesAreReadAsTheBatch() {
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(GOLDEN))))
                .isEqualTo(batch());
    }

    private static CommandBatch conditionalDeletes() {
        return TestBatches.of(
                1,
                0,
                List.of(new CommandBatch.Envelope(
                        new RequestId(1, 2),
                        new ObjectCommand.DeleteObjects(
                                PARTITION,
                                List.of(
                                        DeleteTarget.newest("k", new VersionId(9)),
                                        DeleteTarget.onlyNewest("k", new VersionId(9)),
                                        DeleteTarget.notNewest("k", new VersionId(9))),
                                Versioning.ENABLED,
                                OWNER))));
    }

    private static final String GOLDEN_CONDITIONAL_DELETES =
            "080112700a12090100000000000000110200000000000000125ad206570a06080710031801120e0a016b1a00390900000000000000"
                    + "12190a016b12091909000000000000001a00390900000000000000"
                    + "12190a016b12091909000000000000001a00410900000000000000"
                    + "18012094b4e4f4cb03";

    @Test
    void deletesOnConditionHaveTheirBytes() {
        assertThat(HEX.formatHex(TestBatches.encode(conditionalDeletes()).array()))
                .isEqualTo(GOLDEN_CONDITIONAL_DELETES);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(GOLDEN_CONDITIONAL_DELETES))))
                .isEqualTo(conditionalDeletes());
    }

    @Test
    void theLeadersFailuresHaveTheirBytes() {
        CommandBatch batch = new CommandBatch(1, 0, new Failures(0x0102, 7), ChangesHash.NONE, List.of());
        assertThat(HEX.formatHex(TestBatches.encode(batch).array())).isEqualTo("08012102010000000000002808");
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex("08012102010000000000002808"))))
                .isEqualTo(batch);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex("0801")))
                        .failures())
                .isEqualTo(Failures.UNKNOWN);
        // 31 * 5 + 65536 * (2 + 1) + 4: members of different releases count alike.
        assertThat(Failures.after(5, 2, 4)).isEqualTo(196_767);
    }

    @Test
    void whatEntriesHaveChangedOnTheLeaderHasItsBytes() {
        CommandBatch batch =
                new CommandBatch(1, 0, Failures.UNKNOWN, new ChangesHash(1, 5, 9, 0x0102030405060708L), List.of());
        String golden = "0801" + "320f" + "0801" + "1005" + "1809" + "210807060504030201";
        assertThat(HEX.formatHex(TestBatches.encode(batch).array())).isEqualTo(golden);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(golden))))
                .isEqualTo(batch);
        // An entry from a release that lacks the field.
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex("0801")))
                        .changes())
                .isEqualTo(ChangesHash.NONE);
    }

    @Test
    void raisesOfTheVersionHaveTheirBytes() {
        CommandBatch batch = TestBatches.of(
                1,
                0,
                List.of(
                        new CommandBatch.Envelope(new RequestId(1, 2), new ClusterCommand.RaiseClusterVersion(2)),
                        new CommandBatch.Envelope(new RequestId(1, 2), new RaiseGroupVersion(2))));
        String golden = "0801121b0a120901000000000000001102000000000000001205e203020802"
                + "121b0a120901000000000000001102000000000000001205e208020802";
        assertThat(HEX.formatHex(TestBatches.encode(batch).array())).isEqualTo(golden);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(golden))))
                .isEqualTo(batch);
    }

    @Test
    void theReplacementOfAStandInHasItsBytes() {
        ReplaceStandIn replace = new ReplaceStandIn(new ExtentId(3, 4), new ExtentId(5, 4), new VolumeId(6));
        CommandBatch batch = TestBatches.of(1, 0, List.of(new CommandBatch.Envelope(new RequestId(1, 2), replace)));
        String golden = "080112430a12090100000000000000110200000000000000122d"
                + "b2092a0a1209030000000000000011040000000000000012120905000000000000001104000000000000001806";
        assertThat(HEX.formatHex(TestBatches.encode(batch).array())).isEqualTo(golden);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(golden))))
                .isEqualTo(batch);
    }

    private static CommandBatch settings() {
        PartitionSettings locked = new PartitionSettings(
                Versioning.ENABLED,
                new ObjectLock(true, new ObjectLock.DefaultRetention(RetentionMode.GOVERNANCE, 30, 0)),
                2);
        BucketId bucket = new BucketId(7);
        return TestBatches.of(
                1,
                0,
                Stream.of(
                                TestValues.createBucket(
                                        "b",
                                        "b",
                                        OWNER,
                                        "r",
                                        "",
                                        BucketSettings.UNSET.with(new BucketSetting.OwnershipControls(null))),
                                new BucketCommand.SetBucketSetting(
                                        bucket, new BucketSetting.Versions(Versioning.SUSPENDED), false),
                                new BucketCommand.SetBucketSetting(
                                        bucket, new BucketSetting.Locks(locked.lock()), false),
                                new BucketCommand.SetBucketSetting(
                                        bucket,
                                        new BucketSetting.OwnershipControls(ObjectOwnership.BUCKET_OWNER_ENFORCED),
                                        false),
                                new BucketCommand.SetBucketSetting(
                                        bucket,
                                        new BucketSetting.PublicAccess(new PublicAccessBlock(true, true, false, false)),
                                        false),
                                new BucketCommand.SetBucketSetting(bucket, new BucketSetting.PublicAccess(null), false),
                                new BucketCommand.SetBucketSetting(
                                        bucket, new BucketSetting.AccelerationSuspended(), false),
                                new BucketCommand.SetBucketDocument(
                                        bucket, DocumentKind.CORS, ByteBuffer.wrap(new byte[] {1})),
                                new BucketCommand.SetBucketDocument(bucket, DocumentKind.LIFECYCLE, null),
                                new BucketCommand.NoteSettingsApplied(bucket, 2),
                                new PartitionCommand.OpenPartition(
                                        bucket, new Partition(new PartitionId(3), "", "", new GroupId(1), 1), locked),
                                new PartitionCommand.ApplySettings(bucket, new PartitionId(3), locked))
                        .map(command -> new CommandBatch.Envelope(new RequestId(1, 2), command))
                        .toList());
    }

    private static final String GOLDEN_SETTINGS =
            "0801122e0a12090100000000000000110200000000000000121842160a01621201621894b4e4f4cb032201723a040801"
                    + "2803121d0a120901000000000000001102000000000000001207ea01040807100212230a120901000000000000001102"
                    + "00000000000000120dea010a08071a0608011202101e121d0a120901000000000000001102000000000000001207ea01"
                    + "040807200012210a12090100000000000000110200000000000000120bea010808072a0408011001121d0a1209010000"
                    + "00000000001102000000000000001207ea010408073001121d0a120901000000000000001102000000000000001207ea"
                    + "01040807380112200a12090100000000000000110200000000000000120af20107080710021a0101121d0a1209010000"
                    + "00000000001102000000000000001207f2010408071004121d0a120901000000000000001102000000000000001207fa"
                    + "01040807100212310a12090100000000000000110200000000000000121baa0618080712060803200128011a0c080112"
                    + "0608011202101e1802122b0a1209010000000000000011020000000000000012158a0712080710031a0c080112060801"
                    + "1202101e1802";

    @Test
    void settingsHaveTheirBytes() {
        assertThat(HEX.formatHex(TestBatches.encode(settings()).array())).isEqualTo(GOLDEN_SETTINGS);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(GOLDEN_SETTINGS))))
                .isEqualTo(settings());
    }

    @Test
    void aBucketOfATenantInAnyCaseHasItsBytes() {
        CommandBatch batch = TestBatches.of(
                1,
                0,
                List.of(new CommandBatch.Envelope(
                        new RequestId(1, 2),
                        new BucketCommand.CreateBucket("B", "b t", OWNER, "r", "", BucketSettings.UNSET, "t", true))));
        String golden = "0801122f0a12090100000000000000110200000000000000121942170a0142120362207418"
                + "94b4e4f4cb032201724201744801";
        assertThat(HEX.formatHex(TestBatches.encode(batch).array())).isEqualTo(golden);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(golden))))
                .isEqualTo(batch);
    }

    private static CommandBatch appends() {
        ObjectCondition source = new ObjectCondition(List.of("e"), List.of(), 5, -1);
        ObjectCondition target = new ObjectCondition(List.of(), List.of("*"), -1, 6);
        ClientToken token = new ClientToken(1, 2, ByteBuffer.wrap(new byte[] {7, 8}));
        VersionId version = new VersionId(9);
        BucketId bucket = new BucketId(7);
        return TestBatches.of(
                1,
                0,
                Stream.of(
                                new ObjectCommand.AppendObject(
                                        PARTITION,
                                        "k",
                                        OWNER,
                                        "e",
                                        3,
                                        List.of(new StoredChecksum(
                                                ChecksumAlgorithm.CRC32, StoredChecksum.Type.FULL_OBJECT, "AAAAAQ==")),
                                        true,
                                        new ObjectAttributes(Map.of(), Map.of("a", "1")),
                                        new Payload.Inline(ByteBuffer.wrap(new byte[] {1, 2, 3})),
                                        WriteCondition.NONE,
                                        Versioning.SUSPENDED,
                                        0),
                                new ObjectCommand.ComposeObject(
                                        PARTITION,
                                        "k",
                                        OWNER,
                                        List.of(
                                                new ComposeSource("a", VersionSelector.LATEST, ""),
                                                new ComposeSource("b", new VersionSelector.Exact(version), "e")),
                                        ObjectAttributes.EMPTY,
                                        WriteCondition.NONE,
                                        Versioning.ENABLED),
                                new ObjectCommand.RenameObject(
                                        PARTITION, "j", version, source, "k", target, Versioning.ENABLED, OWNER, token),
                                new ObjectCommand.RenameObject(
                                        PARTITION,
                                        "j",
                                        null,
                                        ObjectCondition.NONE,
                                        "k",
                                        ObjectCondition.NONE,
                                        Versioning.UNVERSIONED,
                                        OWNER,
                                        null),
                                new ObjectCommand.PurgePartition(
                                        bucket, new PartitionId(3), ByteBuffer.wrap(new byte[] {1, 2}), 200, 0),
                                new BucketCommand.BeginPurge(bucket),
                                new BucketCommand.NotePurge(bucket, 1, 2, 3, true))
                        .map(command -> new CommandBatch.Envelope(new RequestId(1, 2), command))
                        .toList());
    }

    private static final String GOLDEN_APPENDS =
            "080112590a120901000000000000001102000000000000001243c207400a0608071003180112016b1894b4e4f4cb0322"
                    + "01652803320e080110011a084141414141513d3d3801420812060a01611201314a050a03010203520058026000124d0a"
                    + "120901000000000000001102000000000000001237ca07340a0608071003180112016b1894b4e4f4cb0322070a016112"
                    + "02080122110a016212091909000000000000001a01652a003200380112610a1209010000000000000011020000000000"
                    + "0000124bd207480a0608071003180112016a1a050a0165180522016b2a0512012a200630013894b4e4f4cb0342180a12"
                    + "0901000000000000001102000000000000001202070849090000000000000012320a1209010000000000000011020000"
                    + "0000000000121cd207190a0608071003180112016a1a0022016b2a003894b4e4f4cb0312240a12090100000000000000"
                    + "110200000000000000120eda070b080710031a02010220c801121b0a1209010000000000000011020000000000000012"
                    + "05c20202080712230a12090100000000000000110200000000000000120dca020a08071001180220032801";

    @Test
    void appendsHaveTheirBytes() {
        assertThat(HEX.formatHex(TestBatches.encode(appends()).array())).isEqualTo(GOLDEN_APPENDS);
        assertThat(CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(GOLDEN_APPENDS))))
                .isEqualTo(appends());
    }

    @Test
    void protectionPoliciesHaveTheirBytes() {
        ProtectionPolicy archive = new ProtectionPolicy(
                "a",
                ProtectionScheme.parse("ec-8+3"),
                ProtectionScheme.parse("replica-4"),
                128 << 10,
                FailureDomain.RACK);
        Map.of(
                        new ProtectionCommand.CreatePolicy(archive),
                                "d20a190a170a01611204100818031a020804208080082a047261636b",
                        new ProtectionCommand.DeletePolicy("a"), "da0a030a0161",
                        new ProtectionCommand.SetDefaultPolicy(null, "a"), "e20a03120161",
                        new ProtectionCommand.SetDefaultPolicy(OWNER, ""), "e20a070894b4e4f4cb03")
                .forEach((command, golden) -> assertThat(
                                HEX.formatHex(MetadataCodec.encode(command).toByteArray()))
                        .isEqualTo(golden));
    }

    @Test
    void conditionsOnTheCurrentVersionHaveTheirBytes() {
        Command<?> hold = new ObjectCommand.ChangeVersion(
                PARTITION, "k", VersionSelector.LATEST, new VersionChange.LegalHold(true), true);
        assertThat(HEX.formatHex(MetadataCodec.encode(hold).toByteArray()))
                .isEqualTo("9207130a0608071003180112016b1a02080130014001");
        assertThat(HEX.formatHex(
                        new WriteCondition(List.of(), List.of(), 9).toMessage().toByteArray()))
                .isEqualTo("1809");
    }

    @Test
    void hostTokensHaveTheirBytes() {
        ByteBuffer one = ByteBuffer.wrap(new byte[] {1});
        ByteBuffer two = ByteBuffer.wrap(new byte[] {2});
        assertThat(HEX.formatHex(
                        MetadataCodec.encode(new ClusterCommand.CreateToken("t", Node.Role.METASERVER, one, 1, true))
                                .toByteArray()))
                .isEqualTo("ca010c0a017410011a010120012801");
        assertThat(HEX.formatHex(MetadataCodec.encode(
                                new ClusterCommand.ExchangeToken("p", one, "t", two, Node.Role.GATEWAY, true))
                        .toByteArray()))
                .isEqualTo("f21f100a01701201011a017422010228023001");
        JoinToken row = new JoinToken("t", Node.Role.METASERVER, one, 1, null, ByteBuffer.allocate(0), true, "p");
        assertThat(HEX.formatHex(row.toMessage().toByteArray())).isEqualTo("0a017410011a010120013801420170");
    }

    @Test
    void theMarkOfASlowDiskHasItsBytes() {
        assertThat(HEX.formatHex(MetadataCodec.encode(new NodeCommand.SetDiskSlow(new DiskId(new UUID(0, 0)), true))
                        .toByteArray()))
                .isEqualTo("8214040a001001");
    }

    @Test
    void theLoadAndTheMoveOfAGroupHaveTheirBytes() {
        GroupLoad load = new GroupLoad(2, 3);
        assertThat(HEX.formatHex(MetadataCodec.encode(new NodeCommand.SetGroupLoad(new GroupId(1), load))
                        .toByteArray()))
                .isEqualTo("a21f080801120408021003");
        NodeId node = new NodeId(new UUID(0, 0));
        MetadataGroup group = new MetadataGroup(new GroupId(1), List.of())
                .withMove(new MetadataGroup.Move(node, node))
                .withLoad(load);
        assertThat(HEX.formatHex(group.toMessage().toByteArray())).isEqualTo("0801a21f040a001200aa1f0408021003");
    }

    @Test
    void theDeletionOfVolumesHasItsBytes() {
        Map.of(
                        new VolumeCommand.DeleteVolume(new VolumeId(5), 2),
                        "b20e0408051002",
                        new VolumeCommand.GiveUpVolume(new VolumeId(5), 2),
                        "8a140408051002",
                        new ReclaimCommand.PostponeExtents(List.of(new ExtentId(1, 2))),
                        "b21d140a12090100000000000000110200000000000000",
                        new ReclaimCommand.FenceVolumes(List.of(new VolumeId(5), new VolumeId(6))),
                        "ba0e040a020506")
                .forEach((command, golden) -> assertThat(
                                HEX.formatHex(MetadataCodec.encode(command).toByteArray()))
                        .isEqualTo(golden));
    }

    @Test
    void adoptionsOfDisksHaveTheirBytes() {
        DiskId disk = new DiskId(new UUID(1, 2));
        NodeId node = new NodeId(new UUID(3, 4));
        NodeCommand.AdoptDisks.Found found =
                new NodeCommand.AdoptDisks.Found(disk, new NodeId(new UUID(5, 6)), "/a", 7);
        Map.of(
                        new NodeCommand.AdoptDisks(node, List.of(found), List.of("/b")),
                        "9203480a12090300000000000000110400000000000000122e0a12090100000000000000110200000000000000"
                                + "12120905000000000000001106000000000000001a022f6120071a022f62",
                        new NodeCommand.ReassignDisk(disk, node),
                        "9a03280a120901000000000000001102000000000000001212090300000000000000110400000000000000")
                .forEach((command, golden) -> assertThat(
                                HEX.formatHex(MetadataCodec.encode(command).toByteArray()))
                        .isEqualTo(golden));
    }

    @Test
    void drainsMaintenanceAndDeparturesHaveTheirBytes() {
        Map.of(
                        new NodeCommand.SetDiskDraining(new DiskId(new UUID(1, 2)), true),
                        "b213160a120901000000000000001102000000000000001001",
                        new NodeCommand.SetNodeMaintenance(new NodeId(new UUID(3, 4)), 7, List.of(5L, 6L)),
                        "ba131a0a1209030000000000000011040000000000000010071a020506",
                        new NodeCommand.SetDeparture(List.of(new NodeId(new UUID(3, 4))), Node.Departure.LEAVING),
                        "c213160a120903000000000000001104000000000000001002")
                .forEach((command, golden) -> assertThat(
                                HEX.formatHex(MetadataCodec.encode(command).toByteArray()))
                        .isEqualTo(golden));
    }

    @Test
    void theTimesOfFilesHaveTheirBytes() {
        Command<?> change = new ObjectCommand.ChangeVersion(
                PARTITION, "k", VersionSelector.LATEST, new VersionChange.FileTime(5), true);
        Command<?> completion = UploadCommand.CompleteUpload.ofAllParts(
                        PARTITION, "k", new UploadId(7, 8), Versioning.UNVERSIONED)
                .withFileTime(0L);

        assertThat(HEX.formatHex(MetadataCodec.encode(change).toByteArray())).endsWith("40014805");
        assertThat(HEX.formatHex(MetadataCodec.encode(completion).toByteArray()))
                .endsWith("48015000");
        for (Command<?> command : List.of(change, completion)) {
            assertThat(MetadataCodec.decode(MetadataCodec.encode(command))).isEqualTo(command);
        }
    }

    @Test
    void aProlongedGracePeriodHasItsBytes() {
        Command<?> command = new ReclaimCommand.ProlongGrace(PARTITION, "k", 9);

        assertThat(HEX.formatHex(MetadataCodec.encode(command).toByteArray()))
                .startsWith("ba1d")
                .endsWith("12016b1809");
        assertThat(MetadataCodec.decode(MetadataCodec.encode(command))).isEqualTo(command);
    }

    @Test
    void theGatheredBytesOfAnAppendHaveTheirField() {
        Payload one = new Payload.Inline(ByteBuffer.wrap(new byte[] {1}));
        Command<?> command = new ObjectCommand.AppendObject(
                        PARTITION,
                        "k",
                        OWNER,
                        "e",
                        1,
                        List.of(),
                        false,
                        ObjectAttributes.EMPTY,
                        one,
                        WriteCondition.NONE,
                        Versioning.UNVERSIONED,
                        -1)
                .after(new ObjectCommand.AppendObject.Gathered(9, one));

        assertThat(HEX.formatHex(MetadataCodec.encode(command).toByteArray())).endsWith("6a07080912030a0101");
        assertThat(MetadataCodec.decode(MetadataCodec.encode(command))).isEqualTo(command);
    }

    @Test
    void theAnnouncedIdOfAPutHasItsField() {
        var put = CommandMessages.PutObject.newBuilder().setVersionId("id").build();
        assertThat(HEX.formatHex(put.toByteArray())).isEqualTo("62026964");
    }

    @Test
    void commandsKeepTheirNumbers() {
        assertThat(CommandMessages.Command.getDescriptor().getFields().stream()
                        .map(field -> field.getNumber() + " " + field.getName())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(
                        "1 initialize_cluster, 2 create_account, 3 set_account_enabled, 4 delete_account, 5 create_access_k"
                                + "ey, 6 set_access_key_enabled, 7 delete_access_key, 8 create_bucket, 9 activate_bucket, 10 begin_bu"
                                + "cket_deletion, 11 cancel_bucket_deletion, 12 finish_bucket_deletion, 13 register_node, 14 register"
                                + "_disk, 15 report_disk, 16 create_volume, 17 update_volume, 18 set_node_state, 19 set_node_draining"
                                + ", 20 remove_node, 477 acknowledge_removal, 21 remove_disk, 22 mark_behind, 23 member_caught_up, 24 set_group, 25 create_tok"
                                + "en, 26 redeem_token, 27 delete_token, 28 set_document, 29 set_bucket_setting, 30 set_bucket_document, 31 note_settings_applied, 32 set_group_behind, 40 begin_purge, 41 note_purge, 50 adopt_disks, 51 reassign_disk, 320 set_disk_slow, 870 set_disk_class, 500 set_group_load, 510 exchange_token, 321 give_up_volume, 60 raise_cluster_version, 170 create_policy, 171 delete_policy, 172 set_default_policy, "
                                + "180 put_entity, 181 delete_entity, 182 replace_access_key, 183 note_key_uses, 184 put_tenant, 185 delete_tenant, 186 set_account_tenant, "
                                + "230 delete_volume, "
                                + "340 convert_bucket, 341 note_conversion, "
                                + "310 set_disk_draining, 311 set_node_maintenance, 312 set_departure, "
                                + "101 open_partition, 102 close_partition, 10"
                                + "3 reopen_partition, 104 put_object, 105 delete_object, 106 delete_objects, 107 create_upload, 108 "
                                + "put_part, 109 complete_upload, 110 abort_upload, 111 forget_extents, 112 release_parts, 113 apply_settings, 114 change_version, 120 append_object, 121 compose_object, 122 rename_object, 123 purge_partition, 124 renew_seals, 140 raise_group_version, 150 replace_stand_in, 231 fence_volumes, 470 postpone_extents, 471 prolong_grace"
                                + ", 342 replace_runs, 343 queue_revisit, 344 finish_revisit, 345 encrypt_inline, 346 confirm_encryption, 347 advance_plaintext_walk, 348 drop_plaintext_walks, 349 begin_reencryption, 550 set_classes, 551 queue_moves, 552 finish_moves, 553 begin_restore, 554 finish_restore, 555 keep_copy, 360 set_quota, 361 charge_bucket, 362 note_charged, 363 request_grant, 364 set_allowance, 380 record_traffic, 381 record_sizes, 382 expire_usage, 450 set_rates"
                                + ", 520 set_subscriptions, 521 advance_cursor, 522 watch_changes, 523 trim_change_log, 524 limit_change_logs, 525 set_change_aside, 526 delete_set_aside"
                                + ", 530 note_progress, 531 put_replica, 532 note_receipts, 533 forget_seen, 534 drop_absent"
                                + ", 600 begin_cut, 601 count_cut, 602 cancel_cut, 603 fork_group, 604 end_fork, 605 drop_leftovers, 606 begin_split, 607 finish_split, 608 cancel_split, 609 fence_deletions"
                                + ", 610 receive_rename, 611 finish_rename, 612 receive_compose, 613 receive_copy, 614 claim_source, 615 release_source, 616 begin_epochs, 617 reserve_source"
                                + ", 660 update_search_index"
                                + ", 800 set_window, 801 create_view, 802 delete_view, 803 undelete_bucket, 804 advance_window, 810 start_rollback, 811 note_rollback, 812 cancel_rollback, 805 roll_back_keys, 840 purge_window");
    }

    @Test
    void anEntryThatIsNoBatchIsRefused() {
        assertThatThrownBy(() -> CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex(GOLDEN.substring(0, 60)))))
                .isInstanceOf(IllegalArgumentException.class);
        // A command of a later version: field 999.
        assertThatThrownBy(() -> CommandBatchCodec.decode(ByteBuffer.wrap(HEX.parseHex("12051203ba3e00"))))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
