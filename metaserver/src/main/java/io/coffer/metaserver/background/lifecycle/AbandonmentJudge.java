package io.coffer.metaserver.background.lifecycle;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.Restoration;
import io.coffer.common.metadata.recovery.AbandonedPeriods.Period;
import io.coffer.common.metadata.upload.Upload;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the noncurrent versions and the uploads that rollbacks have abandoned, and the delete markers that hide nothing else. It is shown the versions
 * in the same order as a {@link VersionJudge}. Used by one thread.
 */
final class AbandonmentJudge {
    private final List<Period> periods;
    private final LifecycleDay day;
    private final Predicate<ObjectVersion> unreplicated;
    private final Consumer<LifecycleRemoval> removals;

    /** The newest version of the key, if it is a delete marker of a period or its rollback, and all versions shown below it go. */
    private @Nullable ObjectVersion cover;

    /** Whether the current object of the key is from a period. The rollback has then failed to restore the key, which keeps all that it has. */
    private boolean isUnrestored;

    private boolean hasFound;

    AbandonmentJudge(
            List<Period> periods,
            LifecycleDay day,
            Predicate<ObjectVersion> unreplicated,
            Consumer<LifecycleRemoval> removals) {
        this.periods = periods;
        this.day = day;
        this.unreplicated = unreplicated;
        this.removals = removals;
    }

    /** Whether it was shown anything that goes, now or later. */
    boolean hasFound() {
        return hasFound;
    }

    void show(ObjectVersion version, long nowMillis) {
        if (periods.isEmpty()) {
            return;
        }
        List<Period> own = periodsOf(version);
        if (version.latest()) {
            end(nowMillis);
            isUnrestored = !version.deleteMarker() && !own.isEmpty();
            if (version.deleteMarker() && periods.stream().anyMatch(one -> one.spans(originMicros(version)))) {
                cover = version;
            }
            return;
        }
        boolean isAbandoned = !isUnrestored && !own.isEmpty();
        hasFound |= isAbandoned;
        if (!isAbandoned
                || unreplicated.test(version)
                || version.attributes().lock().forbidsDeletion(nowMillis, false)) {
            cover = null;
            return;
        }
        removals.accept(new LifecycleRemoval(
                own.stream().anyMatch(Period::announced)
                        ? LifecycleRemoval.Kind.ANNOUNCED
                        : LifecycleRemoval.Kind.VERSION,
                DeleteTarget.notNewest(version.key(), version.version())));
    }

    /** No more versions of the key come. */
    void end(long nowMillis) {
        ObjectVersion marker = cover;
        cover = null;
        hasFound |= marker != null;
        if (marker != null && !unreplicated.test(marker) && VersionJudge.isSettled(marker, nowMillis, day)) {
            removals.accept(new LifecycleRemoval(
                    LifecycleRemoval.Kind.COVER, DeleteTarget.onlyNewest(marker.key(), marker.version())));
        }
    }

    boolean aborts(Upload upload) {
        long micros = MILLISECONDS.toMicros(upload.initiatedMillis());
        boolean isAbandoned = periods.stream().anyMatch(one -> one.covers(micros, micros));
        hasFound |= isAbandoned;
        return isAbandoned;
    }

    /** The copy that an earlier rollback has made within a period has older content, which stays. */
    private List<Period> periodsOf(ObjectVersion version) {
        long origin = originMicros(version);
        Restoration restoration = version.provenance().restoration();
        long first = restoration == null ? origin : Math.min(origin, MILLISECONDS.toMicros(restoration.dateMillis()));
        return periods.stream()
                .filter(one -> one.covers(first, arrivalMicros(version)))
                .toList();
    }

    /** An adopted version was in the old store before it arrived. */
    private static long originMicros(ObjectVersion version) {
        return version.provenance().source() == Provenance.Source.ADOPTION
                ? Math.min(version.version().sequence(), arrivalMicros(version))
                : arrivalMicros(version);
    }

    /** The sender chooses the id and the date of a replica, and later versions of this cluster are dated after it. */
    private static long arrivalMicros(ObjectVersion version) {
        return version.provenance().arrivedMillis() != 0
                ? MILLISECONDS.toMicros(version.provenance().arrivedMillis())
                : version.version().sequence();
    }
}
