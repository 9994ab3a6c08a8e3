package io.coffer.metaserver.state.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.content.MoveQueue;
import io.coffer.metaserver.store.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Counts bytes once although several versions have them, as after an append, a rename or a rollback under a recovery window. Such versions, live or
 * kept, form a doubly linked list from cluster version 8 on.
 *
 * <p>Invariants: each version has all bytes of its predecessors, in the same storage class. The last one counts, and so does a live one whose
 * successor has another key, because a split may part them. A list ends at the border of its partition.
 */
public final class SharingVersions {
    /** The most versions that one change visits in each direction. Beyond that, bytes count again. */
    private static final int MAX_STEPS = 100;

    private final PartitionScope scope;

    private record Member(VersionPlace place, StoredVersion version) {
        HistoryMark mark() {
            return version.mark();
        }
    }

    public SharingVersions(PartitionScope scope) {
        this.scope = scope;
    }

    /** Adds a new version, which has all bytes of the source, after the last version with just those. It counts by itself if it extends them differently. */
    void join(VersionPlace source, VersionPlace heir) {
        Member last = find(source);
        if (last == null || last.version().size() == 0) {
            return;
        }
        for (int steps = 0; last.mark().next() != null; steps++) {
            Member next = find(last.mark().next());
            if (next == null || steps == MAX_STEPS) {
                return;
            }
            if (next.version().size() != last.version().size()) {
                Member added = find(heir);
                if (added == null || added.version().size() != last.version().size()) {
                    return;
                }
                link(heir, next.place());
                break;
            }
            last = next;
        }
        link(last.place(), heir);
    }

    /** Tells the neighbours of a removed version its new place, and returns the version as it is to be kept there. */
    StoredVersion keep(VersionPlace kept, StoredVersion removed) {
        HistoryMark mark = removed.mark();
        setNext(mark.previous(), kept);
        boolean hasNext = setPrevious(mark.next(), kept);
        return removed.withMark(mark.withNext(hasNext ? mark.next() : null, hasNext));
    }

    /** Takes a version out of its list. If it was the last, its predecessor counts again. The caller deletes or changes its own row. */
    public void leave(StoredVersion version) {
        link(version.mark().previous(), version.mark().next());
    }

    /** Follows a live version into another storage class. Kept versions move with it. If others have to stay, it counts by itself from now on. */
    void changeClass(VersionPlace place, UnaryOperator<ObjectAttributes> change) {
        Member moving = find(place);
        if (moving == null || !moving.mark().hasSharers()) {
            return;
        }
        List<Member> others = new ArrayList<>();
        if (!collectKept(moving, HistoryMark::previous, others) || !collectKept(moving, HistoryMark::next, others)) {
            leave(moving.version());
            store(
                    moving,
                    moving.version().withMark(moving.mark().withPrevious(null).withNext(null, false)));
            return;
        }
        for (Member kept : others) {
            store(
                    kept,
                    kept.version().withAttributes(change.apply(kept.version().attributes())));
            MoveQueue.add(
                    scope.tx(), scope.stamp(), scope.bucket(), kept.place().key());
        }
    }

    /** Returns false if it meets a live version, or too many. */
    private boolean collectKept(Member from, Function<HistoryMark, @Nullable VersionPlace> step, List<Member> found) {
        Member member = find(step.apply(from.mark()));
        for (int steps = 0; member != null; steps++) {
            if (!member.place().isKept() || steps == MAX_STEPS) {
                return false;
            }
            found.add(member);
            member = find(step.apply(member.mark()));
        }
        return true;
    }

    private void link(@Nullable VersionPlace first, @Nullable VersionPlace second) {
        setNext(first, setPrevious(second, first) ? second : null);
    }

    private void setNext(@Nullable VersionPlace place, @Nullable VersionPlace next) {
        Member member = find(place);
        if (member != null) {
            boolean handedOn = next != null
                    && (member.place().isKept()
                            || next.key().equals(member.place().key()));
            store(member, member.version().withMark(member.mark().withNext(next, handedOn)));
        }
    }

    /** Returns whether the partition has a version in that place. */
    private boolean setPrevious(@Nullable VersionPlace place, @Nullable VersionPlace previous) {
        Member member = find(place);
        if (member != null) {
            store(member, member.version().withMark(member.mark().withPrevious(previous)));
        }
        return member != null;
    }

    private @Nullable Member find(@Nullable VersionPlace place) {
        if (place == null || !scope.partition().contains(place.key())) {
            return null;
        }
        StoredVersion version = place.isKept()
                ? scope.tx().get(HistoryRows.KEPT, keptRow(place))
                : new KeyVersions(scope, place.key()).find(new VersionSelector.Exact(new VersionId(place.sequence())));
        return version == null ? null : new Member(place, version);
    }

    private void store(Member before, StoredVersion after) {
        VersionPlace place = before.place();
        long growth = after.countedBytes() - before.version().countedBytes();
        if (place.isKept()) {
            scope.tx().put(HistoryRows.KEPT, keptRow(place), after);
        } else {
            new KeyVersions(scope, place.key()).store(after);
        }
        if (growth != 0) {
            scope.count(place.key(), usage -> place.isKept() ? usage.plusKept(0, growth) : usage.plusBytes(growth));
        }
    }

    private byte[] keptRow(VersionPlace place) {
        return HistoryRows.kept(scope.bucket(), Keys.utf8(place.key()), place.sequence(), place.removedMicros());
    }
}
