package io.coffer.gateway.feature.replication.link;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.feature.replication.transfer.Piece;
import io.coffer.gateway.feature.replication.transfer.Reopened;
import io.coffer.gateway.feature.replication.transfer.TransferSlots;
import io.coffer.gateway.store.object.SealedRun;
import io.coffer.gateway.store.object.StoredVersions;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.proto.metadata.ReplicaMessages;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaAnswer;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaBucket;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaQuestion;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends versions to a Coffer, which keeps their ids, dates, parts and encryption. They may arrive in any order. */
public final class CofferLink implements Link {
    private final OwnSite site;
    private final Bucket bucket;
    private final ReplicationDestination destination;
    private final Peer peer;
    private final UnencryptedCopies unencrypted;

    /** Whether this link has found that the destination does not encrypt. The next link asks again, because an upgrade there changes it. */
    private volatile boolean lacksEncryption;

    public CofferLink(OwnSite site, Bucket bucket, ReplicationDestination destination, Peer peer) {
        this.site = site;
        this.bucket = bucket;
        this.destination = destination;
        this.peer = peer;
        this.unencrypted = new UnencryptedCopies(site, bucket, destination);
    }

    @Override
    public Facts check() throws IOException, RequestException {
        ReplicaBucket there = describe(peer, ReplicaQuestion.getDefaultInstance());
        if (there.getIdentity().equals(site.identityOf(bucket))) {
            throw new RemoteException("the destination is the source bucket itself");
        }
        if (!there.getVersioned()) {
            throw new RemoteException("the destination bucket must have versioning enabled");
        }
        if (bucket.settings().partition().lock().enabled() && !there.getLocks()) {
            throw new RemoteException("the destination bucket must have Object Lock enabled, as the source has");
        }
        return new Facts(there.getIdClass());
    }

    /** The {@link OwnSite#identityOf identity} of a bucket of a Coffer; empty for that of any other store. */
    public static String identityOf(ForeignBucket bucket) throws IOException, RequestException {
        try {
            return describe(Peer.remote(bucket.client(), bucket.name()), ReplicaQuestion.getDefaultInstance())
                    .getIdentity();
        } catch (RemoteException e) {
            if (!isOfOtherStore(e)) {
                throw e;
            }
            return "";
        }
    }

    /** Whether this is the way in which a store that is not a Coffer refuses the question of one. */
    public static boolean isOfOtherStore(RemoteException refusal) {
        return Set.of(400, 403, 404, 405, 411, 412, 415, 501).contains(refusal.status());
    }

    static ReplicaBucket describe(Peer peer, ReplicaQuestion question) throws IOException, RequestException {
        byte[] answer = Attempts.repeating(() -> peer.describe(question.toByteArray()));
        try {
            ReplicaBucket there = Messages.parse(ReplicaBucket.parser(), ByteBuffer.wrap(answer));
            if (!there.getIdentity().isEmpty()) {
                return there;
            }
        } catch (IllegalArgumentException e) {
            // Another kind of server has answered.
        }
        throw new RemoteException(RequestError.NOT_IMPLEMENTED.status(), "", "the destination is not a Coffer");
    }

    static boolean isSealed(ObjectVersion version) {
        Encryption encryption = version.attributes().encryption();
        return encryption != null && encryption.method() == Encryption.Method.CUSTOMER_KEY;
    }

    @Override
    public List<ReplicaCommand.VersionReceipt> send(ObjectVersion version, Pace pace)
            throws IOException, RequestException {
        ReplicaRequest head = head(version);
        if (version.attributes().encryption() == null || isSealed(version)) {
            return transfer(version, head, pace);
        }
        if (!lacksEncryption || !unencrypted.areAllowed(version)) {
            try {
                List<ReplicaCommand.VersionReceipt> receipts = transfer(version, head, pace);
                if (unencrypted.areNoted()
                        && CofferEncryption.of(peer, bucket, version.key()) == CofferEncryption.OFFERED) {
                    unencrypted.note(false);
                }
                return receipts;
            } catch (RemoteException e) {
                // The destination may hang up before it has the body.
                boolean mayBeForEncryption = (e.isUnsupported() || e.status() == 0)
                        && !Thread.currentThread().isInterrupted();
                if (!mayBeForEncryption
                        || CofferEncryption.of(peer, bucket, version.key()) != CofferEncryption.LACKING) {
                    throw e;
                }
            }
            lacksEncryption = true;
            if (!unencrypted.areAllowed(version)) {
                throw unencrypted.refusal();
            }
        }
        unencrypted.note(true);
        ReplicaRequest.Builder plain = head.toBuilder();
        plain.getVersionBuilder().getAttributesBuilder().clearEncryption();
        return transfer(version, plain.build(), pace);
    }

