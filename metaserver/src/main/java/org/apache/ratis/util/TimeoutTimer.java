package org.apache.ratis.util;

import io.coffer.common.concurrent.ControlThreads;
import io.coffer.common.concurrent.NamedThreads;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.util.function.CheckedRunnable;

/** Replaces Ratis' class of this name, which keeps eight threads for good ({@code docs/internals/ratis.md}). This one has one while timeouts are pending. Thread-safe. */
public final class TimeoutTimer implements TimeoutExecutor {
    private static final long IDLE_SECONDS = 10;
    private static final TimeoutTimer INSTANCE = new TimeoutTimer();

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new NamedThreads("raft-timeouts"));

    private TimeoutTimer() {
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    public static TimeoutTimer getInstance() {
        return INSTANCE;
    }

    @Override
    public int getTaskCount() {
        return timer.getQueue().size();
    }

    /** The task may wait for a lock of its group, so it gets its own thread. */
    @Override
    public <T extends Throwable> void onTimeout(TimeDuration timeout, CheckedRunnable<T> task, Consumer<T> failures) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (Throwable e) {
                failures.accept(JavaUtils.cast(e));
            }
        };
        timer.schedule(() -> ControlThreads.POOL.execute(guarded), timeout.getDuration(), timeout.getUnit());
    }
}
