package io.coffer.metaserver.state.content;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;

/** Something whose bytes are to be given back, piece by piece, when its time comes. */
public sealed interface ReleaseTask {
    /** The content of a removed version or replaced part. */
    record RetiredContent(long id) implements ReleaseTask {}

    /** The parts of an aborted upload. */
    record UploadParts(UploadId upload) implements ReleaseTask {}

    /** The last piece of a chain, if nothing ends with it, and those before it of which that is then true as well. */
    record ChainEnd(long chain, long end) implements ReleaseTask {}

    /** Releases the stored reply to a request with a client token. */
    record ClientTokenRow(long high, long low) implements ReleaseTask {}

    /** The parts of an assembly that nothing refers to, and the assembly. */
    record AssemblyParts(UploadId upload) implements ReleaseTask {}

    /** The local copy of a remote extent, unless it was prolonged. */
    record RestoredCopy(ExtentId remote) implements ReleaseTask {}

    /** The record that a version is restored, unless it was prolonged. */
    record RestoreRow(BucketId bucket, long slot) implements ReleaseTask {}

    /** The history that has left the recovery window of a bucket, unless a task of a later generation has replaced this one. */
    record History(BucketId bucket, long generation) implements ReleaseTask {}

    /** The uploads that were in progress when a partition was closed. */
    record PartitionUploads(PartitionId partition) implements ReleaseTask {}
}
