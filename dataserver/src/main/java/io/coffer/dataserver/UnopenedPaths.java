package io.coffer.dataserver;

import io.coffer.common.io.DamagedFileException;
import io.coffer.dataserver.DataServer.Unavailable;
import io.coffer.dataserver.disk.DiskMissingException;
import io.coffer.dataserver.disk.DiskRefusedException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configured paths of a dataserver that have no open disk, each with its cause. Thread-safe. */
final class UnopenedPaths {
    private static final Logger LOG = LoggerFactory.getLogger(UnopenedPaths.class);

    private static final String NOT_OPENED = "it has not been opened yet";

    private final Map<String, Unavailable> byPath = new LinkedHashMap<>();

    /** The paths that are not tried again before the next start. */
    private final Set<String> givenUp = new HashSet<>();

    /** The paths at which the last attempt has found a working drive, and has failed for another reason. */
    private final Set<String> working = new HashSet<>();

    /** Adds a path that is to be tried. */
    synchronized void await(String path) {
        byPath.put(path, new Unavailable(path, NOT_OPENED, true));
    }

    /** Adds a path whose opening has failed. */
    synchronized void add(String path, Exception why) {
        await(path);
        note(path, why);
    }

    /** Notes the cause of a failed attempt, and logs it if it is new. A path that was forgotten stays so. */
    synchronized void note(String path, Exception why) {
        String cause = String.valueOf(why.getMessage());
        Unavailable known = byPath.get(path);
        if (known == null || known.reason().equals(cause)) {
            return;
        }
        switch (why) {
            case DiskMissingException _ -> LOG.warn("{}. Nothing is written there meanwhile", cause);
            case DiskOpenings.HangingException _ -> LOG.error("{}: going on without it until it does", cause);
            case DiskRefusedException _ -> LOG.error("disk can't be used: {}", cause);
            default -> LOG.error("disk {} can't be opened: {}", path, cause, why);
        }
        boolean missing = why instanceof DiskMissingException
                || why instanceof DiskOpenings.HangingException
                || why instanceof DiskRefusedException refused && refused.isAdoptable();
        byPath.put(path, new Unavailable(path, cause, missing));
        if (why instanceof DiskMissingException
                || why instanceof DiskOpenings.HangingException
                || DamagedFileException.isBadSector(why)
                || cause.endsWith(DiskReturns.KEPT_OUT)) {
            working.remove(path);
        } else {
            working.add(path);
        }
    }

    synchronized boolean hasNoWorkingDrive(String path) {
        return !working.contains(path);
    }

    synchronized void giveUp(String path) {
        givenUp.add(path);
    }

    synchronized void forget(String path) {
        byPath.remove(path);
        givenUp.remove(path);
        working.remove(path);
    }

    synchronized List<Unavailable> all() {
        return List.copyOf(byPath.values());
    }

    /** The paths that may still get a disk. */
    synchronized List<String> awaited() {
        return byPath.keySet().stream().filter(path -> !givenUp.contains(path)).toList();
    }

    /** The causes of the paths that were tried. */
    synchronized Map<String, String> causes() {
        return byPath.values().stream()
                .filter(one -> !one.reason().equals(NOT_OPENED))
                .collect(Collectors.toMap(Unavailable::path, Unavailable::reason));
    }
}
