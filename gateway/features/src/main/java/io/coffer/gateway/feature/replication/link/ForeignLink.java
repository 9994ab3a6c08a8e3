package io.coffer.gateway.feature.replication.link;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Trial;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockRetention;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Sends versions to a store that gives its own ids and dates. The versions of a key go oldest first, so that the newest ends on top. The id of each
 * copy is stored before the next one is made, and no version is ever deleted there. A destination without versioning therefore takes only one version
 * of each key. The old store of an adoption is the exception: it follows the bucket as if the clients still used it.
 */
public final class ForeignLink implements Link {
    private static final int FIRST_PAGE = 4;

    private final OwnSite site;
    private final Bucket bucket;
    private final ReplicationDestination destination;
    private final ForeignBucket there;
    private final ForeignEncryption encryption;
    private final UnencryptedCopies unencrypted;

    ForeignLink(OwnSite site, Bucket bucket, ReplicationDestination destination, ForeignBucket there) {
        this.site = site;
        this.bucket = bucket;
        this.destination = destination;
        this.there = there;
        this.encryption = new ForeignEncryption(there);
        this.unencrypted = new UnencryptedCopies(site, bucket, destination);
    }

    @Override
    public Facts check() throws IOException {
        var _ = requireNotSuspended();
        return new Facts(0);
    }

    private Versioning requireNotSuspended() throws RemoteException {
        Versioning versioning = there.versioningOfAllKeys();
        if (versioning == Versioning.SUSPENDED && !isWriteBack()) {
            throw refusal(
                    "the versioning of the destination is suspended or excludes prefixes or folders, so a write could destroy a copy; enable it for all keys");
        }
        return versioning;
    }

    private static RemoteException refusal(String cause) {
        return new RemoteException(
                RequestError.INVALID_BUCKET_STATE.status(), RequestError.INVALID_BUCKET_STATE.code(), cause);
    }

    private boolean isWriteBack() {
        return destination.kind() == ReplicationDestination.Kind.WRITE_BACK;
    }

    /** The id of a version's copy, which may be gone; null if it has never had one. */
    private @Nullable String copyOf(ObjectVersion version) {
        if (isWriteBack() && version.provenance().source() == Provenance.Source.ADOPTION) {
            return SourceEntry.of(version).versionId();
        }
        Provenance.Receipt receipt = destination.receipt(version);
        return receipt == null ? null : receipt.copy();
    }

    /** The id under which that copy is found now. Garage gives each write an id that it ignores later, and versioning may have been enabled since. */
    private @Nullable String copyOf(ObjectVersion version, Versioning versioning) {
        String copy = copyOf(version);
        if (copy == null) {
            return null;
        }
        if (versioning == Versioning.UNVERSIONED) {
            return "";
        }
        return copy.isEmpty() && !version.deleteMarker() ? VersionIds.NULL : copy;
    }

    @Override
    public List<ReplicaCommand.VersionReceipt> send(ObjectVersion version, Pace pace)
            throws IOException, RequestException {
        try {
            return transfer(version, pace);
        } catch (RemoteException e) {
            if (!isForLackOfTags(version, e)) {
                throw e;
            }
        }
        site.redefine(bucket, destination.bucket(), ForeignLink::withoutTags);
        ObjectVersion present =
                site.objects().versions().find(bucket, version.key(), new VersionSelector.Exact(version.version()));
        return present == null
                ? List.of()
                : new ForeignLink(site, bucket, withoutTags(destination), there).transfer(present, pace);
    }

    /** A rule may be older than the trial that finds a store without tags. Such a store may hang up before it has the body, so it is asked. */
    private boolean isForLackOfTags(ObjectVersion version, RemoteException failure) throws RequestException {
        return (failure.isUnsupported() || failure.status() == 0)
                && !Thread.currentThread().isInterrupted()
                && !destination.trial().tagless()
                && (!version.attributes().tags().isEmpty()
                        || version.provenance().stamps().tags() != 0)
                && new WriteTrial(new Trial(there.client(), there.name(), prefixOf(version))).lacksTags();
    }

