package io.coffer.gateway.access.request;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.xml.DeleteResult;
import io.coffer.gateway.store.object.ResumableRead;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects facts for the access log, the meter and other protocols that only the operation knows. Used by the request's thread, or by
 * a thread that it waits for.
 */
public final class RequestNotes {
    private long objectSize = -1;
    private @Nullable ObjectVersion version;
    private @Nullable Source source;
    private @Nullable ByteBuffer document;
    private SourceCharge sourceCharge = _ -> {};
    private TransferAdmission transferAdmission = _ -> {};
    private DeferredCharge deferredCharge = () -> {};
    private List<DeleteResult.Outcome> deletions = List.of();
    private @Nullable Long fileTime;
    private boolean joinsSegments;
    private @Nullable ResumableRead resumable;
    private @Nullable Consumer<ObjectVersion> listed;

    /**
     * The source of a copy.
     *
     * @param size -1 until the object is found
     */
    public record Source(Bucket bucket, CopySource name, long size) {}

    /** Charges the read of a copy's source, and may wait for a rate limit. */
    @FunctionalInterface
    public interface SourceCharge {
        void charge(Bucket source) throws RequestException;
    }

    /** Waits until the store has room for a transfer. */
    @FunctionalInterface
    public interface TransferAdmission {
        void await(long bytes) throws RequestException;
    }

    /** Charges a request whose authorisation depends on its body, and may wait for a rate limit. */
    @FunctionalInterface
    public interface DeferredCharge {
        void charge() throws RequestException;
    }

    public void defersCharge(DeferredCharge charge) {
        deferredCharge = charge;
    }

    /** An operation that authorises itself calls this once it has allowed something, and before it acts. SlowDown. */
    public void chargeDeferred() throws RequestException {
        deferredCharge.charge();
    }

    public void chargesSourcesWith(SourceCharge charge) {
        sourceCharge = charge;
    }

    /** Call it once the sender may read the source. SlowDown. */
    public void chargeSource(Bucket bucket) throws RequestException {
        sourceCharge.charge(bucket);
    }

    public void admitsTransfersWith(TransferAdmission admission) {
        transferAdmission = admission;
    }

    /** Call it before so many bytes of an object are read. SlowDown. */
    public void awaitTransfer(long bytes) throws RequestException {
        transferAdmission.await(bytes);
    }

    /** Notes the size of the whole object, or of the part, that is read or written. */
    public void hasSize(long size) {
        objectSize = size;
    }

    /** Notes the version that the sender may read, before the conditions and the range are checked. */
    public void reads(ObjectVersion found) {
        version = found;
        objectSize = found.size();
    }

    public @Nullable ObjectVersion version() {
        return version;
    }

    /** Swift reads the manifest of a large object in order to join its segments. */
    public void willJoinSegments() {
        joinsSegments = true;
    }

    public boolean joinsSegments() {
        return joinsSegments;
    }

    /** Another protocol reads an open file through several requests. */
    public void isPartOf(ResumableRead read) {
        resumable = read;
    }

    public @Nullable ResumableRead resumable() {
        return resumable;
    }

    /** Another protocol gives the object of a completed upload the time of its file, in seconds since 1970. */
    public void hasFileTime(long seconds) {
        fileTime = seconds;
    }

    public @Nullable Long fileTime() {
        return fileTime;
    }

    /** Another protocol asks for the listed objects that have the time of a file, with the metadata that the sender may read. */
    public void listsFilesTo(Consumer<ObjectVersion> taker) {
        listed = taker;
    }

    public @Nullable Consumer<ObjectVersion> takerOfFiles() {
        return listed;
    }

    /** Keeps the body, so that the operation can be repeated. */
    void hasDocument(ByteBuffer body) {
        document = body;
    }

    /** The whole body, if {@link Documents} has read it. */
    public @Nullable ByteBuffer document() {
        return document == null ? null : document.duplicate();
    }

    public void copies(Source read) {
        source = read;
    }

    public void deleted(List<DeleteResult.Outcome> outcomes) {
        deletions = outcomes;
    }

    /** -1 where it is not known. */
    public long objectSize() {
        return objectSize;
    }

    public @Nullable Source source() {
        return source;
    }

    /** Returns the result for each key of a batch delete. */
    public List<DeleteResult.Outcome> deletions() {
        return deletions;
    }
}
