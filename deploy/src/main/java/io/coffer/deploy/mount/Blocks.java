package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;

/** Reads objects in blocks, ahead of a sequential reader, and keeps the latest blocks. Every request names the ETag. Thread-safe; blocks. */
final class Blocks {
    private static final int BYTES = 2 << 20;
    private static final int AHEAD = 2;

    private record Block(Version version, long index) {}

    private final long capacity = Math.clamp(Runtime.getRuntime().maxMemory() / 4 / BYTES, 8, 256);

    /** In the order of use. */
    private final LinkedHashMap<Block, CompletableFuture<byte[]>> recent = new LinkedHashMap<>(16, 0.75f, true);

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
        CompletableFuture<byte[]> bytes = recent.get(block);
        if (bytes == null || bytes.isCompletedExceptionally()) {
            Version version = block.version();
            long start = block.index() * BYTES;
            String range = "bytes=" + start + "-" + (Math.min(version.size(), start + BYTES) - 1);
            bytes = Calls.start(() -> version.folders()
                    .s3()
                    .getObjectAsBytes(get -> get.bucket(version.folders().bucket())
                            .key(version.key())
                            .ifMatch(version.etag())
                            .range(range))
                    .asByteArrayUnsafe());
            recent.put(block, bytes);
        }
        return bytes;
    }
}
