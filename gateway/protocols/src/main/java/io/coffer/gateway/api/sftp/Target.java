package io.coffer.gateway.api.sftp;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.api.bridge.Variation;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.object.Replacements;
import io.coffer.gateway.store.object.Replacements.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file or folder at a path, as one login sees it. A broken upload stores nothing, so the old file stays. A client that comes back must not take that
 * file for the part that it has sent. So a replacement is recorded before its first step is acknowledged, and the login sees a file that it has
 * truncated as empty until the file is replaced. Used by one thread.
 */
final class Target {
    private static final Logger LOG = LoggerFactory.getLogger(Target.class);

    private final Login login;
    private final @Nullable FileEntry stored;
    private final @Nullable Found found;
    private final boolean hidden;
    private final List<Replacements.Begun> begun = new ArrayList<>();

    private record Found(Bucket bucket, ObjectVersion version, AccountId account) {}

    private Target(Login login, @Nullable FileEntry stored, @Nullable Found found, boolean hidden) {
        this.hidden = hidden;
        this.login = login;
        this.stored = stored;
        this.found = found;
    }

    /** Somebody who may only write cannot tell whether the file exists, and sees nothing. */
    static Target findForWriting(Login login, SftpPath path, boolean truncates) throws FileException {
        try {
            return find(login, path, !truncates);
        } catch (FileException e) {
            if (e.reason() != Reason.DENIED) {
                throw e;
            }
            return new Target(login, null, null, true);
        }
    }

    static Target find(Login login, SftpPath path) throws FileException {
        return find(login, path, true);
    }

    /** For an operation that needs none of the file's bytes. */
    static Target findName(Login login, SftpPath path) throws FileException {
        return find(login, path, false);
    }

    private static Target find(Login login, SftpPath path, boolean readable) throws FileException {
        AtomicReference<@Nullable Found> found = new AtomicReference<>();
        Variation noting = new Variation("", "", (request, operation) -> {
            Optional.ofNullable(request.authorizedBucket())
                    .ifPresent(bucket -> login.probe().visited(path.bucket(), bucket));
            S3Response response = operation.run();
            ObjectVersion version = request.notes().version();
            if (version != null && request.identity() instanceof Identity.Signed sender) {
                found.set(new Found(Objects.requireNonNull(request.authorizedBucket()), version, sender.accountId()));
            }
            return response;
        });
        Folders folders = new Folders(login.clients().apply(noting), path.bucket());
        boolean mayBeFolder =
                login.probe().mayBeFolder(login.dependencies().objects().list(), path);
        FileEntry stored = (readable
                        ? folders.find(path.key(), mayBeFolder)
                        : folders.findName(path.key(), mayBeFolder))
                .orElse(null);
        Found file = found.get();
        Target target = new Target(
                login, stored == null || file == null ? stored : stored.at(FileTimes.of(file.version())), file, false);
        if (file != null) {
            try {
                target.begun.addAll(
                        login.dependencies().objects().replacements().of(file.bucket(), path.key()));
            } catch (RequestException e) {
                throw failed(e);
            }
        }
        return target;
    }

    /** The entry in the bucket; null if there is none. */
    @Nullable
    FileEntry stored() {
        return stored;
    }

    /** Whether the login may not know if there is an entry. */
    boolean isHidden() {
        return hidden;
    }

    /** The entry that the login is shown. */
    FileEntry shown() throws FileException {
        if (stored == null) {
            throw new FileException(Reason.NOT_FOUND, "There is no such file or folder.");
        }
        return is(Kind.TRUNCATED) ? new FileEntry(stored.name(), false, 0, stored.modified(), stored.etag()) : stored;
    }

    /** Whether the login has begun to replace the stored file in this way. */
    boolean is(Kind kind) {
        Found file = found;
        return file != null && begun.stream().anyMatch(one -> one.is(kind, file.version(), login.name()));
    }

    /** Whether the login has begun to replace the stored file in any way. */
    boolean isBeingReplaced() {
        return is(Kind.TRUNCATED) || is(Kind.OVERWRITTEN);
    }

    /**
     * Records a replacement, unless the file has no bytes that could be mixed with the new ones.
     *
     * @param check runs if the record, which counts as an object, may have taken the room of the new version. Its failure removes the record
     */
    void begin(Kind kind, OpenFile.Step check) throws FileException {
        if (found == null || found.version().size() == 0 || is(kind) || is(Kind.TRUNCATED)) {
            return;
        }
        Bucket bucket = found.bucket();
        Replacements.Begun added;
        try {
            added = login.dependencies()
                    .objects()
                    .replacements()
                    .begin(bucket, found.version(), kind, login.name(), found.account());
        } catch (RequestException e) {
            throw failed(e);
        }
        if (bucket.versioning() != Versioning.UNVERSIONED && !bucket.quotas().isEmpty()) {
            try {
                check.run();
            } catch (FileException e) {
                end(List.of(added));
                throw e;
            }
        }
        begun.add(added);
    }

    /** Removes the records after the file was replaced, renamed or deleted. They name its old version, so one that stays has no effect. */
    void end() {
        end(begun);
    }

    private void end(List<Replacements.Begun> records) {
        if (found != null) {
            try {
                for (Replacements.Begun one : records) {
                    login.dependencies()
                            .objects()
                            .replacements()
                            .end(found.bucket(), found.version().key(), one);
                }
            } catch (RequestException e) {
                LOG.debug(
                        "cannot delete the record of a replacement of {}",
                        found.version().key(),
                        e);
            }
        }
    }

    static FileException failed(RequestException refusal) {
        FileException failure = new FileException(Reason.FAILED, String.valueOf(refusal.getMessage()));
        failure.initCause(refusal);
        return failure;
    }
}
