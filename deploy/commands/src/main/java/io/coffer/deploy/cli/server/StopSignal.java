package io.coffer.deploy.cli.server;

import io.coffer.common.concurrent.Threads;
import io.coffer.deploy.observe.DescriptorStore;
import io.coffer.deploy.observe.Journal;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.gateway.core.http.server.ListeningPorts;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Stops a server on SIGTERM or SIGINT: it finishes the work in flight and ends with the exit code for a clean stop. A
 * server that is still starting ends at once with the same code, because service managers take any other for a failure.
 * Closed when the command ends by itself, whose own exit code then applies. Thread-safe.
 */
public final class StopSignal implements AutoCloseable {
    private static final int FAILED = 1;

    /** The limit for a graceful stop, of which requests in flight get up to 30 seconds. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final IntSupplier exitCode;
    private final Thread hook = new Thread(this::stop, "stop");
    private final CountDownLatch never = new CountDownLatch(1);
    private volatile @Nullable Runnable server;
    private volatile boolean passesPorts;

    private StopSignal(IntSupplier exitCode) {
        this.exitCode = exitCode;
    }

    /** @param exitCode supplies the exit code when the process ends */
    public static StopSignal listen(IntSupplier exitCode) {
        StopSignal signal = new StopSignal(exitCode);
        Runtime.getRuntime().addShutdownHook(signal.hook);
        return signal;
    }

    /**
     * Inherits the listening sockets for clients from the service's previous process, and passes them to the next, so
     * that connections wait during a restart. A crash passes none on, because the shared address then moves to another
     * host, which would strand the waiting connections.
     */
    void passPortsOn() {
        ListeningPorts.CLIENTS.inherit(DescriptorStore.take());
        passesPorts = true;
    }

    private void stop() {
        ServiceStatus.PROCESS.stopping();
        if (passesPorts) {
            DescriptorStore.put(ListeningPorts.CLIENTS.descriptors());
        }
        Runnable started = server;
        if (started != null) {
            LoggerFactory.getLogger(StopSignal.class).info("stopping on a signal, after the work in flight");
        }
        boolean ended = started == null || endsInTime(started);
        Runtime.getRuntime().halt(ended ? exitCode.getAsInt() : FAILED);
    }

    /**
     * Runs the stop with a time limit, because Raft and RocksDB cannot be closed while their disk hangs. Everything
     * acknowledged is durable even if they are not closed.
     */
    private static boolean endsInTime(Runnable end) {
        Thread ending = Threads.PLATFORM.unstarted("stopping", end);
        ending.start();
        try {
            if (ending.join(PATIENCE)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Journal.printError("the server did not stop in time, perhaps because a disk does not answer");
        return false;
    }

    /** Marks the server as started. From now on, a signal runs {@code end} to stop it gracefully. */
    public void ends(Runnable end) {
        server = end;
    }

    /** Waits until the process ends. */
    public void awaitEnd() throws InterruptedException {
        never.await();
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
        }
    }
}
