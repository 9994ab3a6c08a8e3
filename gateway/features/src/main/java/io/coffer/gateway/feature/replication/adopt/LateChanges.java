package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.feature.replication.link.ForeignBucket;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * Gives one version the tags and the lock that the old store has given it since it was adopted or written back. As in a replication, a lock only
 * becomes stronger. Tags and legal holds that clients have changed here stay, unless the old store has got that change. Blocks.
 */
record LateChanges(OldBucket old, ObjectVersion version) {
    /** The write-back rounds the end of a retention up to a whole second. */
    private static final long ROUNDING_MILLIS = 999;

    /** Whether the old store has had the version. */
    boolean arePossible() {
        return !version.deleteMarker() && idThere() != null;
    }

    private @Nullable String idThere() {
        if (isAdopted()) {
            return SourceEntry.of(version).versionId();
        }
        Provenance.Receipt receipt = receipt();
        return receipt == null ? null : receipt.copy();
    }

    private boolean isAdopted() {
        return version.provenance().source() == Provenance.Source.ADOPTION;
    }

    private Provenance.@Nullable Receipt receipt() {
        return version.provenance().receipt(old.adoption().source().id());
    }

    /** Throws if the version's retention remains weaker than the old store's. */
    void take() throws IOException, RequestException {
        String id = idThere();
        HeadObjectResponse head = id == null ? null : old.foreign().head(version.key(), id);
        if (id == null || head == null || isReplaced(id, head)) {
            return;
        }
        Map<String, String> tags = old.foreign().tags(version.key(), id);
        Provenance.Stamps stamps = version.provenance().stamps();
        // A store without tags shows none for those that it was sent.
        boolean takesTags = !tags.equals(version.attributes().tags())
                && ((isAdopted() && stamps.tags() == 0) || (isWrittenBack() && !tags.isEmpty()));
        VersionLock theirs = ForeignBucket.lockOf(head);
        boolean takesHold = theirs.hold() && !version.attributes().lock().hold() && stamps.hold() == 0;
        boolean takesRetention = isWeaker(version, theirs);
        if (!takesTags && !takesHold && !takesRetention) {
            return;
        }
        // Like a MinIO that replicates, the old store tells only this cluster, which must pass the change on.
        Provenance told = Provenance.of(
                        Provenance.Source.MINIO, version.provenance().foreignId())
                .with(new Provenance.Stamps(takesTags ? stamps.tags() + 1 : 0, 0, 0));
        VersionLock lock = (takesRetention ? theirs : VersionLock.NONE).withHold(takesHold);
        old.site()
                .objects()
                .replicas()
                .offer(
                        old.bucket(),
                        version.with(
                                version.owner(),
                                version.attributes().withTags(tags).withLock(lock),
                                told));
        if (takesRetention) {
            requireRetention(theirs);
        }
    }

    /** An object without an id of its own may have been overwritten there. */
    private boolean isReplaced(String id, HeadObjectResponse head) throws RequestException {
        if (!id.isEmpty() && !id.equals(VersionIds.NULL) && old.adoption().versioned()) {
            return false;
        }
        long origin = old.originOf(head);
        return isAdopted()
                ? old.isSinceStart(origin)
                        || !ForeignBucket.unquoted(head.eTag()).equals(version.etag())
                : origin != version.version().sequence();
    }

    private boolean isWrittenBack() {
        Provenance.Receipt receipt = receipt();
        return receipt != null
                && receipt.isComplete()
                && receipt.revision() == version.provenance().revision();
    }

    /** An event hold that a client has released here stays released. */
    private boolean isWeaker(ObjectVersion here, VersionLock theirs) {
        VersionLock ours = here.attributes().lock();
        if (ours.eventHold() != null && !ours.isUnderEventHold() && theirs.isUnderEventHold()) {
            return false;
        }
        VersionLock rounded = ours.mode() == null
                ? ours
                : ours.withRetention(ours.mode(), ours.untilMillis() + ROUNDING_MILLIS, ours.eventHold());
        return !rounded.retainsLike(theirs, old.site().metadata().dateClock().millis());
    }

    /** A longer retention in governance mode and a shorter one in compliance mode cannot be merged. */
    private void requireRetention(VersionLock theirs) throws RequestException {
        ObjectVersion merged = old.site()
                .objects()
                .versions()
                .find(old.bucket(), version.key(), new VersionSelector.Exact(version.version()));
        if (merged != null && isWeaker(merged, theirs)) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The version has another retention at the old store. Give it one here that is as long and as strict.");
        }
    }
}