    private List<ReplicaCommand.VersionReceipt> transfer(ObjectVersion version, ReplicaRequest head, Pace pace)
            throws IOException, RequestException {
        Restoration restoration = version.provenance().restoration();
        if (version.latest() && restoration != null && restoration.wasHidden()) {
            uncover(version, head, restoration, pace);
        }
        if (destination.isOwed(version)) {
            create(version, head, pace);
        } else if (!version.deleteMarker()) {
            // An offer would create a delete marker, which has no attributes to change.
            call(head, 0, InputStream::nullInputStream, pace);
        }
        return List.of(destination.receiptFor(version, null, ""));
    }

    /** A destination that keeps the delete markers above the version gets a copy on top of them, whose id is the time of the rollback. */
    private void uncover(ObjectVersion version, ReplicaRequest head, Restoration restoration, Pace pace)
            throws IOException, RequestException {
        if (!call(head.toBuilder().setUncovers(true).build(), 0, InputStream::nullInputStream, pace)
                .getUncovered()) {
            ReplicaRequest.Builder ofCopy = head.toBuilder();
            ofCopy.getVersionBuilder()
                    .setVersion(restoration.micros())
                    .setNullVersion(false)
                    .getProvenanceBuilder()
                    .clearForeignId();
            create(version, ofCopy.build(), pace);
        }
    }

    private void create(ObjectVersion version, ReplicaRequest head, Pace pace) throws IOException, RequestException {
        if (version.parts() > 0 || version.size() > Piece.BYTES) {
            sendParts(version, head, pace);
            return;
        }
        boolean isNew = version.provenance().source() != Provenance.Source.COFFER
                && destination.receipt(version) == null
                && version.provenance().revision() == 0;
        boolean asksFirst = version.deleteMarker() || version.size() > TransferSlots.SMALL_BYTES || !isNew;
        if (!asksFirst || !call(head, 0, InputStream::nullInputStream, pace).getPresent()) {
            sendRange(version, head.toBuilder().setStep(ReplicaRequest.Step.WHOLE), 0, version.size(), pace);
        }
    }

    /** The storage class belongs to a site, so a replica has that of its rule. */
    private ReplicaRequest head(ObjectVersion version) throws RequestException {
        ReplicationRule.Replicas options =
                Objects.requireNonNull(destination.ruleFor(version)).replicas();
        Map<String, String> headers = new HashMap<>(withoutClass(version.attributes()));
        if (!options.storageClass().isEmpty()
                && !options.storageClass().equals(StorageClasses.STANDARD)
                && !version.deleteMarker()) {
            headers.put(StorageClasses.HEADER, options.storageClass());
        }
        Encryption encryption = version.attributes().encryption();
        boolean keyRequired = destination.bucket().isPaired();
        if (encryption != null && encryption.method() == Encryption.Method.MANAGED_KEY) {
            keyRequired |= !options.kmsKey().isEmpty();
            String key =
                    options.kmsKey().isEmpty() ? site.encryption().portableName(encryption.key()) : options.kmsKey();
            if (destination.bucket().isPaired() && key.startsWith("arn:")) {
                // The id is the same at both sites, but the ARN of a root account's key is not.
                key = key.substring(key.lastIndexOf('/') + 1);
            }
            encryption = new Encryption(
                    encryption.method(), key, encryption.context(), encryption.bucketKey(), encryption.keyCheck());
        }
        Provenance provenance = version.provenance().arrivedAt(0);
        return ReplicaRequest.newBuilder()
                .setVersion(version.with(
                                version.owner(),
                                version.attributes().withHeaders(headers).withEncryption(encryption),
                                provenance)
                        .toMessage())
                .setKeyRequired(keyRequired)
                .build();
    }

