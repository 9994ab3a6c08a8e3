package io.coffer.common.metadata.recovery;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Sums activity by step and actor. If a step has too many actors, those with the fewest losses count as unknown. Not thread-safe. */
public final class ActivitySteps {
    private static final int MAX_ACTORS = 16;
    private static final Set<String> ALWAYS_NAMED = Set.of("", BucketActivity.FORCED_DELETION, BucketActivity.ROLLBACK);

    private final long originMinute;
    private final long stepMinutes;
    private final Map<Long, Map<String, BucketActivity>> steps = new TreeMap<>();

    /** @param originMinute the start of any step */
    public ActivitySteps(long originMinute, long stepMinutes) {
        this.originMinute = originMinute;
        this.stepMinutes = stepMinutes;
    }

    public void add(BucketActivity activity) {
        long start = activity.minute() - Math.floorMod(activity.minute() - originMinute, stepMinutes);
        Map<String, BucketActivity> actors = steps.computeIfAbsent(start, _ -> new TreeMap<>());
        actors.merge(
                activity.actor(), BucketActivity.none(start, activity.actor()).plus(activity), BucketActivity::plus);
        while (actors.size() > MAX_ACTORS) {
            BucketActivity least = actors.values().stream()
                    .filter(one -> !ALWAYS_NAMED.contains(one.actor()))
                    .min(Comparator.comparingLong(BucketActivity::losses).thenComparingLong(BucketActivity::writes))
                    .orElseThrow();
            actors.remove(least.actor());
            actors.merge("", BucketActivity.none(start, "").plus(least), BucketActivity::plus);
        }
    }

    /** The sums in the order of time. */
    public List<BucketActivity> toList() {
        return steps.values().stream()
                .flatMap(actors -> actors.values().stream())
                .toList();
    }
}
