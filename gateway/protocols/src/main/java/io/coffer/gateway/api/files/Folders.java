package io.coffer.gateway.api.files;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UriEncoding;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The keys of one bucket as a tree. A path is a key without a slash at its end, and the empty path is the root. A folder exists while a key begins
 * with its path and a slash; an empty one has such a key as its marker. A folder hides a file of the same name, and keys with an empty part,
 * {@code .} or {@code ..} are not shown. Nothing is cached. Thread-safe.
 */
public record Folders(S3Client s3, String bucket) {
    /** A folder is renamed key by key while its client waits, so larger ones are refused. */
    public static final int MAX_RENAMED_KEYS = 10_000;

    /** The Content-MD5 of no bytes. A bucket with a default retention refuses uploads without a digest. */
    public static final String EMPTY_MD5 = "1B2M2Y8AsgTpgAmY7PhCfg==";

    private static final int CONCURRENT_RENAMES = 16;
    private static final int RENAMED_PAGE = 8 * CONCURRENT_RENAMES;

    /**
     * A part of a folder's entries.
     *
     * @param next continues the listing; null at its end
     */
    public record Page(List<FileEntry> entries, @Nullable String next) {}

    /** A sender that may not list a folder can still find its files. */
    public Optional<FileEntry> find(String path) throws FileException {
        return find(path, true);
    }

    /** @param mayBeFolder false if the caller has just seen that no key lies below the path */
    public Optional<FileEntry> find(String path, boolean mayBeFolder) throws FileException {
        try {
            if (mayBeFolder && isFolder(path)) {
                return Optional.of(FileEntry.ofFolder(nameOf(path)));
            }
        } catch (FileException e) {
            if (e.reason() != Reason.DENIED || path.isEmpty()) {
                throw e;
            }
        }
        return findFile(path);
    }

    /** Also finds a large object of Swift, as listings show it. That can be renamed, replaced and deleted, but must not be opened. */
    public Optional<FileEntry> findName(String path) throws FileException {
        return findName(path, true);
    }

    public Optional<FileEntry> findName(String path, boolean mayBeFolder) throws FileException {
        try {
            return find(path, mayBeFolder);
        } catch (FileException e) {
            if (!e.isOfSegmentedFile()) {
                throw e;
            }
            return list(under("").prefix(path).maxKeys(1)).contents().stream()
                    .filter(file -> file.key().equals(path))
                    .findFirst()
                    .map(file -> new FileEntry(nameOf(path), false, file.size(), file.lastModified(), file.eTag()));
        }
    }

    public FileEntry require(String path) throws FileException {
        return findName(path)
                .orElseThrow(() -> new FileException(Reason.NOT_FOUND, "There is no such file or folder."));
    }

