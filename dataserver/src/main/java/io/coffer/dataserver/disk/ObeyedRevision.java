package io.coffer.dataserver.disk;

import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The highest revision of the cluster map that this disk's node has obeyed, kept on the disk: metadata with a lower one were restored from
 * an older copy, and don't know everything that was stored here. See docs/internals/formats/disk-identity.md. Thread-safe.
 */
final class ObeyedRevision {
    static final String FILE_NAME = "obeyed";

    private static final Logger LOG = LoggerFactory.getLogger(ObeyedRevision.class);
    private static final int MAX_BYTES = 256;
    private static final Pattern FORM = Pattern.compile("coffer-obeyed: 1\nrevision: ([0-9]{1,18})\n");

    private final FileSystem files;
    private final String path;
    private final AtomicLong revision;

    /** The last revision that was written to the disk, even if the write failed; guarded by this. */
    private long stored;

    private ObeyedRevision(FileSystem files, String path, long revision) {
        this.files = files;
        this.path = path;
        this.revision = new AtomicLong(revision);
        this.stored = revision;
    }

    /** Without a file, or with one that can't be read, nothing is remembered: it only adds to other guards. */
    static ObeyedRevision read(FileSystem files, String path) {
        try {
            if (files.exists(FILE_NAME)) {
                String text = new String(files.readSmall(FILE_NAME, MAX_BYTES), StandardCharsets.US_ASCII);
                Matcher matcher = FORM.matcher(text);
                if (matcher.matches()) {
                    return new ObeyedRevision(files, path, Long.parseLong(matcher.group(1)));
                }
                LOG.warn("disk {}: the file '{}' is damaged or from a newer release", path, FILE_NAME);
            }
        } catch (IOException e) {
            LOG.warn("disk {}: can't read '{}': {}", path, FILE_NAME, e.getMessage());
        }
        return new ObeyedRevision(files, path, 0);
    }

    long revision() {
        return revision.get();
    }

    /** Takes note of a revision if it is higher, without waiting for the disk. */
    void raise(long obeyed) {
        revision.accumulateAndGet(obeyed, Math::max);
    }

    /** Has the disk remember what was taken note of; returns whether there was anything new. */
    synchronized boolean store() {
        long now = revision.get();
        if (now <= stored) {
            return false;
        }
        stored = now;
        try {
            files.replace(FILE_NAME, ("coffer-obeyed: 1\nrevision: " + now + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.debug("disk {}: can't write '{}': {}", path, FILE_NAME, e.getMessage());
        }
        return true;
    }
}
