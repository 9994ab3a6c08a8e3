package io.coffer.deploy.observe;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.coffer.common.config.Nearest;
import io.coffer.gateway.feature.inspect.ProcessView;
import io.coffer.gateway.feature.inspect.ProcessView.ChangedLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Changes the levels of loggers for a limited time. Only Coffer's own loggers can be set to {@code DEBUG}, because libraries log headers, logins
 * and whole messages at that level. Thread-safe.
 */
final class LogLevels {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(LogLevels.class);
    private static final String OWN = "io.coffer.";
    private static final int MAX_CHANGES = 64;
    private static final Pattern NAME = Pattern.compile("[\\w$]+(\\.[\\w$]+)*");

    /** The instance for this process, whose roles share their loggers. */
    static final LogLevels PROCESS = new LogLevels((LoggerContext) LoggerFactory.getILoggerFactory());

    private final LoggerContext context;
    private final Map<String, Change> changes = new TreeMap<>();

    /** @param configured null if the logger inherits its level */
    private record Change(ChangedLevel shown, @Nullable Level configured, CompletableFuture<Boolean> timer) {}

    LogLevels(LoggerContext context) {
        this.context = context;
    }

    synchronized List<ChangedLevel> list() {
        return changes.values().stream().map(Change::shown).toList();
    }

    synchronized List<ChangedLevel> set(String given, ProcessView.Level level, Duration duration) {
        List<String> names = resolve(given);
        if (level == ProcessView.Level.DEBUG && !names.stream().allMatch(name -> (name + '.').startsWith(OWN))) {
            throw new IllegalArgumentException(
                    "only io.coffer and the loggers below it can be set to debug, because libraries would log secrets");
        }
        if (changes.size()
                        + names.stream()
                                .filter(name -> !changes.containsKey(name))
                                .count()
                > MAX_CHANGES) {
            throw new IllegalArgumentException("at most " + MAX_CHANGES + " loggers can be changed: reset some first");
        }
        List<ChangedLevel> made = new ArrayList<>();
        for (String name : names) {
            end(name);
            Logger logger = context.getLogger(name);
            ChangedLevel shown = new ChangedLevel(name, level, System.currentTimeMillis() + duration.toMillis());
            Change change = new Change(shown, logger.getLevel(), new CompletableFuture<>());
            changes.put(name, change);
            LOG.info("the level of {} is {} for {}", name, level, duration);
            logger.setLevel(Level.toLevel(level.name()));
            CompletableFuture<?> _ = change.timer()
                    .completeOnTimeout(true, duration.toMillis(), TimeUnit.MILLISECONDS)
                    .thenRun(() -> expire(change));
            made.add(shown);
        }
        return made;
    }

    /** @param given empty for all loggers */
    synchronized List<ChangedLevel> reset(String given) {
        List<String> names = given.isEmpty() ? List.copyOf(changes.keySet()) : resolve(given);
        List<ChangedLevel> ended =
                list().stream().filter(one -> names.contains(one.logger())).toList();
        names.forEach(this::end);
        return ended;
    }

    private synchronized void expire(Change change) {
        if (change.equals(changes.get(change.shown().logger()))) {
            end(change.shown().logger());
        }
    }

    private void end(String name) {
        Change change = changes.remove(name);
        if (change != null) {
            // Completing the timer releases it.
            change.timer().complete(false);
            context.getLogger(name).setLevel(change.configured());
            LOG.info("the level of {} is reset to its configured value", name);
        }
    }

    /** A logger exists only once its class is loaded, so the classes and packages of the program count too. */
    private List<String> resolve(String given) {
        List<String> known =
                context.getLoggerList().stream().map(Logger::getName).toList();
        if (NAME.matcher(given).matches()) {
            String path = '/' + given.replace('.', '/');
            if (known.contains(given)
                    || LogLevels.class.getResource(path + ".class") != null
                    || LogLevels.class.getResource(path + "/package-info.class") != null) {
                return List.of(given);
            }
            List<String> meant =
                    known.stream().filter(name -> abbreviates(given, name)).toList();
            if (!meant.isEmpty()) {
                return meant;
            }
        }
        throw new IllegalArgumentException("there is no logger '" + given + "'" + Nearest.hint(given, known));
    }

    /** The log shortens packages to their first letters, as in {@code i.c.g.api.s3.S3Service}. */
    private static boolean abbreviates(String given, String name) {
        String[] typed = given.split("\\.", -1);
        String[] full = name.split("\\.", -1);
        boolean matches = typed.length == full.length;
        for (int i = 0; matches && i < full.length; i++) {
            matches = typed[i].equals(full[i]) || (i < full.length - 1 && typed[i].equals(full[i].substring(0, 1)));
        }
        return matches;
    }
}
