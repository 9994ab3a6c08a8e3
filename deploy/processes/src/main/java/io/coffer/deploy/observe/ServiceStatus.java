package io.coffer.deploy.observe;

import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tells systemd how far a server is, if its unit has {@code Type=notify}. A server that only waits for other hosts counts as started, because
 * those hosts may be set up or booted only after this one. In a container, the reports go to a {@link StatusFile}. Thread-safe.
 */
public final class ServiceStatus {
    private static final String SOCKET = System.getenv().getOrDefault("NOTIFY_SOCKET", "");
    private static final String FILE = System.getenv().getOrDefault(StatusFile.VARIABLE, "");

    /** The status of this process. */
    public static final ServiceStatus PROCESS = new ServiceStatus(receivers(), Ticker.SYSTEM);

    /** A shorter wait, such as for an election, is part of an ordinary start. */
    static final Duration LONG_WAIT = Duration.ofSeconds(10);

    private static final Duration PERIOD = Duration.ofSeconds(2);

    /**
     * The extension of systemd's start timeout, which is renewed in every period. A recovery may take any time, and
     * killing it would only make it begin again.
     */
    private static final Duration EXTENSION = Duration.ofSeconds(90);

    private final Consumer<String> systemd;
    private final Ticker ticker;

    /** The open waits, oldest first. */
    private final List<Wait> waits = new ArrayList<>();

    private boolean starting = true;
    private boolean ready;

    ServiceStatus(Consumer<String> systemd, Ticker ticker) {
        this.systemd = systemd;
        this.ticker = ticker;
    }

    private static Consumer<String> receivers() {
        Consumer<String> socket = SOCKET.isEmpty() ? _ -> {} : new NotifySocket(SOCKET)::send;
        return FILE.isEmpty() ? socket : socket.andThen(new StatusFile(FILE)::send);
    }

    /** Reports on the start until the server is ready or stops. */
    public void starting() {
        if (SOCKET.isEmpty() && FILE.isEmpty()) {
            return;
        }
        Thread.ofPlatform().daemon().name("start-status").start(() -> {
            try {
                while (reportStart()) {
                    Thread.sleep(PERIOD);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Returns false once the start is over. */
    synchronized boolean reportStart() {
        if (starting) {
            Optional<Wait> longWait = waits.stream().findFirst().filter(Wait::isLong);
            systemd.accept(longWait.map(wait -> "READY=1\nSTATUS=waiting for other hosts: " + wait.reason)
                    .orElse("EXTEND_TIMEOUT_USEC=" + EXTENSION.toMillis() * 1000 + "\nSTATUS=starting"));
        }
        return starting;
    }

    /** Notes that the start depends on other processes until the result is closed. */
    public synchronized Wait waitForPeers(String reason) {
        Wait wait = new Wait(reason);
        waits.add(wait);
        return wait;
    }

    public synchronized void ready(String endpoints) {
        if (starting) {
            starting = false;
            ready = true;
            systemd.accept("READY=1\nSTATUS=ready: " + endpoints);
        }
    }

    /** Names the endpoints of a ready process after one of its roles has ended, or after a pause. */
    public synchronized void changed(String endpoints) {
        if (ready) {
            systemd.accept("STATUS=ready: " + endpoints);
        }
    }

    /** Names the reason for which a process that was ready does not serve, until {@link #changed} is called. */
    public synchronized void paused(String reason) {
        if (ready) {
            systemd.accept("STATUS=" + reason);
        }
    }

    public synchronized void stopping() {
        starting = false;
        ready = false;
        systemd.accept("STOPPING=1\nSTATUS=stopping");
    }

    /** A step of the start that waits for other processes. */
    public final class Wait implements AutoCloseable {
        private final String reason;
        private final long sinceNanos = ticker.nanos();

        private Wait(String reason) {
            this.reason = reason;
        }

        private boolean isLong() {
            return ticker.nanos() - sinceNanos >= LONG_WAIT.toNanos();
        }

        @Override
        public void close() {
            synchronized (ServiceStatus.this) {
                waits.remove(this);
            }
        }
    }
}
