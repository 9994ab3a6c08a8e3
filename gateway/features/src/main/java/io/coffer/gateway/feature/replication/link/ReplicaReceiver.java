package io.coffer.gateway.feature.replication.link;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.RequestPlaces;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.object.IncomingBody;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.NewPart;
import io.coffer.gateway.store.object.Replicas;
import io.coffer.gateway.store.object.WriteEncryption;
import io.coffer.gateway.store.payload.ExpectedDigests;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaAnswer;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaBucket;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaQuestion;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the replicas that another Coffer, or another bucket of this one, sends. Thread-safe; blocks.
 *
 * @param ofPair whether they come from the other site of a pair, whose replicas do not tell under which safeguards they were changed
 */
public record ReplicaReceiver(OwnSite site, boolean ofPair) {
    /** The parameter that selects these requests. */
    public static final String SUBRESOURCE = "coffer-replica";

    private static final int MAX_TRIAL_ACTIONS = 32;

    /**
     * Takes a {@link ReplicaFrame}, and returns the body of the answer.
     *
     * @param sender null for a bucket of this cluster with the same owner
     */
    public byte[] receive(Bucket bucket, String key, InputStream body, long length, @Nullable Request sender)
            throws RequestException, IOException {
        try (DocumentMemory.Share memory = site.shares().documents().share(partyOf(bucket, sender))) {
            ReplicaFrame frame;
            ObjectVersion given;
            try {
                frame = ReplicaFrame.read(body, length, memory);
                given = ObjectVersion.fromMessage(frame.head().getVersion());
            } catch (IllegalArgumentException e) {
                throw ReplicaFrame.malformed();
            }
            if (!given.key().equals(key)) {
                throw ReplicaFrame.malformed();
            }
            Switches switches = site.switches().ofBucket(bucket);
            return step(bucket, admit(bucket, given, switches, sender), frame, switches, sender)
                    .toByteArray();
        } catch (IOException e) {
            if (e.getCause() instanceof RequestException refusal) {
                throw refusal;
            }
            throw e;
        }
    }

    private Party partyOf(Bucket bucket, @Nullable Request sender) throws RequestException {
        RequestPlaces.Owners owners = site.shares().owners();
        return sender == null ? owners.partyOf(bucket.owner()) : owners.partyOf(sender.identity(), bucket);
    }

    /** Returns the version as this bucket is to have it. */
    private ObjectVersion admit(Bucket bucket, ObjectVersion given, Switches switches, @Nullable Request sender)
            throws RequestException {
        ReplicaChecks.requireWellFormed(given, switches);
        if (sender != null) {
            ReplicaChecks.requireAllowed(site.access(), sender, bucket, given);
        }
        Provenance.Stamps stamps = given.provenance().stamps();
        AccessControlList acl = given.attributes().acl();
        ReplicaWrite aclWrite = ReplicaWrite.ofAcl(given);
        boolean grants = aclWrite != null
                && site.lists().acceptsOnReplica(bucket, switches, acl)
                && (sender == null || ReplicaChecks.isAllowed(site.access(), sender, bucket, aclWrite));
        return given.with(
                bucket.owner(),
                site.classes()
                        .assign(
                                bucket,
                                ContentHeaders.ofReplica(given.attributes()).withAcl(grants ? acl : null)),
                Provenance.of(Provenance.Source.COFFER, given.provenance().foreignId())
                        .dated(datedMillis(given))
                        .restored(restoration(bucket, given, sender))
                        .with(new Provenance.Stamps(stamps.tags(), stamps.hold(), grants ? stamps.acl() : 0)));
    }

    /** The date of a version whose id is ahead of it, or 0. */
    private long datedMillis(ObjectVersion given) throws RequestException {
        long millis = given.provenance().datedMillis();
        return millis > 0 && site.metadata().hasReached(KnownVersions.RELEASE_0_6) ? millis : 0;
    }

