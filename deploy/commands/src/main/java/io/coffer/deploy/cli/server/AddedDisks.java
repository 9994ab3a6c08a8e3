package io.coffer.deploy.cli.server;

import io.coffer.common.config.ConfigException;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.deploy.role.ConfiguredDisks;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the directories that an operator adds to the configuration file of a running process, or removes from it. Used by one thread. */
final class AddedDisks {
    /** The time between two calls of {@link #look}. */
    static final Duration PERIOD = Duration.ofSeconds(1);

    /** The poll interval of {@link #follow}. It is longer than {@link #PERIOD}, because that thread wakes for nothing else. */
    private static final Duration FOLLOW_EVERY = Duration.ofSeconds(3);

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(AddedDisks.class);

    /** Reads the directories from the configuration as it is now. */
    @FunctionalInterface
    interface Source {
        List<String> read() throws ConfigException;
    }

    private final File file;
    private final Source source;
    private final List<String> used;
    private final Map<String, String> canonical = new HashMap<>();
    private final IsolatedCalls calls = new IsolatedCalls("added-disks", PATIENCE);

    private long modified = -1;
    private List<String> listed = List.of();

    /** The problems found by the previous poll, so that each is logged only once. */
    private Set<String> problems = Set.of();

    AddedDisks(String file, List<String> used, Source source) {
        this.file = new File(file);
        this.used = new ArrayList<>(used);
        this.source = source;
    }

    /** Polls the configuration file until the thread is interrupted. */
    void follow(ConfiguredDisks target) throws InterruptedException {
        while (true) {
            Thread.sleep(FOLLOW_EVERY);
            look(target);
        }
    }

    /** Hands each new directory to the process. One that cannot be used yet is tried again at the next call. */
    void look(ConfiguredDisks target) {
        Set<String> found = new HashSet<>();
        Map<String, String> refused = new HashMap<>();
        try {
            long now = calls.call(file::lastModified);
            if (now != modified) {
                listed = List.of();
                listed = calls.call(this::read);
                modified = now;
            }
        } catch (IOException e) {
            found.add("new disks cannot be read from " + file + ": " + e.getMessage());
        }
        // The list is empty while the file cannot be read.
        if (!listed.isEmpty()) {
            used.removeIf(path -> !listed.contains(path) && release(path, target));
        }
        for (String path : listed) {
            try {
                addIfNew(path, target);
            } catch (IOException e) {
                found.add(path + " is not added: " + e.getMessage());
                refused.put(path, String.valueOf(e.getMessage()));
            }
        }
        target.noteRefused(refused);
        found.stream().filter(problem -> !problems.contains(problem)).forEach(problem -> LOG.warn("{}", problem));
        problems = found;
    }

    private boolean release(String path, ConfiguredDisks target) {
        boolean released = target.release(path);
        if (released) {
            canonical.remove(path);
            LOG.info("{} was removed from the configuration, and is not used any more", path);
        }
        return released;
    }

    private List<String> read() throws IOException {
        try {
            return source.read();
        } catch (ConfigException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void addIfNew(String path, ConfiguredDisks target) throws IOException {
        if (!used.contains(path)) {
            List<String> others = used.stream()
                    .map(other -> canonical.computeIfAbsent(other, AddedDisks::withoutLinks))
                    .toList();
            calls.run(() -> requireOwnDirectory(path, others));
            target.add(path);
            used.add(path);
            LOG.info("{} was added to the configuration", path);
        }
    }

    /** Resolves the links in a path, with a timeout, so that a hanging disk cannot prevent the addition of its replacement. */
    private static String withoutLinks(String path) {
        try {
            return new IsolatedCalls("added-disks", PATIENCE).call(() -> DirectoryNames.canonical(path));
        } catch (IOException e) {
            return new File(path).getAbsolutePath();
        }
    }

    /** An editor may save a path that is half typed, so no directory is created. */
    private static void requireOwnDirectory(String path, List<String> others) throws IOException {
        if (!new File(path).isDirectory()) {
            throw new IOException("there is no such directory");
        }
        String canonical = DirectoryNames.canonical(path) + '/';
        for (String other : others) {
            String taken = other + '/';
            if (canonical.startsWith(taken) || taken.startsWith(canonical)) {
                throw new IOException("it overlaps with " + other);
            }
        }
    }
}
