package io.coffer.deploy.declared;

import io.coffer.common.seal.Hmacs;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The items that servers have applied at their starts. See {@code docs/internals/formats/declared-state.md}.
 *
 * @param values the hash of the last applied value, by the hash of the item's name
 */
public record AppliedItems(NavigableMap<Long, Long> values) {
    public static final AppliedItems NONE = new AppliedItems(new TreeMap<>());

    /** Hashes items. Secrets are hashed with a key, so that the stored record does not help to guess them. */
    public static final class Hashes {
        private static final byte[] PUBLIC_KEY = "declared-state".getBytes(StandardCharsets.UTF_8);

        private final byte[] secretKey;

        public Hashes(byte[] clusterKey) {
            this.secretKey = mac(clusterKey, "declared-state");
        }

        AppliedItems of(List<Item> items) {
            NavigableMap<Long, Long> values = new TreeMap<>();
            for (Item item : items) {
                // Each secret has its own entry, so that a gateway with an older file does not bring a replaced one
                // back.
                if (item.secret()) {
                    values.put(hash(secretKey, item.name() + '\n' + item.value()), 0L);
                } else {
                    byte[] key = item.secrecy() == Item.Secrecy.NONE ? PUBLIC_KEY : secretKey;
                    values.put(hash(PUBLIC_KEY, item.name()), hash(key, item.value()));
                }
            }
            return new AppliedItems(values);
        }

        private static long hash(byte[] key, String text) {
            return ByteBuffer.wrap(mac(key, text)).getLong();
        }

        private static byte[] mac(byte[] key, String text) {
            return Hmacs.sign(Hmacs.SHA_256, key, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    boolean includes(AppliedItems others) {
        return values.entrySet().containsAll(others.values.entrySet());
    }

    public AppliedItems plus(AppliedItems newer) {
        NavigableMap<Long, Long> all = new TreeMap<>(values);
        all.putAll(newer.values);
        return new AppliedItems(all);
    }

    public ByteBuffer encode() {
        ByteBuffer bytes = ByteBuffer.allocate(values.size() * 2 * Long.BYTES);
        values.forEach((name, value) -> bytes.putLong(name).putLong(value));
        return bytes.flip();
    }

    public static AppliedItems decode(ByteBuffer bytes) {
        if (bytes.remaining() % (2 * Long.BYTES) != 0) {
            throw new IllegalArgumentException("the record of the declared state is damaged");
        }
        NavigableMap<Long, Long> values = new TreeMap<>();
        while (bytes.hasRemaining()) {
            values.put(bytes.getLong(), bytes.getLong());
        }
        return new AppliedItems(values);
    }
}
