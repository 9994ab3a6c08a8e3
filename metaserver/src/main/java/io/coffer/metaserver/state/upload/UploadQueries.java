package io.coffer.metaserver.state.upload;

import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.PartsPage;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadQuery.GetUpload;
import io.coffer.common.metadata.upload.UploadQuery.ListObjectParts;
import io.coffer.common.metadata.upload.UploadQuery.ListParts;
import io.coffer.common.metadata.upload.UploadQuery.ReadPartRuns;
import io.coffer.common.metadata.upload.UploadReply;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.object.ObjectQueries;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Uploads, and the parts of uploads and objects. */
public final class UploadQueries {
    private UploadQueries() {}

    public static Reply upload(Reader reader, GetUpload q) throws RefusedException {
        return new UploadReply(
                require(reader, q.partition(), q.key(), q.upload()).toUpload(q.key(), q.upload()));
    }

    public static Reply parts(Reader reader, ListParts q) throws RefusedException {
        StoredUpload upload = require(reader, q.partition(), q.key(), q.upload());
        return page(reader, q.upload(), upload.toUpload(q.key(), q.upload()), upload.parts(), q.after(), q.limit());
    }

    public static Reply partRuns(Reader reader, ReadPartRuns q) throws RefusedException {
        require(reader, q.partition(), q.key(), q.upload());
        StoredPart part = reader.get(ContentRows.PARTS, ContentRows.part(q.upload(), q.number()));
        if (part == null) {
            throw new RefusedException(Refusal.NO_SUCH_PART);
        }
        return ObjectQueries.readRuns(reader, part.content(), q.offset(), q.length(), false);
    }

    public static Reply objectParts(Reader reader, ListObjectParts q) throws RefusedException {
        StoredVersion version =
                ObjectQueries.find(reader, q.partition(), q.key(), q.version()).version();
        if (version.deleteMarker()) {
            throw ObjectQueries.missing(q.version());
        }
        return version.parts() > 0 && version.content() instanceof Content.Assembly assembly
                ? page(reader, assembly.upload(), null, version.parts(), q.after(), q.limit())
                : new PartsPage(null, List.of(), false, 0);
    }

    private static StoredUpload require(Reader reader, PartitionRef ref, String key, UploadId id)
            throws RefusedException {
        StoredPartition partition = Partitions.require(reader, ref, key);
        StoredUpload upload = reader.get(UploadRows.UPLOADS, UploadRows.upload(partition.bucket(), Keys.utf8(key), id));
        if (upload == null || upload.sequence() < partition.uploadsAfter()) {
            throw new RefusedException(Refusal.NO_SUCH_UPLOAD);
        }
        return upload;
    }

    private static Reply page(Reader reader, UploadId id, @Nullable Upload upload, int total, int after, int limit)
            throws RefusedException {
        if (limit < 0 || limit > Query.MAX_PAGE || after < 0) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a page of " + limit + " behind " + after);
        }
        List<ObjectPart> parts = new ArrayList<>();
        try (Rows<StoredPart> rows = reader.scanPrefix(ContentRows.PARTS, ContentRows.assembly(id))) {
            rows.seek(Keys.after(ContentRows.part(id, after)));
            for (; rows.valid() && parts.size() < limit; rows.next()) {
                parts.add(rows.value().toObjectPart(ContentRows.partNumber(rows.key())));
            }
            return new PartsPage(upload, parts, rows.valid() && limit > 0, total);
        }
    }
}
