package io.coffer.gateway.api.sftp;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.api.files.UploadRoom;
import io.coffer.gateway.api.files.UploadRoom.Condition;
import io.coffer.gateway.store.object.Replacements.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A file that a session has open, with the rules for its changes. They reach the bucket together, when the file is stored. Every refusal that can be
 * known comes before the close, whose answer many clients ignore. After one failure nothing more is stored. Used by one thread.
 */
final class OpenFile {
    /** The time for which a check is trusted. Other writers may take the room, replace the file or fill the disks during a slow upload. */
    private static final Duration CHECK_LIFETIME = Duration.ofSeconds(5);

    private static final long MAX_BYTES = new PartGrid().maxFileBytes();
    private static final Condition NEW = new Condition(null, "*", false);

    private final S3Client s3;
    private final Login login;
    private final SessionMemory memory;
    private final UploadRoom room;
    private SftpPath path;

    /** Null if it must be looked up again. */
    private @Nullable Target target;

    /** The stored file; null if there is none, or if its writer may not see it. */
    private @Nullable FileEntry base;

    /** Null while there are no changes. */
    private @Nullable Draft draft;

    /** Only a client that has asked to replace the whole file may overwrite a version that it has not seen. */
    private Condition condition = NEW;

    private Instant time = Instant.EPOCH;
    private @Nullable FileException failure;
    private boolean detached;
    private Instant checked = Instant.EPOCH;

    /** Whether the client has yet to show that it begins within the bytes that are kept. */
    private boolean mayResume;

    /** Whether the client has asked for the size since it opened the file, as sshfs always does. */
    private boolean sizeWasTold;

    /** The flags with which a file is opened for writing. */
    record Mode(boolean create, boolean exclusive, boolean truncate, boolean append) {}

    /** The attributes that a client sets; null for one that stays. */
    record Change(@Nullable Long size, @Nullable Instant time) {}

    interface Step {
        void run() throws FileException;
    }

    OpenFile(S3Client s3, Login login, SftpPath path, Target target, SessionMemory memory) {
        this.s3 = s3;
        this.login = login;
        this.path = path;
        this.memory = memory;
        this.room = new UploadRoom(new Folders(s3, path.bucket()));
        follow(target);
    }

    /** Takes the newest state of a file without changes. */
    void follow(Target found) {
        restOn(found.stored());
        target = found;
    }

    /** The same after the session has changed the file by its path. */
    void follow(OpenFile changed) {
        restOn(changed.base);
    }

    private void restOn(@Nullable FileEntry stored) {
        base = stored;
        target = null;
        condition = stored == null ? NEW : new Condition(stored.etag(), null, true);
        time = stored == null ? Instant.EPOCH : stored.modified();
        room.forget();
    }

    private Target target() throws FileException {
        if (target == null) {
            target = Target.findForWriting(login, path, false);
        }
        return target;
    }

    SftpPath path() {
        return path;
    }

    /** Follows the rename of a file without changes. */
    void moveTo(SftpPath renamed) {
        path = renamed;
        restOn(base);
    }

    boolean holds(@Nullable FileEntry stored) {
        return base != null && stored != null && base.etag().equals(stored.etag());
    }

    boolean isChanged() {
        return draft != null;
    }

    /** Whether its path still means this file. */
    boolean isAttached() {
        return !detached && failure == null;
    }

    void detach() {
        detached = true;
    }

    FileEntry describe() {
        return new FileEntry(path.name(), false, size(), time, base == null ? "" : base.etag());
    }

    /** Describes the file to the client. */
    FileEntry describeToClient() {
        sizeWasTold = true;
        return describe();
    }

    private long size() {
        return draft != null ? draft.size() : kept();
    }

    /** The number of leading bytes that are those of the stored file, unless they were written over. */
    private long kept() {
        if (draft != null) {
            return draft.kept();
        }
        return base == null || showsAsEmpty() ? 0 : base.size();
    }

    /** A truncated file only shows as empty, and the bucket still has its old bytes. */
    private boolean showsAsEmpty() {
        return draft == null && target != null && target.is(Kind.TRUNCATED);
    }

    /** Some clients read only as many bytes as they are shown, so a file that shows as empty is refused. */
    void requireReadable() throws FileException {
        if (failure != null) {
            throw failure;
        }
        if (showsAsEmpty()) {
            throw unfinished();
        }
    }

    private static FileException unfinished() {
        return new FileException(
                Reason.FAILED,
                "Your upload over this file is unfinished. Upload the file again, or rename it to read its old content.");
    }

    /** The result is shorter only at the end of the file. */
    byte[] read(long offset, int length, Draft.StoredBytes stored) throws FileException {
        requireReadable();
        return draft != null
                ? draft.read(offset, length, stored)
                : stored.read(Objects.requireNonNull(base), offset, length);
    }

