package io.coffer.common.cluster;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.ValueMessages;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Defines how an extent is stored as chunks: as {@code copies} full replicas, as {@code data + parity} erasure-coded pieces, or in one of these
 * forms in each of several sites. In the last case the slots of a volume are not interchangeable, so callers ask the methods that take a set of
 * slots instead of comparing a count with a quorum.
 */
public sealed interface ProtectionScheme
        permits ProtectionScheme.Replicated, ProtectionScheme.ErasureCoded, PerSiteScheme {
    int MAX_COPIES = 5;

    /** The bounds of the codes that an operator can choose. The disk format could hold wider ones. */
    int MIN_DATA = 2;

    int MAX_DATA = 20;
    int MAX_PARITY = 6;

    /** The number of members of a volume of this scheme. */
    int width();

    /** The least number of chunks that must be durable before a write is acknowledged. */
    int writeQuorum();

    /** The number of {@linkplain #distinct distinct} chunks that it takes to read an extent. */
    int readQuorum();

    /** The number of member failures that the scheme tolerates without data loss. */
    default int losses() {
        return spare(slot -> true);
    }

    /** The replication or the code that defines the bytes of the chunks. It is stored with each chunk. */
    default ProtectionScheme layout() {
        return this;
    }

    /** The index of a slot's chunk in the code. Slots of different sites that have the same index store the same bytes. */
    default int piece(int slot) {
        return slot;
    }

    /** Whether writes leave a slot out, so that it gets its chunks by catching up. */
    default boolean isAsync(int slot) {
        return false;
    }

    /** Counts some slots. Those that store the same piece of a code count once. */
    default int distinct(IntPredicate slots) {
        int count = 0;
        for (int slot = 0; slot < width(); slot++) {
            count += slots.test(slot) ? 1 : 0;
        }
        return count;
    }

    /** Whether the chunks of some slots suffice to read an extent. */
    default boolean isReadQuorum(IntPredicate slots) {
        return distinct(slots) >= readQuorum();
    }

    /** Whether a write may be acknowledged once the chunks of some slots are durable. */
    default boolean isWriteQuorum(IntPredicate slots) {
        return distinct(slots) >= writeQuorum();
    }

    /**
     * The number of the given slots that may be lost, whichever they are, while the extent stays readable; negative if
     * they are too few already.
     */
    default int spare(IntPredicate slots) {
        return distinct(slots) - readQuorum();
    }

    /**
     * Whether every acknowledged extent can be read from some slots, whichever write quorum it had.
     *
     * @param complete the slots that have every extent
     * @param intact the slots that have the extents that they acknowledged, and may have missed others
     */
    default boolean isAlwaysReadable(IntPredicate complete, IntPredicate intact) {
        return isReadQuorum(complete) || distinct(complete.or(intact)) - (width() - writeQuorum()) >= readQuorum();
    }

    /** Full replicas, each of the extent's length. Written {@code replica-3}. */
    record Replicated(int copies) implements ProtectionScheme {
        public Replicated {
            if (copies < 1 || copies > MAX_COPIES) {
                throw new IllegalArgumentException("copies must be 1 to " + MAX_COPIES + ": " + copies);
            }
        }

        @Override
        public int width() {
            return copies;
        }

        @Override
        public int writeQuorum() {
            return copies / 2 + 1;
        }

        @Override
        public int readQuorum() {
            return 1;
        }

        @Override
        public String toString() {
            return "replica-" + copies;
        }
    }

    /** An erasure code. Each chunk has the extent's length divided by {@code data}. Written {@code ec-4+2}. */
    record ErasureCoded(int data, int parity) implements ProtectionScheme {
        public ErasureCoded {
            if (data < 2 || parity < 1 || data + parity > 32) {
                throw new IllegalArgumentException("not an erasure code: " + data + "+" + parity);
            }
        }

        @Override
        public int width() {
            return data + parity;
        }

        @Override
        public int writeQuorum() {
            return data + Math.max(1, (parity + 1) / 2);
        }

        @Override
        public int readQuorum() {
            return data;
        }

        /** Returns the replication that tolerates as many failures, up to the maximum number of copies. */
        public Replicated asCopies() {
            return new Replicated(Math.min(parity + 1, MAX_COPIES));
        }

        @Override
        public String toString() {
            return "ec-" + data + "+" + parity;
        }
    }

    /**
     * Parses {@code replica-N} or {@code ec-K+M}, in any letter case and with spaces around the parts.
     *
     * @throws IllegalArgumentException if the text is neither, or if a number is out of range
     */
    static ProtectionScheme parse(String text) {
        String plain = text.strip().toLowerCase(Locale.ROOT).replaceAll("\\s*([-+])\\s*", "$1");
        if (plain.matches("replica-\\d{1,9}")) {
            int copies = Integer.parseInt(plain.substring("replica-".length()));
            return new Replicated(within(copies, 1, MAX_COPIES, plain, "copies"));
        }
        if (plain.matches("ec-\\d{1,9}\\+\\d{1,9}")) {
            int plus = plain.indexOf('+');
            int data = Integer.parseInt(plain.substring("ec-".length(), plus));
            int parity = Integer.parseInt(plain.substring(plus + 1));
            return new ErasureCoded(
                    within(data, MIN_DATA, MAX_DATA, plain, "data chunks"),
                    within(parity, 1, MAX_PARITY, plain, "parity chunks"));
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not a protection scheme: write replica-N or ec-K+M, such as replica-3 or ec-4+2");
    }

    /**
     * Parses a scheme for each site, or else as {@link #parse} does.
     *
     * @throws IllegalArgumentException if the text is no scheme
     */
    static ProtectionScheme parseWithSites(String text) {
        return PerSiteScheme.isLike(text) ? PerSiteScheme.parse(text) : parse(text);
    }

    private static int within(int number, int least, int most, String scheme, String what) {
        if (number < least || number > most) {
            throw new IllegalArgumentException(
                    "%s is not possible: a scheme has %d to %d %s".formatted(scheme, least, most, what));
        }
        return number;
    }

    /** The scheme that a new store gets if its configuration names none. */
    static ProtectionScheme automatic(int disks) {
        // With two disks more than the code is wide, two lost disks can be rebuilt at once.
        ErasureCoded coded = new ErasureCoded(4, 2);
        return disks >= coded.width() + coded.losses() ? coded : automaticCopies(disks);
    }

    /**
     * The number of a host's disks from which a scheme is chosen automatically. The parts of a drive count once. If the host has only one drive,
     * they all count, because copies on them still protect against damaged sectors and file systems.
     *
     * @param drives the {@link Disk#drive} of some or all of the disks
     */
    static int countedDisks(int disks, Collection<String> drives) {
        List<String> known = drives.stream().filter(drive -> !drive.isEmpty()).toList();
        int separate = disks - known.size() + Set.copyOf(known).size();
        return separate > 1 ? separate : disks;
    }

    /** A copy on each of up to three disks. */
    static Replicated automaticCopies(int disks) {
        return new Replicated(Math.clamp(disks, 1, 3));
    }

    default ValueMessages.Scheme toMessage() {
        ValueMessages.Scheme.Builder m = ValueMessages.Scheme.newBuilder();
        return switch (this) {
            case Replicated(int copies) -> m.setCopies(copies).build();
            case ErasureCoded(int data, int parity) ->
                m.setData(data).setParity(parity).build();
            case PerSiteScheme(List<SiteTerm> terms) ->
                m.addAllTerms(Messages.map(terms, SiteTerm::toMessage)).build();
        };
    }

    static ProtectionScheme fromMessage(ValueMessages.Scheme m) {
        if (m.getTermsCount() > 0) {
            return new PerSiteScheme(Messages.map(m.getTermsList(), SiteTerm::fromMessage));
        }
        return m.getCopies() != 0 ? new Replicated(m.getCopies()) : new ErasureCoded(m.getData(), m.getParity());
    }
}
