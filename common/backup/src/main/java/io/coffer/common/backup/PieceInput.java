package io.coffer.common.backup;

import io.coffer.common.checksum.Digests;
import io.coffer.proto.backup.BackupMessages;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Iterator;

/** Reads a stored file, one piece at a time. At its end, the stream fails unless the length and the SHA-256 are those that were stored. */
final class PieceInput extends InputStream {
    private final SealedTarget target;
    private final BackupMessages.StoredFile file;
    private final Iterator<String> pieces;
    private final MessageDigest digest = Digests.SHA_256.create();
    private byte[] piece = new byte[0];
    private int at;
    private long read;
    private boolean whole;

    PieceInput(SealedTarget target, BackupMessages.StoredFile file) throws BackupException {
        this.target = target;
        this.file = file;
        this.pieces = PieceNames.unpack(file.getPieces()).iterator();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? piece[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(length, piece.length - at);
        System.arraycopy(piece, at, into, offset, count);
        at += count;
        return count;
    }

    private boolean hasMore() throws IOException {
        while (at == piece.length) {
            if (!pieces.hasNext()) {
                requireWhole();
                return false;
            }
            piece = target.get(SealedTarget.PIECES + '/' + pieces.next());
            at = 0;
            read += piece.length;
            digest.update(piece);
        }
        return true;
    }

    private void requireWhole() throws DamagedException {
        if (whole) {
            return;
        }
        if (read != file.getLength()
                || !Arrays.equals(digest.digest(), file.getSha256().toByteArray())) {
            throw new DamagedException("'" + file.getPath() + "' in " + target + " isn't what was backed up");
        }
        whole = true;
    }
}
