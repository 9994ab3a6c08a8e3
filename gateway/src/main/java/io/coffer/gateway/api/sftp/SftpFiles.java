package io.coffer.gateway.api.sftp;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.gateway.access.share.Lease;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.store.object.Replacements.Kind;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListBucketsResponse;

/** The files and folders of one SFTP session, with its open handles. The buckets are the folders of the root. Used by one thread. */
final class SftpFiles implements AutoCloseable {
    static final int MAX_HANDLES = 64;

    private static final Logger LOG = LoggerFactory.getLogger(SftpFiles.class);

    /** So many of the longest names fit into a packet. */
    private static final int ENTRIES_IN_PACKET = 100;

    /** Further downloads of a session give their buffers back, and begin again when they are read. */
    private static final int MAX_STREAMS = 4;

    /** The entries that one open folder of a session holds if there is memory. The others load only as many as they send at once. */
    private static final int LONG_PAGE = 1000;

    /** A page of the longest names, with the document from which it is read. */
    private static final int LONG_PAGE_BYTES = 4 << 20;

    private final S3Client s3;
    private final Target.Login login;
    private final SessionMemory memory;
    private final InstantSource clock;
    private final Map<String, Handle> handles = new HashMap<>();
    private final Deque<Download> streaming = new ArrayDeque<>();
    private long lastHandle;

    /** An open file or folder. */
    sealed interface Handle permits Download, Upload, Listing {
        FileEntry describe();

        /** Frees its resources without storing anything. */
        void discard();
    }

    private final class Listing implements Handle {
        private final SftpPath path;
        private final Deque<FileEntry> entries = new ArrayDeque<>();
        private @Nullable Lease buffer;
        private @Nullable String token;

        Listing(SftpPath path) throws FileException {
            this.path = path;
            load(1);
        }

        /** @param unbuffered the entries to load if there is no memory for a long page */
        void load(int unbuffered) throws FileException {
            if (buffer == null
                    && handles.values().stream()
                            .noneMatch(open -> open instanceof Listing other && other.buffer != null)) {
                buffer = memory.tryBuffer(LONG_PAGE_BYTES);
            }
            int limit = buffer == null ? unbuffered : LONG_PAGE;
            try {
                Folders.Page page = path.bucket().isEmpty()
                        ? buckets(token, limit)
                        : folders(path).list(path.key(), token, limit);
                entries.addAll(page.entries());
                token = page.next();
            } finally {
                releaseIfShort();
            }
        }

        void releaseIfShort() {
            if (buffer != null && entries.size() <= 1) {
                buffer.close();
                buffer = null;
            }
        }

        @Override
        public FileEntry describe() {
            return FileEntry.ofFolder("");
        }

        @Override
        public void discard() {
            entries.clear();
            releaseIfShort();
        }
    }

    SftpFiles(S3Client s3, Target.Login login, SessionMemory memory, InstantSource clock) {
        this.s3 = s3;
        this.login = login;
        this.memory = memory;
        this.clock = clock;
    }

    FileEntry describe(SftpPath path) throws FileException {
        Optional<Upload> open = uploadAt(path);
        if (open.isPresent()) {
            return open.get().describe();
        }
        return path.bucket().isEmpty()
                ? FileEntry.ofFolder("")
                : Target.find(login, path).shown();
    }

    FileEntry describe(String handle) throws FileException {
        return get(handle, Handle.class).describe();
    }

    String openFolder(SftpPath path) throws FileException {
        requireFreeHandle();
        Listing listing = new Listing(path);
        if (listing.entries.isEmpty() && !describe(path).folder()) {
            throw new FileException(Reason.NOT_FOLDER, "This is a file, not a folder.");
        }
        return add(listing);
    }

    /** Empty at the end of the folder. */
    List<FileEntry> nextEntries(String handle) throws FileException {
        Listing listing = get(handle, Listing.class);
        while (listing.entries.isEmpty() && listing.token != null) {
            listing.load(ENTRIES_IN_PACKET);
        }
        List<FileEntry> next = Stream.generate(listing.entries::removeFirst)
                .limit(Math.min(listing.entries.size(), ENTRIES_IN_PACKET))
                .toList();
        listing.releaseIfShort();
        return next;
    }

    private Folders.Page buckets(@Nullable String token, int limit) throws FileException {
        ListBucketsResponse page =
                translate(() -> s3.listBuckets(list -> list.maxBuckets(limit).continuationToken(token)));
        return new Folders.Page(
                page.buckets().stream()
                        .map(bucket -> new FileEntry(bucket.name(), true, 0, bucket.creationDate(), ""))
                        .toList(),
                page.continuationToken());
    }

    String openForReading(SftpPath path) throws FileException {
        requireInBucket(path);
        Target target = Target.find(login, path);
        if (target.is(Kind.TRUNCATED)) {
            // The file shows as empty, and some clients read only as many bytes as they are shown.
            throw new FileException(
                    Reason.FAILED,
                    "Your upload over this file is unfinished. Upload the file again, or rename it to read its old content.");
        }
        return add(new Download(s3, path, requireFile(target.shown()), memory));
    }

