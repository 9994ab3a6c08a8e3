package io.coffer.common.backup;

import com.google.protobuf.ByteString;
import io.coffer.common.checksum.Digests;
import io.coffer.proto.backup.BackupMessages;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Cuts files into pieces and stores those that the repository doesn't have. Thread-safe. */
final class PieceStore {
    private final SealedTarget target;
    private final Withdrawals withdrawals;
    private final String random;
    private final int pieceBytes;

    /** The names of the usable pieces, by the part that identifies their bytes. */
    private final Map<String, String> known = new ConcurrentHashMap<>();

    private final Set<String> used = ConcurrentHashMap.newKeySet();

    /** Equal pieces have one name, which only one thread may write. */
    private final Object[] locks = Stream.generate(Object::new).limit(256).toArray();

    private final AtomicLong newBytes = new AtomicLong();

    PieceStore(SealedTarget target, Withdrawals withdrawals, Environment environment) throws IOException {
        this.target = target;
        this.withdrawals = withdrawals;
        this.random = environment.randomHex(PieceNames.RANDOM_BYTES);
        this.pieceBytes = environment.pieceBytes();
        Set<String> withdrawn = withdrawals.pieces();
        for (String name : target.list(SealedTarget.PIECES)) {
            if (!withdrawn.contains(name)) {
                known.put(PieceNames.content(name), name);
            }
        }
    }

    /** @param length the exact length of {@code bytes} */
    BackupMessages.StoredFile store(String path, long length, InputStream bytes) throws IOException {
        MessageDigest digest = Digests.SHA_256.create();
        List<String> pieces = new ArrayList<>();
        long left = length;
        byte[] buffer = new byte[(int) Math.min(length, pieceBytes)];
        while (left > 0) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("the backup was given up");
            }
            int size = (int) Math.min(left, pieceBytes);

            if (bytes.readNBytes(buffer, 0, size) < size) {
                throw new IOException("'" + path + "' became shorter while it was backed up");
            }
            digest.update(buffer, 0, size);
            String content = target.key().nameOf(length - left, soFar(digest));
            pieces.add(store(content, size == buffer.length ? buffer : Arrays.copyOf(buffer, size)));
            left -= size;
        }
        if (bytes.read() >= 0) {
            throw new IOException("'" + path + "' became longer while it was backed up");
        }
        return BackupMessages.StoredFile.newBuilder()
                .setPath(path)
                .setLength(length)
                .setSha256(ByteString.copyFrom(digest.digest()))
                .setPieces(PieceNames.pack(pieces))
                .build();
    }

    private static byte[] soFar(MessageDigest digest) {
        try {
            return ((MessageDigest) digest.clone()).digest();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be copied", e);
        }
    }

    private String store(String content, byte[] piece) throws IOException {
        synchronized (locks[Math.floorMod(content.hashCode(), locks.length)]) {
            String name = known.get(content);
            if (name == null) {
                name = content + random;
                target.put(SealedTarget.PIECES + '/' + name, piece);
                known.put(content, name);
                newBytes.addAndGet(piece.length);
            }
            used.add(name);
            return name;
        }
    }

    /** Whether all pieces of a file may be used. */
    boolean has(BackupMessages.StoredFile file) throws IOException {
        return PieceNames.unpack(file.getPieces()).stream()
                .allMatch(name -> name.equals(known.get(PieceNames.content(name))));
    }

    /** Notes that this backup also uses the pieces of a file that an earlier one has stored. */
    void reuse(BackupMessages.StoredFile file) throws IOException {
        used.addAll(PieceNames.unpack(file.getPieces()));
    }

    /**
     * Checks that all pieces of this backup exist and are not withdrawn. The withdrawals are read first, because a withdrawal is deleted
     * once its pieces are gone.
     *
     * @throws BackupException if one was withdrawn since, or deleted
     */
    void requireUsable() throws IOException {
        boolean usable = Collections.disjoint(used, withdrawals.pieces());
        if (!usable || !new HashSet<>(target.list(SealedTarget.PIECES)).containsAll(used)) {
            throw new BackupException("contents that this backup needs were found damaged, or were deleted, while it"
                    + " was written to " + target + ": start it again");
        }
    }

    long newBytes() {
        return newBytes.get();
    }
}
