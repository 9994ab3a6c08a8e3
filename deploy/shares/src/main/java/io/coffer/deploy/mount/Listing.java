package io.coffer.deploy.mount;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a folder, in the order of a hash of their names. NFS clients continue a listing at the position of an entry, and a hash stays valid
 * while entries come and go, and across restarts. Thread-safe.
 */
final class Listing {
    /** A listing takes about 300 bytes of memory for each entry. */
    static final int MAX_ENTRIES = 200_000;

    static final int MAX_NAME_BYTES = 255;

    /** A larger folder is kept longer, so that fetching it takes only a small share of the time. */
    private static final Duration LIFE_PER_ENTRY = Duration.ofMillis(1);

    /** The positions before it belong to {@code .} and {@code ..}. */
    private static final long FIRST_POSITION = 3;

    private final NavigableMap<Long, FileEntry> entries = new ConcurrentSkipListMap<>();
    private final long expiryNanos;

    Listing(Folders folders, String path, Ticker ticker) throws FileException {
        int count = 0;
        String token = null;
        do {
            Folders.Page page = folders.list(path, token);
            page.entries().forEach(this::put);
            count += page.entries().size();
            if (count > MAX_ENTRIES) {
                throw new FileException(
                        Reason.FAILED, "The folder '" + path + "' has more than " + MAX_ENTRIES + " entries.");
            }
            token = page.next();
        } while (token != null);
        expiryNanos = ticker.nanos()
                + Tree.CACHE_LIFE.plus(LIFE_PER_ENTRY.multipliedBy(count)).toNanos();
    }

    boolean isFresh(Ticker ticker) {
        return ticker.nanos() - expiryNanos < 0;
    }

    @Nullable
    FileEntry get(String name) {
        FileEntry entry = entries.get(position(name));
        return entry != null && entry.name().equals(name) ? entry : null;
    }

    NavigableMap<Long, FileEntry> after(long position) {
        return entries.tailMap(position, false);
    }

    void put(FileEntry entry) {
        if (isPossible(entry.name())) {
            entries.put(position(entry.name()), entry);
        }
    }

    void remove(String name) {
        entries.remove(position(name));
    }

    static boolean isPossible(String name) {
        return name.indexOf(0) < 0 && name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES;
    }

    static long position(String name) {
        byte[] hash = ChecksumAlgorithm.SHA256.digest(name.getBytes(StandardCharsets.UTF_8));
        return FIRST_POSITION + (ByteBuffer.wrap(hash).getLong() >>> 2);
    }
}