    /** Must succeed before the open is acknowledged. A refusal changes nothing for the other handles of the file. */
    void openForWriting(Mode mode) throws FileException {
        if (mode.truncate()) {
            Condition replacing =
                    mode.exclusive() ? NEW : new Condition(null, null, base != null && !target().isHidden());
            try {
                room.forget();
                requireRoom(replacing, 0);
                target().begin(Kind.TRUNCATED, () -> {
                    room.forget();
                    requireRoom(replacing, 0);
                });
            } catch (FileException e) {
                room.forget();
                throw e;
            }
            discard();
            condition = replacing;
            draft = new Draft(s3, login, path, null, condition, memory);
            touch();
            mayResume = false;
        } else if (draft == null) {
            requireRoom(condition, 0);
            if (base == null) {
                draft();
            }
            mayResume = !mode.exclusive();
            sizeWasTold = false;
        }
    }

    /** Returns the draft for a change, which renews the time of the file. */
    private Draft draft() {
        if (draft == null) {
            draft = new Draft(s3, login, path, showsAsEmpty() ? null : base, condition, memory);
        }
        touch();
        return draft;
    }

    private void touch() {
        time = login.dependencies().clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    void write(long requested, byte[] bytes, boolean append) throws FileException {
        step(() -> {
            if (bytes.length == 0) {
                return;
            }
            long offset = append ? size() : requested;
            if (mayResume) {
                requireStoredBefore(Math.max(requested, offset), append);
            }
            long wanted = Math.max(size(), offset + bytes.length);
            requireRoom(condition, wanted);
            if (offset == 0 && kept() > 0) {
                beginReplacement(Kind.OVERWRITTEN, wanted);
            }
            if (append && offset == kept()) {
                draft().prepareAppend();
            }
            draft().write(offset, bytes);
            mayResume = false;
        });
    }

    /** A client that resumes takes the bytes before its first write for those of its earlier attempt. One that knows the size means a hole. */
    private void requireStoredBefore(long offset, boolean append) throws FileException {
        boolean meansHole = !append && sizeWasTold && !target().isBeingReplaced();
        if ((offset > (append ? size() : kept()) && !meansHole)
                || (offset > 0 && offset == kept() && target().is(Kind.OVERWRITTEN))) {
            throw new FileException(
                    Reason.FAILED,
                    "An unfinished upload is not stored, so it cannot be resumed. Upload the whole file.");
        }
        if (base != null && offset > 0) {
            // An archived file, or one in a bucket that cannot be read, would otherwise fail the close.
            Download download = new Download(s3, path, base, memory);
            try {
                download.read(0, 1);
            } finally {
                download.discard();
            }
        }
    }

    private void requireRoom(Condition storing, long wanted) throws FileException {
        if (wanted > (draft == null ? MAX_BYTES : draft.maxBytes())) {
            throw new FileException(Reason.TOO_LARGE, "The file is too large for SFTP.");
        }
        Instant now = login.dependencies().clock().instant();
        if (Duration.between(checked, now).abs().compareTo(CHECK_LIFETIME) >= 0) {
            room.forget();
            checked = now;
        }
        boolean inParts = wanted >= PartGrid.FIRST_BYTES;
        if (!room.covers(wanted, inParts)) {
            room.require(path.key(), storing, wanted, inParts, draft == null ? 0 : Math.min(wanted, draft.sentBytes()));
        }
    }

    private void beginReplacement(Kind kind, long wanted) throws FileException {
        target().begin(kind, () -> {
            room.forget();
            requireRoom(condition, wanted);
        });
    }

    /** Some clients announce the final size first, and others cut off the rest of the old file last. */
    void change(Change change) throws FileException {
        Long size = change.size();
        if (size != null) {
            step(() -> {
                resize(size);
                if (size == 0) {
                    beginReplacement(Kind.TRUNCATED, 0);
                    mayResume = false;
                }
            });
        }
        if (change.time() != null) {
            setTime(change.time());
        }
    }

    /** Changes a file that has no handle. */
    void storeWith(Change change) throws FileException {
        if (change.size() != null) {
            resize(change.size());
        }
        try {
            if (change.time() != null) {
                setTime(change.time());
            }
        } catch (FileException e) {
            // Somebody who may only write cannot tell a folder from a missing file.
            if (e.reason() != Reason.NOT_FOUND || base != null) {
                throw e;
            }
        }
        store();
    }

    private void resize(long wanted) throws FileException {
        if (wanted != size() || showsAsEmpty()) {
            requireRoom(condition, wanted);
            draft().resize(wanted);
        }
    }

    private void setTime(Instant wanted) throws FileException {
        if (failure != null) {
            throw failure;
        }
        if (draft == null) {
            // The old bytes would pass for the new ones, and a further version would end the record of the replacement.
            if (target().isBeingReplaced()) {
                throw unfinished();
            }
            FileTimes.set(login, path, base == null ? null : base.etag(), wanted);
            restOn(base == null ? null : base.at(wanted));
        }
        time = wanted;
    }

    /** Puts the changes into the bucket. The file can be changed further. */
    void store() throws FileException {
        step(() -> {
            if (draft != null) {
                FileEntry stored = new FileEntry(path.name(), false, draft.size(), time, draft.store(time));
                if (target != null) {
                    target.end();
                }
                discard();
                restOn(stored);
            }
        });
    }

    private void step(Step step) throws FileException {
        if (failure == null) {
            try {
                step.run();
                return;
            } catch (FileException e) {
                failure = e;
                discard();
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /** Drops the changes. */
    void discard() {
        if (draft != null) {
            draft.discard();
            draft = null;
        }
    }
}
