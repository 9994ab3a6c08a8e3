package io.coffer.common.io.model;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The read-ahead of one open file, which behaves like that of Linux. All numbers are pages. */
final class KernelReadAhead {
    private final FilePages file;
    private final int usualLimit;
    private int start;
    private int size;
    private int mark = -1;
    private int previous = -1;
    private boolean off;

    KernelReadAhead(FilePages file, int usualLimit) {
        this.file = file;
        this.usualLimit = usualLimit;
    }

    /** Waits until the pages are in the cache. */
    void read(int from, int to, int filePages) {
        for (int page = from; page < to; page++) {
            CompletableFuture<Void> arrival = request(page, to - page, filePages);
            if (arrival != null) {
                arrival.join();
            }
        }
        previous = to - 1;
    }

    /** Like POSIX_FADV_RANDOM: a miss fetches only the wanted pages, but the marks of other readers still work. */
    void turnOff() {
        off = true;
    }

    private @Nullable CompletableFuture<Void> request(int page, int wanted, int filePages) {
        if (!file.isCached(page)) {
            missed(page, wanted, filePages);
        }
        if (file.takeMark(page)) {
            reachedMark(page, wanted, filePages);
        }
        return file.arrival(page);
    }

    private int limit(int wanted) {
        return Math.max(usualLimit, Math.min(wanted, Drive.MAX_REQUEST_PAGES));
    }

    private void missed(int page, int wanted, int filePages) {
        if (off) {
            file.fetch(page, page + wanted, -1);
            return;
        }
        int limit = limit(wanted);
        if (page == 0 || wanted > limit || page == previous || page == previous + 1) {
            int rounded = Integer.highestOneBit(2 * wanted - 1);
            size = rounded <= limit / 32 ? 4 * rounded : rounded <= limit / 4 ? 2 * rounded : limit;
            mark = page + (size > wanted ? wanted : size - size / 2);
        } else {
            int history = 0;
            while (history < Math.min(page, limit) && file.isCached(page - history - 1)) {
                history++;
            }
            if (history <= wanted) {
                file.fetch(page, page + wanted, -1);
                return;
            }
            size = Math.min(history + wanted, limit);
            mark = page + size - 1;
        }
        start = page;
        file.fetch(start, Math.min(start + size, filePages), mark);
    }

    private void reachedMark(int page, int wanted, int filePages) {
        int limit = limit(wanted);
        if (page == mark) {
            start += size;
        } else {
            int missing = page + 1;
            while (file.isCached(missing)) {
                if (++missing - page > limit) {
                    return;
                }
            }
            start = missing;
            size = missing - page + wanted;
        }
        size = size < limit / 16 ? 4 * size : Math.min(2 * size, limit);
        mark = start;
        file.fetch(start, Math.min(start + size, filePages), mark);
    }
}
