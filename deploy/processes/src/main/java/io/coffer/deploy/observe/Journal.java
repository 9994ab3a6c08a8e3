package io.coffer.deploy.observe;

import ch.qos.logback.classic.Level;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives the lines on standard error their priority, if they go to systemd's journal. */
public final class Journal {
    static final int ERROR = 3;

    private static final int WARNING = 4;
    private static final int INFORMATION = 6;
    private static final int DEBUG = 7;

    /**
     * The length at which lines are broken. The journal breaks a line at 48 KiB itself, and would read a priority from
     * the start of the remainder, which may be a client's text.
     */
    static final int MAX_LINE_BYTES = 47 << 10;

    static final boolean HAS_STANDARD_ERROR = isStream(System.getenv("JOURNAL_STREAM"), Path.of("/proc/self/fd/2"));

    private Journal() {}

    /** Prints the reason why a command or a server ends. It does not start the log. */
    public static void printError(@Nullable String message) {
        String line = "coffer: " + message + System.lineSeparator();
        System.err.print(
                HAS_STANDARD_ERROR
                        ? new String(marked(ERROR, line.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8)
                        : line);
    }

    /**
     * Whether the file is the journal stream that the variable names. Children inherit the variable even if their
     * output is redirected, so device and inode are compared.
     */
    static boolean isStream(@Nullable String variable, Path file) {
        if (variable == null) {
            return false;
        }
        try {
            Map<String, Object> found = Files.readAttributes(file, "unix:dev,ino");
            return variable.equals(found.get("dev") + ":" + found.get("ino"));
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    static int priority(Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> ERROR;
            case Level.WARN_INT -> WARNING;
            case Level.INFO_INT -> INFORMATION;
            default -> DEBUG;
        };
    }

    /**
     * Puts the priority before everything that the journal takes for a line. The journal reads only a line's first
     * prefix, so no text can forge another priority.
     */
    static byte[] marked(int priority, byte[] entry) {
        byte[] prefix = ("<" + priority + ">").getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream lines = new ByteArrayOutputStream(entry.length + prefix.length);
        int length = 0;
        for (byte next : entry) {
            boolean beginsCharacter = (next & 0xc0) != 0x80;
            if (length >= MAX_LINE_BYTES && beginsCharacter) {
                lines.write('\n');
                length = 0;
            }
            if (length == 0) {
                lines.writeBytes(prefix);
            }
            lines.write(next);
            length = next == '\n' || next == 0 ? 0 : length + 1;
        }
        return lines.toByteArray();
    }
}
