package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UploadCheck;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.compression.Compressibility;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodyDigests;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps that all writes of bytes share: admission, digests, compression, sealing and the commit. Thread-safe; blocks. */
final class BodyIngest {
    private final MetadataService metadata;
    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final ClassCatalog classes;
    final LockBounds locks;
    final HashedNames names;

    BodyIngest(
            MetadataService metadata,
            ObjectLookup lookup,
            ObjectWriter writer,
            ClassCatalog classes,
            LockBounds locks,
            HashedNames names) {
        this.locks = locks;
        this.names = names;
        this.classes = classes;
        this.lookup = lookup;
        this.metadata = metadata;
        this.writer = writer;
    }

    /**
     * The destination of an admitted body.
     *
     * @param compress applies to bytes that are written; shared bytes stay as they are
     * @param policy the protection policy of bytes that are written; empty for the configured one
     * @param isHashed whether the bytes are a whole object to which {@link HashedNames} apply
     */
    record Target(Bucket bucket, String key, boolean compress, String policy, boolean isHashed) {
        /** The bucket as the writer has to see it. */
        Bucket placed() {
            return bucket.withPolicy(policy);
        }
    }

    /**
     * The bytes that a write adds. The two lengths differ only for a form upload, and for a body of unknown length, whose maximum is -1.
     *
     * @param shared whether the bytes are stored already and are taken over as they are
     */
    record Addition(long minLength, long maxLength, boolean shared) {
        static Addition of(IncomingBody body) {
            return new Addition(body.bytes().minLength(), body.bytes().length(), false);
        }

        static Addition copied(long length, boolean shared) {
            return new Addition(length, length, shared);
        }
    }

    /** Looks up the use of quotas that a write frees by replacing a version or a part. */
    @FunctionalInterface
    private interface Replaced {
        Quantity find() throws RequestException;
    }

    /** Commits a body that is durable and matches its digests. */
    @FunctionalInterface
    interface Commit<R> {
        R run(StoredBody stored, BodyDigests digests) throws RefusedException, RequestException;
    }

    /**
     * Every object, part, append and copy passes here before its body is read or its first byte is stored. A limit on the size of uploads belongs here,
     * and into {@link #room}.
     *
     * @param objects the number of objects that the write certainly stores
     */
    private Target admit(Target target, Addition bytes, int objects, Replaced replaced) throws RequestException {
        if (!bytes.shared()) {
            ObjectLimits.checkPutSize(bytes.maxLength());
        }
        Quantity added = new Quantity(bytes.minLength(), objects, objects);
        metadata.allowances().checkEarly(target.bucket(), target.key(), added, () -> added.above(replaced.find()));
        return target;
    }

    Target admit(NewObject object, Addition bytes) throws RequestException {
        return admit(
                target(object, classes.policyFor(object.bucket(), object.attributes())),
                bytes,
                1,
                () -> replacedBy(object));
    }

    Target admit(NewPart part, Addition bytes) throws RequestException {
        Upload upload = part.upload();
        boolean compress = Compressibility.isWorthTrying(part.switches(), upload.attributes());
        return admit(
                new Target(
                        part.bucket(),
                        upload.key(),
                        compress,
                        classes.policyFor(part.bucket(), upload.attributes()),
                        false),
                bytes,
                0,
                () -> replacedBy(part));
    }

    /** The object may exist with another storage class than the request has. */
    Target admitAppend(NewObject object, Addition bytes) throws RequestException {
        names.refuseChange(object.bucket(), object.key(), "appended to");
        return admit(target(object, object.bucket().policy()), bytes, 0, () -> Quantity.ZERO);
    }

    /** Applies the quotas and the state of the disks to a write that has no body yet, and returns the most bytes that they are known to admit. */
    long room(NewObject object, UploadCheck check) throws RequestException {
        // The cached bucket may lack a new quota, which would refuse the commit.
        Bucket bucket = metadata.bucket(object.bucket().qualifiedName());
        Quantity freed = check.inParts() || bucket.quotas().isEmpty() ? Quantity.ZERO : replacedBy(object);
        int objects = check.inParts() ? 0 : 1;
        Quantity growth = new Quantity(check.bytes(), objects, objects).above(freed);
        long left = metadata.allowances().requireRoom(bucket, growth);
        return Math.min(
                freed.bytes() + Math.min(left, Long.MAX_VALUE - freed.bytes()),
                writer.room(bucket.withPolicy(classes.policyFor(bucket, object.attributes())), check.bytes()));
    }

    private Target target(NewObject object, String policy) throws RequestException {
        locks.require(object.bucket(), object.attributes());
        return new Target(
                object.bucket(),
                object.key(),
                Compressibility.isWorthTrying(object.switches(), object.attributes()),
                policy,
                names.applyTo(object.bucket(), object.key(), object.attributes().encryption()));
    }

