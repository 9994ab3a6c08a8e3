package io.coffer.gateway.core.header;

import io.coffer.common.checksum.ChecksumAlgorithm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The revisions of documents that are read, changed and saved whole. A revision is a hash of the content, so it is not stored, and all gateways
 * agree on it. Readers see it, so it must cover no secret that could be guessed.
 *
 * @see ExpectedRevision
 */
public final class Revisions {
    /** Carries the revision in the answers of S3. */
    public static final String HEADER = "x-coffer-revision";

    /** The revision of a document that does not exist. */
    public static final String NONE = "none";

    private static final int BYTES = 12;

    private Revisions() {}

    public static String of(@Nullable ByteBuffer document) {
        if (document == null || !document.hasRemaining()) {
            return NONE;
        }
        byte[] bytes = new byte[document.remaining()];
        document.get(document.position(), bytes);
        return HexFormat.of().formatHex(ChecksumAlgorithm.SHA256.digest(bytes), 0, BYTES);
    }

    /** The empty text is no document. */
    public static String of(String document) {
        return of(StandardCharsets.UTF_8.encode(document));
    }

    /** The empty list is no document. */
    public static String of(List<String> parts) {
        return of(String.join("\0", parts));
    }
}
