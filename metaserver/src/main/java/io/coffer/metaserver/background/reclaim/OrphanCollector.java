package io.coffer.metaserver.background.reclaim;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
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
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds chunks that no metadata names, and deletes them: what an upload left that never committed, and what a disk that was away
 * has missed. The disks advance side by side through the ids of their old extents, and each step compares one range of ids with every bucket group.
 *
 * <p>A slow upload can't lose its chunks to it: groups refuse to commit an extent older than a limit, only extents older than
 * that limit and a margin for clocks that differ are looked at, and groups are asked after the disk. An extent that nothing
 * references then never will be.
 *
 * <p>Metadata that are lost, founded again or restored from an old copy name nothing of what is on the disks. So each disk is counted
 * first ({@link OrphanPass}), and what looks like that stays until an operator decides ({@link HeldOrphans}). Used by one thread.
 */
public final class OrphanCollector implements Step, Resumable {
    private static final ExtentId LAST_EXTENT = new ExtentId(-1, -1);

    private final Calls calls;
    private final Chunks chunks;
    private final Groups groups;
    private final WallClock clock;
    private final Duration minAge;
    private final OrphanNotes notes;
    private final Selection selection;

    private final UnknownExtents unknown;

    /** The unfinished disks. One that does not answer keeps its position, also for the next search. */
    private final Map<DiskId, OrphanPass> passes = new LinkedHashMap<>();

    /** The disks that the search has yet to begin, in the order of their ids. */
    private final Deque<DiskId> waiting = new ArrayDeque<>();

    /** The disk that the search has begun last; null between searches. */
    private @Nullable DiskId lastBegun;

    /** Whether this process has chosen the disks of the current search. */
    private boolean searching;

    /** Whether this search only follows up on the disks that the last one has left unfinished. */
    private boolean followsUp;

    private Duration retry = Duration.ZERO;
    private Duration interval = Duration.ZERO;
    private Duration rest = Duration.ZERO;

    private int chosenDisks;
    private boolean finishedAny;
    private long foundedMillis;
    private CollectedExtents collected = new CollectedExtents();

    /** The pages that the last step has compared, as an average over the disks under way. */
    private double pagesPerDisk = 1;

    /** The end of the previous search, or the first use of this job; 0 before that. */
    private long endedMillis;

