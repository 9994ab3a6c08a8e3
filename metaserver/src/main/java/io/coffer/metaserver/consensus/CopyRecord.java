package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Which directories have all metadata, as one of them knows it: its file {@code copies}. {@code docs/internals/formats/raft-storage.md} describes it.
 *
 * @param directory the one that has this record
 * @param generation rises with every change of the members, and with every start
 * @param members the directories that have everything that was acknowledged
 * @param coordinator the directory that gets the next generation first, and may have it already; null unless one has been announced
 */
record CopyRecord(
        UUID directory,
        long generation,
        SortedSet<UUID> members,
        @Nullable UUID coordinator) {
    static final String FILE = "copies";

    private static final int MAX_BYTES = 16 << 10;
    private static final String ID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final Pattern FORM = Pattern.compile(
            "coffer-copies: 1\ndirectory: (" + ID + ")\ngeneration: (\\d{1,18})\nmembers:((?: " + ID + ")+)\n");

    /** The checksum has the form of a last member, so the record keeps its format. No directory has an id that begins like this. */
    private static final String CHECKSUM_PREFIX = " ffffffff-ffff-ffff-ffff-0000";

    /** Precedes the coordinator. It has the form of a member for the same reason. */
    private static final String COORDINATOR_PREFIX = "ffffffff-ffff-ffff-ffff-ffffffffffff";

    CopyRecord {
        members = new TreeSet<>(members);
    }

    CopyRecord(UUID directory, long generation, SortedSet<UUID> members) {
        this(directory, generation, members, null);
    }

    static Optional<CopyRecord> newest(Collection<CopyRecord> records) {
        return records.stream()
                .max(Comparator.comparingLong(CopyRecord::generation).thenComparing(CopyRecord::isMember));
    }

    /**
     * A directory's record; empty if it has none.
     *
     * @throws DamagedFileException if it is damaged
     */
    static Optional<CopyRecord> read(FileSystem directory) throws IOException {
        String path = directory.realPath(FILE).orElse(FILE);
        String text;
        try {
            if (!directory.exists(FILE)) {
                return Optional.empty();
            }
            text = new String(directory.readSmall(FILE, MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw DamagedFileException.isBadSector(e)
                    ? new DamagedFileException(path, String.valueOf(e.getMessage()), e)
                    : e;
        }
        return Optional.of(decode(text)
                .orElseThrow(() -> new DamagedFileException(path, "its checksum is wrong, or its form is unknown")));
    }

    /** The same, but a damaged record counts as none. */
    static Optional<CopyRecord> readIntact(FileSystem directory) throws IOException {
        try {
            return read(directory);
        } catch (DamagedFileException e) {
            return Optional.empty();
        }
    }

    /**
     * Writes it durably. A full disk has room for no second file: there, one that says that its directory lacks something, or soon may, is written over the old
     * one, or the directory would still be believed. Half of it would be no record, and not be believed either.
     */
    void write(FileSystem to) throws IOException {
        byte[] content = encode().getBytes(StandardCharsets.UTF_8);
        try {
            to.replace(FILE, content);
        } catch (NoSpaceException e) {
            if ((isMember() && coordinator == null) || !to.exists(FILE)) {
                throw e;
            }
            try (StorageFile old = to.open(FILE, OpenMode.READ_WRITE)) {
                old.write(ByteBuffer.wrap(content), 0);
                old.truncate(content.length);
                old.sync();
            }
        }
    }

    /** Whether the directory had everything when this was written. */
    boolean isMember() {
        return members.contains(directory);
    }

    /** The record that an interrupted change was about to give this directory, if another one has it already; otherwise this one. */
    CopyRecord completedBy(CopyRecord other) {
        return coordinator != null && other.generation == generation + 1 && other.members.contains(directory)
                ? new CopyRecord(directory, other.generation, other.members)
                : this;
    }

    /** Whether each of two directories was used without any that the other one was used with: neither has everything. */
    boolean isApartFrom(CopyRecord other) {
        return isMember() && other.isMember() && Collections.disjoint(members, other.members);
    }

    /** Whether this shows that another directory, whose record isn't newer, lacks something. */
    boolean excludes(CopyRecord other) {
        return generation > other.generation || generation == other.generation && !members.contains(other.directory);
    }

    String encode() {
        StringBuilder text = new StringBuilder(
                "coffer-copies: 1\ndirectory: " + directory + "\ngeneration: " + generation + "\nmembers:");
        members.forEach(member -> text.append(' ').append(member));
        if (coordinator != null) {
            text.append(' ').append(COORDINATOR_PREFIX).append(' ').append(coordinator);
        }
        return withChecksum(text.toString());
    }

    private static String withChecksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return text + CHECKSUM_PREFIX + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n";
    }

    /** Empty if the text is no intact record. The records of earlier releases have no checksum. */
    static Optional<CopyRecord> decode(String text) {
        int checksum = text.indexOf(CHECKSUM_PREFIX);
        String content = checksum < 0 ? text : text.substring(0, checksum);
        Matcher matcher = FORM.matcher(checksum < 0 ? content : content + "\n");
        if (!matcher.matches() || (checksum >= 0 && !text.equals(withChecksum(content)))) {
            return Optional.empty();
        }
        List<String> members = List.of(matcher.group(3).strip().split(" "));
        UUID coordinator = null;
        if (members.size() > 2 && members.get(members.size() - 2).equals(COORDINATOR_PREFIX)) {
            coordinator = UUID.fromString(members.getLast());
            members = members.subList(0, members.size() - 2);
        }
        return Optional.of(new CopyRecord(
                UUID.fromString(matcher.group(1)),
                Long.parseLong(matcher.group(2)),
                new TreeSet<>(members.stream().map(UUID::fromString).toList()),
                coordinator));
    }
}
