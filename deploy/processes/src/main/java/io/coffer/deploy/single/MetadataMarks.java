package io.coffer.deploy.single;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.consensus.StoredGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically writes the position of the metadata to every disk, and checks at the start that the metadata are not older. */
final class MetadataMarks {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataMarks.class);

    /**
     * The interval of the marks. If the process is killed, an old copy of the metadata that lacks up to this much work
     * can pass for the current one.
     */
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private static final Duration DISK_PATIENCE = Duration.ofSeconds(10);

    private final MetaServer meta;
    private final List<StoreDirectory> directories;

    /**
     * The calls to each directory, kept apart so that a hanging one holds up neither the others nor the stop. Used by
     * one thread at a time, as is the next field.
     */
    private final Map<String, IsolatedCalls> writing = new TreeMap<>();

    private MetadataMark last = new MetadataMark(Map.of());

    private MetadataMarks(MetaServer meta, List<StoreDirectory> directories) {
        this.meta = meta;
        this.directories = directories;
    }

    /**
     * Refuses metadata that are older than the mark of any disk. A copy that only seems older because its log is
     * damaged is skipped in favour of another. Changes no file.
     *
     * @param accepted whether the operator has accepted older metadata
     */
    static void check(StoreDirectories directories, boolean accepted) throws StartException {
        UnusableMetadata unusable = new UnusableMetadata();
        while (true) {
            StoreDirectory holder = directories.first();
            try {
                requireCurrent(holder, directories.all(), accepted);
                return;
            } catch (DamagedFileException e) {
                String reason = unusable.add(holder.path(), e);
                if (!directories.passOverFirst()) {
                    throw new StartException(String.valueOf(unusable.refusal(e).getMessage()), e);
                }
                LOG.error(
                        "{}; those in {} are used", reason, directories.first().path());
            } catch (IOException e) {
                throw new StartException("can't read the metadata in " + holder.path() + ": " + e.getMessage(), e);
            }
        }
    }

    private static void requireCurrent(StoreDirectory holder, List<StoreDirectory> all, boolean accepted)
            throws StartException, IOException {
        ClusterId cluster = holder.identity().orElseThrow().cluster();
        FileSystem metadata = holder.existing(StoreDirectory.META);
        Map<GroupId, Long> stored = StoredGroups.lastEntries(metadata, cluster);
        for (StoreDirectory directory : all) {
            if (isAhead(directory, stored)) {
                StoredGroups.verifyOpenSegments(metadata, cluster);
                String found =
                        "the metadata in " + holder.path() + " are older than the objects in " + directory.path();
                if (!accepted) {
                    throw new StartException(found + ": an old copy. Bring the current ones back, or give"
                            + " --accept-older-metadata to go on without what was written since");
                }
                LOG.warn("{}, which is accepted: what was written since is lost", found);
                return;
            }
        }
    }

    private static boolean isAhead(StoreDirectory directory, Map<GroupId, Long> stored) {
        try {
            return MetadataMark.read(directory.existing(StoreDirectory.DISK))
                    .filter(mark -> mark.isAheadOf(stored))
                    .isPresent();
        } catch (IOException e) {
            // The other disks have marks too, and this one may be failing.
            LOG.warn("cannot read from {} how recent the metadata must be: {}", directory.path(), e.getMessage());
            return false;
        }
    }

    /** Writes the marks at once, periodically, and when the result is closed. The metadata must still be open then. */
    static Scheduler.Running start(MetaServer meta, List<StoreDirectory> directories) {
        MetadataMarks marks = new MetadataMarks(meta, directories);
        Scheduler.Running job = meta.scheduler()
                .start(Job.every(JobKind.METADATA_MARKS, PERIOD, marks::write)
                        .firstAfter(Duration.ZERO)
                        .uninterrupted());
        return () -> {
            job.close();
            marks.write();
        };
    }

    private void write() {
        Map<GroupId, Long> entries = new TreeMap<>();
        for (MetaServer.GroupStatus group : meta.status()) {
            if (group.appliedIndex() >= 0) {
                entries.put(group.group(), group.appliedIndex());
            }
        }
        MetadataMark mark = new MetadataMark(entries);
        if (mark.equals(last)) {
            return;
        }
        for (StoreDirectory directory : directories) {
            FileSystem disk = directory.existing(StoreDirectory.DISK);
            try {
                writing.computeIfAbsent(directory.path(), _ -> new IsolatedCalls("metadata-mark", DISK_PATIENCE))
                        .run(() -> {
                            if (disk.exists(DiskIdentity.FILE_NAME)) {
                                mark.write(disk);
                            }
                        });
            } catch (IOException | RuntimeException e) {
                // A failing or full disk is reported elsewhere. An older mark is a weaker guard, but never a wrong one.
                LOG.debug("cannot record the position of the metadata in {}", directory.path(), e);
            }
        }
        last = mark;
    }
}
