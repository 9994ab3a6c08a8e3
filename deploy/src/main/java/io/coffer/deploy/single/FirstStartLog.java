package io.coffer.deploy.single;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Keeps the log of the first start short for new users. Until it is closed, the three roles log only warnings, unless a more detailed log level is set. */
final class FirstStartLog implements AutoCloseable {
    private static final List<String> PARTS =
            List.of("io.coffer.metaserver", "io.coffer.dataserver", "io.coffer.gateway");

    private final List<Logger> quiet = new ArrayList<>();

    private FirstStartLog() {}

    /** @param first whether it is the first start; otherwise nothing changes */
    static FirstStartLog of(boolean first) {
        FirstStartLog log = new FirstStartLog();
        for (String part : first ? PARTS : List.<String>of()) {
            if (LoggerFactory.getLogger(part) instanceof Logger logger
                    && logger.getLevel() == null
                    && logger.getEffectiveLevel() == Level.INFO) {
                logger.setLevel(Level.WARN);
                log.quiet.add(logger);
            }
        }
        return log;
    }

    @Override
    public void close() {
        quiet.forEach(logger -> logger.setLevel(null));
    }
}