    /** The time since which the most neglected disk has been waiting; 0 if it is unknown. */
    private volatile long oldestMillis;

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
        if (minAge.compareTo(ReclaimLimits.COMMIT_LIMIT) <= 0) {
            throw new IllegalArgumentException("extents of age " + minAge + " may still be committed");
        }
        this.calls = calls;
        this.chunks = chunks;
        this.groups = groups;
        this.clock = clock;
        this.minAge = minAge;
        this.notes = notes;
        this.selection = selection;
        this.unknown = new UnknownExtents(calls, groups);
    }

    /**
     * One that goes through all disks.
     *
     * @param minAge the least age of the examined extents. It exceeds the age at which groups refuse to commit one by
     *     more than clocks differ
     */
    public static OrphanCollector ofAll(
            Calls calls, Chunks chunks, Groups groups, WallClock clock, Duration minAge, OrphanNotes notes) {
        return new OrphanCollector(calls, chunks, groups, clock, minAge, notes, (map, held) -> disk -> true);
    }

    /** One that goes through those disks alone for which there is an operator's word, so that he needn't wait for the next search. */
    public static OrphanCollector ofAllowed(
            Calls calls, Chunks chunks, Groups groups, WallClock clock, Duration minAge, OrphanNotes notes) {
        return new OrphanCollector(calls, chunks, groups, clock, minAge, notes, (map, held) -> held::isAllowed);
    }

    /** One that goes through a disk as soon as it returns, to carry out the deletions that it has missed. */
    public static OrphanCollector ofReturned(
            Calls calls, Chunks chunks, Groups groups, WallClock clock, Duration minAge, OrphanNotes notes) {
        ReturningDisks returning = new ReturningDisks();
        return new OrphanCollector(
                calls, chunks, groups, clock, minAge, notes, (map, held) -> returning.look(map)::contains);
    }

    /** Compares one range of extents on all disks. {@code DONE} when no disk that answers is left. */
    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        try {
            return step();
        } catch (MetadataUnavailableException e) {
            passes.values().forEach(OrphanPass::retry);
            throw e;
        }
    }

    private Progress step() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            passes.clear();
            lastBegun = null;
            searching = false;
            followsUp = false;
            return Progress.DONE;
        }
        noteOldest();
        ClusterMap map = calls.map();
        if (!searching) {
            begin(map);
        }
        passes.keySet().removeIf(disk -> isGone(map, disk));
        while (ready(map).isEmpty() && !waiting.isEmpty()) {
            beginDisks(map);
        }
        List<OrphanPass> ready = ready(map);
        long bornBefore = ready.isEmpty() ? 0 : calls.trustedNow() - minAge.toMillis();
        if (bornBefore <= 0) {
            return end();
        }
        // Counting comes first, so that a disk with too many orphans is known before the others delete.
        List<OrphanPass> counting =
                ready.stream().filter(OrphanPass::isCounting).toList();
        try {
            compare(map, counting.isEmpty() ? ready : counting, bornBefore);
        } finally {
            finishedAny |= passes.values().removeIf(OrphanPass::isOver);
        }
        return Progress.MORE;
    }

    private void begin(ClusterMap map) throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<DiskId> chosen = map.disks().keySet().stream()
                .filter(followsUp ? passes::containsKey : selection.of(map, notes.read()))
                .sorted(Comparator.comparing(DiskId::value))
                .toList();
        if (!chosen.isEmpty() || !passes.isEmpty()) {
            foundedMillis = foundedMillis();
        }
        DiskId last = lastBegun;
        waiting.clear();
        chosen.stream()
                .filter(disk -> !passes.containsKey(disk)
                        && (last == null || disk.value().compareTo(last.value()) > 0))
                .forEach(waiting::add);
        chosenDisks = Math.max(chosen.size(), passes.size() + waiting.size());
        passes.values().forEach(OrphanPass::retry);
        collected = new CollectedExtents();
        finishedAny = false;
        searching = true;
        if (last == null) {
            beginDisks(map);
        }
    }

    /** Begins the next disks. Memory and the size of the cursor bound their number, and that of the silent disks that keep their positions. */
    private void beginDisks(ClusterMap map) {
        passes.keySet().stream().skip(ReclaimLimits.SCANNED_DISKS).toList().forEach(passes::remove);
        for (int i = 0; i < ReclaimLimits.SCANNED_DISKS && !waiting.isEmpty(); i++) {
            DiskId disk = waiting.remove();
            lastBegun = disk;
            if (!isGone(map, disk)) {
                passes.put(disk, new OrphanPass(disk, endedMillis, chunks, notes));
            }
        }
    }

    private static boolean isGone(ClusterMap map, DiskId id) {
        Disk disk = map.disks().get(id);
        return disk == null || map.isGone(new Member.Location(disk.node(), id));
    }

    private List<OrphanPass> ready(ClusterMap map) {
        long now = clock.millis();
        return passes.values().stream()
                .filter(pass -> !pass.isSilent(now)
                        && map.answers(new Member.Location(pass.in(map).node(), pass.disk)))
                .toList();
    }

    private void compare(ClusterMap map, List<OrphanPass> disks, long bornBefore)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        long now = clock.millis();
        chunks.onEach(disks, pass -> pass.readAhead(map, bornBefore, now));
        HeldOrphans held = notes.read();
        passes.values().forEach(pass -> pass.follow(held));
        List<OrphanPass> listed = disks.stream()
                .filter(pass -> !pass.isSilent(now) && !pass.isOver())
                .toList();
        ExtentId last = listed.stream()
                .flatMap(pass -> pass.listing().horizon().stream())
                .min(Comparator.naturalOrder())
                .orElse(LAST_EXTENT);
        Set<ExtentId> suspects = new HashSet<>();
        double compared = 0;
        for (OrphanPass pass : listed) {
            for (ChunkDescriptor chunk : pass.listing().peek(last)) {
                suspects.add(chunk.address().extent());
                compared++;
            }
        }
        suspects.removeIf(extent -> extent.birthMillis() >= bornBefore);
        unknown.retainUnknown(map, suspects);
        OrphanPass.Comparison found = new OrphanPass.Comparison(map, last, suspects, foundedMillis, collected);
        chunks.onEach(listed, pass -> pass.apply(found));
        pagesPerDisk = compared / ReclaimLimits.COMPARED_PER_STEP / passes.size();
        for (OrphanPass pass : listed) {
            pass.advance(map);
        }
    }

    private Progress end() {
        searching = false;
        lastBegun = null;
        if (!isStalled() && !followsUp) {
            endedMillis = clock.millis();
        }
        noteOldest();
        planNextSearch();
        return Progress.DONE;
    }

    /** Whether the search has stopped because none of its disks answered, as after a restart of the cluster. */
    public boolean isStalled() {
        return !finishedAny && !passes.isEmpty();
    }

    /** Plans the next search. Unfinished disks are tried again alone, at growing intervals, until all disks are due again. */
    private void planNextSearch() {
        if (isStalled() && !followsUp) {
            rest = retry;
            return;
        }
        long untilDue = Math.clamp(endedMillis + interval.toMillis() - clock.millis(), 0, interval.toMillis());
        long pause = Math.min(
                followsUp ? 2 * rest.toMillis() : retry.toMillis(), ReclaimLimits.SILENT_DISK_RETRY.toMillis());
        followsUp = !passes.isEmpty() && pause < untilDue;
        rest = Duration.ofMillis(followsUp ? pause : Math.max(untilDue, Math.min(pause, interval.toMillis())));
    }

    /**
     * Lets {@link #rest} pace the searches.
     *
     * @param shortest the first pause before a disk that did not answer is tried again
     * @param between the pause between two searches of all disks
     */
    public OrphanCollector paced(Duration shortest, Duration between) {
        retry = shortest;
        interval = between;
        rest = between;
        return this;
    }

    /** The time between the end of the last search and the next one. */
    public Duration rest() {
        return rest;
    }

    /** The pause after the last step, given the pause for one page on every disk. The rate therefore grows with the number of disks. */
    public Duration pause(Duration perPage) {
        return Duration.ofNanos((long) (perPage.toNanos() * pagesPerDisk));
    }

    /** Unfinished disks count with the share of their bytes that was compared. */
    public Job.Amount progress() {
        double shares =
                passes.values().stream().mapToDouble(OrphanPass::countedShare).sum();
        return new Job.Amount(chosenDisks - waiting.size() - passes.size() + (long) shares, chosenDisks);
    }

    private void noteOldest() {
        if (endedMillis == 0) {
            endedMillis = clock.millis();
        }
        oldestMillis =
                passes.values().stream().mapToLong(pass -> pass.sinceMillis).reduce(endedMillis, Math::min);
    }

    /** Thread-safe. */
    public Duration lateness() {
        long oldest = oldestMillis;
        return oldest == 0
                ? Duration.ZERO
                : Duration.ofMillis(clock.millis() - oldest).minus(ReclaimLimits.ORPHAN_DEADLINE);
    }

    @Override
    public String cursor(GroupId group) {
        noteOldest();
        StringBuilder text = new StringBuilder(endedMillis + " " + (lastBegun == null ? "-" : lastBegun) + "\n");
        passes.values().forEach(pass -> text.append(pass.encode()).append('\n'));
        return text.toString();
    }

    @Override
    public void resume(GroupId group, String cursor) {
        passes.clear();
        lastBegun = null;
        searching = false;
        followsUp = false;
        String[] head = cursor.lines().findFirst().orElse("").split(" ", -1);
        if (head.length != 2) {
            throw new IllegalArgumentException("not a cursor of an orphan scan: " + head[0]);
        }
        List<OrphanPass> stored = cursor.lines()
                .skip(1)
                .map(line -> OrphanPass.decode(line, chunks, notes))
                .toList();
        endedMillis = Long.parseLong(head[0]);
        lastBegun = head[1].equals("-") ? null : DiskId.parse(head[1]);
        stored.forEach(pass -> passes.put(pass.disk, pass));
        noteOldest();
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
