package io.coffer.metaserver.image;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.GroupId;
import io.coffer.metaserver.consensus.GroupImages;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An image of every group of a cluster, wherever its members are: what one backup copies. Close it soon, also when the copy hangs. Thread-safe. */
public final class MetadataImages implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataImages.class);

    private static final Duration KEPT_EVERY = Duration.ofSeconds(5);

    private final SortedMap<GroupId, Held> held = new ConcurrentSkipListMap<>();
    private long keptNanos = System.nanoTime();

    private record Held(ImageSource source, GroupImage image) {}

    /**
     * A file of one of the images.
     *
     * @param path where a restore expects it
     */
    public record Entry(String path, GroupId group, GroupImage.File file) {}

    private MetadataImages() {}

    /** Is told every few seconds that images are still being taken. */
    @FunctionalInterface
    public interface Progress {
        void note() throws IOException;
    }

    /**
     * Takes the system group's image last, so that it has whatever the others name: volumes, accounts, and keys.
     *
     * @param sources the servers that have each group, in the order in which they are asked
     * @param threads the number of images that are taken side by side
     */
    public static MetadataImages take(SortedMap<GroupId, List<ImageSource>> sources, int threads, Progress progress)
            throws IOException {
        MetadataImages taken = new MetadataImages();
        try {
            Parallel.Action<Map.Entry<GroupId, List<ImageSource>>, IOException> take = group -> {
                taken.held.put(group.getKey(), takeFromAny(group.getKey(), group.getValue()));
                taken.keepNowAndThen(progress);
            };
            SortedMap<GroupId, List<ImageSource>> bucketGroups = new TreeMap<>(sources);
            bucketGroups.remove(GroupId.SYSTEM);
            Parallel.forEach("take-images", threads, bucketGroups.entrySet(), take);
            take.run(sources.firstEntry());
            taken.keep();
            return taken;
        } catch (IOException | RuntimeException e) {
            taken.close();
            throw e;
        }
    }

    /**
     * Brings every image to its position in a cut that was made after them.
     *
     * @return false if a group is paused for a split there. A replay could not make its child, which begins at the first entry of the pause
     */
    public boolean advance(LogPositions cut, int threads) throws IOException {
        Parallel.forEach("take-images", threads, List.copyOf(held.keySet()), group -> {
            Held former = Objects.requireNonNull(held.get(group));
            held.put(group, new Held(former.source, former.source.advance(former.image.name(), cut.get(group))));
            keepNowAndThen(() -> {});
        });
        return held.values().stream().noneMatch(one -> one.image.isPaused());
    }

    private synchronized void keepNowAndThen(Progress progress) throws IOException {
        if (System.nanoTime() - keptNanos >= KEPT_EVERY.toNanos()) {
            progress.note();
            keep();
            keptNanos = System.nanoTime();
        }
    }

    private static Held takeFromAny(GroupId group, List<ImageSource> sources) throws IOException {
        List<String> reasons = new ArrayList<>();
        for (ImageSource source : sources) {
            try {
                return new Held(source, source.take(group));
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                reasons.add(String.valueOf(e.getMessage()));
            }
        }
        throw new IOException("metadata group " + group.value() + " can't be copied: " + String.join("; ", reasons));
    }

    public List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        held.forEach((group, one) -> one.image()
                .files()
                .forEach(file -> entries.add(new Entry(GroupImages.stateOf(group) + "/" + file.name(), group, file))));
        return entries;
    }

    /** The last log entry that each group's image has for sure. */
    public SortedMap<GroupId, Long> applied() {
        SortedMap<GroupId, Long> applied = new TreeMap<>();
        held.forEach((group, one) -> applied.put(group, one.image().applied()));
        return applied;
    }

    /** The version of the cluster that a program has to know to open all of them. */
    public int version() {
        return held.values().stream()
                .mapToInt(one -> one.image().version())
                .max()
                .orElseThrow();
    }

    /** Fills {@code target}, which takes at most {@link ImageSource#MAX_READ_BYTES}. */
    public void read(Entry entry, long offset, ByteBuffer target) throws IOException {
        Held one = Objects.requireNonNull(held.get(entry.group()));
        one.source().read(one.image().name(), entry.file().name(), offset, target);
    }

    /** See {@link ImageSource#keep}. */
    public void keep() throws IOException {
        for (Held one : held.values()) {
            one.source().keep(one.image().name());
        }
    }

    /** Gives their space back. Whoever still reads fails. */
    @Override
    public void close() {
        held.forEach((group, one) -> {
            try {
                one.source().release(one.image().name());
            } catch (IOException e) {
                LOG.info("cannot delete the image of group {} now: {}", group.value(), e.getMessage());
            }
        });
    }
}