    private void sendParts(ObjectVersion version, ReplicaRequest head, Pace pace) throws IOException, RequestException {
        ReplicaAnswer offer = call(
                head.toBuilder().setStep(ReplicaRequest.Step.OFFER_PARTS).build(),
                0,
                InputStream::nullInputStream,
                pace);
        if (offer.getPresent()) {
            return;
        }
        StoredVersions versions = site.objects().versions();
        List<Piece> pieces;
        if (version.parts() > 0) {
            pieces = Piece.ofParts(versions.parts(bucket, version));
        } else if (isSealed(version)) {
            pieces = Piece.ofSizes(versions.runs(bucket, version, 0, version.size()).stream()
                    .map(DataRun::length)
                    .toList());
        } else {
            pieces = Piece.cut(version.size());
        }
        Set<Integer> arrived = Set.copyOf(offer.getPartsList());
        ReplicaRequest.Builder ofUpload = head.toBuilder().setUpload(offer.getUpload());
        for (Piece piece : pieces) {
            if (!arrived.contains(piece.part().number())) {
                sendRange(
                        version,
                        ofUpload.clone()
                                .setStep(ReplicaRequest.Step.PART)
                                .setPart(piece.part().toMessage()),
                        piece.offset(),
                        piece.size(),
                        pace);
            }
        }
        ofUpload.setStep(ReplicaRequest.Step.COMPLETE).getPartBuilder().setNumber(pieces.size());
        call(ofUpload.build(), 0, InputStream::nullInputStream, pace);
    }

    private void sendRange(ObjectVersion version, ReplicaRequest.Builder head, long offset, long length, Pace pace)
            throws IOException, RequestException {
        StoredVersions versions = site.objects().versions();
        if (isSealed(version)) {
            List<DataRun> runs = versions.runs(bucket, version, offset, length);
            runs.forEach(run -> head.addRuns(ReplicaFrame.encode(SealedRun.of(run))));
            long stored = head.getRunsList().stream()
                    .mapToLong(ReplicaMessages.SealedRun::getStoredLength)
                    .sum();
            call(head.build(), stored, () -> versions.openSealed(bucket, version, runs), pace);
        } else {
            call(
                    head.build(),
                    length,
                    () -> versions.open(
                            bucket, version, offset, length, site.encryption().ofOwnRead(bucket, version)),
                    pace);
        }
    }

    private ReplicaAnswer call(ReplicaRequest head, long dataBytes, Attempts.Call<InputStream> data, Pace pace)
            throws IOException, RequestException {
        try (Reopened frames = new Reopened(() -> pace.limited(ReplicaFrame.write(head, data.run())))) {
            byte[] body = Attempts.repeating(() -> frames.during(
                    () -> peer.send(head.getVersion().getKey(), ReplicaFrame.length(head, dataBytes), frames)));
            ReplicaAnswer answer = ReplicaAnswer.parseFrom(body);
            if (!answer.getPresent() && head.getStep() != ReplicaRequest.Step.OFFER && !answer.hasUpload()) {
                throw new RemoteException("the destination has not confirmed the replica");
            }
            if (answer.getPresent()
                    && !answer.getEventHolds()
                    && head.getStep() != ReplicaRequest.Step.PART
                    && head.getVersion()
                            .getAttributes()
                            .getLock()
                            .getEventHold()
                            .hasDuration()) {
                throw ForeignLocks.droppedHold();
            }
            return answer;
        }
    }