    private String prefixOf(ObjectVersion version) {
        ReplicationRule rule = destination.ruleFor(version);
        return rule == null ? "" : Objects.requireNonNullElse(rule.filter().prefix(), "");
    }

    private static ReplicationDestination withoutTags(ReplicationDestination destination) {
        return destination.with(destination.trial().withoutTags());
    }

    private List<ReplicaCommand.VersionReceipt> transfer(ObjectVersion version, Pace pace)
            throws IOException, RequestException {
        // Whoever owns the bucket there can change its versioning at any time.
        Versioning versioning = isWriteBack() ? null : requireNotSuspended();
        String copy = versioning == null ? copyOf(version) : copyOf(version, versioning);
        if (copy != null && update(version, copy)) {
            requireWhole(note(version, copy));
        } else if (!destination.isOwed(version)) {
            return List.of(destination.receiptFor(version, copy, ""));
        } else if (versioning == Versioning.UNVERSIONED) {
            requireWhole(note(version, makeOnlyCopy(version, pace)));
        } else {
            makeInOrder(version, pace);
        }
        return List.of();
    }

    private static void requireWhole(@Nullable RemoteException shortcoming) throws RemoteException {
        if (shortcoming != null) {
            throw shortcoming;
        }
    }

    /** Only the current version takes a free key, so that no reader there finds an outdated one without a failure here. */
    private String makeOnlyCopy(ObjectVersion version, Pace pace) throws IOException, RequestException {
        HeadObjectResponse present = there.head(version.key(), "");
        if (version.deleteMarker() && (present == null || !version.latest())) {
            return "";
        }
        if (present == null && version.latest()) {
            return write(version, pace);
        }
        if (present != null && namesAsOrigin(present, version) && update(version, "")) {
            return "";
        }
        throw refusal("the destination has no versioning, so it keeps only one version of each key; "
                + "enable versioning there, or replicate to a store that has it");
    }

    private boolean namesAsOrigin(HeadObjectResponse head, ObjectVersion version) throws RequestException {
        return upload(version, new Pace(null)).origin().equals(ForeignBucket.originOf(head));
    }

    private void makeInOrder(ObjectVersion version, Pace pace) throws IOException, RequestException {
        Order order = order(version);
        ObjectVersion covered = order.covered();
        if (covered != null) {
            // This fails for archived bytes. The older version would otherwise stay the current one there.
            site.objects()
                    .versions()
                    .runs(bucket, covered, 0, covered.provenance().absent() ? 0 : covered.size());
        }
        List<Sent> unnoted = new ArrayList<>();
        RemoteException failure = null;
        RequestException archived = null;
        for (VersionId id : order.missing()) {
            try {
                Attempts.repeating(() -> {
                    ObjectVersion next =
                            site.objects().versions().find(bucket, version.key(), new VersionSelector.Exact(id));
                    return next != null && unnoted.add(new Sent(next, make(next, pace)));
                });
            } catch (RemoteException e) {
                // Another version that is refused fails again in its own transfer.
                if (e.status() / 100 != 4) {
                    throw e;
                }
                failure = id.equals(version.version()) ? e : failure;
            } catch (RequestException e) {
                // So does one whose bytes are in a remote archive.
                if (e.error() != RequestError.INVALID_OBJECT_STATE) {
                    throw e;
                }
                archived = id.equals(version.version()) ? e : archived;
            }
            RemoteException shortcoming = covered == null ? note(unnoted, version) : null;
            failure = shortcoming == null ? failure : shortcoming;
        }
        if (covered != null
                && !unnoted.isEmpty()
                && unnoted.getLast().version().version().compareTo(covered.version()) < 0) {
            unnoted.add(new Sent(covered, write(covered, pace)));
        }
        requireWhole(note(unnoted, version));
        if (archived != null) {
            throw archived;
        }
        if (failure != null) {
            throw failure;
        }
    }

