package io.coffer.deploy.cli.shared;

import io.coffer.deploy.observe.StandardStreams;
import java.io.PrintWriter;

/** One line on standard error that shows how far long work is. It appears only on a terminal, so logs and pipes stay clean. Thread-safe. */
public final class Progress implements AutoCloseable {
    /** Returns to the beginning of the line and erases it. */
    private static final String ERASE_LINE = "\r\033[K";

    /** The limit of a line's length. A longer line would wrap in a narrow terminal, where it could not be erased. */
    private static final int MAX_LENGTH = 79;

    private final PrintWriter err;
    private final boolean watched;
    private String shown = "";

    public Progress(PrintWriter err) {
        this(err, isWatched());
    }

    Progress(PrintWriter err, boolean watched) {
        this.err = err;
        this.watched = watched;
    }

    /** Whether standard error is a terminal that can erase a line. */
    public static boolean isWatched() {
        return !"dumb".equals(System.getenv("TERM")) && StandardStreams.isTerminal(StandardStreams.ERROR);
    }

    /** Replaces the line. The empty text erases it, which must precede any other output. */
    public synchronized void show(String text) {
        if (watched && !text.equals(shown)) {
            shown = text;
            err.print(ERASE_LINE
                    + text.substring(0, Math.min(text.length(), MAX_LENGTH)).replaceAll("\\p{Cc}", "?"));
            err.flush();
        }
    }

    @Override
    public void close() {
        show("");
    }
}