    String openForWriting(SftpPath path, Upload.Mode mode) throws FileException {
        requireFreeHandle();
        Upload upload = upload(path, mode);
        upload.open();
        return add(upload);
    }

    private Upload upload(SftpPath path, Upload.Mode mode) throws FileException {
        requireInBucket(path);
        Target target;
        try {
            target = Target.find(login, path);
        } catch (FileException e) {
            // Somebody who may only write cannot tell whether the file exists.
            if (e.reason() != Reason.DENIED) {
                throw e;
            }
            target = Target.missing(login);
        }
        FileEntry existing = target.stored();
        if (existing == null && !mode.create()) {
            throw new FileException(Reason.NOT_FOUND, "There is no such file.");
        }
        if (existing != null && mode.exclusive()) {
            throw new FileException(Reason.EXISTS, "A file or folder of this name exists.");
        }
        if (existing != null) {
            requireFile(existing);
        }
        return new Upload(s3, path, mode, target, memory, clock);
    }

    /** Empty at the end of the file. */
    byte[] read(String handle, long offset, int length) throws FileException {
        Download download = get(handle, Download.class);
        streaming.remove(download);
        streaming.addLast(download);
        if (streaming.size() > MAX_STREAMS) {
            streaming.removeFirst().discard();
        }
        return download.read(offset, length);
    }

    void write(String handle, long offset, byte[] bytes) throws FileException {
        get(handle, Upload.class).write(offset, bytes);
    }

    void truncate(String handle, long size) throws FileException {
        get(handle, Upload.class).truncate(size);
    }

    void truncate(SftpPath path, long size) throws FileException {
        Optional<Upload> open = uploadAt(path);
        if (open.isPresent()) {
            open.get().truncate(size);
            return;
        }
        Upload upload = upload(path, new Upload.Mode(false, false, false, false));
        try {
            upload.commitWithSize(size);
        } finally {
            upload.discard();
        }
    }

    /** A file that was written is in the bucket when this returns. */
    void close(String name) throws FileException {
        Handle handle = get(name, Handle.class);
        handles.remove(name);
        try {
            if (handle instanceof Upload upload) {
                commit(upload);
            }
        } finally {
            handle.discard();
        }
    }

    private static void commit(Upload upload) throws FileException {
        try {
            upload.commit();
        } catch (FileException e) {
            // Several clients do not show the cause, or not even the failure.
            LOG.warn("the SFTP upload of {} failed: {}", upload.path(), e.getMessage());
            throw e;
        }
    }

    void removeFile(SftpPath path) throws FileException {
        requireInBucket(path);
        requireClosed(path);
        Target target = Target.find(login, path);
        folders(path).removeFile(path.key(), target.shown());
        target.end();
    }

    void makeFolder(SftpPath path) throws FileException {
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
        requireClosed(from);
        requireClosed(to);
        Target source = Target.find(login, from);
        folders(from).rename(from.key(), source.shown(), to.key(), replace);
        if (!from.equals(to)) {
            source.end();
        }
    }

    /** The close would store the file under its old name again. */
    private void requireClosed(SftpPath path) throws FileException {
        if (uploads().anyMatch(upload -> (upload.path() + "/").startsWith(path + "/"))) {
            throw new FileException(Reason.UNSUPPORTED, "Close the file first.");
        }
    }

    private Optional<Upload> uploadAt(SftpPath path) {
        return uploads().filter(upload -> upload.path().equals(path)).findFirst();
    }

    private Stream<Upload> uploads() {
        return handles.values().stream().filter(Upload.class::isInstance).map(Upload.class::cast);
    }

    private static void requireInBucket(SftpPath path) throws FileException {
        if (path.key().isEmpty()) {
            throw new FileException(Reason.DENIED, "The top folder holds only buckets. Files belong into a bucket.");
        }
    }

    private static FileEntry requireFile(FileEntry entry) throws FileException {
        if (entry.folder()) {
            throw new FileException(Reason.IS_FOLDER, "This is a folder, not a file.");
        }
        return entry;
    }

    private Folders folders(SftpPath path) {
        return new Folders(s3, path.bucket());
    }

    private void requireFreeHandle() throws FileException {
        if (handles.size() >= MAX_HANDLES) {
            throw new FileException(Reason.FAILED, "A session can have " + MAX_HANDLES + " open files and folders.");
        }
    }

    private String add(Handle handle) throws FileException {
        requireFreeHandle();
        String name = Long.toString(++lastHandle);
        handles.put(name, handle);
        return name;
    }

    private <H extends Handle> H get(String name, Class<H> type) throws FileException {
        Handle handle = handles.get(name);
        if (!type.isInstance(handle)) {
            throw new FileException(
                    handle == null ? Reason.FAILED : Reason.UNSUPPORTED,
                    "The handle is not open for this. A file is open either for reading or for writing.");
        }
        return type.cast(handle);
    }

    /** The files that the client has not closed are incomplete, and are not stored. */
    @Override
    public void close() {
        handles.values().forEach(Handle::discard);
        handles.clear();
    }
}
