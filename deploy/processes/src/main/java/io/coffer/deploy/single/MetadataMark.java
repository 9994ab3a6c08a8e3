package io.coffer.deploy.single;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last known position of the metadata, stored in the file {@code metadata} beside the chunks of a disk. Metadata behind this position are an old
 * copy that does not know the newer chunks. See docs/internals/formats/store-directory.md.
 *
 * @param entries the last entry that was applied, of each metadata group
 */
record MetadataMark(Map<GroupId, Long> entries) {
    static final String FILE = "metadata";

    private static final String HEAD = "coffer-metadata: 1\n";
    private static final int MAX_BYTES = 64 << 10;
    private static final Pattern FORM = Pattern.compile(HEAD + "(\\d{1,9}: \\d{1,18}\n)*");
    private static final Pattern LINE = Pattern.compile("(\\d+): (\\d+)\n");

    MetadataMark {
        entries = Map.copyOf(entries);
    }

    /**
     * A disk's mark; empty if it has none.
     *
     * @throws IOException if it can't be read, or is damaged
     */
    static Optional<MetadataMark> read(FileSystem disk) throws IOException {
        try {
            return disk.exists(FILE)
                    ? Optional.of(decode(new String(disk.readSmall(FILE, MAX_BYTES), StandardCharsets.UTF_8)))
                    : Optional.empty();
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    void write(FileSystem disk) throws IOException {
        disk.replace(FILE, encode().getBytes(StandardCharsets.UTF_8));
    }

    String encode() {
        StringBuilder text = new StringBuilder(HEAD);
        new TreeMap<>(entries)
                .forEach((group, entry) ->
                        text.append(group.value()).append(": ").append(entry).append('\n'));
        return text.toString();
    }

    static MetadataMark decode(String text) throws IOException {
        if (!FORM.matcher(text).matches()) {
            throw new IOException("the file '" + FILE + "' is damaged or from a newer release");
        }
        Map<GroupId, Long> entries = new TreeMap<>();
        Matcher line = LINE.matcher(text.substring(HEAD.length()));
        while (line.find()) {
            entries.put(new GroupId(Integer.parseInt(line.group(1))), Long.parseLong(line.group(2)));
        }
        return new MetadataMark(entries);
    }

    /** Whether this mark is ahead of metadata whose last entries are the given ones. */
    boolean isAheadOf(Map<GroupId, Long> stored) {
        return entries.entrySet().stream()
                .anyMatch(entry -> entry.getValue() > stored.getOrDefault(entry.getKey(), -1L));
    }
}
