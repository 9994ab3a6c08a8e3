package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of a walk in search of plaintext.
 *
 * @param page has only the plaintext and exposed runs outside remote tiers
 * @param rows the positions of the versions and uploads that end in this page, and are unencrypted or may have exposed runs
 */
public record FoundPlaintext(FoundRuns page, List<ByteBuffer> rows) implements Reply {
    public FoundPlaintext {
        rows = List.copyOf(rows);
    }
}
