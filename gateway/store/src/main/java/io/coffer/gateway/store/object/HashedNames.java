package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.payload.BodyDigests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * restic names its files by their SHA-256, so in its backup targets such a name takes only matching bytes. Bytes that are stored already are read for
 * the check. The error is BadDigest. Thread-safe; blocks.
 */
record HashedNames(BucketDocuments documents, KeyStore keys, ObjectLookup lookup, ObjectReader reader) {
    private static final Pattern DIGEST = Pattern.compile("\\p{XDigit}{64}");

    /** No key has this version, so a rename that names it can only be the repetition of an earlier one. */
    private static final VersionId NO_VERSION = new VersionId(1);

    boolean applyTo(Bucket bucket, String key) throws RequestException {
        KnownTarget target = KnownTarget.of(bucket, documents);
        return target != null
                && target.checksNames()
                && DIGEST.matcher(nameOf(key)).matches();
    }

    /** The same for new bytes. A thief could hide the right ones under a key of its own. */
    boolean applyTo(Bucket bucket, String key, @Nullable Encryption encryption) throws RequestException {
        boolean applies = applyTo(bucket, key);
        if (applies && encryption != null && encryption.method() == Encryption.Method.CUSTOMER_KEY) {
            throw refusal("encrypted with a customer's key");
        }
        return applies;
    }

    /** An append spoils a file and a rename hides it, although neither loses its bytes. No backup program needs them, except for restic's temporary names. */
    void refuseChange(Bucket bucket, String key, String how) throws RequestException {
        KnownTarget target = KnownTarget.of(bucket, documents);
        boolean isTemporary = target != null
                && target.program().equals(KnownTarget.RESTIC)
                && !DIGEST.matcher(nameOf(key)).matches()
                && !nameOf(key).equals(nameOf(KnownTarget.RESTIC_CONFIG));
        if (target != null && !isTemporary) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The files of a backup target cannot be %s. 'coffer admin backup-target %s --forget' makes it an ordinary bucket."
                            .formatted(how, bucket.qualifiedName()));
        }
    }

    private static String nameOf(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    static RequestException refusal(String how) {
        return new RequestException(
                RequestError.INVALID_REQUEST,
                "In this backup target of restic, a file that is named by a SHA-256 cannot be " + how + '.');
    }

    static BodyDigests newDigests() {
        return new BodyDigests(0, false, Set.of(ChecksumAlgorithm.SHA256));
    }

    static void verify(String key, BodyDigests digests) throws RequestException {
        String found = HexFormat.of()
                .formatHex(digests.checksum(ChecksumAlgorithm.SHA256).orElseThrow());
        if (!found.equalsIgnoreCase(nameOf(key))) {
            throw new RequestException(
                    RequestError.BAD_DIGEST,
                    "In this backup target of restic, a name of 64 hexadecimal digits must be the SHA-256 of its bytes, which is "
                            + found + '.');
        }
    }

    /** @param named the parts of the object; null for all that have arrived */
    void verifyParts(Bucket bucket, Upload upload, @Nullable List<PartName> named) throws RequestException {
        Encryption encryption = upload.attributes().encryption();
        if (!applyTo(bucket, upload.key(), encryption)) {
            return;
        }
        List<ObjectPart> arrived = lookup.uploadedParts(bucket, upload);
        List<ObjectPart> parts = named == null ? arrived : select(arrived, named);
        try (BodyDigests digests = newDigests()) {
            for (ObjectPart part : parts) {
                read(reader.part(bucket, upload, part.number(), 0, part.size(), keys.opening(encryption)), digests);
            }
            verify(upload.key(), digests);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, upload.key(), upload.id().toString());
        }
        // The completion names the parts by their ETags, so they must have been the same throughout.
        if (!lookup.uploadedParts(bucket, upload).containsAll(parts)) {
            throw new RequestException(RequestError.INVALID_PART);
        }
    }

    private static List<ObjectPart> select(List<ObjectPart> arrived, List<PartName> named) throws RequestException {
        Map<Integer, ObjectPart> byNumber = arrived.stream().collect(Collectors.toMap(ObjectPart::number, one -> one));
        List<ObjectPart> parts = new ArrayList<>();
        for (PartName name : named) {
            ObjectPart part = byNumber.get(name.number());
            if (part == null || !part.etag().equals(name.etag())) {
                throw new RequestException(RequestError.INVALID_PART)
                        .with("PartNumber", Integer.toString(name.number()));
            }
            parts.add(part);
        }
        return parts;
    }

    /** Returns a rename that moves only the version whose bytes were checked. */
    Rename verified(Rename rename) throws RequestException {
        Bucket bucket = rename.bucket();
        refuseChange(bucket, rename.source(), "renamed");
        if (!applyTo(bucket, rename.key())) {
            return rename;
        }
        ObjectVersion source = lookup.find(bucket, rename.source(), VersionSelector.LATEST);
        if (source == null || (rename.version() != null && !source.version().equals(rename.version()))) {
            return rename.of(NO_VERSION);
        }
        Encryption encryption = source.attributes().encryption();
        applyTo(bucket, rename.key(), encryption);
        try (BodyDigests digests = newDigests()) {
            if (source.size() > 0) {
                ObjectReply found = lookup.locate(
                        bucket,
                        source.key(),
                        new VersionSelector.Exact(source.version()),
                        new ByteSelection.Range(0, source.size()));
                read(reader.source(bucket, source.key(), found, keys.opening(encryption)), digests);
            }
            verify(rename.key(), digests);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, rename);
        }
        return rename.of(source.version());
    }

    private static void read(SourceBody body, BodyDigests digests) throws RequestException {
        try (body) {
            for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                digests.update(piece);
            }
        } catch (IOException e) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE, "The written bytes cannot be read now.")
                    .because(String.valueOf(e.getMessage()));
        }
    }
}