    private record Sent(ObjectVersion version, String copy) {}

    /**
     * @param missing the versions of a key without a copy, oldest first
     * @param covered the newest version whose copy still exists, if it is newer than a missing one; it is sent again, so that it stays the current one
     */
    private record Order(List<VersionId> missing, @Nullable ObjectVersion covered) {}

    private Order order(ObjectVersion wanted) throws IOException, RequestException {
        List<VersionId> missing = new ArrayList<>();
        ObjectVersion covered = null;
        List<ObjectVersion> page = site.objects().versions().list(bucket, wanted.key(), "", 0, FIRST_PAGE);
        while (!page.isEmpty()) {
            for (ObjectVersion version : page) {
                int newer = version.version().compareTo(wanted.version());
                Provenance.Receipt receipt = destination.receipt(version);
                boolean copied = copyOf(version) != null
                        && (receipt == null
                                || receipt.generation()
                                        == destination.generation().millis());
                if (!version.key().equals(wanted.key()) || (copied && newer < 0)) {
                    return new Order(missing.reversed(), covered);
                }
                if (newer == 0
                        || (!copied
                                && destination.isOutstanding(version, false)
                                && destination.isOwed(version)
                                && !CofferLink.isSealed(version)
                                && (receipt == null || !receipt.failed()))) {
                    missing.add(version.version());
                } else if (copied && covered == null && hasCopy(version)) {
                    covered = version;
                }
            }
            page = site.objects()
                    .versions()
                    .list(
                            bucket,
                            wanted.key(),
                            wanted.key(),
                            page.getLast().version().sequence(),
                            Comparison.PAGE);
        }
        return new Order(missing.reversed(), covered);
    }

    private boolean hasCopy(ObjectVersion version) throws RemoteException {
        String copy = Objects.requireNonNull(copyOf(version));
        return version.deleteMarker() ? there.hasMarker(version.key(), copy) : there.head(version.key(), copy) != null;
    }

    /** Returns the id of the copy. An earlier attempt may have made it without learning that. */
    private String make(ObjectVersion version, Pace pace) throws IOException, RequestException {
        if (!version.deleteMarker()) {
            // A second copy is better than none.
            HeadObjectResponse newest = headIfAllowed(version.key(), "");
            if (newest != null && namesAsOrigin(newest, version)) {
                String copy = Objects.requireNonNullElse(newest.versionId(), "");
                update(version, copy);
                return copy;
            }
        }
        return write(version, pace);
    }

    /** Null also after a denial. A key may only be allowed to write, and Amazon denies the HEAD of a missing object to one that may not list. */
    private @Nullable HeadObjectResponse headIfAllowed(String key, String copy) throws RemoteException {
        try {
            return there.head(key, copy);
        } catch (RemoteException e) {
            if (e.isDenial()) {
                return null;
            }
            throw e;
        }
    }

    private String write(ObjectVersion version, Pace pace) throws IOException, RequestException {
        if (version.deleteMarker()) {
            return Objects.requireNonNullElse(delete(version.key()), "");
        }
        ContentHeaders.refuseManifest(version.attributes());
        if (isWriteBack()) {
            // The notes come first, because the answer may be lost and a client may delete the version meanwhile.
            site.objects()
                    .replicas()
                    .note(
                            bucket,
                            List.of(),
                            List.of(
                                    SourceEntry.writtenVersion(
                                            version.key(), version.version().sequence()),
                                    SourceEntry.writtenSize(version.key(), version.size())));
        }
        ForeignUpload upload = upload(version, pace);
        String copy = upload.run(encryption, unencrypted);
        if (upload.isInParts() && version.provenance().revision() > 0) {
            update(version, copy);
        }
        return copy;
    }

