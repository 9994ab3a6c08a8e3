package io.coffer.metaserver.state.split;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ClientToken;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.OutgrownGroups;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The golden rows of {@code docs/internals/formats/splits.md}. */
final class SplitRowsFormatTest {
    private static final GroupId PARENT = GroupId.ONLY_BUCKETS;

    @AutoClose
    final MemoryMetadata metadata = new MemoryMetadata(() -> 1_800_000_000_000L);

    @Test
    void theRowsOfASplitKeepTheirFormat() {
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        metadata.given().object(bucket, "a", 10);
        metadata.given().usedExtent(new ExtentSlice(new ExtentId(77L << 16, 1), new VolumeId(1), PARENT, 1, 0, 1));
        Fork fork = metadata.splits().pauseForCut("photos", "m");
        assertThat(rows(GroupId.SYSTEM) + rows(PARENT)).isEqualTo("""
                last_group=0000000000000064
                open_split00000064=0000000000000001
                cut=0a0a080110011a016d22016d120608011001280a
                fork=08011064180220032a010132016d
                """);
        metadata.splits().finish(fork);
        assertThat(rows(PARENT) + rows(fork.child())).isEqualTo("""
                leftover0000000000000003=080112016d
                ranges_to_drop=0000000000000001
                relatives=0a040864104d1001
                leftover0000000000000002=08011a016d
                ranges_to_drop=0000000000000001
                relatives=0a040801104d
                """);
    }

    @Test
    void theCommandsOfASplitKeepTheirBytes() {
        Fork fork = new Fork(
                PARENT, new GroupId(100), new PartitionId(2), new PartitionId(3), List.of(new BucketId(1)), "m");
        assertThat(Stream.of(
                                new SplitCommand.CountCut(5),
                                new SplitCommand.CancelCut(),
                                new SplitCommand.ForkGroup(fork),
                                new SplitCommand.EndFork(fork.child(), true),
                                new SplitCommand.DropLeftovers(5),
                                new LayoutCommand.BeginSplit(PARENT),
                                new LayoutCommand.CancelSplit(fork.child()))
                        .map(command -> HexFormat.of()
                                .formatHex(MetadataCodec.encode(command).toByteArray())))
                .containsExactly(
                        "ca25020805",
                        "d22500",
                        "da250e08011064180220032a010132016d",
                        "e2250408641001",
                        "ea25020805",
                        "f225020801",
                        "8226020864");
    }

    @Test
    void theFenceOfDeletionsKeepsItsBytes() {
        BucketId bucket = metadata.given().bucket("photos", TestGroup.OWNER).id();
        metadata.splits().cut("photos", "m");
        PartitionId lower = metadata.bucket("photos").partitions().getFirst().id();
        PartitionCommand.ReopenPartition reopen = new PartitionCommand.ReopenPartition(bucket, lower, 0, 5);
        metadata.execute(PARENT, reopen);

        assertThat(partitionRow(lower)).isEqualTo("0801120908021a016d200128022a0218014805");
        assertThat(Stream.of(
                                new BucketCommand.FenceDeletions(bucket),
                                new PartitionCommand.ClosePartition(bucket, lower, 5),
                                reopen,
                                new BucketCommand.FinishBucketDeletion(bucket, 5))
                        .map(command -> HexFormat.of()
                                .formatHex(MetadataCodec.encode(command).toByteArray())))
                .containsExactly("8a26020801", "b20606080110021805", "ba0606080110022005", "620408011005");
    }

