package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.io.Buffers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * One named value of the {@link Ledger}.
 *
 * @param pairing the id of the pairing that has written it
 * @param items the stamps of each item's fields
 */
record LedgerPage(String pairing, Map<String, Map<String, Stamp>> items) {
    static final LedgerPage EMPTY = new LedgerPage("", Map.of());

    /** The bound of a named value. */
    private static final int MAX_BYTES = 256 << 10;

    private static final int FORMAT = 1;

    /**
     * The last known state of a field.
     *
     * @param mark the fingerprint of its value, or the time of its removal
     */
    record Stamp(long version, boolean present, long mark) {}

    private record Removal(String item, String field, long millis) {}

    /** Forgets the removals before a time, and the oldest of the others while the page is too large. */
    LedgerPage pruned(long beforeMillis) {
        Map<String, Map<String, Stamp>> kept = new HashMap<>();
        List<Removal> removals = new ArrayList<>();
        items.forEach((item, stamps) -> {
            kept.put(item, new HashMap<>(stamps));
            stamps.forEach((field, stamp) -> {
                if (!stamp.present()) {
                    removals.add(new Removal(item, field, stamp.mark()));
                }
            });
        });
        removals.sort(Comparator.comparingLong(Removal::millis));
        long excess = (long) encode().remaining() - MAX_BYTES;
        for (Removal removal : removals) {
            if (removal.millis() >= beforeMillis && excess <= 0) {
                break;
            }
            Objects.requireNonNull(kept.get(removal.item())).remove(removal.field());
            excess -= removal.field().length() + 2L * Long.BYTES;
        }
        kept.values().removeIf(Map::isEmpty);
        return new LedgerPage(pairing, kept);
    }

    ByteBuffer encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeUTF(pairing);
            out.writeInt(items.size());
            for (Map.Entry<String, Map<String, Stamp>> item : new TreeMap<>(items).entrySet()) {
                out.writeUTF(item.getKey());
                out.writeInt(item.getValue().size());
                for (Map.Entry<String, Stamp> field : new TreeMap<>(item.getValue()).entrySet()) {
                    Stamp stamp = field.getValue();
                    out.writeUTF(field.getKey());
                    out.writeLong(stamp.present() ? stamp.version() : -stamp.version());
                    out.writeLong(stamp.mark());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    static LedgerPage decode(ByteBuffer stored) {
        byte[] bytes = Buffers.bytes(stored);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            if (in.readByte() != FORMAT) {
                throw new IOException("a page of the pair's ledger has an unknown format");
            }
            String pairing = in.readUTF();
            Map<String, Map<String, Stamp>> items = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                Map<String, Stamp> stamps = new HashMap<>();
                items.put(in.readUTF(), stamps);
                for (int fields = in.readInt(); fields > 0; fields--) {
                    String field = in.readUTF();
                    long version = in.readLong();
                    stamps.put(field, new Stamp(Math.abs(version), version > 0, in.readLong()));
                }
            }
            return new LedgerPage(pairing, items);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
