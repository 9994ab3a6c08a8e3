package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.header.LockHeaders;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.EventHoldDuration;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockEventHold;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.Tag;

/** A bucket of any S3 store. A version id is empty where the store gives none. Thread-safe; blocks. */
public record ForeignBucket(RemoteClient client, String name) {
    /** The user metadata by which a copy names the bucket and the version that it was made from. */
    public static final String ORIGIN = "coffer-origin";

    private static final int NOT_FOUND = 404;
    private static final int MAX_SETTING_BYTES = 64 << 10;

    public static @Nullable String orNull(String versionId) {
        return versionId.isEmpty() ? null : versionId;
    }

    /** The size of encoded user metadata, as the strictest stores count it. */
    public static int sizeOf(Map<String, String> metadata) {
        return metadata.entrySet().stream()
                .mapToInt(one -> UserMetadata.PREFIX.length()
                        + one.getKey().length()
                        + one.getValue().length())
                .sum();
    }

    /** The value of {@link #ORIGIN}; empty for none. Proxies such as Traefik capitalise the name, and the SDK's map of metadata keeps that. */
    public static String originOf(HeadObjectResponse head) {
        return head.sdkHttpResponse()
                .firstMatchingHeader(UserMetadata.PREFIX + ORIGIN)
                .orElse("");
    }

    /** A store that lacks versioning may lack the operation too. */
    public Versioning versioning() throws RemoteException {
        return versioning(_ -> {});
    }

