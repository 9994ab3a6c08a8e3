package io.coffer.common.backup;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;

/**
 * The names of pieces. Each consists of {@link RepositoryKey#nameOf} and a random part. That part is new whenever the same bytes are stored
 * again, so a delayed deletion of the old piece cannot hit the new one.
 */
final class PieceNames {
    static final int RANDOM_BYTES = 8;

    private static final int BYTES = RepositoryKey.BYTES + RANDOM_BYTES;
    private static final HexFormat HEX = HexFormat.of();

    private PieceNames() {}

    /** The part of a name that identifies the piece's bytes. */
    static String content(String name) {
        return name.substring(0, Math.min(name.length(), 2 * RepositoryKey.BYTES));
    }

    static ByteString pack(Collection<String> names) {
        ByteBuffer packed = ByteBuffer.allocate(BYTES * names.size());
        for (String name : names) {
            packed.put(HEX.parseHex(name));
        }
        return ByteString.copyFrom(packed.flip());
    }

    static List<String> unpack(ByteString packed) throws DamagedException {
        if (packed.size() % BYTES != 0) {
            throw new DamagedException("a list of pieces is damaged");
        }
        byte[] bytes = packed.toByteArray();
        List<String> names = new ArrayList<>(bytes.length / BYTES);
        for (int at = 0; at < bytes.length; at += BYTES) {
            names.add(HEX.formatHex(bytes, at, at + BYTES));
        }
        return names;
    }
}
