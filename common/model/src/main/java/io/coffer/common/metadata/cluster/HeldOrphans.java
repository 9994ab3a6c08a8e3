package io.coffer.common.metadata.cluster;

import io.coffer.common.id.DiskId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chunks that the metadata don't name and that stay on their disks all the same until an operator decides. It is a named value of the
 * system group, so that whoever serves the admin interface can show it and pass on the operator's word. The text is described in
 * docs/internals/formats/held-orphans.md.
 *
 * @param restoredMillis when it was last seen that a disk has obeyed a newer cluster map than there is: the metadata were restored from an
 *     older copy then, and know nothing of what was written in between; 0 if that was never seen
 * @param items at most one for each disk and reason
 */
public record HeldOrphans(long restoredMillis, List<Item> items) {

    public static final HeldOrphans NONE = new HeldOrphans(0, List.of());

    /** More disks than this have no item: the value has a bound, and an operator who sees so many needn't see all. */
    private static final int MAX_ITEMS = 1000;

    private static final String FIRST_LINE = "coffer-held-orphans: 1";
    private static final String RESTORED = "restored: ";

    /** Why chunks are held. */
    public enum Reason {
        /** They are a larger part of the disk than uploads that broke off leave. */
        MANY,
        /** The metadata were restored from an older copy, and some of the chunks are older than that. */
        RESTORED,
        /** They are older than the metadata, which therefore can't know of them. No operator's word deletes these. */
        OLDER
    }

    /**
     * The chunks of one disk that are held for one reason.
     *
     * @param allowed whether an operator has said that so many may be deleted, once
     */
    public record Item(DiskId disk, Reason reason, long chunks, long bytes, boolean allowed) {
        private Item allow() {
            return new Item(disk, reason, chunks, bytes, reason != Reason.OLDER);
        }
    }

    public HeldOrphans {
        items = List.copyOf(items.subList(0, Math.min(items.size(), MAX_ITEMS)));
    }

    /** The same, with other items for a disk. */
    public HeldOrphans with(DiskId disk, List<Item> found) {
        List<Item> changed = new ArrayList<>(without(item -> item.disk().equals(disk)));
        changed.addAll(found);
        return new HeldOrphans(restoredMillis, changed);
    }

    /** The same, with only the disks that still exist. */
    public HeldOrphans of(Predicate<DiskId> exists) {
        return new HeldOrphans(restoredMillis, without(item -> !exists.test(item.disk())));
    }

    private List<Item> without(Predicate<Item> gone) {
        return items.stream().filter(gone.negate()).toList();
    }

    public HeldOrphans restoredAt(long millis) {
        return new HeldOrphans(millis, items);
    }

    /** The same after an operator's word for a disk. */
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
