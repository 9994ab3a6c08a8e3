package io.coffer.common.io;

import io.coffer.common.text.SavedText;
import io.coffer.common.text.SecretText;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads a file that an option or a setting names. It may be a pipe, such as {@code <(command)}, {@code /dev/stdin} or a FIFO. A pipe gives its
 * content only once, so the process remembers it; a regular file is read again at each call. Every message names the file. Thread-safe.
 */
public final class GivenFile {
    private static final int MAX_PEM_BYTES = 4 << 20;

    /** Guarded by itself. Only options and settings add to it. */
    private static final Map<Path, Content> PIPES = new HashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // Contents are never compared.
    private record Content(byte[] bytes, int limit) {}

    private GivenFile() {}

    /** @throws FileNotFoundException only if there is no such file */
    public static byte[] read(String name, int maxBytes) throws IOException {
        Content content =
                SharedThreads.avoid(() -> isPipe(name) ? remembered(name, maxBytes) : content(name, maxBytes));
        int limit = Math.min(maxBytes, content.limit());
        if (content.bytes().length > limit) {
            throw new IOException(name + " has more than " + limit + " bytes");
        }
        return content.bytes().clone();
    }

    /** Reads a secret or another text, without the white space around it. */
    public static String text(String name, int maxBytes) throws IOException {
        byte[] content = read(name, maxBytes);
        try {
            return SecretText.decode(content);
        } catch (IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    /** Reads certificates or a key. PEM is returned in UTF-8, and DER as it is. */
    public static byte[] pem(String name) throws IOException {
        byte[] content = read(name, MAX_PEM_BYTES);
        try {
            return SavedText.toUtf8(content);
        } catch (IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    /** Opens a file of any length, for a caller that reads it once. */
    public static InputStream open(String name) throws IOException {
        if (Files.isDirectory(Path.of(name))) {
            throw new IOException(name + " is a directory");
        }
        try {
            return Files.newInputStream(Path.of(name));
        } catch (NoSuchFileException _) {
            throw new FileNotFoundException("there is no file " + name);
        } catch (AccessDeniedException e) {
            throw new IOException(name + ": permission denied", e);
        }
    }

    /** Whether the name is that of a pipe or a device, which no other process can read again. */
    public static boolean isPipe(String name) {
        Path path = Path.of(name);
        return SharedThreads.avoid(() -> Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path));
    }

    private static Content remembered(String name, int maxBytes) throws IOException {
        Path path = Path.of(name).toAbsolutePath();
        synchronized (PIPES) {
            Content content = PIPES.get(path);
            if (content == null) {
                content = content(name, maxBytes);
                PIPES.put(path, content);
            }
            return content;
        }
    }

    private static Content content(String name, int maxBytes) throws IOException {
        try (InputStream in = open(name)) {
            return new Content(in.readNBytes(maxBytes + 1), maxBytes);
        }
    }
}
