package io.coffer.common.metadata.cluster;

import io.coffer.common.id.DiskId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Orphaned chunks, which the metadata do not reference, that are kept on their disks until an operator decides. It is a
 * named value of the system group, so that any server of the admin interface can show it and record the operator's
 * approval. The text is described in docs/internals/formats/held-orphans.md.
 *
 * @param restoredMillis the last time at which a disk was found to have obeyed a newer cluster map than the current
 *     one, or 0 for never. That shows that the metadata were restored from an older copy, and lack the writes since
 *     that copy
 * @param items at most one for each disk and reason
 */
public record HeldOrphans(long restoredMillis, List<Item> items) {

    public static final HeldOrphans NONE = new HeldOrphans(0, List.of());

    /**
     * The most items that are stored, because a named value has a size limit. An operator who sees this many does not
     * need the others.
     */
    private static final int MAX_ITEMS = 1000;

    private static final String FIRST_LINE = "coffer-held-orphans: 1";
    private static final String RESTORED = "restored: ";

    /** Why chunks are held. */
    public enum Reason {
        /** The orphans take up more of the disk than interrupted uploads would explain. */
        MANY,
        /** The metadata were restored from an older copy, and some of the chunks were stored before the restore. */
        RESTORED,
        /**
         * The chunks are older than the metadata, which therefore cannot reference them. Not even an operator can
         * approve their deletion.
         */
        OLDER
    }

    /**
     * The chunks of one disk that are held for one reason.
     *
     * @param allowed whether an operator has approved the deletion of this amount, for one scan
     */
    public record Item(DiskId disk, Reason reason, long chunks, long bytes, boolean allowed) {
        private Item allow() {
            return new Item(disk, reason, chunks, bytes, reason != Reason.OLDER);
        }
    }

    public HeldOrphans {
        items = List.copyOf(items.subList(0, Math.min(items.size(), MAX_ITEMS)));
    }

    /** Returns a copy in which the items of a disk are replaced. */
    public HeldOrphans with(DiskId disk, List<Item> found) {
        List<Item> changed = new ArrayList<>(without(item -> item.disk().equals(disk)));
        changed.addAll(found);
        return new HeldOrphans(restoredMillis, changed);
    }

    /** Returns a copy with only the items of the disks that still exist. */
    public HeldOrphans of(Predicate<DiskId> exists) {
        return new HeldOrphans(restoredMillis, without(item -> !exists.test(item.disk())));
    }

    private List<Item> without(Predicate<Item> gone) {
        return items.stream().filter(gone.negate()).toList();
    }

    public HeldOrphans restoredAt(long millis) {
        return new HeldOrphans(millis, items);
    }

    /** Returns a copy in which an operator has approved the deletion of a disk's orphans. */
    public HeldOrphans allow(DiskId disk) {
        return new HeldOrphans(
                restoredMillis,
                items.stream()
                        .map(item -> item.disk().equals(disk) ? item.allow() : item)
                        .toList());
    }

    public boolean isAllowed(DiskId disk) {
        return items.stream().anyMatch(item -> item.disk().equals(disk) && item.allowed());
    }

    public long bytes() {
        return items.stream().mapToLong(Item::bytes).sum();
    }

    public ByteBuffer encode() {
        StringBuilder text = new StringBuilder(FIRST_LINE).append('\n');
        text.append(RESTORED).append(restoredMillis).append('\n');
        for (Item item : items) {
            text.append(item.disk()).append(' ').append(item.reason()).append(' ');
            text.append(item.chunks()).append(' ').append(item.bytes()).append(' ');
            text.append(item.allowed() ? "allowed" : "held").append('\n');
        }
        return StandardCharsets.US_ASCII.encode(text.toString());
    }

    /** @throws IllegalArgumentException if the text is of a newer release, or damaged */
    public static HeldOrphans decode(ByteBuffer value) {
        String[] lines =
                StandardCharsets.US_ASCII.decode(value.duplicate()).toString().split("\n", -1);
        if (lines.length < 3 || !lines[0].equals(FIRST_LINE) || !lines[1].startsWith(RESTORED)) {
            throw new IllegalArgumentException("not held orphans as this release knows them: " + lines[0]);
        }
        List<Item> items = new ArrayList<>();
        for (int i = 2; i < lines.length - 1; i++) {
            String[] words = lines[i].split(" ", -1);
            if (words.length != 5) {
                throw new IllegalArgumentException("not an item of held orphans: " + lines[i]);
            }
            items.add(new Item(
                    DiskId.parse(words[0]),
                    Reason.valueOf(words[1]),
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3]),
                    words[4].equals("allowed")));
        }
        return new HeldOrphans(Long.parseLong(lines[1].substring(RESTORED.length())), items);
    }
}
