package io.coffer.gateway.api.sftp;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The files and folders of one SFTP session, whose open ones are in {@link Handles}. The buckets are the folders of the root. The session sees its own unstored
 * changes, and the handles of one file share them. Used by one thread.
 */
final class SftpFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SftpFiles.class);

    private final S3Client s3;
    private final Login login;
    private final SessionMemory memory;
    private final Handles handles = new Handles();
    private final LostChanges lost = new LostChanges();

    SftpFiles(S3Client s3, Login login, SessionMemory memory) {
        this.s3 = s3;
        this.login = login;
        this.memory = memory;
    }

    FileEntry describe(SftpPath path) throws FileException {
        OpenFile changed = handles.changedAt(path);
        if (changed != null) {
            return changed.describeToClient();
        }
        FileEntry stored = path.bucket().isEmpty()
                ? FileEntry.ofFolder("")
                : Target.find(login, path).shown();
        handles.openAt(path).filter(file -> file.holds(stored)).forEach(OpenFile::describeToClient);
        return stored;
    }

    FileEntry describe(String handle) throws FileException {
        return handles.get(handle, Handle.class).describe();
    }

    Space space(SftpPath path) throws FileException {
        return Space.of(login, path.bucket());
    }

    String openFolder(SftpPath path) throws FileException {
        handles.requireFreeHandle();
        FolderHandle listing = new FolderHandle(s3, login, memory, handles, path);
        if (listing.isEmpty() && !describe(path).folder()) {
            throw new FileException(Reason.NOT_FOLDER, "This is a file, not a folder.");
        }
        return handles.add(listing);
    }

    /** Empty at the end of the folder. */
    List<FileEntry> nextEntries(String handle) throws FileException {
        return handles.get(handle, FolderHandle.class).nextEntries();
    }

    String openForReading(SftpPath path) throws FileException {
        requireInBucket(path);
        OpenFile file = handles.changedAt(path);
        if (file == null) {
            Target target = Target.find(login, path);
            requireFile(target.shown());
            file = join(path, target);
            file.requireReadable();
        }
        return handles.add(new FileHandle(login, memory, file, null));
    }

    String openForWriting(SftpPath path, OpenFile.Mode mode) throws FileException {
        handles.requireFreeHandle();
        requireInBucket(path);
        OpenFile file = handles.changedAt(path);
        boolean wasChanged = file != null;
        if (file == null) {
            Target target = Target.findForWriting(login, path, mode.truncate());
            FileEntry existing = target.stored();
            if (existing == null && !mode.create()) {
                throw noSuchFile();
            }
            if (existing != null) {
                requireNotExclusive(mode);
                requireFile(existing);
            }
            file = join(path, target);
        } else {
            requireNotExclusive(mode);
        }
        file.openForWriting(mode);
        if (mode.truncate()) {
            // Their bytes are gone, and their close must not store the half of another upload.
            handles.handlesOf(file).forEach(earlier -> earlier.setWritten(false));
        }
        FileHandle handle = new FileHandle(login, memory, file, mode);
        handle.setWritten(mode.truncate() || (file.isChanged() && !wasChanged));
        return handles.add(handle);
    }

    private static void requireNotExclusive(OpenFile.Mode mode) throws FileException {
        if (mode.exclusive()) {
            throw new FileException(Reason.EXISTS, "A file or folder of this name exists.");
        }
    }

    /** The open file at a path without changes. The earlier handles keep their version if another client has replaced it. */
    private OpenFile join(SftpPath path, Target target) {
        OpenFile file = handles.openAt(path).findAny().orElse(null);
        if (file != null && file.holds(target.stored())) {
            file.follow(target);
            return file;
        }
        handles.detach(path);
        return new OpenFile(s3, login, path, target, memory);
    }

    /** Empty at the end of the file. */
    byte[] read(String name, long offset, int length) throws FileException {
        FileHandle handle = handles.get(name, FileHandle.class);
        handles.beginRead(handle);
        return handle.file().read(offset, length, handle::readStored);
    }

    void write(String name, long offset, byte[] bytes) throws FileException {
        FileHandle handle = handles.get(name, FileHandle.class);
        handle.file().write(offset, bytes, handle.beginWrite().append());
    }

    /** Folders have no attributes that can be changed. */
    void change(String name, OpenFile.Change change) throws FileException {
        if (handles.get(name, Handle.class) instanceof FileHandle handle) {
            if (change.size() != null) {
                handle.beginWrite();
            }
            handle.file().change(change);
        }
    }

    void change(SftpPath path, OpenFile.Change change) throws FileException {
        OpenFile changed = handles.changedAt(path);
        if (changed != null) {
            changed.change(change);
            return;
        }
        if (change.size() == null && (change.time() == null || path.key().isEmpty())) {
            return;
        }
        requireInBucket(path);
        Target target = Target.findForWriting(login, path, false);
        FileEntry existing = target.stored();
        if (existing == null && (change.size() != null || !target.isHidden())) {
            throw noSuchFile();
        }
        if (existing != null && existing.folder() && change.size() == null) {
            return;
        }
        if (existing != null) {
            requireFile(existing);
        }
        if (change.size() == null) {
            lost.requireNone(path, existing);
        }
        // A refusal must not fail the handles of the file, so they learn of the change only afterwards.
        OpenFile file = new OpenFile(s3, login, path, target, memory);
        try {
            file.storeWith(change);
        } finally {
            file.discard();
        }
        handles.openAt(path).filter(open -> open.holds(existing)).forEach(open -> open.follow(file));
    }

    /** The changes of the file are in the bucket when this returns. */
    void sync(String name) throws FileException {
        if (handles.get(name, Handle.class) instanceof FileHandle handle) {
            store(handle.file());
        }
    }

    /** A file that was written through this handle is in the bucket when this returns. */
    void close(String name) throws FileException {
        if (handles.remove(name) instanceof FileHandle handle
                && handle.isWritable()
                && (handle.hasWritten() || handles.handlesOf(handle.file()).noneMatch(FileHandle::isWritable))) {
            store(handle.file());
        }
    }

    private void store(OpenFile file) throws FileException {
        boolean wasChanged = file.isChanged();
        try {
            file.store();
            if (wasChanged) {
                lost.forget(file.path());
            }
        } catch (FileException e) {
            if (wasChanged) {
                lost.add(file.path(), file.describe().etag());
            }
            // Several clients do not show the cause, or not even the failure.
            LOG.warn("the SFTP upload of {} failed: {}", file.path(), e.getMessage());
            throw e;
        }
    }

    void removeFile(SftpPath path) throws FileException {
        requireInBucket(path);
        requireClosed(path);
        Target target = Target.findName(login, path);
        folders(path).removeFile(path.key(), target.shown());
        target.end();
        lost.forget(path);
        handles.detach(path);
    }

    void makeFolder(SftpPath path) throws FileException {
        if (handles.changedAt(path) != null) {
            throw new FileException(Reason.EXISTS, "A file or folder of this name exists.");
        }
        if (path.key().isEmpty()) {
            if (exists(path)) {
                throw new FileException(Reason.EXISTS, "This bucket exists.");
            }
            try {
                translate(() -> s3.createBucket(bucket -> bucket.bucket(path.bucket())));
            } catch (IllegalArgumentException e) {
                // The SDK checks the name before it sends the request.
                throw new FileException(
                        Reason.INVALID_NAME, "A folder at the top is a bucket. " + e.getMessage() + ".");
            }
        } else {
            folders(path).makeFolder(path.key());
        }
    }

    /** S3 reports no error for the creation of a bucket that its sender already has. */
    private boolean exists(SftpPath bucket) throws FileException {
        try {
            return describe(bucket).folder();
        } catch (FileException e) {
            if (e.reason() == Reason.FAILED) {
                throw e;
            }
            return false;
        }
    }

    void removeFolder(SftpPath path) throws FileException {
        if (handles.openFiles().anyMatch(file -> file.isChanged() && file.path().isWithin(path))) {
            throw new FileException(Reason.NOT_EMPTY, "The folder is not empty.");
        }
        if (path.key().isEmpty()) {
            translate(() -> s3.deleteBucket(bucket -> bucket.bucket(path.bucket())));
        } else {
            folders(path).removeFolder(path.key());
        }
    }

    void rename(SftpPath from, SftpPath to, boolean replace) throws FileException {
        if (from.key().isEmpty() || to.key().isEmpty() || !from.bucket().equals(to.bucket())) {
            throw new FileException(Reason.UNSUPPORTED, "Files and folders can be renamed only within their bucket.");
        }
        if (!from.equals(to)) {
            requireClosed(to);
        }
        // sshfs may send the close of a file after its rename, and the parts of an upload are bound to their key.
        for (OpenFile written : handles.writtenWithin(from).toList()) {
            store(written);
        }
        Target source = Target.findName(login, from);
        lost.requireNone(from, source.shown());
        folders(from).rename(from.key(), source.shown(), to.key(), replace);
        if (!from.equals(to)) {
            source.end();
            lost.forget(to);
            handles.detach(to);
            handles.openFiles()
                    .filter(file -> file.path().isWithin(from))
                    .toList()
                    .forEach(file -> file.moveTo(file.path().moved(from, to)));
        }
    }

    /** The close would store the file under this name again. */
    private void requireClosed(SftpPath path) throws FileException {
        if (handles.writtenWithin(path).findAny().isPresent()) {
            throw new FileException(Reason.UNSUPPORTED, "Close the file first.");
        }
    }

    private static FileException noSuchFile() {
        return new FileException(Reason.NOT_FOUND, "There is no such file.");
    }

    private static void requireInBucket(SftpPath path) throws FileException {
        if (path.key().isEmpty()) {
            throw new FileException(Reason.DENIED, "The top folder holds only buckets. Files belong into a bucket.");
        }
    }

    private static void requireFile(FileEntry entry) throws FileException {
        if (entry.folder()) {
            throw new FileException(Reason.IS_FOLDER, "This is a folder, not a file.");
        }
    }

    private Folders folders(SftpPath path) {
        return new Folders(s3, path.bucket());
    }

    /** The files that the client has not closed are incomplete, and are not stored. */
    @Override
    public void close() {
        handles.discardAll();
    }
}
