package io.coffer.dataserver.disk;

import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cursors of a disk's scrub and cross-check, kept on the disk. See docs/internals/formats/disk-identity.md. Thread-safe. */
public final class CheckCursors {
    static final String FILE_NAME = "checks";

    private static final Logger LOG = LoggerFactory.getLogger(CheckCursors.class);
    private static final int MAX_BYTES = 512;
    private static final String NUMBER = "([0-9]{1,18})";
    private static final Pattern FORM = Pattern.compile(
            "coffer-checks: 1\nscrub: N,N,([0-9]{0,18}),N\ncross-check: N,N,([0-9a-f]{32}|),N\n".replace("N", NUMBER));

    private final FileSystem files;
    private final String path;
    private final AtomicReference<CheckCursor> scrub = new AtomicReference<>(CheckCursor.NONE);
    private final AtomicReference<CheckCursor> crossCheck = new AtomicReference<>(CheckCursor.NONE);

    /** Guarded by this. */
    private String stored;

    /** Without a readable file, both checks start a new pass. */
    CheckCursors(FileSystem files, String path) {
        this.files = files;
        this.path = path;
        try {
            if (files.exists(FILE_NAME)) {
                Matcher matcher =
                        FORM.matcher(new String(files.readSmall(FILE_NAME, MAX_BYTES), StandardCharsets.US_ASCII));
                if (matcher.matches()) {
                    scrub.set(parse(matcher, 1));
                    crossCheck.set(parse(matcher, 5));
                } else {
                    LOG.warn("disk {}: the file '{}' is damaged or from a newer release", path, FILE_NAME);
                }
            }
        } catch (IOException e) {
            LOG.warn("disk {}: cannot read '{}': {}", path, FILE_NAME, e.getMessage());
        }
        stored = text();
    }

    private static CheckCursor parse(Matcher fields, int first) {
        return new CheckCursor(
                Long.parseLong(fields.group(first)),
                Long.parseLong(fields.group(first + 1)),
                fields.group(first + 2),
                Long.parseLong(fields.group(first + 3)));
    }

    public AtomicReference<CheckCursor> scrub() {
        return scrub;
    }

    public AtomicReference<CheckCursor> crossCheck() {
        return crossCheck;
    }

    /** Writes the cursors if they have changed, and returns whether it did. A failure costs only repeated checks after a restart. */
    synchronized boolean store() {
        String text = text();
        if (text.equals(stored)) {
            return false;
        }
        try {
            files.replace(FILE_NAME, text.getBytes(StandardCharsets.US_ASCII));
            stored = text;
            return true;
        } catch (IOException e) {
            LOG.debug("disk {}: cannot write '{}': {}", path, FILE_NAME, e.getMessage());
            return false;
        }
    }

    private String text() {
        return "coffer-checks: 1\n" + line("scrub", scrub.get()) + line("cross-check", crossCheck.get());
    }

    private static String line(String name, CheckCursor cursor) {
        return name + ": " + cursor.startMillis() + "," + cursor.done() + "," + cursor.after() + ","
                + cursor.stepMillis() + "\n";
    }
}
