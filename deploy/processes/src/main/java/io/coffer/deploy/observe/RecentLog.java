package io.coffer.deploy.observe;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps the last entries of the log in memory, as they were written, for the support bundle. Thread-safe. */
final class RecentLog {
    /** The limit of kept characters, which is a few thousand lines. */
    private static final int MAX_CHARS = 512 << 10;

    static final RecentLog PROCESS = new RecentLog();

    private final Deque<String> entries = new ArrayDeque<>();
    private int size;

    /** A stream that also keeps each write as one entry. */
    OutputStream tee(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                add(new String(bytes, offset, length, StandardCharsets.UTF_8));
                out.write(bytes, offset, length);
            }
        };
    }

    private synchronized void add(String entry) {
        entries.addLast(entry);
        size += entry.length();
        while (size > MAX_CHARS) {
            size -= entries.removeFirst().length();
        }
    }

    synchronized String text() {
        return String.join("", entries);
    }
}