    /** A restoration renews the age of a version, so only a sender that may delete it does that to one of the bucket's own. */
    private @Nullable Restoration restoration(Bucket bucket, ObjectVersion given, @Nullable Request sender)
            throws RequestException {
        Restoration told = given.provenance().restoration();
        return told == null || !new HiddenReplicas(site, bucket, sender, ofPair).mayRestore(given)
                ? null
                : new Restoration(told.micros(), told.dateMillis(), told.sharesSecond(), false);
    }

    private ReplicaAnswer step(
            Bucket bucket, ObjectVersion version, ReplicaFrame frame, Switches switches, @Nullable Request sender)
            throws RequestException, IOException {
        Replicas replicas = site.objects().replicas();
        ReplicaRequest head = frame.head();
        ReplicaAnswer.Builder answer =
                ReplicaAnswer.newBuilder().setPresent(true).setEventHolds(true);
        if (version.deleteMarker() && head.getStep() != ReplicaRequest.Step.OFFER) {
            throw ReplicaFrame.malformed();
        }
        if (head.getUncovers()) {
            frame.requireEnd();
            return answer.setUncovered(new HiddenReplicas(site, bucket, sender, ofPair).uncover(version))
                    .build();
        }
        switch (head.getStep()) {
            case OFFER, OFFER_PARTS -> {
                frame.requireEnd();
                answer.setPresent(offer(bucket, version, sender));
                if (!answer.getPresent() && head.getStep() == ReplicaRequest.Step.OFFER_PARTS) {
                    Upload upload = replicas.upload(object(bucket, version, head, switches, sender), version);
                    answer.setUpload(IdCodec.encode(upload.id()));
                    replicas.parts(bucket, upload).forEach(part -> answer.addParts(part.number()));
                }
            }
            case WHOLE -> {
                if (shortensHold(bucket, version)) {
                    offer(bucket, version, sender);
                }
                replicas.put(object(bucket, version, head, switches, sender), version, bytes(frame, version));
            }
            case PART -> {
                Upload upload = replicas.upload(bucket, version, IdCodec.upload(head.getUpload()));
                Encryption method = upload.attributes().encryption();
                WriteEncryption encryption = method == null
                        ? site.encryption().ofUnencryptedUpload()
                        : site.encryption().ofReplica(bucket, method, true, sender);
                ObjectPart part = ObjectPart.fromMessage(head.getPart());
                replicas.putPart(
                        new NewPart(bucket, upload, part.number(), encryption, switches), part, bytes(frame, version));
            }
            case COMPLETE -> {
                frame.requireEnd();
                if (!offer(bucket, version, sender)) {
                    replicas.complete(
                            bucket,
                            version,
                            replicas.upload(bucket, version, IdCodec.upload(head.getUpload())),
                            head.getPart().getNumber());
                }
            }
            case UNRECOGNIZED -> throw ReplicaFrame.malformed();
        }
        return answer.build();
    }

