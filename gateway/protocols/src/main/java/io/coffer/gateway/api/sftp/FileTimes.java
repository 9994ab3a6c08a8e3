package io.coffer.gateway.api.sftp;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.gateway.api.bridge.Variation;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.object.ObjectService;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Reads and sets the times of files, which objects keep in their user metadata: docs/internals/formats/sftp.md. */
final class FileTimes {
    private static final Pattern SECONDS = Pattern.compile("(\\d{1,10})(\\.\\d*)?");

    /** The protocol has 32 bits without a sign. */
    private static final long MAX_SECONDS = (1L << 32) - 1;

    private FileTimes() {}

    /** A version without a valid time has that of its upload. */
    static Instant of(ObjectVersion version) {
        Matcher kept =
                SECONDS.matcher(version.attributes().userMetadata().getOrDefault(ObjectAttributes.FILE_TIME, ""));
        return Instant.ofEpochSecond(
                kept.matches()
                        ? Math.min(Long.parseLong(kept.group(1)), MAX_SECONDS)
                        : version.modifiedMillis() / 1000);
    }

    static Map<String, String> metadata(Instant time) {
        return ObjectAttributes.EMPTY.withFileTime(time.getEpochSecond()).userMetadata();
    }

    /** A page of a folder with the times of its files, which takes no further request. */
    static Folders.Page list(Login login, SftpPath folder, @Nullable String token, int limit) throws FileException {
        Map<String, Instant> times = new ConcurrentHashMap<>();
        S3Client s3 = login.running((request, operation) -> {
            request.notes().listsFilesTo(version -> times.put(version.key(), of(version)));
            return operation.run();
        });
        Folders.Page page = new Folders(s3, folder.bucket()).list(folder.key(), token, limit);
        String prefix = folder.key().isEmpty() ? "" : folder.key() + "/";
        return new Folders.Page(
                page.entries().stream()
                        .map(entry -> entry.folder()
                                ? entry
                                : entry.at(times.getOrDefault(prefix + entry.name(), entry.modified())))
                        .toList(),
                page.next());
    }

    /**
     * Sets the time of a stored file. The permission to write it is enough, so that a client that only delivers files can do it.
     *
     * @param etag in quotes, that of the only content that may get the time; null for any
     */
    static void set(Login login, SftpPath path, @Nullable String etag, Instant time) throws FileException {
        ObjectService objects = login.dependencies().objects();
        S3Client s3 = login.clients().apply(new Variation("", "CopyObject", (request, _) -> {
            Bucket bucket = Objects.requireNonNull(request.authorizedBucket());
            for (int attempt = 0; attempt < SystemGroupCalls.MAX_ATTEMPTS; attempt++) {
                ObjectVersion current = objects.lookup().find(bucket, path.key(), VersionSelector.LATEST);
                if (current == null) {
                    throw new RequestException(RequestError.NO_SUCH_KEY, "There is no such file.");
                }
                if (etag != null && !etag.equals('"' + current.etag() + '"')) {
                    throw new RequestException(
                            RequestError.PRECONDITION_FAILED, "Another client has replaced the file.");
                }
                if (has(current, time) || objects.changes().setFileTime(bucket, current, time.getEpochSecond())) {
                    return S3Response.empty(200, Headers.EMPTY);
                }
            }
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE, "The file is changed too often.");
        }));
        translate(() -> s3.putObject(object -> object.bucket(path.bucket()).key(path.key()), RequestBody.empty()));
    }

    /** The time of an upload does not count, because a rename changes it. */
    private static boolean has(ObjectVersion version, Instant time) {
        return version.attributes().userMetadata().containsKey(ObjectAttributes.FILE_TIME)
                && of(version).equals(time);
    }
}
