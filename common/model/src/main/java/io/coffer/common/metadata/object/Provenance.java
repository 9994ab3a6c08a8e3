package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.VersionId;
import io.coffer.proto.metadata.ProvenanceMessages;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a version that replication, adoption and rollbacks keep. It is {@link #NONE} in buckets that use none of them.
 *
 * @param arrivedMillis the time at which it came from another store; 0 if it was made here, unless {@link #withArrival} has set it
 * @param foreignId its id in a store with other ids, the id that a slow copy has announced, or the name of its entry in an adopted store; empty for none
 * @param absent whether its bytes are still in the store that its bucket adopts
 * @param revision the number of changes that clients of this cluster, or a MinIO, have made to its tags, lock and ACL, and of those that this cluster passes on
 * @param restoration null unless a rollback has restored it with its date
 * @param datedMillis the time of its writing, if its sequence was ahead of the clock; otherwise 0. It needs version 9 of the cluster
 * @param alteredMicros the time of its last change in place that a recovery window has noted; 0 for none. It needs version 9 too
 */
public record Provenance(
        Source source,
        long arrivedMillis,
        String foreignId,
        boolean absent,
        int revision,
        Stamps stamps,
        List<Receipt> receipts,
        @Nullable Restoration restoration,
        long datedMillis,
        long alteredMicros) {
    public static final Provenance NONE = of(Source.CLIENT, "");

    /** The creator of a version. The constants have the same names as in the protobuf message. */
    public enum Source {
        CLIENT,
        /** A lifecycle rule, for a delete marker. */
        EXPIRATION,
        COFFER,
        MINIO,
        ADOPTION
    }

    /** The times of the last changes at any site, in microseconds since 1970; 0 for none. A removal is a change too. */
    public record Stamps(long tags, long hold, long acl) {
        public static final Stamps NONE = new Stamps(0, 0, 0);
    }

    /**
     * The last attempt to send a version to one destination.
     *
     * @param generation that of the destination
     * @param revision that of the version, or {@link #ARRIVED_BEFORE}
     * @param copy the version's id at a store with other ids, which is empty if that has no versioning; null if it has no copy
     * @param upload the id of the unfinished upload at such a store; empty for none
     */
    public record Receipt(
            long destination,
            long generation,
            int revision,
            boolean failed,
            @Nullable String copy,
            String upload) {
        /** The revision of a failed attempt that follows a successful one of its generation. It needs version 7 of the cluster. */
        private static final int ARRIVED_BEFORE = -1;

        public boolean isComplete() {
            return !failed && upload.isEmpty();
        }

        /** Whether the version has arrived in this generation. A copy does not prove that, because it may be from an earlier one. */
        public boolean hasArrived() {
            return isComplete() || revision == ARRIVED_BEFORE;
        }

        /** This receipt as the successor of another one. A failure keeps the record that the version has arrived. */
        public Receipt after(@Nullable Receipt before) {
            boolean keepsArrival = failed
                    && before != null
                    && before.hasArrived()
                    && before.generation == generation
                    && Objects.equals(before.copy, copy);
            return keepsArrival ? new Receipt(destination, generation, ARRIVED_BEFORE, true, copy, upload) : this;
        }

        public ProvenanceMessages.Receipt toMessage() {
            ProvenanceMessages.Receipt.Builder m = ProvenanceMessages.Receipt.newBuilder()
                    .setDestination(destination)
                    .setGeneration(generation)
                    .setRevision(revision)
                    .setFailed(failed)
                    .setUpload(upload);
            return (copy == null ? m : m.setCopy(copy)).build();
        }

        public static Receipt fromMessage(ProvenanceMessages.Receipt m) {
            return new Receipt(
                    m.getDestination(),
                    m.getGeneration(),
                    m.getRevision(),
                    m.getFailed(),
                    m.hasCopy() ? m.getCopy() : null,
                    m.getUpload());
        }
    }

    public Provenance {
        receipts = List.copyOf(receipts);
    }

    public static Provenance of(Source source, String foreignId) {
        return new Provenance(source, 0, foreignId, false, 0, Stamps.NONE, List.of(), null, 0, 0);
    }

    public Provenance withForeignId(String id) {
        return new Provenance(
                source, arrivedMillis, id, absent, revision, stamps, receipts, restoration, datedMillis, alteredMicros);
    }

    /** The id of a version with this provenance. */
    public VersionId id(long sequence) {
        return new VersionId(sequence, !foreignId.isEmpty() && VersionId.isForeign(foreignId) ? foreignId : "");
    }

    public boolean isReplica() {
        return source == Source.COFFER || source == Source.MINIO;
    }

    public @Nullable Receipt receipt(long destination) {
        return receipts.stream()
                .filter(one -> one.destination() == destination)
                .findFirst()
                .orElse(null);
    }

    /** Adds a receipt, which replaces any earlier one for its destination. */
    public Provenance with(Receipt receipt) {
        List<Receipt> all = Stream.concat(
                        receipts.stream().filter(one -> one.destination() != receipt.destination()), Stream.of(receipt))
                .toList();
        return new Provenance(
                source,
                arrivedMillis,
                foreignId,
                absent,
                revision,
                stamps,
                all,
                restoration,
                datedMillis,
                alteredMicros);
    }

    public Provenance with(Stamps now) {
        return new Provenance(
                source,
                arrivedMillis,
                foreignId,
                absent,
                revision,
                now,
                receipts,
                restoration,
                datedMillis,
                alteredMicros);
    }

    public Provenance restored(@Nullable Restoration now) {
        return new Provenance(
                source, arrivedMillis, foreignId, absent, revision, stamps, receipts, now, datedMillis, alteredMicros);
    }

    /**
     * The provenance of a changed version that was created in this cluster, so that it must be sent to all
     * destinations.
     */
    public Provenance asOwn() {
        return new Provenance(
                Source.CLIENT,
                0,
                foreignId,
                absent,
                revision + 1,
                stamps,
                List.of(),
                restoration,
                datedMillis,
                alteredMicros);
    }

    /** The date of a version with this provenance. */
    public long dateMillis(long sequence) {
        if (restoration != null) {
            return restoration.dateMillis();
        }
        return datedMillis != 0 ? datedMillis : TimeUnit.MICROSECONDS.toMillis(sequence);
    }

    public Provenance alteredAt(long micros) {
        return new Provenance(
                source, arrivedMillis, foreignId, absent, revision, stamps, receipts, restoration, datedMillis, micros);
    }

    public Provenance dated(long millis) {
        return new Provenance(
                source,
                arrivedMillis,
                foreignId,
                absent,
                revision,
                stamps,
                receipts,
                restoration,
                millis,
                alteredMicros);
    }

    /**
     * Sets the arrival time of a version of this cluster whose sequence differs from that time. A row stores it only if
     * the sequence follows a replica whose time is ahead.
     */
    public Provenance withArrival(long millis) {
        return new Provenance(
                source, millis, foreignId, absent, revision, stamps, receipts, restoration, datedMillis, alteredMicros);
    }

    public Provenance withAbsent(boolean now) {
        return new Provenance(
                source,
                arrivedMillis,
                foreignId,
                now,
                revision,
                stamps,
                receipts,
                restoration,
                datedMillis,
                alteredMicros);
    }

    /** The provenance after a client has changed the version. */
    public Provenance revised() {
        return new Provenance(
                source,
                arrivedMillis,
                foreignId,
                absent,
                revision + 1,
                stamps,
                receipts,
                restoration,
                datedMillis,
                alteredMicros);
    }

    /**
     * The provenance of a version that has just arrived in this cluster, without the other cluster's revision and
     * receipts.
     */
    public Provenance arrivedAt(long millis) {
        return new Provenance(
                source, millis, foreignId, absent, 0, stamps, List.of(), restoration, datedMillis, alteredMicros);
    }

    public ProvenanceMessages.Provenance toMessage() {
        ProvenanceMessages.Provenance.Builder m = ProvenanceMessages.Provenance.newBuilder()
                .setSource(ProvenanceMessages.VersionSource.valueOf(source.name()))
                .setArrivedMillis(arrivedMillis)
                .setForeignId(foreignId)
                .setAbsent(absent)
                .setRevision(revision)
                .setDatedMillis(datedMillis)
                .setAlteredMicros(alteredMicros)
                .setTagsStamp(stamps.tags())
                .setHoldStamp(stamps.hold())
                .setAclStamp(stamps.acl())
                .addAllReceipts(Messages.map(receipts, Receipt::toMessage));
        return (restoration == null ? m : m.setRestoration(restoration.toMessage())).build();
    }

    public static Provenance fromMessage(ProvenanceMessages.Provenance m) {
        return new Provenance(
                Source.valueOf(m.getSource().name()),
                m.getArrivedMillis(),
                m.getForeignId(),
                m.getAbsent(),
                m.getRevision(),
                new Stamps(m.getTagsStamp(), m.getHoldStamp(), m.getAclStamp()),
                Messages.map(m.getReceiptsList(), Receipt::fromMessage),
                m.hasRestoration() ? Restoration.fromMessage(m.getRestoration()) : null,
                m.getDatedMillis(),
                m.getAlteredMicros());
    }
}
