package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.FindSeen;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.adopt.AdoptionProgress.Counts;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * Accounts for one line of the old bucket's listing. The bucket must have that version, or there must be evidence for its absence: the metadata have
 * recorded that it was adopted before its deletion or that a client had replaced it, or the write-back has noted that it makes this copy. The decision of
 * {@link OldBucket#learn} to skip an object is no evidence. A version without evidence is adopted.
 */
record Proof(OldBucket old, OldListing.Listed listed) {
    private static final Counts SUPERSEDED = new Counts(0, 0, 1, 0, 0);

    /**
     * Throws if the version is neither here nor explained.
     *
     * @param seen its value in {@link FindSeen.Seen}; null if it is unseen
     */
    Counts account(@Nullable Long seen) throws IOException, RequestException {
        if (seen != null && seen != FindSeen.Seen.SKIPPED) {
            return compare(seen);
        }
        // Only the write-back and the metadata skip delete markers.
        if (seen != null && (listed.marker() || isReplacedHere())) {
            return SUPERSEDED;
        }
        HeadObjectResponse head = listed.marker() ? null : old.head(listed);
        if (head == null && !listed.marker()) {
            return unlessListed("The old store lists the version, but does not show it.");
        }
        if (head != null && seen != null && (isWrittenBack(head) || isExplainedWithoutNotes(head))) {
            return SUPERSEDED;
        }
        old.adopt(listed, head, true);
        Long now = old.seen(listed.entry());
        return now == null || now == FindSeen.Seen.SKIPPED
                ? unlessListed("The version is missing here, and no client has deleted or replaced it.")
                : compare(now);
    }

    private Counts compare(long seen) throws RequestException {
        ObjectVersion here = seen == FindSeen.Seen.REPLACED ? null : find(exact(seen));
        if (here == null) {
            return SUPERSEDED;
        }
        if (here.size() != listed.size()
                || !here.etag().equals(listed.etag())
                || here.deleteMarker() != listed.marker()) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "The old store now has another size or ETag for this version.");
        }
        return new Counts(1, here.size(), 0, 0, 0);
    }

    private boolean isReplacedHere() throws RequestException {
        ObjectVersion here = listed.isNull() ? find(VersionSelector.NULL) : null;
        return here != null && !isAdopted(here);
    }

    /** The origin only tells where to look, because a copy that a client makes at the old store keeps it. */
    private boolean isWrittenBack(HeadObjectResponse head) throws RequestException {
        String key = listed.entry().key();
        long origin = old.originOf(head);
        if (origin == 0) {
            return old.seen(SourceEntry.writtenSize(key, listed.size())) != null;
        }
        ObjectVersion original = find(exact(origin));
        if (original != null && original.size() != listed.size()) {
            return false;
        }
        // The write-back also copies an adopted version, if an older one would otherwise hide it at the old store.
        return (original != null && !isAdopted(original)) || old.seen(SourceEntry.writtenVersion(key, origin)) != null;
    }

    /**
     * An adoption from before cluster version 7 may lack notes. The date of its origin then has to explain a copy whose original is deleted. Any other
     * object was skipped by the write-back or by the metadata, rightly unless an adopted version has its place.
     */
    private boolean isExplainedWithoutNotes(HeadObjectResponse head) throws RequestException {
        if (old.adoption().notesWrites()) {
            return false;
        }
        long origin = old.originOf(head);
        return origin != 0 ? old.isSinceStart(origin) : !listed.isNull() || find(VersionSelector.NULL) == null;
    }

    /** A version that the old store has lost since its listing needs no account. */
    private Counts unlessListed(String failure) throws IOException, RequestException {
        if (old.isListed(listed.entry())) {
            throw new RequestException(RequestError.NO_SUCH_VERSION, failure);
        }
        return Counts.NONE;
    }

    private @Nullable ObjectVersion find(VersionSelector version) throws RequestException {
        return old.site().objects().versions().find(old.bucket(), listed.entry().key(), version);
    }

    private static VersionSelector exact(long sequence) {
        return new VersionSelector.Exact(new VersionId(sequence));
    }

    private static boolean isAdopted(ObjectVersion version) {
        return version.provenance().source() == Provenance.Source.ADOPTION;
    }
}
