package io.coffer.common.sim;

import java.lang.reflect.Constructor;
import java.util.concurrent.Executor;

/** Makes virtual threads with a scheduler of their own, which the JDK can do but doesn't offer. */
final class SimulatedThreads {
    private static final Constructor<?> NEW_BUILDER = newBuilder();

    private SimulatedThreads() {}

    private static Constructor<?> newBuilder() {
        try {
            Constructor<?> made = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
                    .getDeclaredConstructor(Executor.class);
            made.setAccessible(true);
            return made;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException(
                    "a simulation needs the JVM flag --add-opens=java.base/java.lang=ALL-UNNAMED", e);
        }
    }

    /** @param scheduler gets what has to be run, on a platform thread, each time the thread can go on */
    static Thread unstarted(Executor scheduler, String name, Runnable task) {
        try {
            return ((Thread.Builder.OfVirtual) NEW_BUILDER.newInstance(scheduler))
                    .name(name)
                    .unstarted(task);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
