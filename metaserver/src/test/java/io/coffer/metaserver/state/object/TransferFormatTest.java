package io.coffer.metaserver.state.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Golden bytes of the commands and the row of transfers between partitions in {@code docs/internals/formats/raft-log-entry.md}. */
final class TransferFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final AccountId OWNER = new AccountId("000000000001");
    private static final PartitionRef PARTITION = new PartitionRef(new BucketId(7), new PartitionId(3), 1);
    private static final VersionId VERSION = new VersionId(9);

    @Test
    void commandsHaveTheirBytes() {
        ObjectCommand.RenameObject rename = new ObjectCommand.RenameObject(
                PARTITION,
                "a",
                VERSION,
                ObjectCondition.NONE,
                "z",
                ObjectCondition.NONE,
                Versioning.UNVERSIONED,
                OWNER,
                null);
        ObjectCommand.ComposeObject compose = new ObjectCommand.ComposeObject(
                PARTITION,
                "z",
                OWNER,
                List.of(new ComposeSource("a", VersionSelector.LATEST, "")),
                ObjectAttributes.EMPTY,
                WriteCondition.NONE,
                Versioning.UNVERSIONED);
        ObjectVersion source = TestValues.objectVersion(
                "a", VERSION, true, true, false, OWNER, "e", 1, 0, 0, null, ObjectAttributes.EMPTY);
        Payload payload = new Payload.Inline(ByteBuffer.wrap(new byte[] {5}));

        assertThat(Stream.of(
                                new TransferCommand.ReceiveRename(rename, source, payload, false),
                                new TransferCommand.FinishRename(rename),
                                new TransferCommand.ReceiveCompose(compose, List.of(source), payload),
                                new TransferCommand.ReceiveCopy(
                                        new ObjectCommand.PutObject(
                                                PARTITION,
                                                "z",
                                                OWNER,
                                                "e",
                                                1,
                                                null,
                                                ObjectAttributes.EMPTY,
                                                payload,
                                                WriteCondition.NONE,
                                                Versioning.UNVERSIONED),
                                        source))
                        .map(command ->
                                HEX.formatHex(MetadataCodec.encode(command).toByteArray())))
                .containsExactly(
                        "92263f0a1d0a060807100318011201611a0022017a2a00380149090000000000000012190a01611109000000000000001801200130013a0165400162001a030a0105",
                        "9a261d0a060807100318011201611a0022017a2a003801490900000000000000",
                        "a2263c0a1a0a0608071003180112017a180122070a0161120208012a00320012190a01611109000000000000001801200130013a0165400162001a030a0105",
                        "aa26380a1b0a0608071003180112017a180122016528013a0042030a01054a0012190a01611109000000000000001801200130013a016540016200");
    }

    @Test
    void anUnchargedRenameHasItsBytes() {
        try (MemoryMetadata metadata = new MemoryMetadata(() -> 1_800_000_000_000L)) {
            Bucket bucket = metadata.given().bucket("photos", OWNER);
            metadata.given().object(bucket, "a", 1);
            Partition partition = bucket.partitions().getFirst();
            VersionId version = metadata.read(
                    partition.group(),
                    store -> new VersionReader(store.begin(), bucket.id(), Keys.utf8("a"))
                            .current()
                            .id());
            ObjectCommand.RenameObject rename = new ObjectCommand.RenameObject(
                    new PartitionRef(bucket.id(), partition.id(), partition.epoch()),
                    "a",
                    version,
                    ObjectCondition.NONE,
                    "z",
                    ObjectCondition.NONE,
                    Versioning.UNVERSIONED,
                    OWNER,
                    null);
            metadata.execute(partition.group(), new TransferCommand.ClaimSource(rename));

            ByteBuffer row = metadata.read(
                    partition.group(),
                    store -> store.begin().get(new Table<>(Family.META, ScalarRows.BYTES), Keys.utf8("source_claims")));
            assertThat(Stream.concat(
                                    Stream.of(ScalarRows.BYTES.encode(row)),
                                    Stream.of(
                                                    new TransferCommand.ClaimSource(rename),
                                                    new TransferCommand.ReleaseSource(rename),
                                                    new TransferCommand.ReceiveRename(rename, null, null, true),
                                                    new QuotaCommand.BeginEpochs(bucket.id()))
                                            .map(command -> MetadataCodec.encode(command)
                                                    .toByteArray()))
                            .map(HEX::formatHex))
                    .containsExactly(
                            "0a18080112016119028098281765060022017a28b08af3c2b134",
                            "b2261d0a060801100118011201611a0022017a2a003801490280982817650600",
                            "ba261d0a060801100118011201611a0022017a2a003801490280982817650600",
                            "9226210a1d0a060801100118011201611a0022017a2a0038014902809828176506002001",
                            "c226020801");
        }
    }

    @Test
    void aTokenHasTheVersionThatIsToBeDeleted() {
        StoredToken token =
                new StoredToken(ByteBuffer.wrap(new byte[] {1}), new PutReply(new VersionId(2), true, 3), VERSION);
        assertThat(HEX.formatHex(token.toRow().toByteArray()))
                .isEqualTo("0a0101120d09020000000000000010011803190900000000000000");
        assertThat(StoredToken.fromRow(token.toRow())).isEqualTo(token);
    }
}
