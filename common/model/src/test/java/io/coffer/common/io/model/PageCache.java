package io.coffer.common.io.model;

import io.coffer.common.sim.Simulation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/** One disk's share of the page cache. It evicts the least recently used pages, and writes back at Linux's default limits. */
final class PageCache {
    private static final int GROUP_PAGES = 16;
    private static final int BACKGROUND_PERCENT = 10;
    private static final int BLOCKING_PERCENT = 20;
    private static final long DIRTY_EXPIRY_NANOS = 30_000_000_000L;

    private final Simulation simulation;
    private final long maxPages;
    private final SequencedMap<Group, Integer> groups = new LinkedHashMap<>();

    /** The files with dirty pages, and since when they have had them. */
    private final Map<FilePages, Long> dirty = new LinkedHashMap<>();

    private final Set<FilePages> unclean = new LinkedHashSet<>();
    private long pages;

    private record Group(FilePages file, int first) {}

    PageCache(Simulation simulation, long bytes) {
        this.simulation = simulation;
        this.maxPages = bytes / Drive.PAGE;
    }

    /** Notes that pages were used, added or dropped. */
    void touched(FilePages file, int from, int to) {
        for (int first = from - from % GROUP_PAGES; first < to; first += GROUP_PAGES) {
            Group group = new Group(file, first);
            int now = file.cachedPages(first, first + GROUP_PAGES);
            pages += now - Objects.requireNonNullElse(groups.remove(group), 0);
            if (now > 0) {
                groups.put(group, now);
            }
        }
        shrinkTo(maxPages);
    }

    void shrinkTo(long limit) {
        while (pages > limit) {
            Map.Entry<Group, Integer> oldest = groups.pollFirstEntry();
            pages -= oldest.getValue();
            oldest.getKey().file.evict(oldest.getKey().first, oldest.getKey().first + GROUP_PAGES);
        }
    }

    /** Holds up the writer if too many pages are dirty. */
    void dirtied(FilePages file) {
        Long now = simulation.nanos();
        if (dirty.putIfAbsent(file, now) == null) {
            simulation.schedule(DIRTY_EXPIRY_NANOS, () -> {
                if (now.equals(dirty.get(file))) {
                    file.writeBack();
                }
            });
        }
        unclean.add(file);
        unclean.removeIf(one -> one.dirtyPages() + one.pagesInWriteBack() == 0);
        long waiting = unclean.stream().mapToLong(FilePages::dirtyPages).sum();
        long underWay = unclean.stream().mapToLong(FilePages::pagesInWriteBack).sum();
        if (waiting * 100 > maxPages * BACKGROUND_PERCENT) {
            writeBack();
        }
        if ((waiting + underWay) * 100 > maxPages * BLOCKING_PERCENT) {
            awaitWriteBack();
        }
    }

    void cleaned(FilePages file) {
        dirty.remove(file);
    }

    void writeBack() {
        List.copyOf(dirty.keySet()).forEach(FilePages::writeBack);
    }

    void awaitWriteBack() {
        List.copyOf(unclean).forEach(FilePages::awaitWriteBack);
    }
}
