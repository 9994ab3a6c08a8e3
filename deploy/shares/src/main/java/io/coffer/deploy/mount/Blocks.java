package io.coffer.deploy.mount;

import io.coffer.common.time.Ticker;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;

/**
 * Reads objects in blocks, ahead of a sequential reader, and keeps the latest blocks. Every request names the ETag. A block is used for
 * {@link Tree#CACHE_LIFE}, and then only if the store still grants a read. Thread-safe; blocks.
 */
final class Blocks {
    private static final int BYTES = 2 << 20;
    private static final int AHEAD = 2;

    private record Block(Version version, long index) {}

    /** @param askedNanos the time of the last request on which the bytes depend */
    private record Kept(CompletableFuture<byte[]> bytes, long askedNanos) {}

    private final Ticker ticker;
    private final long capacity = Math.clamp(Runtime.getRuntime().maxMemory() / 4 / BYTES, 8, 256);

    /** In the order of use. */
    private final LinkedHashMap<Block, Kept> recent = new LinkedHashMap<>(16, 0.75f, true);

    Blocks(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Fills the buffer, which must end within the object. */
    void read(Version version, long offset, ByteBuffer into) throws FileException {
        for (long at = offset; into.hasRemaining(); ) {
            byte[] block = Calls.result(request(new Block(version, at / BYTES)));
            int start = (int) (at % BYTES);
            int length = Math.min(into.remaining(), block.length - start);
            if (length <= 0) {
                throw new FileException(Reason.FAILED, "The store has sent fewer bytes than the object has.");
            }
            into.put(block, start, length);
            at += length;
        }
    }

    private synchronized CompletableFuture<byte[]> request(Block block) {
        CompletableFuture<byte[]> wanted = fetch(block);
        if (recent.containsKey(new Block(block.version(), block.index() - 1))) {
            for (long next = block.index() + 1;
                    next <= block.index() + AHEAD
                            && next * BYTES < block.version().size();
                    next++) {
                fetch(new Block(block.version(), next));
            }
        }
        while (recent.size() > capacity) {
            recent.pollFirstEntry();
        }
        return wanted;
    }

    private CompletableFuture<byte[]> fetch(Block block) {
        Kept kept = recent.get(block);
        long now = ticker.nanos();
        long start = block.index() * BYTES;
        CompletableFuture<byte[]> bytes;
        if (kept == null || kept.bytes().isCompletedExceptionally()) {
            bytes = get(block.version(), start, Math.min(block.version().size(), start + BYTES));
        } else if (now - kept.askedNanos() < Tree.CACHE_LIFE.toNanos()) {
            return kept.bytes();
        } else {
            // HeadObject would not do, because it works in a write-only bucket and without the right to decrypt.
            bytes = get(block.version(), start, start + 1).thenCompose(_ -> kept.bytes());
        }
        recent.put(block, new Kept(bytes, now));
        return bytes;
    }

    private static CompletableFuture<byte[]> get(Version version, long start, long end) {
        return Calls.start(() -> version.folders()
                .s3()
                .getObjectAsBytes(get -> get.bucket(version.folders().bucket())
                        .key(version.key())
                        .ifMatch(version.etag())
                        .range("bytes=" + start + "-" + (end - 1)))
                .asByteArrayUnsafe());
    }
}
