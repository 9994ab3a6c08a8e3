package io.coffer.gateway.feature.replication.link;

import io.coffer.common.checksum.Checksummer;
import io.coffer.common.checksum.Md5;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.AppendableObjects;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.LockHeaders;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.TaggingHeader;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.feature.replication.transfer.Piece;
import io.coffer.gateway.feature.replication.transfer.Reopened;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.Part;

/** Writes one version to any S3 store as a new object. An upload in parts is noted in the version's receipt, and a later attempt continues it. */
record ForeignUpload(
        OwnSite site,
        Bucket bucket,
        ReplicationDestination destination,
        ForeignBucket there,
        ObjectVersion version,
        Pace pace) {
    private static final long MIN_PART_BYTES = 5 << 20;
    private static final long MAX_WHOLE_BYTES = 4 * Piece.BYTES;
    private static final int BUFFER_BYTES = 64 << 10;

    /** The value of {@link ForeignBucket#ORIGIN}. */
    String origin() throws RequestException {
        return site.identityOf(bucket) + ":" + version.version().sequence();
    }

    boolean isInParts() {
        return version.parts() > 0 || version.size() > MAX_WHOLE_BYTES;
    }

    /** Returns the id of the copy. */
    String run(ForeignEncryption encryption, UnencryptedCopies unencrypted) throws IOException, RequestException {
        Map<String, String> headers = headers();
        // A version of an earlier release will be encrypted here, so its copy should be too.
        if ((version.attributes().encryption() != null || destination.requiresEncryption())
                && !CofferLink.isSealed(version)) {
            headers.putAll(encryptionHeaders(encryption, unencrypted));
        }
        Consumer<AwsRequestOverrideConfiguration.Builder> described = request -> headers.forEach(request::putHeader);
        String type = version.attributes().headers().getOrDefault("content-type", ContentHeaders.DEFAULT_CONTENT_TYPE);
        String id = isInParts()
                ? inParts(described, type)
                : send(
                        0,
                        version.size(),
                        (s3, md5, body) -> s3.putObject(
                                        b -> b.bucket(there.name())
                                                .key(version.key())
                                                .contentType(type)
                                                .contentMD5(md5)
                                                .overrideConfiguration(described),
                                        body)
                                .versionId());
        return Objects.requireNonNullElse(id, "");
    }

    /** The headers with which the store encrypts the copy. A store that is known not to encrypt is not asked again before its next trial. */
    private Map<String, String> encryptionHeaders(ForeignEncryption encryption, UnencryptedCopies unencrypted)
            throws RemoteException, RequestException {
        boolean allowed = unencrypted.areAllowed(version);
        if (allowed && unencrypted.areNoted()) {
            return Map.of();
        }
        Optional<Map<String, String>> headers;
        try {
            headers = encryption.headers(version.key(), keyOfRule());
        } catch (RemoteException e) {
            if (e.status() / 100 != 4 || !allowed) {
                throw e;
            }
            return Map.of();
        }
        if (headers.isEmpty()) {
            if (!allowed) {
                throw unencrypted.refusal();
            }
            unencrypted.note(true);
        }
        return headers.orElse(Map.of());
    }

    /** The encoded user metadata, with the origin if there is room for it. */
    Map<String, String> metadata() throws RequestException {
        Map<String, String> metadata = new HashMap<>(version.attributes().userMetadata());
        metadata.put(ForeignBucket.ORIGIN, origin());
        metadata.replaceAll((_, value) -> UserMetadata.encode(value));
        if (ForeignBucket.sizeOf(metadata) > UserMetadata.MAX_BYTES) {
            metadata.remove(ForeignBucket.ORIGIN);
        }
        return metadata;
    }

    Map<String, String> headers() throws RequestException {
        ObjectAttributes attributes = version.attributes();
        Map<String, String> headers =
                new HashMap<>(ClassMark.NONE.onto(attributes, "").headers());
        headers.keySet().removeAll(Set.of("content-type", AppendableObjects.TYPE, ContentHeaders.SWIFT_MD5));
        metadata().forEach((name, value) -> headers.put(UserMetadata.PREFIX + name, value));
        if (!attributes.tags().isEmpty() && !destination.trial().tagless()) {
            headers.put(
                    TaggingHeader.HEADER,
                    attributes.tags().entrySet().stream()
                            .map(tag ->
                                    UriEncoding.component(tag.getKey()) + "=" + UriEncoding.component(tag.getValue()))
                            .collect(Collectors.joining("&")));
        }
        long now = site.metadata().dateClock().millis();
        VersionLock lock = attributes.lock().at(now);
        if (lock.eventHold() != null && lock.isUnderEventHold()) {
            headers.putAll(LockHeaders.of(lock.eventHold()));
        }
        if (lock.retains(now)) {
            headers.put(LockHeaders.MODE, String.valueOf(lock.mode()));
            headers.put(LockHeaders.UNTIL, until(lock).toString());
        }
        if (lock.hold()) {
            headers.put(LockHeaders.HOLD, "ON");
        }
        if (!options().storageClass().isEmpty()) {
            headers.put(StorageClasses.HEADER, options().storageClass());
        }
        headers.putAll(keyOfRule());
        return headers;
    }

    private ReplicationRule.Replicas options() {
        ReplicationRule rule = destination.ruleFor(version);
        return rule == null ? ReplicationRule.Replicas.PLAIN : rule.replicas();
    }

    /** The headers that name the rule's KMS key; empty if that does not apply. */
    private Map<String, String> keyOfRule() {
        Encryption encryption = version.attributes().encryption();
        String key = options().kmsKey();
        return key.isEmpty() || encryption == null || encryption.method() != Encryption.Method.MANAGED_KEY
                ? Map.of()
                : Map.of(EncryptionHeaders.METHOD, "aws:kms", EncryptionHeaders.METHOD + "-aws-kms-key-id", key);
    }

    /** Some stores keep whole seconds, and the copy's retention must not be the shorter one. */
    static Instant until(VersionLock lock) {
        return Instant.ofEpochSecond(Math.ceilDiv(lock.untilMillis(), 1000));
    }

    private @Nullable String inParts(Consumer<AwsRequestOverrideConfiguration.Builder> described, String type)
            throws IOException, RequestException {
        site.encryption().ofOwnRead(bucket, version);
        List<Piece> pieces = Piece.ofParts(site.objects().versions().parts(bucket, version));
        if (pieces.isEmpty()
                || pieces.subList(0, pieces.size() - 1).stream().anyMatch(piece -> piece.size() < MIN_PART_BYTES)) {
            pieces = Piece.cut(version.size());
        }
        Provenance.Receipt receipt = destination.receipt(version);
        Map<Integer, String> arrived = receipt == null || receipt.upload().isEmpty() ? null : arrived(receipt.upload());
        String upload;
        if (receipt != null && arrived != null) {
            upload = receipt.upload();
        } else {
            upload = there.client()
                    .call(s3 -> s3.createMultipartUpload(b -> b.bucket(there.name())
                            .key(version.key())
                            .contentType(type)
                            .overrideConfiguration(described)))
                    .uploadId();
            site.objects().replicas().note(bucket, List.of(destination.receiptFor(version, null, upload)), List.of());
            arrived = Map.of();
        }
        List<CompletedPart> parts = new ArrayList<>();
        for (Piece piece : pieces) {
            int number = parts.size() + 1;
            String etag = arrived.get(number);
            if (etag == null) {
                etag = send(
                        piece.offset(),
                        piece.size(),
                        (s3, md5, body) -> s3.uploadPart(
                                        b -> b.bucket(there.name())
                                                .key(version.key())
                                                .uploadId(upload)
                                                .partNumber(number)
                                                .contentMD5(md5),
                                        body)
                                .eTag());
            }
            parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
        }
        return there.client()
                .call(s3 -> s3.completeMultipartUpload(b -> b.bucket(there.name())
                        .key(version.key())
                        .uploadId(upload)
                        .multipartUpload(all -> all.parts(parts))))
                .versionId();
    }

    /** The ETags of an upload's parts; null if the upload is gone. */
    private @Nullable Map<Integer, String> arrived(String upload) throws RemoteException {
        try {
            return there.client()
                    .call(s3 -> s3
                            .listPartsPaginator(b ->
                                    b.bucket(there.name()).key(version.key()).uploadId(upload))
                            .parts()
                            .stream()
                            .collect(Collectors.toMap(Part::partNumber, Part::eTag)));
        } catch (RemoteException e) {
            if (e.code().equals(RequestError.NO_SUCH_UPLOAD.code())) {
                return null;
            }
            throw e;
        }
    }

    @FunctionalInterface
    private interface Put {
        String on(S3Client s3, String md5, RequestBody body);
    }

    /** Content-MD5 is the one checksum that every store verifies, and that locked objects need. */
    private String send(long offset, long length, Put put) throws IOException, RequestException {
        try (Reopened bytes = new Reopened(() -> site.objects()
                .versions()
                .open(bucket, version, offset, length, site.encryption().ofOwnRead(bucket, version)))) {
            return bytes.during(() -> {
                Checksummer digest = Md5.newChecksummer();
                InputStream source = bytes.get();
                for (byte[] read = source.readNBytes(BUFFER_BYTES);
                        read.length > 0;
                        read = source.readNBytes(BUFFER_BYTES)) {
                    digest.update(ByteBuffer.wrap(read));
                    pace.progressed();
                }
                String md5 = Base64.getEncoder().encodeToString(digest.digest());
                return there.client()
                        .call(
                                pace::limited,
                                s3 -> put.on(
                                        s3,
                                        md5,
                                        RequestBody.fromContentProvider(
                                                bytes::get, length, ContentHeaders.DEFAULT_CONTENT_TYPE)));
            });
        }
    }
}
