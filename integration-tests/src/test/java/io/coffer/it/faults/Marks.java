package io.coffer.it.faults;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Hands out contents and secrets that can be recognised, and searches raw drives for them, also in hexadecimal digits and in Base64. */
public final class Marks {
    private static final int MARK_BYTES = 24;
    private static final int REPEATED_EVERY = 1000;
    private static final int PIECE_BYTES = 1 << 20;

    /** A longer secret is recognised by its beginning. */
    private static final int MAX_FORM_BYTES = 64;

    private static final int FILTER_BITS = 24;

    private final Random random = new Random(1);
    private final Map<Long, List<Form>> formsByStart = new HashMap<>();
    private final BitSet filter = new BitSet(1 << FILTER_BITS);
    private final SortedSet<String> names = new TreeSet<>();

    private record Form(String name, ByteBuffer bytes) {}

    /** The names of all marks. */
    public SortedSet<String> names() {
        return names;
    }

    /** A new secret of letters and digits. */
    String secret(String name) {
        byte[] bytes = new byte[MARK_BYTES / 2];
        random.nextBytes(bytes);
        return note(name, HexFormat.of().formatHex(bytes));
    }

    /** Random bytes, which no compression would change, with a mark in every thousand. */
    byte[] content(String name, int length) {
        byte[] content = new byte[length];
        random.nextBytes(content);
        byte[] mark = note(name, Arrays.copyOf(content, MARK_BYTES));
        for (int at = 0; at + MARK_BYTES <= length; at += REPEATED_EVERY) {
            System.arraycopy(mark, 0, content, at, MARK_BYTES);
        }
        return content;
    }

    /** Adds a secret that the store has chosen. */
    String note(String name, String secret) {
        note(name, secret.getBytes(StandardCharsets.UTF_8));
        return secret;
    }

    public byte[] note(String name, byte[] secret) {
        names.add(name);
        add(name, secret);
        add(name, HexFormat.of().formatHex(secret).getBytes(StandardCharsets.US_ASCII));
        add(name, HexFormat.of().withUpperCase().formatHex(secret).getBytes(StandardCharsets.US_ASCII));
        // Inside a longer text, Base64 has one of three alignments.
        for (int skipped = 0; skipped < 3; skipped++) {
            byte[] groups = Arrays.copyOfRange(secret, skipped, secret.length - (secret.length - skipped) % 3);
            add(name, Base64.getEncoder().encode(groups));
            add(name, Base64.getUrlEncoder().encode(groups));
        }
        return secret;
    }

    private void add(String name, byte[] form) {
        ByteBuffer bytes = ByteBuffer.wrap(form, 0, Math.min(form.length, MAX_FORM_BYTES));
        long start = bytes.getLong(0);
        filter.set(slot(start));
        formsByStart.computeIfAbsent(start, _ -> new ArrayList<>()).add(new Form(name, bytes));
    }

    private static int slot(long start) {
        return (int) (start * 0x9e3779b97f4a7c15L >>> (Long.SIZE - FILTER_BITS));
    }

    /** The names of the marks that any of the files has. */
    public SortedSet<String> foundIn(List<Path> files) throws IOException {
        SortedSet<String> found = new TreeSet<>();
        byte[] zeros = new byte[MAX_FORM_BYTES + PIECE_BYTES];
        for (Path file : files) {
            // Each piece follows the end of the one before, and the last is followed by zeros.
            byte[] piece = zeros.clone();
            try (InputStream in = Files.newInputStream(file)) {
                int read;
                do {
                    System.arraycopy(piece, PIECE_BYTES, piece, 0, MAX_FORM_BYTES);
                    read = in.readNBytes(piece, MAX_FORM_BYTES, PIECE_BYTES);
                    Arrays.fill(piece, MAX_FORM_BYTES + read, piece.length, (byte) 0);
                    if (!Arrays.equals(piece, zeros)) {
                        search(ByteBuffer.wrap(piece), found);
                    }
                } while (read > 0);
            }
        }
        return found;
    }

    private void search(ByteBuffer piece, Set<String> found) {
        for (int at = 0; at < PIECE_BYTES; at++) {
            long start = piece.getLong(at);
            if (filter.get(slot(start))) {
                for (Form form : formsByStart.getOrDefault(start, List.of())) {
                    if (piece.slice(at, form.bytes().remaining()).equals(form.bytes())) {
                        found.add(form.name());
                    }
                }
            }
        }
    }
}
