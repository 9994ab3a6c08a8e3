package io.coffer.common.metadata.replica;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.ReplicaMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands of replication and adoption. They need version 6 of the cluster. */
public sealed interface ReplicaCommand<R extends Reply> extends BucketGroupCommand<R> {
    /**
     * Puts a version from another store into its place among the versions of its key. If the key has it already, its tags, lock and ACL are
     * merged, and a payload fills it if its bytes are absent. The refusals are PRECONDITION_FAILED for a payload that is not needed,
     * NO_SUCH_VERSION if one is needed, INVALID_BUCKET_STATE without versioning, and INVALID_ARGUMENT with the cause.
     *
     * @param version with a provenance that names its source
     * @param payload null for a description alone; {@link Payload.Assembled} takes all parts of an upload
     * @param adopts whether an adoption has found it. It is ignored if it was seen before, and the refusal is NO_SUCH_ENTITY once the adoption has ended
     * @param overrules whether the adoption takes it although it was skipped, or is older than the adopted null version. It needs version 7
     * @param keepsHolds whether it is refused with SOURCE_CHANGED if it would release or shorten an event hold. It needs version 7
     */
    record PutReplica(
            PartitionRef partition,
            ObjectVersion version,
            @Nullable Payload payload,
            boolean adopts,
            boolean overrules,
            boolean keepsHolds)
            implements ReplicaCommand<Reply.Done> {

        /** The id and the date follow from the sequence and the provenance, as they do in the stored version. */
        public PutReplica {
            long sequence = version.version().sequence();
            version = new ObjectVersion(
                    version.key(),
                    version.provenance().id(sequence),
                    version.nullVersion(),
                    false,
                    version.deleteMarker(),
                    version.owner(),
                    version.etag(),
                    version.size(),
                    version.provenance().dateMillis(sequence),
                    version.parts(),
                    version.checksum(),
                    version.attributes(),
                    0,
                    version.provenance());
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            ReplicaMessages.PutReplica.Builder m = envelope.getPutReplicaBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(version.key())
                    .setVersion(version.version().sequence())
                    .setNullVersion(version.nullVersion())
                    .setDeleteMarker(version.deleteMarker())
                    .setOwner(IdCodec.encode(version.owner()))
                    .setEtag(version.etag())
                    .setSize(version.size())
                    .setParts(version.parts())
                    .setAttributes(version.attributes().toMessage())
                    .setProvenance(version.provenance().toMessage())
                    .setAdopts(adopts)
                    .setOverrules(overrules)
                    .setKeepsHolds(keepsHolds);
            if (version.checksum() != null) {
                m.setChecksum(version.checksum().toMessage());
            }
            if (payload != null) {
                m.setPayload(payload.toMessage());
            }
        }

        public static PutReplica fromMessage(ReplicaMessages.PutReplica m) {
            Provenance provenance = Provenance.fromMessage(m.getProvenance());
            return new PutReplica(
                    PartitionRef.fromMessage(m.getPartition()),
                    new ObjectVersion(
                            m.getKey(),
                            provenance.id(m.getVersion()),
                            m.getNullVersion(),
                            false,
                            m.getDeleteMarker(),
                            IdCodec.account(m.getOwner()),
                            m.getEtag(),
                            m.getSize(),
                            provenance.dateMillis(m.getVersion()),
                            m.getParts(),
                            m.hasChecksum() ? StoredChecksum.fromMessage(m.getChecksum()) : null,
                            ObjectAttributes.fromMessage(m.getAttributes()),
                            0,
                            provenance),
                    m.hasPayload() ? Payload.fromMessage(m.getPayload()) : null,
                    m.getAdopts(),
                    m.getOverrules(),
                    m.getKeepsHolds());
        }
    }

    /** The receipt of one version. */
    record VersionReceipt(String key, VersionId version, Provenance.Receipt receipt) {
        private ReplicaMessages.VersionReceipt toMessage() {
            return ReplicaMessages.VersionReceipt.newBuilder()
                    .setKey(key)
                    .setVersion(version.sequence())
                    .setReceipt(receipt.toMessage())
                    .build();
        }

        private static VersionReceipt fromMessage(ReplicaMessages.VersionReceipt m) {
            return new VersionReceipt(
                    m.getKey(), new VersionId(m.getVersion()), Provenance.Receipt.fromMessage(m.getReceipt()));
        }
    }

    /**
     * Stores receipts with the versions that still exist. It adds nothing to the change log.
     *
     * @param skipped entries of an adopted store that are not to be taken, and the notes of its write-back
     */
    record NoteReceipts(PartitionRef partition, List<VersionReceipt> receipts, List<SourceEntry> skipped)
            implements ReplicaCommand<Reply.Done> {
        public NoteReceipts {
            receipts = List.copyOf(receipts);
            skipped = List.copyOf(skipped);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getNoteReceiptsBuilder()
                    .setPartition(partition.toMessage())
                    .addAllReceipts(Messages.map(receipts, VersionReceipt::toMessage))
                    .addAllSeen(Messages.map(skipped, SourceEntry::toMessage));
        }

        public static NoteReceipts fromMessage(ReplicaMessages.NoteReceipts m) {
            return new NoteReceipts(
                    PartitionRef.fromMessage(m.getPartition()),
                    Messages.map(m.getReceiptsList(), VersionReceipt::fromMessage),
                    Messages.map(m.getSeenList(), SourceEntry::fromMessage));
        }
    }

    /** Removes a version whose bytes are absent, whatever its lock, and forgets that it was seen. Any other version stays. */
    record DropAbsent(PartitionRef partition, String key, VersionId version) implements ReplicaCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getDropAbsentBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setVersion(version.sequence());
        }

        public static DropAbsent fromMessage(ReplicaMessages.DropAbsent m) {
            return new DropAbsent(
                    PartitionRef.fromMessage(m.getPartition()), m.getKey(), new VersionId(m.getVersion()));
        }
    }

    /** Deletes a batch of the entries that an ended adoption has seen, and returns their number. */
    record ForgetSeen(BucketId bucket) implements ReplicaCommand<CountReply> {}
}
