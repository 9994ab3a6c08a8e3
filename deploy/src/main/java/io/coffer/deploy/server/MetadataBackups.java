package io.coffer.deploy.server;

import io.coffer.common.backup.BackupEntry;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.StorageFile;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.background.SystemGroup;
import io.coffer.deploy.backup.BackupPlace;
import io.coffer.deploy.backup.S3Location;
import io.coffer.gateway.admin.Backups;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetadataImages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up the metadata of a store of one process while it serves, one backup at a time. It copies images of the groups, which hold space on the
 * disk: when the place for backups hangs, or the disk gets full, they are given up. Thread-safe.
 */
final class MetadataBackups implements Backups, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataBackups.class);

    /** Where the files of the groups are in a backup. */
    static final String GROUPS = "groups/";

    /** Of the groups' files. Requests use the same disk. */
    private static final long BYTES_PER_SECOND = 64L << 20;

    /** A place that takes nothing for so long is no place for backups. */
    private static final Duration STUCK = Duration.ofMinutes(10);

    private static final Duration LOOKS = Duration.ofSeconds(5);

    /** The images are given up when less than this part of the disk is free. */
    private static final int SPARE_PART = 20;

    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

    private final MetaServer meta;
    private final StoreDirectories directories;
    private final StoreDirectory holder;
    private final ClusterId cluster;
    private final SystemGroup group;
    private final WallClock clock;

    /** Digests of the last backup's files, by their marks. The thread that makes a backup uses it. */
    private final Map<String, String> digests = new ConcurrentHashMap<>();

    // Guarded by this.
    private @Nullable Run last;

    /** When the newest backup was made that is whole; 0 if there is none. */
    private volatile long lastMillis;

    private MetadataBackups(
            MetaServer meta, StoreDirectories directories, ClusterId cluster, SystemGroup group, WallClock clock) {
        this.meta = meta;
        this.directories = directories;
        this.holder = directories.first();
        this.cluster = cluster;
        this.group = group;
        this.clock = clock;
    }

    /** @param directories of the store; the metadata of the first are in use */
    static MetadataBackups start(
            MetaServer meta, StoreDirectories directories, ClusterId cluster, SystemGroup group, WallClock clock)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        MetadataBackups started = new MetadataBackups(meta, directories, cluster, group, clock);
        try {
            started.lastMillis = started.notes().map(BackupNotes::lastMillis).orElse(0L);
        } catch (IllegalArgumentException e) {
            LOG.warn("nobody knows how old the last backup is: {}", e.getMessage());
        }
        return started;
    }

    /** How old the newest backup is that is whole; NaN if there is none. */
    double ageSeconds() {
        long last = lastMillis;
        return last == 0 ? Double.NaN : Math.max(0, clock.millis() - last) / 1000.0;
    }

    @Override
    public synchronized boolean begin(Order order) {
        Run before = last;
        if (before != null && before.thread.isAlive()) {
            return false;
        }
        Run run = new Run(
                new BackupPlace(
                        order.location(),
                        order.key(),
                        new BackupPlace.Access(order.endpoint(), order.region(), order.accessKey(), order.secretKey())),
                order.takeOver());
        last = run;
        run.thread.start();
        Thread.ofPlatform().daemon().name("backup-watch").start(run::watch);
        return true;
    }

    @Override
    public synchronized Optional<Progress> last() {
        return Optional.ofNullable(last).map(Run::progress);
    }

    /** One backup. */
    private final class Run {
        private final BackupPlace place;
        private final boolean takeOver;
        private final long begunMillis = clock.millis();
        private final Thread thread =
                Thread.ofPlatform().daemon().name("backup").unstarted(this::run);
        private volatile @Nullable MetadataImages images;
        private final AtomicLong bytes = new AtomicLong();
        private volatile long totalBytes;
        private volatile long movedNanos = System.nanoTime();
        private volatile @Nullable BackupSummary summary;
        private volatile String problem = "";

        Run(BackupPlace place, boolean takeOver) {
            this.place = place;
            this.takeOver = takeOver;
        }

        Progress progress() {
            BackupSummary made = summary;
            return new Progress(
                    made == null ? "" : made.id(),
                    place.location(),
                    made != null ? State.DONE : problem.isEmpty() ? State.RUNNING : State.FAILED,
                    begunMillis,
                    bytes.get(),
                    totalBytes,
                    made == null ? 0 : made.newBytes(),
                    problem);
        }

        private void run() {
            try (BackupTarget target = open()) {
                BackupNotes notes = notes().orElseGet(() -> new BackupNotes(UUID.randomUUID(), 0));
                BackupOwner owner = new BackupOwner(cluster, notes.history());
                BackupRepository repository = takeOver
                        ? BackupRepository.takeOver(target, place.backupKey(), owner, clock)
                        : BackupRepository.open(target, place.backupKey(), owner, clock);
                // The place is known to be this one's before the first backup counts.
                keep(notes);
                BackupSummary made = write(repository);
                keep(new BackupNotes(notes.history(), made.time().toEpochMilli()));
                LOG.info(
                        "backup {} is in {}: {} bytes, {} of them new",
                        made.id(),
                        place,
                        made.bytes(),
                        made.newBytes());
                if (problem.isEmpty()) {
                    summary = made;
                }
            } catch (InterruptedException e) {
                fail("the backup was given up", e);
            } catch (BackupException e) {
                fail(String.valueOf(e.getMessage()), e);
            } catch (Exception e) {
                fail("the backup to " + place + " failed: " + e.getMessage(), e);
            }
        }

        private BackupTarget open() throws IOException {
            if (!S3Location.isS3(place.location())) {
                directories.requireOutside(place.location());
            }
            return place.open();
        }

        private void fail(String why, @Nullable Exception cause) {
            synchronized (this) {
                if (!problem.isEmpty()) {
                    return;
                }
                problem = why;
            }
            LOG.warn("no backup was made: {}", why, cause);
        }

        private BackupSummary write(BackupRepository repository) throws IOException {
            try (BackupWriter writer = repository.write();
                    MetadataImages taken = meta.takeImages()) {
                images = taken;
                long total = 0;
                for (String file : taken.files()) {
                    try (StorageFile source = taken.open(file)) {
                        total += source.size();
                    }
                }
                totalBytes = total;
                for (Map.Entry<String, byte[]> file : holder.belongings().entrySet()) {
                    writer.add(file.getKey(), file.getValue().length, new ByteArrayInputStream(file.getValue()));
                }
                Map<String, String> marks = new HashMap<>();
                for (String file : taken.files()) {
                    add(taken, file, marks, writer);
                }
                if (!problem.isEmpty()) {
                    throw new BackupException(problem);
                }
                BackupSummary made =
                        writer.finish(new ClusterPoint(CofferServer.version(), version(), taken.applied()));
                digests.clear();
                for (BackupEntry file : repository.read(made.id()).entries()) {
                    String mark = marks.get(file.path());
                    if (mark != null) {
                        digests.put(mark, file.sha256());
                    }
                }
                return made;
            } finally {
                images = null;
            }
        }

        /** Of a large state little changes between two backups: what the last one has isn't read again. */
        private void add(MetadataImages taken, String file, Map<String, String> marks, BackupWriter writer)
                throws IOException {
            Optional<String> mark = taken.markOf(file);
            mark.ifPresent(known -> marks.put(GROUPS + file, known));
            String digest = mark.map(known -> digests.getOrDefault(known, "")).orElse("");
            try (StorageFile source = taken.open(file)) {
                if (!digest.isEmpty() && writer.addKnown(GROUPS + file, source.size(), digest)) {
                    moved(source.size());
                } else {
                    writer.add(GROUPS + file, source.size(), new PacedInput(source, BYTES_PER_SECOND, this::moved));
                }
            }
        }

        private int version() {
            return meta.status().stream()
                    .filter(status -> status.group().isSystem())
                    .mapToInt(MetaServer.GroupStatus::version)
                    .findFirst()
                    .orElse(KnownVersions.FIRST);
        }

        private void moved(long count) {
            bytes.addAndGet(count);
            movedNanos = System.nanoTime();
        }

        /** Gives the images up when they hold what others need. */
        private void watch() {
            try {
                while (!thread.join(LOOKS)) {
                    MetadataImages held = images;
                    if (held == null) {
                        continue;
                    }
                    FileSystem.Space space = held.space();
                    boolean full = space.usableBytes() < space.totalBytes() / SPARE_PART;
                    if (full || System.nanoTime() - movedNanos > STUCK.toNanos()) {
                        fail(
                                full
                                        ? "the disk of the metadata is nearly full, and a backup holds space there"
                                        : place + " has taken nothing for " + STUCK.toMinutes() + " minutes",
                                null);
                        held.close();
                        thread.interrupt();
                        return;
                    }
                }
            } catch (IOException e) {
                fail("the disk of the metadata fails: " + e.getMessage(), e);
                thread.interrupt();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private record Kept(long revision, BackupNotes notes) {}

    private Optional<Kept> kept() throws MetadataUnavailableException, RefusedException, InterruptedException {
        try {
            DocumentReply document = group.ask(new ClusterQuery.GetDocument(BackupNotes.NAME));
            return Optional.of(new Kept(document.revision(), BackupNotes.decode(document.value())));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_DOCUMENT) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Optional<BackupNotes> notes() throws MetadataUnavailableException, RefusedException, InterruptedException {
        return kept().map(Kept::notes);
    }

    private void keep(BackupNotes notes) throws MetadataUnavailableException, RefusedException, InterruptedException {
        lastMillis = notes.lastMillis();
        Optional<Kept> before = kept();
        if (before.map(Kept::notes).equals(Optional.of(notes))) {
            return;
        }
        group.tell(new ClusterCommand.SetDocument(
                BackupNotes.NAME, before.map(Kept::revision).orElse(0L), notes.encode()));
    }

    /** Gives up the one that runs. */
    @Override
    public void close() throws InterruptedException {
        Run run;
        synchronized (this) {
            run = last;
        }
        if (run != null && run.thread.isAlive()) {
            run.thread.interrupt();
            if (!run.thread.join(CLOSE_PATIENCE)) {
                LOG.warn("the backup to {} doesn't end", run.place);
            }
        }
    }
}
