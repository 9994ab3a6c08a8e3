package io.coffer.common.metadata.value;

import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.ValueNames;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The record of how a single-node deployment keeps its cluster key: the named value {@link ValueNames#KEY_CUSTODY}, which is described in
 * docs/internals/formats/key-shares.md. A cluster has none, and neither has a single node before cluster version 9.
 *
 * @param generation that of the shares in use; 0 while every drive has the whole key
 * @param whyWhole the reason why the key is not shared, with the remedy; empty while it is shared
 * @param sealing the fingerprint of the key's version that seals; empty before the first renewal
 * @param disks the present disks and all former ones
 */
public record KeyCustody(long generation, String whyWhole, String sealing, Map<DiskId, Holding> disks) {
    public static final KeyCustody NONE = new KeyCustody(0, "", "", Map.of());

    private static final Pattern HEAD =
            Pattern.compile("coffer-key-custody: 1\ngeneration: (\\d+)\nwhole: (.*)\n(?:sealing: (.*)\n)?");
    private static final Pattern LINE = Pattern.compile("(?m)^([0-9a-f-]{36}): (\\d+)( exposed)?( erased)?$");

    /**
     * The keys that a disk's directory was given.
     *
     * @param share the generation of its last share; 0 if it has none
     * @param hadWholeKey whether it has ever held the whole key, of which traces may remain
     * @param erased whether a drain has destroyed its keys, its copy of the metadata and its logs
     */
    public record Holding(long share, boolean hadWholeKey, boolean erased) {
        /** The assumption for a disk without a record. */
        public static final Holding UNKNOWN = new Holding(0, true, false);
    }

    public KeyCustody {
        disks = Map.copyOf(disks);
    }

    /** The named value, which is {@link #NONE} where there is no record. */
    public static <X extends Exception> NamedValue<KeyCustody, X> in(SystemGroupCalls<X> group) {
        return new NamedValue<>(group, ValueNames.KEY_CUSTODY, NONE, KeyCustody::decode, KeyCustody::encode);
    }

    /** Whether no drive alone has the key now. */
    public boolean isShared() {
        return generation > 0;
    }

    public Holding of(DiskId disk) {
        return disks.getOrDefault(disk, Holding.UNKNOWN);
    }

    /** Whether a disk has a share of the generation in use. That ends when the shares are made again after it has left. */
    public boolean hasCurrentShare(DiskId disk) {
        return isShared() && of(disk).share() == generation;
    }

    /** The other disks with a share of the same generation, such as those that left at the same time. Each opens the key together with this one. */
    public List<DiskId> partnersOf(DiskId disk) {
        long share = of(disk).share();
        return sorted().stream()
                .filter(other -> share > 0 && !other.equals(disk) && of(other).share() == share)
                .toList();
    }

    private List<DiskId> sorted() {
        return disks.keySet().stream()
                .sorted(Comparator.comparing(DiskId::toString))
                .toList();
    }

    public ByteBuffer encode() {
        StringBuilder text = new StringBuilder("coffer-key-custody: 1\ngeneration: " + generation + "\nwhole: "
                + whyWhole.replaceAll("\\R", " ") + "\n");
        if (!sealing.isEmpty()) {
            text.append("sealing: " + sealing + "\n");
        }
        for (DiskId disk : sorted()) {
            Holding holding = of(disk);
            text.append(disk + ": " + holding.share())
                    .append(holding.hadWholeKey() ? " exposed" : "")
                    .append(holding.erased() ? " erased\n" : "\n");
        }
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    /** Decodes the record. A value in an unknown format is treated as {@link #NONE}. */
    public static KeyCustody decode(ByteBuffer bytes) {
        String text = StandardCharsets.UTF_8.decode(bytes).toString();
        Matcher head = HEAD.matcher(text);
        if (!head.lookingAt()) {
            return NONE;
        }
        Map<DiskId, Holding> disks = new HashMap<>();
        for (Matcher line = LINE.matcher(text.substring(head.end())); line.find(); ) {
            disks.put(
                    DiskId.parse(line.group(1)),
                    new Holding(Long.parseLong(line.group(2)), line.group(3) != null, line.group(4) != null));
        }
        return new KeyCustody(Long.parseLong(head.group(1)), head.group(2), Objects.toString(head.group(3), ""), disks);
    }
}