    /** The same, but a versioning that excludes prefixes or folders, as MinIO's can, counts as suspended. The SDK drops those elements. */
    Versioning versioningOfAllKeys() throws RemoteException {
        AtomicBoolean excludes = new AtomicBoolean();
        ExecutionInterceptor reader = new ExecutionInterceptor() {
            @Override
            public Optional<InputStream> modifyHttpResponseContent(
                    Context.ModifyHttpResponse answer, ExecutionAttributes attributes) {
                return answer.responseBody().map(body -> {
                    try (body) {
                        byte[] document = body.readNBytes(MAX_SETTING_BYTES);
                        String text = new String(document, StandardCharsets.UTF_8);
                        excludes.set(text.contains("<ExcludedPrefixes>") || text.contains("<ExcludeFolders>true"));
                        return new ByteArrayInputStream(document);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
        };
        Versioning versioning = versioning(
                call -> call.addPlugin(sdk -> sdk.overrideConfiguration(all -> all.addExecutionInterceptor(reader))));
        return excludes.get() ? Versioning.SUSPENDED : versioning;
    }

    private Versioning versioning(Consumer<AwsRequestOverrideConfiguration.Builder> options) throws RemoteException {
        try {
            return switch (String.valueOf(
                    client.call(s3 -> s3.getBucketVersioning(b -> b.bucket(name).overrideConfiguration(options)))
                            .statusAsString())) {
                case "Enabled" -> Versioning.ENABLED;
                case "Suspended" -> Versioning.SUSPENDED;
                default -> Versioning.UNVERSIONED;
            };
        } catch (RemoteException e) {
            if (e.status() != RequestError.NOT_IMPLEMENTED.status()) {
                throw e;
            }
            return Versioning.UNVERSIONED;
        }
    }

    /** Whether the bucket has Object Lock, with its default retention. */
    public ObjectLock objectLock() throws RemoteException {
        ObjectLockConfiguration found;
        try {
            found = client.call(s3 -> s3.getObjectLockConfiguration(b -> b.bucket(name)))
                    .objectLockConfiguration();
        } catch (RemoteException e) {
            if (e.status() != RequestError.NOT_IMPLEMENTED.status() && e.status() != NOT_FOUND) {
                throw e;
            }
            return ObjectLock.OFF;
        }
        if (found == null || found.objectLockEnabled() == null) {
            return ObjectLock.OFF;
        }
        DefaultRetention usual = found.rule() == null ? null : found.rule().defaultRetention();
        return new ObjectLock(true, usual == null || usual.modeAsString() == null ? null : retentionOf(usual));
    }

    private static ObjectLock.DefaultRetention retentionOf(DefaultRetention usual) throws RemoteException {
        EventHoldDuration hold = usual.defaultEventHold();
        try {
            return new ObjectLock.DefaultRetention(
                    RetentionMode.valueOf(usual.modeAsString()),
                    Objects.requireNonNullElse(usual.days(), 0),
                    Objects.requireNonNullElse(usual.years(), 0),
                    hold == null
                            ? null
                            : new HoldDuration(
                                    Objects.requireNonNullElse(hold.days(), 0),
                                    Objects.requireNonNullElse(hold.years(), 0)));
        } catch (IllegalArgumentException e) {
            throw new RemoteException("the default retention of the bucket is invalid: " + e.getMessage());
        }
    }

    /** Null if there is no such object. */
    public @Nullable HeadObjectResponse head(String key, String versionId) throws RemoteException {
        try {
            return client.call(s3 -> s3.headObject(b -> b.bucket(name).key(key).versionId(orNull(versionId))));
        } catch (RemoteException e) {
            if (e.status() == NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    /** Whether a delete marker with this id exists. */
    boolean hasMarker(String key, String versionId) throws RemoteException {
        try {
            return versionId.isEmpty() || head(key, versionId) != null || isListedMarker(key, versionId);
        } catch (RemoteException e) {
            if (e.status() == RequestError.METHOD_NOT_ALLOWED.status()) {
                return true;
            }
            throw e;
        }
    }

    /** SeaweedFS answers the HEAD of a delete marker as that of a missing version. */
    private boolean isListedMarker(String key, String versionId) throws RemoteException {
        try {
            return client.call(s3 -> {
                for (ListObjectVersionsResponse page :
                        s3.listObjectVersionsPaginator(b -> b.bucket(name).prefix(key))) {
                    if (page.deleteMarkers().stream().anyMatch(marker -> versionId.equals(marker.versionId()))) {
                        return true;
                    }
                    // The versions of the key precede those of longer keys.
                    if (!key.equals(page.nextKeyMarker())) {
                        break;
                    }
                }
                return false;
            });
        } catch (RemoteException e) {
            if (e.isDenial() || e.isUnsupported()) {
                return false;
            }
            throw e;
        }
    }

    /** A store without tags has none. */
    public Map<String, String> tags(String key, String versionId) throws RemoteException {
        try {
            return client
                    .call(s3 -> s3.getObjectTagging(b -> b.bucket(name).key(key).versionId(orNull(versionId))))
                    .tagSet()
                    .stream()
                    .collect(Collectors.toMap(Tag::key, Tag::value, (first, _) -> first));
        } catch (RemoteException e) {
            if (e.status() == RequestError.NOT_IMPLEMENTED.status()) {
                return Map.of();
            }
            throw e;
        }
    }

    public static VersionLock lockOf(HeadObjectResponse head) {
        RetentionMode mode = LockHeaders.modeOf(String.valueOf(head.objectLockModeAsString()))
                .orElse(null);
        VersionLock hold = VersionLock.NONE.withHold(head.objectLockLegalHoldStatus() == ObjectLockLegalHoldStatus.ON);
        return mode == null || head.objectLockRetainUntilDate() == null
                ? hold
                : hold.withRetention(mode, head.objectLockRetainUntilDate().toEpochMilli(), eventHoldOf(head));
    }

    /** A hold that is on stays so even if its duration is unusable. The reported date is then its only minimum. */
    private static @Nullable EventHold eventHoldOf(HeadObjectResponse head) {
        if (head.objectLockEventHold() != ObjectLockEventHold.ON) {
            return head.objectLockEventHold() == ObjectLockEventHold.OFF ? EventHold.OFF : null;
        }
        Integer days = head.objectLockEventHoldDurationDays();
        Integer years = head.objectLockEventHoldDurationYears();
        return EventHold.on(LockHeaders.durationOf(
                        days == null || years != null ? null : days.toString(), years == null ? null : years.toString())
                .orElse(new HoldDuration(1, 0)));
    }

    public static String unquoted(@Nullable String etag) {
        return etag == null ? "" : etag.replace("\"", "");
    }

    /**
     * A range of a version. Close the stream.
     *
     * @param etag that it must have; null for any
     */
    public InputStream open(String key, String versionId, @Nullable String etag, long offset, long length)
            throws RemoteException {
        if (length == 0) {
            return InputStream.nullInputStream();
        }
        ResponseInputStream<GetObjectResponse> body = client.call(s3 -> s3.getObject(b -> b.bucket(name)
                .key(key)
                .versionId(orNull(versionId))
                .ifMatch(etag == null ? null : '"' + etag + '"')
                .range("bytes=" + offset + "-" + (offset + length - 1))));
        if (!Objects.equals(body.response().contentLength(), length)
                || (etag != null && !etag.equals(unquoted(body.response().eTag())))) {
            body.abort();
            throw new RemoteException(
                    RequestError.PRECONDITION_FAILED.status(),
                    "",
                    "the store has answered with other bytes than those of the version");
        }
        return new FilterInputStream(body) {
            private long left = length;

            @Override
            public int read(byte[] into, int at, int most) throws IOException {
                int count = client.call(_ -> in.read(into, at, most));
                left -= Math.max(0, count);
                return count;
            }

            /** The pool would read the rest, to keep the connection. */
            @Override
            public void close() throws IOException {
                if (left > 0) {
                    body.abort();
                }
                in.close();
            }
        };
    }
}
