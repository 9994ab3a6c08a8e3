package io.coffer.deploy.observe;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Keeps the log short while a person reads a command's output. It lasts until it is closed, and does nothing if a more detailed log level is set. */
public final class QuietLog implements AutoCloseable {
    private static final List<String> ROLES =
            List.of("io.coffer.metaserver", "io.coffer.dataserver", "io.coffer.gateway");

    private final List<Logger> quiet = new ArrayList<>();

    private QuietLog() {}

    /** @param first whether it is the first start of a store, in which the three roles log only warnings; otherwise nothing changes */
    public static QuietLog ofStart(boolean first) {
        QuietLog log = new QuietLog();
        if (first) {
            ROLES.forEach(role -> log.limit(role, Level.INFO, Level.WARN));
        }
        return log;
    }

    /**
     * Quiets the log for a command that waits for other hosts. The command reports on them itself, so failed calls to
     * them are left out too.
     */
    public static QuietLog ofWaiting() {
        QuietLog log = ofStart(true);
        if (!log.quiet.isEmpty()) {
            SLF4JBridgeHandler.removeHandlersForRootLogger();
            SLF4JBridgeHandler.install();
            log.limit("io.coffer.common", Level.INFO, Level.ERROR);
            log.limit("io.coffer.deploy", Level.INFO, Level.WARN);
            log.limit("io.grpc", Level.WARN, Level.ERROR);
        }
        return log;
    }

    private void limit(String name, Level usual, Level least) {
        if (LoggerFactory.getLogger(name) instanceof Logger logger
                && logger.getLevel() == null
                && logger.getEffectiveLevel().equals(usual)) {
            logger.setLevel(least);
            quiet.add(logger);
        }
    }

    @Override
    public void close() {
        quiet.forEach(logger -> logger.setLevel(null));
    }
}
