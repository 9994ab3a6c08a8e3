package io.coffer.metaserver.background;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Resumable;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery.ListAccounts;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds chunks that no metadata names, and deletes them: what an upload left that never committed, and what a disk that was away
 * has missed. It compares each disk's old extents with every bucket group, a page per step, disk after disk.
 *
 * <p>A slow upload can't lose its chunks to it: groups refuse to commit an extent older than a limit, only extents older than
 * that limit and a margin for clocks that differ are looked at, and groups are asked after the disk. An extent that nothing
 * references then never will be.
 *
 * <p>Metadata that are lost, founded again or restored from an old copy name nothing of what is on the disks. So each disk is counted
 * first ({@link OrphanPass}), and what looks like that stays until an operator decides ({@link HeldOrphans}). Used by one thread.
 */
final class OrphanCollector implements Step, Resumable {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanCollector.class);

    private final Calls calls;
    private final Chunks chunks;
    private final Groups groups;
    private final WallClock clock;
    private final Duration minAge;
    private final OrphanNotes notes;
    private final Selection selection;

    /** The disks of the search that is under way. */
    private Predicate<DiskId> included = any -> false;

    private CollectedExtents collected = new CollectedExtents();

    /** The disk that was begun last; null to begin with the first. */
    private @Nullable DiskId disk;

    /** The disk before that one, which is complete; null if there is none. */
    private @Nullable DiskId previous;

    /** Whether the search continues another leader's, and has not chosen its disks yet. */
    private boolean resumed;

    private Job.Amount progress = Job.Amount.UNKNOWN;

    /** What is under way on it; null when it is done. */
    private @Nullable OrphanPass pass;

    /** Chooses the disks of a search when it begins. */
    @FunctionalInterface
    private interface Selection {
        Predicate<DiskId> of(ClusterMap map, HeldOrphans held);
    }

    private OrphanCollector(
            Calls calls,
            Chunks chunks,
            Groups groups,
            WallClock clock,
            Duration minAge,
            OrphanNotes notes,
            Selection selection) {
        if (minAge.compareTo(Limits.COMMIT_LIMIT) <= 0) {
            throw new IllegalArgumentException("extents of age " + minAge + " may still be committed");
        }
        this.calls = calls;
        this.chunks = chunks;
        this.groups = groups;
        this.clock = clock;
        this.minAge = minAge;
        this.notes = notes;
        this.selection = selection;
    }

    /**
     * One that goes through all disks.
     *
     * @param minAge of the extents looked at: longer than the age from which on groups refuse to commit one, by more than clocks
     *     differ
     */
    static OrphanCollector ofAll(
            Calls calls, Chunks chunks, Groups groups, WallClock clock, Duration minAge, OrphanNotes notes) {
        return new OrphanCollector(calls, chunks, groups, clock, minAge, notes, (map, held) -> disk -> true);
    }

    /** One that goes through those disks alone for which there is an operator's word, so that he needn't wait for the next search. */
    static OrphanCollector ofAllowed(
            Calls calls, Chunks chunks, Groups groups, WallClock clock, Duration minAge, OrphanNotes notes) {
        return new OrphanCollector(calls, chunks, groups, clock, minAge, notes, (map, held) -> held::isAllowed);
    }

    /** One that goes through a disk as soon as it returns, to carry out the deletions that it has missed. */
    static OrphanCollector ofReturned(
            Calls calls, Chunks chunks, Groups groups, WallClock clock, Duration minAge, OrphanNotes notes) {
        ReturningDisks returning = ReturningDisks.afterLoss();
        return new OrphanCollector(
                calls, chunks, groups, clock, minAge, notes, (map, held) -> returning.look(map)::contains);
    }

    /** Compares one page of one disk. {@code DONE} after the last page of the last disk. */
    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            disk = null;
            pass = null;
            return Progress.DONE;
        }
        ClusterMap map = calls.map();
        OrphanPass current = pass == null ? next(map) : pass;
        if (current == null) {
            disk = null;
            return Progress.DONE;
        }
        pass = null; // if this step fails, the disk waits for the next search
        if (current.step(map, clock.millis() - minAge.toMillis()) == Progress.MORE) {
            pass = current;
        }
        return Progress.MORE;
    }

    Job.Amount progress() {
        return progress;
    }

    /** The last complete disk. A disk is counted before anything on it is deleted, so a successor repeats an incomplete one. */
    @Override
    public String cursor(GroupId group) {
        DiskId complete = pass == null ? disk : previous;
        return complete == null ? "" : complete.value().toString();
    }

    @Override
    public void resume(GroupId group, String cursor) {
        disk = new DiskId(UUID.fromString(cursor));
        pass = null;
        resumed = true;
    }

    /** The disk behind the one before, in the order of ids. */
    private @Nullable OrphanPass next(ClusterMap map)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        DiskId before = disk;
        if (before == null || resumed) {
            included = selection.of(map, notes.read());
            collected = new CollectedExtents();
            resumed = false;
        }
        List<Disk> chosen = map.disks().values().stream()
                .filter(candidate -> included.test(candidate.id()))
                .toList();
        List<Disk> left = chosen.stream()
                .filter(candidate -> before == null || candidate.id().value().compareTo(before.value()) > 0)
                .toList();
        previous = before;
        progress = new Job.Amount(chosen.size() - left.size(), chosen.size());
        Optional<Disk> next = left.stream()
                .min(Comparator.comparing(candidate -> candidate.id().value()));
        if (next.isEmpty()) {
            return null;
        }
        disk = next.get().id();
        Optional<ChunkStore> store = chunks.of(next.get());
        if (store.isPresent()) {
            try {
                notes.compare(store.get().disks());
            } catch (ChunkException e) {
                LOG.debug("disk {} doesn't answer: {}", disk, e.getMessage());
            }
        }
        return new OrphanPass(next.get(), notes.read(), foundedMillis(), calls, chunks, groups, notes, collected);
    }

    /** When these metadata began: the root account is the first thing in them. */
    private long foundedMillis() throws MetadataUnavailableException, RefusedException, InterruptedException {
        return calls.ask(GroupId.SYSTEM, new ListAccounts()).accounts().stream()
                .filter(Account::root)
                .mapToLong(Account::createdMillis)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