    private Optional<FileEntry> findFile(String path) throws FileException {
        try {
            HeadObjectResponse head = translate(
                    () -> s3.headObject(object -> object.bucket(bucket).key(path)));
            return Optional.of(
                    new FileEntry(nameOf(path), false, head.contentLength(), head.lastModified(), head.eTag()));
        } catch (FileException e) {
            if (e.reason() != Reason.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public boolean isFolder(String path) throws FileException {
        return list(under(path).maxKeys(1)).keyCount() > 0 || path.isEmpty();
    }

    /** @param token the {@link Page#next} of the page before; null for the first page */
    public Page list(String folder, @Nullable String token) throws FileException {
        return list(folder, token, null);
    }

    /** @param limit the most entries; null for as many as the store returns */
    public Page list(String folder, @Nullable String token, @Nullable Integer limit) throws FileException {
        int start = prefixOf(folder).length();
        ListObjectsV2Response page = list(under(folder).continuationToken(token).maxKeys(limit));
        TreeMap<String, FileEntry> entries = new TreeMap<>();
        for (S3Object file : page.contents()) {
            String name = file.key().substring(start);
            if (!page.isTruncated() || !isHiddenByLaterPage(file.key(), page)) {
                entries.put(name, new FileEntry(name, false, file.size(), file.lastModified(), file.eTag()));
            }
        }
        for (CommonPrefix common : page.commonPrefixes()) {
            String name = common.prefix().substring(start, common.prefix().length() - 1);
            entries.put(name, FileEntry.ofFolder(name));
        }
        List.of("", ".", "..").forEach(entries::remove);
        return new Page(List.copyOf(entries.values()), page.nextContinuationToken());
    }

    /** The folder {@code a/} sorts after the file {@code a}, and every key between them begins with {@code a}. */
    private boolean isHiddenByLaterPage(String key, ListObjectsV2Response page) throws FileException {
        return page.contents().getLast().key().startsWith(key) && isFolder(key);
    }

    public void makeFolder(String path) throws FileException {
        if (find(path).isPresent()) {
            throw exists();
        }
        translate(() -> s3.putObject(
                marker -> marker.bucket(bucket).key(prefixOf(path)).contentMD5(EMPTY_MD5), RequestBody.empty()));
    }

    /** Removes an empty folder. One without a marker has vanished with its last file, so a missing folder is no error. */
    public void removeFolder(String path) throws FileException {
        ListObjectsV2Response first = list(under(path).maxKeys(2));
        if (first.keyCount() == 0) {
            if (findFile(path).isPresent()) {
                throw new FileException(Reason.NOT_FOLDER, "This is a file, not a folder.");
            }
        } else if (first.keyCount() == 1
                && first.contents().stream().anyMatch(only -> only.key().equals(prefixOf(path)))) {
            delete(prefixOf(path));
        } else {
            throw new FileException(Reason.NOT_EMPTY, "The folder is not empty.");
        }
    }

    public void removeFile(String path) throws FileException {
        removeFile(path, require(path));
    }

    /** @param entry the one that the caller has just found at the path */
    public void removeFile(String path, FileEntry entry) throws FileException {
        if (entry.folder()) {
            throw isFolder();
        }
        delete(path);
    }

    /**
     * Renames a file atomically, or a folder key by key. After a failure, each file of a folder has exactly one of its two names.
     *
     * @param replace whether a file may replace a file, and a folder an empty folder
     */
    public void rename(String from, String to, boolean replace) throws FileException {
        rename(from, require(from), to, replace);
    }

    /** @param source the entry that the caller has just found at the old path */
    public void rename(String from, FileEntry source, String to, boolean replace) throws FileException {
        if (from.equals(to)) {
            return;
        }
        FileEntry target = findName(to).orElse(null);
        if (target != null && !replace) {
            throw exists();
        }
        if (source.folder()) {
            if (prefixOf(to).startsWith(prefixOf(from))) {
                throw new FileException(Reason.INVALID_NAME, "A folder cannot be moved into itself.");
            }
            forKeysIn(from, keys -> requireShortEnough(keys, from, to));
            if (target != null) {
                removeFolder(to);
            }
            forKeysIn(from, keys -> renameAll(keys, from, to));
        } else if (target != null && target.folder()) {
            throw isFolder();
        } else {
            renameKey(from, to, replace);
        }
    }

    /** Takes a part of a folder's keys. */
    private interface Keyed {
        void take(List<String> keys) throws FileException;
    }

    /** Holds only one short page at a time, because every session of a server may be renaming a folder. */
    private void forKeysIn(String folder, Keyed taker) throws FileException {
        int count = 0;
        String token = null;
        do {
            ListObjectsV2Response page =
                    list(under(folder).delimiter(null).maxKeys(RENAMED_PAGE).continuationToken(token));
            count += page.contents().size();
            if (count > MAX_RENAMED_KEYS) {
                throw new FileException(
                        Reason.UNSUPPORTED,
                        "A folder with more than " + MAX_RENAMED_KEYS
                                + " files cannot be renamed. Move its files in parts.");
            }
            taker.take(page.contents().stream().map(S3Object::key).toList());
            token = page.nextContinuationToken();
        } while (token != null);
    }

    private static void requireShortEnough(List<String> keys, String from, String to) throws FileException {
        for (String key : keys) {
            if ((to + key.substring(from.length())).getBytes(StandardCharsets.UTF_8).length > Keys.MAX_BYTES) {
                throw new FileException(Reason.INVALID_NAME, "The new path of a file in the folder would be too long.");
            }
        }
    }

    private void renameAll(List<String> keys, String from, String to) throws FileException {
        Queue<String> left = new ConcurrentLinkedQueue<>(keys);
        AtomicReference<@Nullable FileException> failure = new AtomicReference<>();
        Runnable worker = () -> {
            for (String key = left.poll(); key != null; key = left.poll()) {
                try {
                    renameKey(key, to + key.substring(from.length()), false);
                } catch (FileException e) {
                    failure.compareAndSet(null, e);
                    left.clear();
                }
            }
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Void>> workers = Stream.generate(() -> CompletableFuture.runAsync(worker, threads))
                    .limit(CONCURRENT_RENAMES)
                    .toList();
            workers.forEach(CompletableFuture::join);
        }
        FileException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    private void renameKey(String from, String to, boolean replace) throws FileException {
        try {
            translate(() -> s3.renameObject(rename -> rename.bucket(bucket)
                    .key(to)
                    .renameSource(UriEncoding.component(from))
                    .destinationIfNoneMatch(replace ? null : "*")));
        } catch (FileException e) {
            throw e.reason() == Reason.CHANGED ? exists() : e;
        }
    }

    private void delete(String key) throws FileException {
        translate(() -> s3.deleteObject(object -> object.bucket(bucket).key(key)));
    }

    /** Policies often allow listings only with a delimiter. */
    private ListObjectsV2Request.Builder under(String folder) {
        return ListObjectsV2Request.builder()
                .bucket(bucket)
                .prefix(prefixOf(folder))
                .delimiter("/")
                .encodingType(EncodingType.URL);
    }

    private ListObjectsV2Response list(ListObjectsV2Request.Builder request) throws FileException {
        return translate(() -> s3.listObjectsV2(request.build()));
    }

    private static String prefixOf(String folder) {
        return folder.isEmpty() ? "" : folder + "/";
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static FileException exists() {
        return new FileException(Reason.EXISTS, "A file or folder of this name exists.");
    }

    private static FileException isFolder() {
        return new FileException(Reason.IS_FOLDER, "This is a folder, not a file.");
    }
}
