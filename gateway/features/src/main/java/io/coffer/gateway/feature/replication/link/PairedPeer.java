package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.store.remote.RemoteClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The same bucket at the other site of a pair. The calls bypass S3, whose rules give the key of the pairing no rights in the buckets of
 * other accounts. Each names the owner, so that no object reaches a bucket of the same name that belongs to someone else.
 */
public record PairedPeer(RemoteClient client, Bucket bucket) implements Peer {
    /** The path at the S3 address. No bucket has such a short name. */
    public static final String PATH = "/v1/pair";

    /** A signed header with the name of the call and its arguments, separated by spaces. */
    public static final String HEADER = "x-amz-coffer-pair";

    /** The query, which names the version of the protocol. */
    public static final String VERSION = "protocol-1";

    public static final String SEND = "send";
    public static final String DESCRIBE = "describe";
    public static final String READ = "read";
    public static final int MAX_READ_BYTES = 4 << 20;

    /** Each reader keeps one piece in memory. */
    private static final long PIECE_BYTES = MemoryBudget.PROCESS.atMost(MAX_READ_BYTES);

    @Override
    public byte[] send(String key, long length, Supplier<InputStream> frame) throws IOException {
        return post(SEND, key, "", length, frame);
    }

    @Override
    public byte[] describe(byte[] question) throws IOException {
        return post(DESCRIBE, "", "", question.length, () -> new ByteArrayInputStream(question));
    }

    @Override
    public InputStream open(ObjectVersion version, long offset, long length) {
        return new InputStream() {
            private InputStream piece = InputStream.nullInputStream();
            private long fetched;

            @Override
            public int read() throws IOException {
                return next().read();
            }

            @Override
            public int read(byte[] into, int from, int count) throws IOException {
                return count == 0 ? 0 : next().read(into, from, count);
            }

            private InputStream next() throws IOException {
                if (piece.available() == 0 && fetched < length) {
                    long count = Math.min(PIECE_BYTES, length - fetched);
                    String range = " " + version.version().sequence() + " " + (offset + fetched) + " " + count;
                    piece = new ByteArrayInputStream(post(READ, version.key(), range, 0, InputStream::nullInputStream));
                    fetched += count;
                }
                return piece;
            }
        };
    }

    private byte[] post(String call, String key, String more, long length, Supplier<InputStream> body)
            throws IOException {
        String target = Base64.getUrlEncoder()
                .encodeToString((bucket.qualifiedName() + '/' + key).getBytes(StandardCharsets.UTF_8));
        return client.post(new RemoteClient.Post(
                PATH, VERSION, Map.of(HEADER, call + ' ' + bucket.owner() + ' ' + target + more), length, body));
    }
}
