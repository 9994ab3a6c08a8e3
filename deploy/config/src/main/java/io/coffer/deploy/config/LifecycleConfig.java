package io.coffer.deploy.config;

import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.metaserver.background.lifecycle.LifecyclePace;
import java.time.Duration;

/**
 * The execution of lifecycle rules.
 *
 * @param look the poll interval for buckets whose lifecycle rules may be due. See docs/use/lifecycle.md
 * @param removals the number of objects, versions and delete markers that rules remove per second in each process
 * @param day the length of a day in lifecycle rules. Change it only for tests
 */
public record LifecycleConfig(Duration look, int removals, Duration day) {
    public LifecycleConfig() {
        this(
                LifecyclePace.DEFAULT.look(),
                LifecyclePace.DEFAULT.removalsPerSecond(),
                Duration.ofMillis(LifecyclePace.DEFAULT.day().millis()));
    }

    public LifecycleConfig {
        if (look.toMillis() < 1 || removals < 1 || day.toMillis() < 1) {
            throw new IllegalArgumentException("look, removals and day must be positive");
        }
    }

    /** These settings in the form that the metaserver takes. */
    public LifecyclePace pace() {
        return new LifecyclePace(look, removals, new LifecycleDay(day.toMillis()));
    }
}