    @Test
    void theRecordsOfRenamesKeepTheirBytes() {
        metadata.execute(PARENT, new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        List.of("a", "z").forEach(key -> metadata.given().object(bucket, key, 10));
        Partition whole = bucket.partitions().getFirst();
        PartitionRef ref = new PartitionRef(bucket.id(), whole.id(), whole.epoch());
        VersionId version = metadata.ask(
                        PARENT, new ObjectQuery.GetObject(ref, "a", VersionSelector.LATEST, ByteSelection.NONE))
                .version()
                .version();
        String unused = partitionRow(whole.id());
        TransferCommand.ReserveSource reserve = new TransferCommand.ReserveSource(
                rename(ref, "a", version, new ClientToken(7, 8, ByteBuffer.allocate(1))));

        metadata.execute(PARENT, rename(ref, "z", null, null));
        metadata.execute(PARENT, reserve);
        metadata.execute(PARENT, new SplitCommand.BeginCut(ref, ""));
        String key =
                metadata.execute(PARENT, new SplitCommand.CountCut(10)).cut().key();
        metadata.execute(
                PARENT,
                new SplitCommand.ForkGroup(new Fork(
                        PARENT, new GroupId(100), new PartitionId(2), new PartitionId(3), List.of(bucket.id()), key)));

        assertThat(String.join(
                        "\n",
                        unused,
                        partitionRow(whole.id()),
                        HexFormat.of().formatHex(MetadataCodec.encode(reserve).toByteArray()),
                        rows(PARENT)))
                .isEqualTo("""
                080112060801200128012a0218015001
                080112060801200128012a0218015002
                ca263b0a060801100118011201611a002201792a003894b4e4f4cb0342170a12090700000000000000110800000000000000120100490380982817650600
                cut=0a0c080110011a01792201792801120608011001280a
                fork=08011064180220032a01013201793801
                source_reservations=0a21080112016119038098281765060022017928b08af3c2b134310700000000000000
                """);
        assertThat(DocumentKind.CUTS_ALLOWED.toMessage().getNumber()).isEqualTo(617);
    }

    @Test
    void theRecordOfASecondStepKeepsItsBytes() {
        metadata.execute(PARENT, new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        metadata.given().object(bucket, "a", 10);
        Partition whole = bucket.partitions().getFirst();
        PartitionRef ref = new PartitionRef(bucket.id(), whole.id(), whole.epoch());
        VersionId version = metadata.ask(
                        PARENT, new ObjectQuery.GetObject(ref, "a", VersionSelector.LATEST, ByteSelection.NONE))
                .version()
                .version();

        metadata.execute(
                PARENT,
                new TransferCommand.FinishRename(
                        rename(ref, "a", version, new ClientToken(7, 8, ByteBuffer.allocate(1)))));

        ByteBuffer row = metadata.read(
                PARENT,
                store -> store.begin()
                        .get(
                                new Table<>(Family.CLIENT_TOKENS, ScalarRows.BYTES),
                                HexFormat.of().parseHex("0000000000000007" + "000665172898800b")));
        assertThat(HexFormat.of().formatHex(ScalarRows.BYTES.encode(row))).isEqualTo("0a01001209090380982817650600");
    }

    @Test
    void theOutgrownGroupsKeepTheirText() {
        OutgrownGroups groups = new OutgrownGroups(List.of(
                new OutgrownGroups.Entry(new GroupId(100), new BucketId(7), OutgrownGroups.Limit.LOAD),
                new OutgrownGroups.Entry(PARENT, new BucketId(12), OutgrownGroups.Limit.SIZE)));
        String text = "1\t12\tSIZE\n100\t7\tLOAD\n";

        assertThat(groups.encode()).isEqualTo(StandardCharsets.UTF_8.encode(text));
        assertThat(OutgrownGroups.decode(StandardCharsets.UTF_8.encode(text))).isEqualTo(groups);
    }

    private static ObjectCommand.RenameObject rename(
            PartitionRef ref, String source, @Nullable VersionId version, @Nullable ClientToken token) {
        return new ObjectCommand.RenameObject(
                ref,
                source,
                version,
                ObjectCondition.NONE,
                "y",
                ObjectCondition.NONE,
                Versioning.UNVERSIONED,
                TestGroup.OWNER,
                token);
    }

    private String partitionRow(PartitionId id) {
        ByteBuffer row = metadata.read(
                PARENT,
                store -> store.begin().get(new Table<>(Family.PARTITIONS, ScalarRows.BYTES), Keys.partition(id)));
        return HexFormat.of().formatHex(ScalarRows.BYTES.encode(row));
    }

    private String rows(GroupId group) {
        Table<ByteBuffer> raw = new Table<>(Family.META, ScalarRows.BYTES);
        return metadata.read(
                group,
                store -> Stream.of(
                                "cut",
                                "fork",
                                "last_group",
                                "leftover",
                                "open_split",
                                "ranges_to_drop",
                                "relatives",
                                "source_reservations")
                        .flatMap(name -> store.begin().keys(raw, Keys.utf8(name)).stream()
                                .map(key -> name + HexFormat.of().formatHex(key, name.length(), key.length) + "="
                                        + HexFormat.of()
                                                .formatHex(ScalarRows.BYTES.encode(
                                                        store.begin().get(raw, key))) + "\n"))
                        .collect(Collectors.joining()));
    }
}
