package io.coffer.common.repair;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The rules that decide whether a volume member is complete, which means that it has every acknowledged extent. A dataserver applies them to
 * the findings of a comparison. Member replacement and the repair status apply them to the cluster map, to predict whether a comparison can
 * succeed. Pure functions; {@code docs/internals/decisions/0011-catching-up.md} explains why they are safe.
 */
public final class Completeness {
    private Completeness() {}

    /**
     * The result of a comparison.
     *
     * @param compared the sources that were fenced and then listed in full
     * @param abandoned the sources that could not be listed, and that an operator has declared lost
     * @param missed whether a source could not be listed that may still return
     * @param gaps whether a listed chunk could not be read from any source
     */
    public record Findings(Set<ChunkSource> compared, Set<ChunkSource> abandoned, boolean missed, boolean gaps) {}

    /**
     * Whether a comparison proves that a member is complete. One current source is sufficient, because it has every acknowledged extent.
     * Without one, the member must have compared itself with all remaining sources, or with enough slots to cover every write quorum.
     *
     * @param index the member's slot
     */
    public static boolean isProven(Volume volume, int index, Findings findings) {
        if (findings.gaps()) {
            return false;
        }
        if (includesCurrent(volume, findings.compared())) {
            return true;
        }
        if (findings.missed()) {
            return false;
        }
        return ChunkSource.of(volume, index).stream()
                        .allMatch(source -> findings.compared().contains(source)
                                || findings.abandoned().contains(source))
                || coversEveryQuorum(volume, index, findings.compared());
    }

    /** Whether the proof holds only because an operator has declared disks lost. Acknowledged extents may have been lost with them. */
    public static boolean reliesOnAbandonedDisks(Volume volume, int index, Findings findings) {
        Findings without = new Findings(findings.compared(), Set.of(), findings.missed(), findings.gaps());
        return isProven(volume, index, findings) && !isProven(volume, index, without);
    }

    /** Whether the cluster map counts on this previous disk of a moving member for all extents that its new disk lacks. */
    public static boolean reliesOnPreviousDisk(Member member, DiskId disk) {
        Member.Location previous = member.previous();
        return previous != null && previous.disk().equals(disk) && member.previousComplete() && !member.missedWrites();
    }

    /** Whether one of the sources is a current member, so that a comparison needs no further source. */
    public static boolean includesCurrent(Volume volume, Set<ChunkSource> sources) {
        return sources.stream().anyMatch(source -> source.isCurrent(volume));
    }

    /**
     * Whether a member is complete without an extent, because the extent was never acknowledged or is being deleted. A current member that lacks
     * the extent proves this.
     *
     * @param lacking the sources that were fenced and then reported that they lack the extent
     */
    public static boolean isNotOwed(Volume volume, Set<ChunkSource> lacking) {
        return includesCurrent(volume, lacking);
    }

    /**
     * The weaker form of {@link #isNotOwed}: the slots that lack the extent cover every write quorum. A disk that was restored from an image
     * newer than its last report lacks acknowledged chunks, although the map records no loss. This proof therefore counts only when waiting
     * cannot help.
     *
     * @param index the slot of the member, which also lacks the extent
     * @param lacking the sources that were fenced and then reported that they lack the extent
     * @param awaited whether a source that may have the extent is only away or busy
     */
    public static boolean seemsNotOwed(Volume volume, int index, Set<ChunkSource> lacking, boolean awaited) {
        return !awaited && coversEveryQuorum(volume, index, lacking);
    }

    /**
     * Whether a gone member was the target of a move and may have the only chunks of the writes that it accepted. That is the case while too few
     * members are current to rebuild them, unless an operator has declared its disk lost.
     */
    public static boolean isAwaitedTarget(ClusterMap map, Volume volume, Member member) {
        return member.previous() != null
                && map.isGone(member.location())
                && !map.isAbandoned(member.location())
                && map.countCurrent(volume) < volume.scheme().readQuorum();
    }

    /** Whether every write quorum of a scheme includes at least one of some slots. */
    public static boolean coversEveryQuorum(ProtectionScheme scheme, IntPredicate slots) {
        return !scheme.isWriteQuorum(slots.negate());
    }

    /** Whether every write quorum includes a slot that has all its acknowledged chunks on the available sources. */
    public static boolean coversEveryQuorum(Volume volume, Predicate<ChunkSource> available) {
        return coversEveryQuorum(
                volume.scheme(), slot -> isIntact(volume.members().get(slot), slot, available));
    }

    /** Whether the member's own disk and the other sources together cover every write quorum. */
    private static boolean coversEveryQuorum(Volume volume, int index, Set<ChunkSource> others) {
        ChunkSource own = new ChunkSource(index, volume.members().get(index).location());
        return coversEveryQuorum(volume, source -> source.equals(own) || others.contains(source));
    }

    /** Whether a slot still has every chunk that it acknowledged. A moving slot needs both its disks. */
    private static boolean isIntact(Member member, int slot, Predicate<ChunkSource> available) {
        Member.Location previous = member.previous();
        return available.test(new ChunkSource(slot, member.location()))
                && (!member.isBehindFromTheStart()
                        || previous != null
                                && member.previousComplete()
                                && available.test(new ChunkSource(slot, previous)));
    }
}