    /** Deletes a key without naming a version, and returns the id of the delete marker if there is one. */
    public @Nullable String delete(String key) throws RemoteException {
        return there.client()
                .call(s3 -> s3.deleteObject(b -> b.bucket(there.name()).key(key)))
                .versionId();
    }

    private ForeignUpload upload(ObjectVersion version, Pace pace) {
        return new ForeignUpload(site, bucket, destination, there, version, pace);
    }

    /** Gives a copy the version's tags, and its lock if that is stronger. Returns false if the copy is gone. */
    private boolean update(ObjectVersion version, String copy) throws IOException, RequestException {
        String key = version.key();
        if (version.deleteMarker()) {
            return there.hasMarker(key, copy);
        }
        if (isWriteBack() && copy.isEmpty() && !version.latest()) {
            return true;
        }
        HeadObjectResponse head = there.head(key, copy);
        boolean isReplaceable = copy.isEmpty() || copy.equals(VersionIds.NULL);
        if (head == null || (isReplaceable && !isWriteBack() && isOther(head, version))) {
            return false;
        }
        String id = ForeignBucket.orNull(copy);
        // The store may have had no tags when the copy was made.
        boolean mayDiffer = version.provenance().stamps().tags() != 0
                || (destination.generation().resynchronised()
                        && !version.attributes().tags().isEmpty());
        if (mayDiffer && !destination.trial().tagless()) {
            List<Tag> tags = version.attributes().tags().entrySet().stream()
                    .map(tag -> Tag.builder()
                            .key(tag.getKey())
                            .value(tag.getValue())
                            .build())
                    .toList();
            // DeleteObjectTagging would need further permissions.
            there.client()
                    .call(s3 -> s3.putObjectTagging(
                            b -> b.bucket(there.name()).key(key).versionId(id).tagging(all -> all.tagSet(tags))));
        }
        long now = site.metadata().dateClock().millis();
        VersionLock ours = version.attributes().lock();
        VersionLock theirs = ForeignBucket.lockOf(head);
        Optional<ObjectLockRetention> retention = ForeignLocks.update(ours, theirs, now);
        if (retention.isPresent()) {
            there.client()
                    .call(s3 -> s3.putObjectRetention(
                            b -> b.bucket(there.name()).key(key).versionId(id).retention(retention.get())));
        }
        if (ours.hold() && !theirs.hold()) {
            there.client()
                    .call(s3 -> s3.putObjectLegalHold(b -> b.bucket(there.name())
                            .key(key)
                            .versionId(id)
                            .legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.ON))));
        }
        return true;
    }

    /** Returns the shortcoming of the wanted version, if that is among them. The others fail again in their own transfers. */
    private @Nullable RemoteException note(List<Sent> sent, ObjectVersion wanted) throws IOException, RequestException {
        RemoteException ofWanted = null;
        for (Sent one : sent) {
            RemoteException shortcoming = note(one.version(), one.copy());
            ofWanted = one.version().version().equals(wanted.version()) ? shortcoming : ofWanted;
        }
        sent.clear();
        return ofWanted;
    }

    /** Stores the receipt for a copy. It is that of a failure if the copy has a shortcoming, which is then returned. */
    private @Nullable RemoteException note(ObjectVersion version, String copy) throws IOException, RequestException {
        RemoteException shortcoming = shortcomingOf(version, copy);
        boolean writtenBack = isWriteBack() && !copy.isEmpty() && !copy.equals(VersionIds.NULL);
        site.objects()
                .replicas()
                .note(
                        bucket,
                        List.of(
                                shortcoming == null
                                        ? destination.receiptFor(version, copy, "")
                                        : destination.failureOf(version, copy)),
                        writtenBack ? List.of(new SourceEntry(version.key(), copy)) : List.of());
        return shortcoming;
    }

    /**
     * Stores ignore the headers of protections that they lack, so the copy of a protected version is read back. If the key may not do that, a lock
     * counts as missing, and the encryption as present, because it was tried before the upload.
     */
    private @Nullable RemoteException shortcomingOf(ObjectVersion version, String copy)
            throws RemoteException, RequestException {
        VersionLock ours = version.attributes().lock();
        long now = site.metadata().dateClock().millis();
        // A copy that has arrived may be older than the encryption of its version.
        boolean needsEncryption = destination.isOwed(version) && !unencrypted.areAllowed(version);
        if (!ours.forbidsDeletion(now, false) && !needsEncryption) {
            return null;
        }
        HeadObjectResponse head = headIfAllowed(version.key(), copy);
        return head != null && needsEncryption && head.serverSideEncryptionAsString() == null
                ? refusal("the version is encrypted, and its copy is not; delete the copy, and resynchronise")
                : ForeignLocks.dropped(ours, head == null ? VersionLock.NONE : ForeignBucket.lockOf(head), now);
    }

    /** Asks for the copy of each version. The other objects of the destination are not listed. */
    @Override
    public void compare(Comparison comparison) throws IOException, RequestException {
        Comparison.Position from = comparison.position();
        List<ObjectVersion> page =
                site.objects().versions().list(bucket, "", from.key(), from.version(), Comparison.PAGE);
        Versioning versioning =
                there.client().mayKeepVersions(there.name()) ? Versioning.ENABLED : Versioning.UNVERSIONED;
        for (ObjectVersion version : page) {
            String copy = copyOf(version, versioning);
            boolean expected = copy == null
                    ? destination.isOutstanding(version, false)
                    : destination.covers(version) && (!isWriteBack() || !copy.isEmpty() || version.latest());
            if (expected
                    && !comparison.judge(
                            version,
                            copy == null ? "it is missing" : difference(version, copy),
                            copy == null
                                    ? null
                                    : (offset, length) -> there.open(version.key(), copy, null, offset, length))) {
                return;
            }
        }
        comparison.endPage(page.size() < Comparison.PAGE ? null : Comparison.Position.of(page.getLast()));
    }

    /** A copy lacks its origin only if its own metadata leave no room for it. */
    private boolean isOther(HeadObjectResponse head, ObjectVersion version) throws RequestException {
        boolean hasOrigin = !(isWriteBack() && version.provenance().source() == Provenance.Source.ADOPTION)
                && (!ForeignBucket.originOf(head).isEmpty()
                        || upload(version, new Pace(null)).metadata().containsKey(ForeignBucket.ORIGIN));
        return head.contentLength() != version.size() || (hasOrigin && !namesAsOrigin(head, version));
    }

    private String difference(ObjectVersion version, String copy) throws IOException, RequestException {
        if (version.attributes().headers().containsKey(ContentHeaders.SWIFT_MANIFEST)) {
            return "it is a large object of Swift, and the copy has only its manifest";
        }
        if (version.latest() && !(isWriteBack() && copy.equals(VersionIds.NULL))) {
            HeadObjectResponse current = there.head(version.key(), "");
            if (version.deleteMarker()
                    ? current != null
                    : current == null
                            || (!copy.isEmpty()
                                    && !copy.equals(
                                            Objects.requireNonNullElse(current.versionId(), VersionIds.NULL)))) {
                return version.deleteMarker() || there.head(version.key(), copy) != null
                        ? "it is not the current version"
                        : "it is missing";
            }
        }
        if (version.deleteMarker()) {
            return there.hasMarker(version.key(), copy) ? "" : "it is missing";
        }
        HeadObjectResponse head = there.head(version.key(), copy);
        if (head == null) {
            return "it is missing";
        }
        if (isOther(head, version)) {
            return "it is another object";
        }
        if (head.serverSideEncryptionAsString() == null && !unencrypted.areAllowed(version)) {
            return "it is not encrypted";
        }
        return Comparison.ofChanges(
                version.attributes(),
                destination.trial().tagless() ? version.attributes().tags() : there.tags(version.key(), copy),
                ForeignBucket.lockOf(head),
                site.metadata().dateClock().millis());
    }
}
