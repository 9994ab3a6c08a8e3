package io.coffer.metaserver.state.object;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.PackedFields;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.View;
import io.coffer.proto.metadata.RowMessages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A version of an object, or a delete marker, as it is stored under its key.
 *
 * @param sequence the version id; in microseconds since 1970, so that it is the date as well, unless its provenance has another one
 * @param parts number of parts it was assembled from; 0 when it was not
 */
public record StoredVersion(
        long sequence,
        boolean nullVersion,
        boolean deleteMarker,
        AccountId owner,
        String etag,
        long size,
        int parts,
        @Nullable StoredChecksum checksum,
        ObjectAttributes attributes,
        Content content,
        Provenance provenance,
        HistoryMark mark) {
    private static final String STORAGE_CLASS = "x-amz-storage-class";
    private static final int MD5_BYTES = 16;
    private static final int MD5_DIGITS = 2 * MD5_BYTES;
    private static final long MICROS_PER_MILLI = 1000;

    /** An arrival before every abandoned period; 0 would mean none. */
    private static final long EARLIEST_MILLIS = 1;

    /** All of a version. */
    static final Table.Codec<StoredVersion> FULL = new Table.Codec<>() {
        @Override
        public byte[] encode(StoredVersion version) {
            return version.toRow();
        }

        @Override
        public StoredVersion decode(byte[] bytes) {
            RowMessages.VersionRow row = parse(bytes);
            return fromRow(row, attributesOf(row), contentOf(row));
        }
    };

    /** Decodes the fields that listings show: no content, and of the attributes only the storage class. */
    static final View.Decoder<StoredVersion> SUMMARY = bytes -> {
        RowMessages.VersionRow row = parse(bytes);
        return fromRow(row, storageClass(row.getStorageClass()), Content.EMPTY);
    };

    /** All that is known of a version but where its bytes are. */
    static final View.Decoder<StoredVersion> HEAD = bytes -> {
        RowMessages.VersionRow row = parse(bytes);
        return fromRow(row, attributesOf(row), Content.EMPTY);
    };

    public StoredVersion {
        if (deleteMarker && (size != 0 || parts != 0 || !content.equals(Content.EMPTY))) {
            throw new IllegalArgumentException("a delete marker has no content");
        }
    }

    /** A version that a client has made. */
    public StoredVersion(
            long sequence,
            boolean nullVersion,
            boolean deleteMarker,
            AccountId owner,
            String etag,
            long size,
            int parts,
            @Nullable StoredChecksum checksum,
            ObjectAttributes attributes,
            Content content) {
        this(
                sequence,
                nullVersion,
                deleteMarker,
                owner,
                etag,
                size,
                parts,
                checksum,
                attributes,
                content,
                Provenance.NONE,
                HistoryMark.NONE);
    }

    public StoredVersion withProvenance(Provenance now) {
        return with(attributes, content, now, mark);
    }

    /** The content, for another version that is to share it. SOURCE_CHANGED while its bytes are in an adopted store. */
    public Content sharedContent() throws RefusedException {
        if (provenance.absent()) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        return content;
    }

    /** Whether it has bytes in this store, and no encryption. Some or all of its runs may be sealed nevertheless. */
    public boolean mayHavePlaintext() {
        return attributes.encryption() == null && !deleteMarker && !provenance.absent();
    }

    public static StoredVersion deleteMarker(long sequence, boolean nullVersion, AccountId owner) {
        return new StoredVersion(
                sequence, nullVersion, true, owner, "", 0, 0, null, ObjectAttributes.EMPTY, Content.EMPTY);
    }

    public StoredVersion withAttributes(ObjectAttributes now) {
        return with(now, content, provenance, mark);
    }

    public StoredVersion withContent(Content now) {
        return with(attributes, now, provenance, mark);
    }

    StoredVersion withMark(HistoryMark now) {
        return with(attributes, content, provenance, now);
    }

    private StoredVersion with(
            ObjectAttributes newAttributes, Content newContent, Provenance newProvenance, HistoryMark newMark) {
        return new StoredVersion(
                sequence,
                nullVersion,
                deleteMarker,
                owner,
                etag,
                size,
                parts,
                checksum,
                newAttributes,
                newContent,
                newProvenance,
                newMark);
    }

    StoredVersion withId(long newSequence, boolean isNull) {
        return new StoredVersion(
                newSequence,
                isNull,
                deleteMarker,
                owner,
                etag,
                size,
                parts,
                checksum,
                attributes,
                content,
                provenance,
                mark);
    }

    /** The version with only those attributes that {@link #SUMMARY} decodes. */
    public StoredVersion summary() {
        return withAttributes(storageClass(ClassMark.nameIn(attributes)));
    }

    /** Two versions of a key with the same identity have the same bytes. Neither an id nor an ETag proves that, because a replica brings its own. */
    long identity() {
        if (mark.original() != 0) {
            return mark.original();
        }
        return mark.arrivedMicros() != 0 ? mark.arrivedMicros() : sequence;
    }

    /** The bytes for which it counts in the usage. */
    public long countedBytes() {
        return mark.handedOn() ? 0 : size;
    }

    public VersionId id() {
        return provenance.id(sequence);
    }

    public long modifiedMillis() {
        return provenance.dateMillis(sequence);
    }

    /** As reads see it. */
    public ObjectVersion toObjectVersion(String key, boolean latest) {
        return new ObjectVersion(
                key,
                id(),
                nullVersion,
                latest,
                deleteMarker,
                owner,
                etag,
                size,
                modifiedMillis(),
                parts,
                checksum,
                attributes,
                content instanceof Content.Chain chain ? chain.parts() : 0,
                provenance);
    }

    /**
     * As a listing of versions sees it, with the time of its arrival where its date is misleading. A replica from a site whose clock is ahead makes
     * later versions of this cluster be dated ahead too. A rollback that uncovers a version of another store makes it this cluster's own, with its old id.
     * A rollback's copy with a new date no longer shows the age of its content, so it counts as old, also after a later rollback has restored it.
     */
    public ObjectVersion toListedVersion(String key, boolean latest) {
        ObjectVersion version = toObjectVersion(key, latest);
        boolean isRedatedCopy = mark.original() != 0
                && (provenance.restoration() == null || identity() / MICROS_PER_MILLI < modifiedMillis());
        long arrivedMillis = isRedatedCopy ? EARLIEST_MILLIS : identity() / MICROS_PER_MILLI;
        boolean isDatedAhead = arrivedMillis < modifiedMillis();
        boolean isDatedBack = provenance.restoration() != null && arrivedMillis > sequence / MICROS_PER_MILLI;
        return provenance.source() == Provenance.Source.CLIENT && !deleteMarker && (isDatedAhead || isDatedBack)
                ? version.with(owner, attributes, provenance.withArrival(arrivedMillis))
                : version;
    }

    private static RowMessages.VersionRow parse(byte[] bytes) {
        try {
            return RowMessages.VersionRow.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a version", e);
        }
    }

    private byte[] toRow() {
        RowMessages.VersionRow.Builder row = RowMessages.VersionRow.newBuilder()
                .setSequence(sequence)
                .setNullVersion(nullVersion)
                .setDeleteMarker(deleteMarker)
                .setOwner(IdCodec.encode(owner))
                .setSize(size)
                .setParts(parts)
                .setArrivedMicros(mark.arrivedMicros())
                .setOriginal(mark.original())
                .setHandedOn(mark.handedOn());
        if (mark.previous() != null) {
            row.setPreviousSharer(mark.previous().toRow());
        }
        if (mark.next() != null) {
            row.setNextSharer(mark.next().toRow());
        }
        String base = baseEtag(etag, parts);
        if (base != null) {
            row.setEtag(PackedFields.hex(base));
        } else {
            row.setEtagText(etag);
        }
        if (checksum != null) {
            row.setChecksum(PackedFields.encodeChecksum(checksum));
        }
        if (!provenance.equals(Provenance.NONE)) {
            row.setProvenance(provenance.toMessage());
        }
        encodeAttributes(attributes, row);
        switch (content) {
            case Content.Assembly assembly -> row.setAssembly(IdCodec.encode(assembly.upload()));
            case Content.Chain chain -> row.setChain(chain.toRow());
            case Content.Runs(List<StoredRun> runs) -> {
                if (runs.size() == 1
                        && runs.getFirst() instanceof StoredRun.InlineRow inline
                        && inline.seal().isNone()
                        && inline.size() == size) {
                    row.setInlineId(inline.id());
                } else {
                    row.addAllRuns(StoredRun.toRows(runs));
                }
            }
        }
        return row.build().toByteArray();
    }

    private static StoredVersion fromRow(RowMessages.VersionRow row, ObjectAttributes attributes, Content content) {
        return new StoredVersion(
                row.getSequence(),
                row.getNullVersion(),
                row.getDeleteMarker(),
                Owners.of(row.getOwner()),
                etagOf(row),
                row.getSize(),
                row.getParts(),
                row.hasChecksum() ? PackedFields.decodeChecksum(row.getChecksum()) : null,
                attributes,
                content,
                row.hasProvenance() ? Provenance.fromMessage(row.getProvenance()) : Provenance.NONE,
                HistoryMark.of(
                        row.getArrivedMicros(),
                        row.getOriginal(),
                        row.getHandedOn(),
                        row.hasPreviousSharer() ? VersionPlace.fromRow(row.getPreviousSharer()) : null,
                        row.hasNextSharer() ? VersionPlace.fromRow(row.getNextSharer()) : null));
    }

    /** The hexadecimal part of an ETag as S3 makes them; null for any other. */
    private static @Nullable String baseEtag(String etag, int parts) {
        if (parts != 0) {
            String suffix = "-" + parts;
            return etag.length() == MD5_DIGITS + suffix.length() && etag.endsWith(suffix) && isHex(etag)
                    ? etag.substring(0, MD5_DIGITS)
                    : null;
        }
        return etag.length() == MD5_DIGITS && isHex(etag) ? etag : null;
    }

    private static boolean isHex(String etag) {
        for (int i = 0; i < MD5_DIGITS; i++) {
            char c = etag.charAt(i);
            if ((c < '0' || c > '9') && (c < 'a' || c > 'f')) {
                return false;
            }
        }
        return true;
    }

    private static String etagOf(RowMessages.VersionRow row) {
        if (row.getEtag().isEmpty()) {
            return row.getEtagText();
        }
        String base = PackedFields.hex(row.getEtag());
        return row.getParts() == 0 ? base : base + "-" + row.getParts();
    }

    private static void encodeAttributes(ObjectAttributes attributes, RowMessages.VersionRow.Builder row) {
        String storageClass = attributes.headers().get(STORAGE_CLASS);
        ObjectAttributes rest = attributes;
        if (storageClass != null) {
            row.setStorageClass(storageClass);
            Map<String, String> headers = new HashMap<>(attributes.headers());
            headers.remove(STORAGE_CLASS);
            rest = attributes.withHeaders(headers);
        }
        if (!rest.equals(ObjectAttributes.EMPTY)) {
            row.setAttributes(rest.toMessage().toByteString());
        }
    }

    private static ObjectAttributes attributesOf(RowMessages.VersionRow row) {
        if (row.getAttributes().isEmpty()) {
            return storageClass(row.getStorageClass());
        }
        ObjectAttributes rest = PackedFields.decodeAttributes(row.getAttributes());
        if (row.getStorageClass().isEmpty()) {
            return rest;
        }
        Map<String, String> headers = new HashMap<>(rest.headers());
        headers.put(STORAGE_CLASS, row.getStorageClass());
        return rest.withHeaders(headers);
    }

    private static ObjectAttributes storageClass(String name) {
        return name.isEmpty() ? ObjectAttributes.EMPTY : new ObjectAttributes(Map.of(STORAGE_CLASS, name), Map.of());
    }

    private static Content contentOf(RowMessages.VersionRow row) {
        if (row.hasAssembly()) {
            return new Content.Assembly(IdCodec.upload(row.getAssembly()));
        }
        if (row.hasChain()) {
            return Content.Chain.fromRow(row.getChain());
        }
        if (row.getInlineId() != 0) {
            return new Content.Runs(
                    List.of(new StoredRun.InlineRow(row.getInlineId(), Math.toIntExact(row.getSize()))));
        }
        return row.getRunsCount() == 0 ? Content.EMPTY : new Content.Runs(StoredRun.fromRows(row.getRunsList()));
    }

    /** Owners of rows: nearly always the same one, so the last is kept instead of being made for every row. */
    private static final class Owners {
        private record Known(long number, AccountId account) {}

        private static volatile Known last = new Known(0, IdCodec.account(0));

        static AccountId of(long number) {
            Known known = last;
            if (known.number() != number) {
                known = new Known(number, IdCodec.account(number));
                last = known;
            }
            return known.account();
        }
    }
}
