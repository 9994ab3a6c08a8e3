package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.proto.metadata.QueryMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Queries about objects and their versions. */
public sealed interface ObjectQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** The longest selection of runs that one answer covers, in bytes. */
    long MAX_WINDOW = 1L << 30;

    /**
     * A version, and the runs of its bytes in a selection.
     *
     * <p>NO_SUCH_KEY, NO_SUCH_VERSION. A delete marker is answered, with no runs.
     *
     * @param skipCopies whether runs in remote tiers are given as they are, even if a restore has made local copies
     */
    record GetObject(
            PartitionRef partition, String key, VersionSelector version, ByteSelection selection, boolean skipCopies)
            implements ObjectQuery<ObjectReply> {
        public GetObject(PartitionRef partition, String key, VersionSelector version, ByteSelection selection) {
            this(partition, key, version, selection, false);
        }

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetObjectBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setVersion(version.toMessage())
                    .setWindow(selection.toMessage())
                    .setSkipCopies(skipCopies);
        }

        public static GetObject fromMessage(QueryMessages.GetObject m) {
            return new GetObject(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    VersionSelector.fromMessage(m.getVersion()),
                    ByteSelection.fromMessage(m.getWindow()),
                    m.getSkipCopies());
        }
    }

    /**
     * Further runs of a version that {@link GetObject} answered. It works during the grace period of a deleted version, so that a
     * download in progress finishes. NO_SUCH_KEY once it is gone.
     *
     * @param skipCopies as in {@link GetObject}
     */
    record ReadRuns(PartitionRef partition, String key, VersionId version, long offset, long length, boolean skipCopies)
            implements ObjectQuery<RunsReply> {
        public ReadRuns(PartitionRef partition, String key, VersionId version, long offset, long length) {
            this(partition, key, version, offset, length, false);
        }

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getReadRunsBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setVersion(version.sequence())
                    .setOffset(offset)
                    .setLength(length)
                    .setSkipCopies(skipCopies);
        }

        public static ReadRuns fromMessage(QueryMessages.ReadRuns m) {
            return new ReadRuns(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    new VersionId(m.getVersion()),
                    m.getOffset(),
                    m.getLength(),
                    m.getSkipCopies());
        }
    }

    /**
     * A page of current objects in key order, delimiter rolled up.
     *
     * @param delimiter empty for none
     * @param after exclusive start: a key, or a common prefix, all of whose keys are skipped; empty for the beginning
     * @param limit at most {@link #MAX_PAGE}; objects and prefixes together
     * @param attributes whether to return all attributes, and not only the storage class
     * @param resume the position from the previous, unfinished reply; {@link #BEGIN} to begin; null if only whole pages
     *     are wanted, however many deleted rows they take
     */
    record ListObjects(
            PartitionRef partition,
            String prefix,
            String delimiter,
            String after,
            int limit,
            boolean attributes,
            @Nullable ByteBuffer resume)
            implements ObjectQuery<ObjectsPage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            QueryMessages.ListObjects.Builder m = envelope.getListObjectsBuilder()
                    .setAttributes(attributes)
                    .setPartition(partition.toMessage())
                    .setPrefix(prefix)
                    .setDelimiter(delimiter)
                    .setAfter(after)
                    .setLimit(limit);
            if (resume != null) {
                m.setResume(Messages.wrap(resume));
            }
        }

        public static ListObjects fromMessage(QueryMessages.ListObjects m) {
            return new ListObjects(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getPrefix(),
                    m.getDelimiter(),
                    m.getAfter(),
                    m.getLimit(),
                    m.getAttributes(),
                    m.hasResume() ? m.getResume().asReadOnlyByteBuffer() : null);
        }
    }

    /**
     * A page of versions and delete markers: by key, then newest first.
     *
     * @param afterVersion with {@code after}: continue behind this version of that key; null to continue behind the key
     * @param attributes whether to return all attributes, and not only the storage class
     * @param resume as in {@link ListObjects}
     */
    record ListVersions(
            PartitionRef partition,
            String prefix,
            String delimiter,
            String after,
            @Nullable VersionSelector afterVersion,
            int limit,
            boolean attributes,
            @Nullable ByteBuffer resume)
            implements ObjectQuery<VersionsPage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            QueryMessages.ListVersions.Builder m = envelope.getListVersionsBuilder()
                    .setAttributes(attributes)
                    .setPartition(partition.toMessage())
                    .setPrefix(prefix)
                    .setDelimiter(delimiter)
                    .setAfter(after)
                    .setLimit(limit);
            if (afterVersion != null) {
                m.setAfterVersion(afterVersion.toMessage());
            }
            if (resume != null) {
                m.setResume(Messages.wrap(resume));
            }
        }

        public static ListVersions fromMessage(QueryMessages.ListVersions m) {
            return new ListVersions(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getPrefix(),
                    m.getDelimiter(),
                    m.getAfter(),
                    m.hasAfterVersion() ? VersionSelector.fromMessage(m.getAfterVersion()) : null,
                    m.getLimit(),
                    m.getAttributes(),
                    m.hasResume() ? m.getResume().asReadOnlyByteBuffer() : null);
        }
    }
}