    /** Both sides list the same range, and the shorter list ends the page. */
    @Override
    public void compare(Comparison comparison) throws IOException, RequestException {
        Comparison.Position from = comparison.position();
        List<ObjectVersion> here =
                site.objects().versions().list(bucket, "", from.key(), from.version(), Comparison.PAGE);
        ReplicaBucket listed = describe(
                peer,
                ReplicaQuestion.newBuilder()
                        .setAfterKey(from.key())
                        .setAfterVersion(from.version())
                        .setLimit(Comparison.PAGE)
                        .build());
        TreeMap<Comparison.Position, ObjectVersion> ours = byPosition(here);
        TreeMap<Comparison.Position, ObjectVersion> theirs =
                byPosition(Messages.map(listed.getVersionsList(), ObjectVersion::fromMessage));
        TreeSet<Comparison.Position> all = new TreeSet<>(ours.keySet());
        all.addAll(theirs.keySet());
        Optional<Comparison.Position> end = Stream.concat(
                        here.size() < Comparison.PAGE
                                ? Stream.empty()
                                : Stream.of(Comparison.Position.of(here.getLast())),
                        listed.getLastKey().isEmpty()
                                ? Stream.empty()
                                : Stream.of(new Comparison.Position(listed.getLastKey(), listed.getLastVersion(), 0)))
                .min(Comparator.naturalOrder());
        for (Comparison.Position position : end.isPresent() ? all.headSet(end.get(), true) : all) {
            if (!compare(comparison, ours.get(position), theirs.get(position))) {
                return;
            }
        }
        comparison.endPage(end.orElse(null));
    }

    private static TreeMap<Comparison.Position, ObjectVersion> byPosition(List<ObjectVersion> versions) {
        TreeMap<Comparison.Position, ObjectVersion> sorted = new TreeMap<>();
        versions.forEach(version -> sorted.put(Comparison.Position.of(version), version));
        return sorted;
    }

    private boolean compare(Comparison comparison, @Nullable ObjectVersion here, @Nullable ObjectVersion there)
            throws IOException, RequestException {
        if (here == null) {
            if (there != null && destination.ruleFor(there) != null) {
                comparison.onlyThere(there);
            }
            return true;
        }
        if (!destination.covers(here)) {
            return true;
        }
        if (there == null) {
            return comparison.judge(here, "it is missing", null);
        }
        return comparison.judge(here, difference(here, there), (offset, length) -> peer.open(there, offset, length));
    }

    private String difference(ObjectVersion here, ObjectVersion there) throws RequestException {
        ObjectAttributes ours = here.attributes();
        ObjectAttributes theirs = there.attributes();
        if (here.deleteMarker() != there.deleteMarker()
                || here.size() != there.size()
                || !here.etag().equals(there.etag())
                || here.parts() != there.parts()
                || !Objects.equals(here.checksum(), there.checksum())) {
            return "its size, ETag, parts or checksum differ";
        }
        if (!ours.userMetadata().equals(theirs.userMetadata())
                || !withoutClass(ContentHeaders.ofReplica(ours))
                        .equals(withoutClass(ContentHeaders.ofReplica(theirs)))) {
            return "its metadata differ";
        }
        if (!isEncryptionKept(here, there)) {
            return "its encryption differs";
        }
        VersionLock lock = theirs.lock();
        EventHold hold = lock.eventHold();
        if (hold != null
                && hold.stamp() != 0
                && hold.equals(ours.lock().eventHold())
                && !destination.isOutstanding(here, false)) {
            // Each site has counted the duration from the moment at which it learned of the change.
            lock = lock.withRetention(lock.mode(), ours.lock().untilMillis(), hold);
        }
        return Comparison.ofChanges(
                ours, theirs.tags(), lock, site.metadata().dateClock().millis());
    }

    /** The replica of a version without a key of its own gets its bucket's default, so a replica here does not bind its own original. */
    private boolean isEncryptionKept(ObjectVersion here, ObjectVersion there) throws RequestException {
        boolean cameFromThere =
                here.provenance().isReplica() && !there.provenance().isReplica();
        Encryption original = (cameFromThere ? there : here).attributes().encryption();
        Encryption copy = (cameFromThere ? here : there).attributes().encryption();
        return original == null
                || (copy == null
                        ? unencrypted.areAllowed(original.method())
                        : copy.method() == original.method() || original.method() == Encryption.Method.STORE_KEY);
    }

    private static Map<String, String> withoutClass(ObjectAttributes attributes) {
        return ClassMark.NONE.onto(attributes, "").headers();
    }
}
