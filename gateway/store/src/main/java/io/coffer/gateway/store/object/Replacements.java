package io.coffer.gateway.store.object;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The part of {@link ObjectService} that records, for all gateways, that a writer has begun to replace a version. A record is an upload without parts
 * that clients cannot use: docs/internals/formats/sftp.md. Thread-safe; blocks.
 */
public final class Replacements {
    private static final String PREFIX = "sftp ";
    private static final int PAGE = 16;

    private final MetadataService metadata;
    private final BucketLister lister;
    private final Supplier<RandomGenerator> random;

    /** The ways in which a replacement begins. */
    public enum Kind {
        /** The writer has emptied the file. */
        TRUNCATED("truncated"),
        /** The writer has written over the file from its start. */
        OVERWRITTEN("overwritten");

        private final String stored;

        Kind(String stored) {
            this.stored = stored;
        }
    }

    /** One replacement that has begun. Its version may have been replaced since. */
    public record Begun(UploadId id, String mark) {
        public boolean is(Kind kind, ObjectVersion version, String writer) {
            return mark.equals(markOf(kind, version, writer));
        }
    }

    Replacements(MetadataService metadata, BucketLister lister, Supplier<RandomGenerator> random) {
        this.metadata = metadata;
        this.lister = lister;
        this.random = random;
    }

    /** The time is in seconds, because the store of an adopted object tells no more in its answer to HEAD. */
    private static String markOf(Kind kind, ObjectVersion version, String writer) {
        return PREFIX + kind.stored + " " + version.modifiedMillis() / 1000 + " " + version.etag() + " " + writer;
    }

    /** The records of a key, of all writers and versions. */
    public List<Begun> of(Bucket bucket, String key) throws RequestException {
        List<Begun> found = new ArrayList<>();
        UploadId after = null;
        BucketLister.Page<Upload> page;
        do {
            page = lister.uploads(bucket, key, "", after == null ? "" : key, after, PAGE);
            for (Entry<Upload> entry : page.entries()) {
                if (!(entry instanceof Entry.Item<Upload>(Upload upload)
                        && upload.key().equals(key))) {
                    return found;
                }
                String mark = upload.attributes().headers().getOrDefault(Replicas.UPLOAD_HEADER, "");
                if (mark.startsWith(PREFIX)) {
                    found.add(new Begun(upload.id(), mark));
                }
                after = upload.id();
            }
        } while (page.truncated());
        return found;
    }

    /** Stores a record, which needs no room in a quota. */
    public Begun begin(Bucket bucket, ObjectVersion version, Kind kind, String writer, AccountId account)
            throws RequestException {
        Begun begun =
                new Begun(UploadId.create(metadata.idClock().millis(), random.get()), markOf(kind, version, writer));
        ObjectAttributes attributes = new ObjectAttributes(
                Map.of(Replicas.UPLOAD_HEADER, begun.mark(), TransferCommand.UNCHARGED_HEADER, ""), Map.of());
        try {
            metadata.submit(
                    bucket,
                    version.key(),
                    partition -> new UploadCommand.CreateUpload(
                            partition, version.key(), begun.id(), account, account, attributes, null, null));
            return begun;
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Removes a record, unless it is gone already. */
    public void end(Bucket bucket, String key, Begun begun) throws RequestException {
        try {
            metadata.submit(bucket, key, partition -> new UploadCommand.AbortUpload(partition, key, begun.id()));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_UPLOAD) {
                throw Refusals.toS3(e);
            }
        }
    }
}