    private Quantity replacedBy(NewObject object) throws RequestException {
        if (object.bucket().versioning() == Versioning.ENABLED) {
            return Quantity.ZERO;
        }
        try {
            ObjectVersion replaced = lookup.find(object.bucket(), object.key(), VersionSelector.NULL);
            if (replaced == null) {
                return Quantity.ZERO;
            }
            // A recovery window keeps the bytes and the entry.
            return object.bucket().window().isOn() ? new Quantity(0, 1) : new Quantity(replaced.size(), 1, 1);
        } catch (RequestException e) {
            if (e.error() == RequestError.NO_SUCH_VERSION) {
                return Quantity.ZERO;
            }
            throw e;
        }
    }

    private Quantity replacedBy(NewPart part) throws RequestException {
        Upload upload = part.upload();
        try {
            long bytes = metadata
                    .query(
                            part.bucket(),
                            upload.key(),
                            partition -> new UploadQuery.ListParts(
                                    partition, upload.key(), upload.id(), part.number() - 1, 1))
                    .parts()
                    .stream()
                    .filter(found -> found.number() == part.number())
                    .mapToLong(ObjectPart::size)
                    .sum();
            return new Quantity(bytes, 0);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, upload.key(), upload.id().toString());
        }
    }

    /**
     * Checks the condition before the body is read, so that a client does not send gigabytes in vain. The commit checks it again and decides.
     *
     * <p>A cached bucket may have been deleted and created again. Its partition then refuses, and the front end repeats the request with the new
     * bucket. A long body cannot be read twice, so its partition is asked first even without a condition.
     */
    void checkEarly(NewObject object, long length) throws RequestException {
        WriteCondition condition = object.condition();
        boolean conditional = !condition.equals(WriteCondition.NONE);
        if (!conditional && length >= 0 && length <= ObjectLimits.MAX_REPEATABLE_BYTES) {
            return;
        }
        ObjectVersion current = lookup.find(object.bucket(), object.key(), VersionSelector.LATEST);
        if (current == null) {
            if (!condition.ifMatch().isEmpty()) {
                throw new RequestException(RequestError.NO_SUCH_KEY).with("Key", object.key());
            }
        } else if (conditional
                && !(condition.ifNoneMatch().isEmpty() && condition.ifMatch().contains(current.etag()))) {
            throw WriteConditions.failed(condition);
        }
    }

    /**
     * Stores a body, verifies its digests and commits it. Its space is given back unless the commit succeeded or may have.
     *
     * @param algorithms the checksums that the commit needs
     */
    <R> R receive(
            Target target,
            IncomingBody body,
            WriteEncryption encryption,
            Commit<R> commit,
            ChecksumAlgorithm... algorithms)
            throws RefusedException, RequestException, IOException {
        ObjectBody bytes = body.bytes();
        ChecksumAlgorithm[] wanted = algorithms;
        if (target.isHashed()) {
            wanted = Arrays.copyOf(algorithms, algorithms.length + 1);
            wanted[algorithms.length] = ChecksumAlgorithm.SHA256;
        }
        try (BodyDigests digests = body.expected().digestsWith(bytes.length(), encryption.hasMd5Tags(), wanted);
                StoredBody stored = writer.write(
                        target.placed(),
                        target.key(),
                        bytes,
                        digests::update,
                        encryption.sealer(),
                        target.compress())) {
            body.expected().verify(digests, bytes);
            if (target.isHashed()) {
                HashedNames.verify(target.key(), digests);
            }
            body.verified().accept(stored.size());
            return commit.run(stored, digests);
        }
    }

    /** Stores runs under a customer's key as they come. */
    StoredBody receiveSealed(Target target, ObjectBody body, List<SealedRun> runs)
            throws RequestException, IOException {
        if (!runs.stream().allMatch(SealedRun::isValid)
                || runs.stream().mapToLong(SealedRun::storedLength).sum() != body.length()) {
            throw new RequestException(RequestError.INVALID_REQUEST, "The encrypted runs do not fit the body.");
        }
        return writer.writeSealed(target.placed(), target.key(), body, runs);
    }

    /** Makes the bytes the current version of the object's key. */
    Committed<PutReply> commitObject(
            NewObject object, StoredBody stored, String etag, long size, @Nullable StoredChecksum checksum)
            throws RefusedException, RequestException {
        PutReply reply = stored.commit(() -> metadata.submit(
                object.bucket(),
                object.key(),
                partition -> object.madeOf(partition, stored.payload(), etag, size, checksum)));
        return new Committed<>(reply, etag, size, checksum);
    }

    /** Makes the bytes a part of an upload. */
    Committed<PartReply> commitPart(
            NewPart part, StoredBody stored, String etag, long size, @Nullable StoredChecksum checksum)
            throws RefusedException, RequestException {
        Upload upload = part.upload();
        PartReply reply = stored.commit(() -> metadata.submit(
                part.bucket(),
                upload.key(),
                partition -> new UploadCommand.PutPart(
                        partition, upload.key(), upload.id(), part.number(), etag, size, checksum, stored.payload())));
        return new Committed<>(reply, etag, size, checksum);
    }
}
