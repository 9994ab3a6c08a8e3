package io.coffer.common.metadata.object;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A version of an object, or a delete marker, as reads and listings see it.
 *
 * @param nullVersion whether S3 shows its version id as {@code null}
 * @param etag without quotes: 32 hex digits, or those with {@code -N} for N parts; empty for a delete marker
 * @param size bytes
 * @param modifiedMillis the date that clients see, since 1970
 * @param parts number of parts it was assembled from; 0 when it was not
 * @param checksum null when the client gave none and none was made
 * @param pieces the number of pieces from appends or composition; 0 for any other version, and in listings
 */
public record ObjectVersion(
        String key,
        VersionId version,
        boolean nullVersion,
        boolean latest,
        boolean deleteMarker,
        AccountId owner,
        String etag,
        long size,
        long modifiedMillis,
        int parts,
        @Nullable StoredChecksum checksum,
        ObjectAttributes attributes,
        int pieces,
        Provenance provenance) {
    public VersionDate date() {
        return new VersionDate(modifiedMillis, provenance.restoration());
    }

    /** The time from which its age counts. That of a restored version is the rollback's. */
    public long writtenMillis() {
        return provenance.restoration() == null ? modifiedMillis : sequenceMillis();
    }

    /**
     * The time at which the version was written or restored, by the clock of its group, which never goes back. It can
     * be compared with the creation times in ids.
     */
    public long sequenceMillis() {
        Restoration restoration = provenance.restoration();
        if (restoration != null) {
            return TimeUnit.MICROSECONDS.toMillis(Math.max(version.sequence(), restoration.micros()));
        }
        if (provenance.datedMillis() == 0) {
            return modifiedMillis;
        }
        return provenance.arrivedMillis() != 0
                ? provenance.arrivedMillis()
                : TimeUnit.MICROSECONDS.toMillis(version.sequence());
    }

    public ObjectVersion withContent(int otherParts, @Nullable StoredChecksum otherChecksum) {
        return new ObjectVersion(
                key,
                version,
                nullVersion,
                latest,
                deleteMarker,
                owner,
                etag,
                size,
                modifiedMillis,
                otherParts,
                otherChecksum,
                attributes,
                pieces,
                provenance);
    }

    /** The same version with another owner, attributes and provenance, as another bucket is to have it. */
    public ObjectVersion with(AccountId otherOwner, ObjectAttributes otherAttributes, Provenance otherProvenance) {
        return new ObjectVersion(
                key,
                version,
                nullVersion,
                latest,
                deleteMarker,
                otherOwner,
                etag,
                size,
                modifiedMillis,
                parts,
                checksum,
                otherAttributes,
                pieces,
                otherProvenance);
    }

    public ValueMessages.ObjectVersion toMessage() {
        ValueMessages.ObjectVersion.Builder m = ValueMessages.ObjectVersion.newBuilder()
                .setKey(key)
                .setVersion(version.sequence())
                .setNullVersion(nullVersion)
                .setLatest(latest)
                .setDeleteMarker(deleteMarker)
                .setOwner(IdCodec.encode(owner))
                .setEtag(etag)
                .setSize(size)
                .setModifiedMillis(modifiedMillis)
                .setParts(parts)
                .setPieces(pieces)
                .setAttributes(attributes.toMessage());
        if (!provenance.equals(Provenance.NONE)) {
            m.setProvenance(provenance.toMessage());
        }
        if (checksum != null) {
            m.setChecksum(checksum.toMessage());
        }
        return m.build();
    }

    public static ObjectVersion fromMessage(ValueMessages.ObjectVersion m) {
        Provenance provenance = m.hasProvenance() ? Provenance.fromMessage(m.getProvenance()) : Provenance.NONE;
        return new ObjectVersion(
                m.getKey(),
                provenance.id(m.getVersion()),
                m.getNullVersion(),
                m.getLatest(),
                m.getDeleteMarker(),
                IdCodec.account(m.getOwner()),
                m.getEtag(),
                m.getSize(),
                m.getModifiedMillis(),
                m.getParts(),
                m.hasChecksum() ? StoredChecksum.fromMessage(m.getChecksum()) : null,
                ObjectAttributes.fromMessage(m.getAttributes()),
                m.getPieces(),
                provenance);
    }

    public static ReplyMessages.VersionEntry entryToMessage(Entry<ObjectVersion> entry) {
        ReplyMessages.VersionEntry.Builder m = ReplyMessages.VersionEntry.newBuilder();
        return switch (entry) {
            case Entry.Item<ObjectVersion>(ObjectVersion version) ->
                m.setItem(version.toMessage()).build();
            case Entry.CommonPrefix<ObjectVersion>(String prefix) ->
                m.setCommonPrefix(prefix).build();
        };
    }

    public static Entry<ObjectVersion> entryFromMessage(ReplyMessages.VersionEntry m) {
        return switch (m.getEntryCase()) {
            case ITEM -> new Entry.Item<>(ObjectVersion.fromMessage(m.getItem()));
            case COMMON_PREFIX -> new Entry.CommonPrefix<>(m.getCommonPrefix());
            case ENTRY_NOT_SET -> throw new IllegalArgumentException("an empty line of a listing");
        };
    }
}
