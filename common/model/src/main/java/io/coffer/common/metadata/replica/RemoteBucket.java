package io.coffer.common.metadata.replica;

import io.coffer.common.checksum.ChecksumAlgorithm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * A bucket of a remote, or of this cluster.
 *
 * @param remote empty for this cluster
 */
public record RemoteBucket(String remote, String bucket) {
    public static final Pattern FORM = Pattern.compile("(?:[A-Za-z0-9][A-Za-z0-9._-]{0,62}/)?[A-Za-z0-9._-]{3,255}");

    /** The remote that leads to the other site of a pair. Only the pairing defines it, and the rules that use it. */
    public static final String PAIR = "pair";

    /** Reads {@code REMOTE/BUCKET} or {@code BUCKET}. */
    public static RemoteBucket parse(String text) {
        int slash = text.indexOf('/');
        return new RemoteBucket(text.substring(0, Math.max(0, slash)), text.substring(slash + 1));
    }

    public boolean isPaired() {
        return remote.equals(PAIR);
    }

    public boolean isLocal() {
        return remote.isEmpty();
    }

    /** The number by which receipts name it. */
    public long id() {
        return ByteBuffer.wrap(ChecksumAlgorithm.SHA256.digest(toString().getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    @Override
    public String toString() {
        return isLocal() ? bucket : remote + "/" + bucket;
    }
}
