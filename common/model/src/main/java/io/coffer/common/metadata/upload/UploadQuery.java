package io.coffer.common.metadata.upload;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.RunsReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.proto.metadata.QueryMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Queries about multipart uploads and their parts. */
public sealed interface UploadQuery<R extends Reply> extends BucketGroupQuery<R> {
    /**
     * A page of uploads in progress: by key, then by initiation, then by id.
     *
     * @param resume as in {@link ObjectQuery.ListObjects}
     */
    record ListUploads(
            PartitionRef partition,
            String prefix,
            String delimiter,
            String after,
            @Nullable UploadId afterUpload,
            int limit,
            @Nullable ByteBuffer resume)
            implements UploadQuery<UploadsPage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            QueryMessages.ListUploads.Builder m = envelope.getListUploadsBuilder()
                    .setPartition(partition.toMessage())
                    .setPrefix(prefix)
                    .setDelimiter(delimiter)
                    .setAfter(after)
                    .setLimit(limit);
            if (afterUpload != null) {
                m.setAfterUpload(IdCodec.encode(afterUpload));
            }
            if (resume != null) {
                m.setResume(Messages.wrap(resume));
            }
        }

        public static ListUploads fromMessage(QueryMessages.ListUploads m) {
            return new ListUploads(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getPrefix(),
                    m.getDelimiter(),
                    m.getAfter(),
                    m.hasAfterUpload() ? IdCodec.upload(m.getAfterUpload()) : null,
                    m.getLimit(),
                    m.hasResume() ? m.getResume().asReadOnlyByteBuffer() : null);
        }
    }

    /** Returns an upload in progress, or is refused with NO_SUCH_UPLOAD. */
    record GetUpload(PartitionRef partition, String key, UploadId upload) implements UploadQuery<UploadReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetUploadBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setUpload(IdCodec.encode(upload));
        }

        public static GetUpload fromMessage(QueryMessages.GetUpload m) {
            return new GetUpload(PartitionRef.fromMessage(m.getPartition()), m.getKey(), IdCodec.upload(m.getUpload()));
        }
    }

    /** A page of an upload's parts with a number over {@code after}. NO_SUCH_UPLOAD. */
    record ListParts(PartitionRef partition, String key, UploadId upload, int after, int limit)
            implements UploadQuery<PartsPage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListPartsBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setUpload(IdCodec.encode(upload))
                    .setAfter(after)
                    .setLimit(limit);
        }

        public static ListParts fromMessage(QueryMessages.ListParts m) {
            return new ListParts(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.upload(m.getUpload()),
                    m.getAfter(),
                    m.getLimit());
        }
    }

    /**
     * The runs of a part of an upload in progress, as many of them as fit into one answer.
     * NO_SUCH_UPLOAD, NO_SUCH_PART.
     */
    record ReadPartRuns(PartitionRef partition, String key, UploadId upload, int number, long offset, long length)
            implements UploadQuery<RunsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getReadPartRunsBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setUpload(IdCodec.encode(upload))
                    .setNumber(number)
                    .setOffset(offset)
                    .setLength(length);
        }

        public static ReadPartRuns fromMessage(QueryMessages.ReadPartRuns m) {
            return new ReadPartRuns(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.upload(m.getUpload()),
                    m.getNumber(),
                    m.getOffset(),
                    m.getLength());
        }
    }

    /** A page of the parts that an object was assembled from. NO_SUCH_KEY, NO_SUCH_VERSION. */
    record ListObjectParts(PartitionRef partition, String key, VersionSelector version, int after, int limit)
            implements UploadQuery<PartsPage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListObjectPartsBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setVersion(version.toMessage())
                    .setAfter(after)
                    .setLimit(limit);
        }

        public static ListObjectParts fromMessage(QueryMessages.ListObjectParts m) {
            return new ListObjectParts(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    VersionSelector.fromMessage(m.getVersion()),
                    m.getAfter(),
                    m.getLimit());
        }
    }
}
