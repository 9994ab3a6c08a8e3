package io.coffer.common.io.model;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Knows where the pages of one file are on the disk and which are cached, and makes the requests that move them. */
final class FilePages {
    private final HardDisk disk;

    /** The allocated runs, by their first page. */
    private final TreeMap<Integer, Extent> extents = new TreeMap<>();

    /** Other pages read as zeros without the disk, and their first write changes metadata. */
    private final BitSet written = new BitSet();

    private final BitSet cached = new BitSet();
    private final BitSet dirty = new BitSet();

    /** A reader that reaches such a page starts the next read-ahead. */
    private final BitSet marked = new BitSet();

    private final List<Transfer> reads = new ArrayList<>();
    private final List<Transfer> writeBacks = new ArrayList<>();
    private long transaction;

    private record Extent(int end, long shift) {}

    private record Transfer(int from, int to, CompletableFuture<Void> done) {}

    private interface Run {
        void accept(int from, int to);
    }

    FilePages(HardDisk disk) {
        this.disk = disk;
    }

    private static void eachRun(BitSet bits, int offset, Run run) {
        for (int at = bits.nextSetBit(0); at >= 0; at = bits.nextSetBit(bits.nextClearBit(at))) {
            run.accept(offset + at, offset + bits.nextClearBit(at));
        }
    }

    void metadataChanged() {
        transaction = disk.journal.running();
    }

    void allocate(int from, int to) {
        for (int at = from; at < to; ) {
            Map.Entry<Integer, Extent> known = extents.floorEntry(at);
            if (known != null && known.getValue().end > at) {
                at = known.getValue().end;
            } else {
                int end = Math.min(to, Objects.requireNonNullElse(extents.higherKey(at), to));
                extents.put(at, new Extent(end, disk.allocate(end - at) - at));
                metadataChanged();
            }
        }
    }

    void free(int from, int to) {
        if (from < to) {
            split(from);
            split(to);
            extents.subMap(from, to).forEach((first, extent) -> disk.free(extent.end - first));
            extents.subMap(from, to).clear();
            written.clear(from, to);
            dirty.clear(from, to);
            drop(from, to);
        }
        metadataChanged();
    }

    private void split(int page) {
        Map.Entry<Integer, Extent> before = extents.lowerEntry(page);
        if (before != null && before.getValue().end > page) {
            extents.put(page, before.getValue());
            extents.put(before.getKey(), new Extent(page, before.getValue().shift));
        }
    }

    private List<Transfer> submit(int from, int to, boolean write) {
        List<Transfer> transfers = new ArrayList<>();
        for (int at = from; at < to; at = transfers.getLast().to) {
            int start = at;
            Extent extent = extents.floorEntry(at).getValue();
            int end = Math.min(Math.min(to, extent.end), at + Drive.MAX_REQUEST_PAGES);
            CompletableFuture<Void> done = disk.drive.submit(at + extent.shift, end - at, write);
            if (write && written.nextClearBit(start) < end) {
                written.set(start, end);
                done = done.thenRun(this::metadataChanged);
            }
            transfers.add(new Transfer(start, end, done));
        }
        return transfers;
    }

    /** Begins to read the pages that are not cached, and marks one of them unless it was cached. */
    void fetch(int from, int to, int mark) {
        if (from >= to) {
            return;
        }
        if (mark >= from && mark < to && !isCached(mark)) {
            marked.set(mark);
        }
        BitSet missing = written.get(from, to);
        missing.andNot(cached.get(from, to));
        missing.andNot(dirty.get(from, to));
        reads.removeIf(read -> read.done.isDone());
        eachRun(missing, from, (start, end) -> reads.addAll(submit(start, end, false)));
        cached.set(from, to);
        disk.cache.touched(this, from, to);
    }

    /** Also true while the page is being read. */
    boolean isCached(int page) {
        return cached.get(page) || dirty.get(page);
    }

    boolean takeMark(int page) {
        boolean was = marked.get(page);
        if (was) {
            marked.clear(page);
        }
        return was;
    }

    /** The read that a page still waits for. */
    @Nullable
    CompletableFuture<Void> arrival(int page) {
        for (Transfer read : reads) {
            if (read.from <= page && page < read.to && !read.done.isDone()) {
                return read.done;
            }
        }
        return null;
    }

    void writeCached(int from, int to) {
        cached.set(from, to);
        dirty.set(from, to);
        disk.cache.touched(this, from, to);
        disk.cache.dirtied(this);
    }

    void writeDirect(int from, int to) {
        writeBack(from, to);
        await(writeBacks.stream().filter(one -> one.from < to && from < one.to).toList());
        allocate(from, to);
        await(submit(from, to, true));
        drop(from, to);
    }

    void writeBack() {
        writeBack(0, dirty.length());
        disk.cache.cleaned(this);
    }

    /** Pages without a place get it only now, as with delayed allocation. */
    void writeBack(int from, int to) {
        eachRun(dirty.get(from, to), from, (start, end) -> {
            allocate(start, end);
            writeBacks.addAll(submit(start, end, true));
        });
        dirty.clear(from, to);
    }

    void awaitWriteBack() {
        await(List.copyOf(writeBacks));
    }

    private static void await(List<Transfer> transfers) {
        transfers.forEach(transfer -> transfer.done.join());
    }

    void sync() {
        writeBack();
        awaitWriteBack();
        disk.journal.sync(transaction);
    }

    void drop(int from, int to) {
        int end = Math.min(to, cached.length());
        if (from < end) {
            evict(from, end);
            disk.cache.touched(this, from, end);
        }
    }

    void evict(int from, int to) {
        cached.clear(from, to);
        marked.clear(from, to);
    }

    int cachedPages(int from, int to) {
        return cached.get(from, to).cardinality();
    }

    int dirtyPages() {
        return dirty.cardinality();
    }

    int pagesInWriteBack() {
        writeBacks.removeIf(one -> one.done.isDone());
        return writeBacks.stream().mapToInt(one -> one.to - one.from).sum();
    }
}