    /** A replica can weaken the lock of an existing version in one way, which is a later state of its event hold. */
    private boolean offer(Bucket bucket, ObjectVersion version, @Nullable Request sender) throws RequestException {
        Replicas replicas = site.objects().replicas();
        if (!shortensHold(bucket, version)) {
            return replicas.offer(bucket, version);
        }
        if (sender != null) {
            return site.acts().run("PostReplica", sender, check -> {
                check.protect(
                        Act.LIFT_HOLD,
                        "bucket " + bucket.qualifiedName() + ", version " + version.version(),
                        bucket.id(),
                        String.valueOf(version.attributes().lock().eventHold()));
                return replicas.offer(bucket, version, true);
            });
        }
        SafeguardRule rule = site.acts().safeguards().rule();
        if (rule.approvals() || (ofPair && rule.secondFactor())) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The safeguards protect the event hold of the replica. Lift it in the destination bucket too.");
        }
        return replicas.offer(bucket, version, true);
    }

    private boolean shortensHold(Bucket bucket, ObjectVersion given) throws RequestException {
        EventHold told = given.attributes().lock().eventHold();
        if (told == null) {
            return false;
        }
        String foreign = given.version().foreign();
        EventHold present = site.objects()
                .lookup()
                .lockOf(
                        bucket,
                        given.key(),
                        foreign.isEmpty()
                                ? new VersionSelector.Exact(given.version())
                                : new VersionSelector.Foreign(foreign))
                .eventHold();
        return present != null
                && told.stamp() > present.stamp()
                && HoldDuration.isShorter(told.duration(), present.duration());
    }

    private NewObject object(
            Bucket bucket, ObjectVersion version, ReplicaRequest head, Switches switches, @Nullable Request sender)
            throws RequestException {
        WriteEncryption encryption =
                site.encryption().ofReplica(bucket, version.attributes().encryption(), head.getKeyRequired(), sender);
        return new NewObject(
                bucket, version.key(), bucket.owner(), version.attributes(), encryption, WriteCondition.NONE, switches);
    }

    private static Replicas.Bytes bytes(ReplicaFrame frame, ObjectVersion version) {
        return new Replicas.Bytes(
                new IncomingBody(frame.data(), ExpectedDigests.NONE),
                CofferLink.isSealed(version) ? frame.runs() : null);
    }

    /** Describes a bucket, with a page of its versions if the question asks for them. The sender sees only the keys that it may replicate. */
    public byte[] describe(Bucket bucket, ByteBuffer body, @Nullable Request sender) throws RequestException {
        ReplicaQuestion question;
        try {
            question = Messages.parse(ReplicaQuestion.parser(), body);
        } catch (IllegalArgumentException e) {
            throw ReplicaFrame.malformed();
        }
        ReplicaBucket.Builder answer = ReplicaBucket.newBuilder()
                .setIdentity(site.identityOf(bucket))
                .setVersioned(bucket.versioning() == Versioning.ENABLED)
                .setLocks(bucket.settings().partition().lock().enabled())
                .setIdClass(site.subscriptions().of(bucket).idClass());
        if (sender != null && !question.getTrialKey().isEmpty()) {
            answer.setTried(true);
            for (String action : question.getTrialActionsList().stream()
                    .limit(MAX_TRIAL_ACTIONS)
                    .toList()) {
                if (!isAllowed(sender, action, bucket, question.getTrialKey())) {
                    answer.addDenied(action);
                }
            }
        }
        int limit = Math.clamp(question.getLimit(), 0, Query.MAX_PAGE);
        if (limit == 0) {
            return answer.build().toByteArray();
        }
        if (sender != null) {
            site.access()
                    .require(
                            new AccessQuestion(sender, Set.of("s3:ListBucketVersions"), sender.target(), bucket, null));
        }
        try (Turns.Turn _ = site.shares().listings().enter(partyOf(bucket, sender))) {
            return describePage(bucket, question, limit, sender, answer);
        }
    }

    private boolean isAllowed(Request sender, String action, Bucket bucket, String key) throws RequestException {
        Target target = new Target.ObjectTarget(bucket.name(), key);
        return site.access().ask(new AccessQuestion(sender, Set.of(action), target, bucket, null)) != null;
    }

    private byte[] describePage(
            Bucket bucket, ReplicaQuestion question, int limit, @Nullable Request sender, ReplicaBucket.Builder answer)
            throws RequestException {
        List<ObjectVersion> page = site.objects()
                .versions()
                .list(bucket, "", question.getAfterKey(), Math.max(0, question.getAfterVersion()), limit);
        for (ObjectVersion version : page) {
            if (sender == null || isAllowed(sender, ReplicaChecks.REPLICATE_OBJECT, bucket, version.key())) {
                answer.addVersions(version.with(
                                version.owner(),
                                version.attributes().withAcl(null),
                                Provenance.of(
                                        version.provenance().source(),
                                        version.provenance().foreignId()))
                        .toMessage());
            }
        }
        if (page.size() == limit) {
            answer.setLastKey(page.getLast().key())
                    .setLastVersion(page.getLast().version().sequence());
        }
        return answer.build().toByteArray();
    }
}
