package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.cluster.MarksReply;
import io.coffer.common.metadata.cluster.SlotSetbacks;
import io.coffer.common.repair.ChunkSource;
import io.coffer.common.repair.Completeness;
import io.coffer.dataserver.chunk.OwnChunks;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt of a member that is behind to fetch its missing chunks. It fences each source with the volume's epoch, so that the listing
 * includes everything that the source acknowledged under older epochs, and then copies or rebuilds the chunks that are missing here.
 *
 * <p>It reads current members first. If none is current, as after a power cut, it reads all sources that answer. It only collects
 * {@link #findings}; {@link Completeness} decides whether they prove the member complete. A write that the member misses meanwhile changes its
 * {@link #marks}, and the metadata then refuse the result. Used by one thread.
 */
final class Comparison {
    private static final Logger LOG = LoggerFactory.getLogger(Comparison.class);

    private static final int PAGE = 1000;

    /** The number of concurrent copies. A short chunk spends most of its time waiting for the network and for syncs. */
    static final int COPIES_AT_A_TIME = 32;

    /** The same for long chunks within a site. More would push each other's runs out of the page cache, and crowd out clients. */
    private static final int LONG_COPIES_AT_A_TIME = 3;

    /** The limit on compared sources once one of them is current. A wide code has about twenty, which list the same extents. */
    private static final int MAX_SOURCES = 4;

    private final OwnChunks own;
    private final ChunkCopier copier;
    private final ChunkRebuilder rebuilder;
    private final ClusterMap map;
    private final Volume volume;
    private final long marks;
    private final List<Long> setbacks;
    private final int index;
    private final Member member;
    private final List<ChunkSource> sources;
    private final Pipeline<Copy> copies;
    private final UnreadableExtents unreadable;

    // The position in the source that is being compared.
    private int sourceIndex;
    private boolean fenced;
    private boolean counting;
    private @Nullable ExtentId after;
    private @Nullable ChunkPage page;
    private int inPage;

    /** Whether the source was asked for anything after the first page that followed its fence. */
    private boolean askedLater;

    private final Set<ChunkSource> compared = new HashSet<>();
    private final Set<ChunkSource> abandoned = new HashSet<>();
    private boolean missed;

    /** The last source that could not be compared and the reason, as a suffix for a message; empty if there is none. */
    private String lastFailure = "";

    private boolean gapsLeft;

    /** Whether a chunk was skipped because some sources lack it. These need not be among the compared sources. */
    private boolean excusedByLack;

    private long copiedBytes;
    private long countedBytes = MemberProgress.UNKNOWN;

    private record Copy(ExtentId extent, ChunkCopier.Outcome outcome) {}

    /**
     * @param map decides which sources are gone; it may be older or newer than {@code start}
     * @param start the reply to GetMemberMarks
     * @param unreadable the extents that the member's earlier attempts could not read
     */
    Comparison(RepairContext context, ClusterMap map, MarksReply start, int index, UnreadableExtents unreadable) {
        this.unreadable = unreadable;
        this.own = context.own();
        this.copier = context.copier();
        this.rebuilder = context.rebuilder();
        this.map = map;
        this.volume = start.volume();
        this.marks = start.marks();
        this.setbacks = start.setbacks();
        this.index = index;
        this.member = volume.members().get(index);
        this.sources = ChunkSource.nearestFirst(map, volume, index);
        sources.sort(Comparator.comparingInt(this::rank));
        this.copies = new Pipeline<>(context.copyThreads(), COPIES_AT_A_TIME, this::ended);
    }

    /** Orders current members first, and within each group those whose node is up. Sources of equal rank stay in the order of their distance. */
    private int rank(ChunkSource source) {
        return (isCurrent(source) ? 0 : 2) + (isUp(source) ? 0 : 1);
    }

    private boolean isUp(ChunkSource source) {
        Node node = map.nodes().get(source.location().node());
        return node != null && node.state() == Node.State.UP;
    }

    private boolean isCurrent(ChunkSource source) {
        return source.isCurrent(volume);
    }

    private boolean isGone(ChunkSource source) {
        return map.isGone(source.location());
    }

    /**
     * Whether a source that could not be compared may still return. One failed write marks a disk as failed, although it has all its data
     * after a restart, so only its own node can confirm that it is gone.
     */
    private boolean isAwaited(ChunkSource source, ChunkError why) {
        return !source.isLost(map) && (why != ChunkError.DISK_FAILED || !isGone(source));
    }

    Volume volume() {
        return volume;
    }

    long marks() {
        return marks;
    }

    /**
     * Returns the initial setback counts of the slots on which the result may rely. The other slots are omitted, so that a node that keeps
     * restarting does not block the comparison.
     */
    List<SlotSetbacks> sourceSetbacks() {
        return IntStream.range(0, setbacks.size())
                .filter(slot -> volume.members().get(slot).isCurrent()
                        || excusedByLack
                        || compared.stream().anyMatch(source -> source.index() == slot))
                .mapToObj(slot -> new SlotSetbacks(slot, setbacks.get(slot)))
                .toList();
    }

    /** Returns the disk's commit sequence, which covers all chunks that were copied to it. */
    long sequence() throws ChunkException {
        own.fence(member.disk(), volume.id(), volume.epoch());
        return own.disks().stream()
                .filter(status -> status.disk().equals(member.disk()))
                .mapToLong(DiskStatus::sequence)
                .findFirst()
                .orElseThrow(() -> new ChunkException(ChunkError.DISK_FAILED, "disk " + member.disk() + " isn't here"));
    }

    MemberProgress progress() {
        long left = countedBytes == MemberProgress.UNKNOWN
                ? MemberProgress.UNKNOWN
                : Math.max(0, countedBytes - copiedBytes);
        return new MemberProgress(volume.id(), index, copiedBytes, left);
    }

    /** Returns the findings so far. They are final once {@link #step} has returned -1. */
    Completeness.Findings findings() {
        return new Completeness.Findings(compared, abandoned, missed, gapsLeft);
    }

    /** Waits for the pending copies. */
    void awaitCopies() throws ChunkException {
        copies.drain();
    }

    /** Whether the listing of the current source takes more than one page, so that it is a load of its own. */
    boolean hasLongListing() {
        ChunkPage current = page;
        return current != null && current.next() != null;
    }

    /** Cancels the pending copies. */
    void abandon() {
        copies.abandon();
    }

    /** Describes, for the log, why the member is not proven complete. */
    String obstacle() {
        return gapsLeft
                ? "chunks can't be read anywhere"
                : compared.size() + " of " + sources.size() + " other places could be compared" + lastFailure;
    }

    /**
     * Starts copying missing chunks, up to about the budget and at most one page of the listing.
     *
     * @return the bytes that the started copies will read, or -1 when the attempt is over
     * @throws ChunkException if the local disk refuses the chunks, or the volume has a newer epoch
     */
    long step(long budgetBytes) throws ChunkException {
        if (sourceIndex == 0 && !fenced) {
            own.fence(member.disk(), volume.id(), volume.epoch());
        }
        // One current member is sufficient, but others may have chunks that it should have had. They are compared too
        // if their nodes are up.
        while (sourceIndex < sources.size()
                && Completeness.includesCurrent(volume, compared)
                && !isWorthComparing(sources.get(sourceIndex))) {
            sourceIndex++;
        }
        if (sourceIndex == sources.size()) {
            return -1;
        }
        return stepIn(sources.get(sourceIndex), budgetBytes);
    }

    private boolean isWorthComparing(ChunkSource source) {
        return isCurrent(source) && isUp(source) && compared.size() < MAX_SOURCES;
    }

    private long stepIn(ChunkSource source, long budgetBytes) throws ChunkException {
        ChunkPage current = page;
        if (current == null) {
            try {
                page = next(source);
                inPage = 0;
            } catch (ChunkException e) {
                skip(source, e);
            }
            return 0;
        }
        long bytes = 0;
        while (inPage < current.chunks().size() && bytes < budgetBytes) {
            bytes += take(source, current.chunks().get(inPage++));
        }
        if (inPage == current.chunks().size()) {
            page = null;
            after = current.next();
            if (after == null) {
                endOf(source);
            }
        }
        return bytes;
    }

    private void skip(ChunkSource source, ChunkException why) throws ChunkException {
        lastFailure = "; disk " + source.location().disk() + " can't be: " + why.getMessage();
        if (map.isAbandoned(source.location())) {
            abandoned.add(source);
        } else {
            missed |= isAwaited(source, why.error());
        }
        nextSource();
    }

    private ChunkPage next(ChunkSource source) throws ChunkException {
        ChunkStore store = copier.store(source);
        askedLater = fenced;
        if (!fenced) {
            store.fence(source.location().disk(), volume.id(), volume.epoch());
            fenced = true;
            counting = member.isBehindFromTheStart() && countedBytes == MemberProgress.UNKNOWN;
            countedBytes = counting ? 0 : countedBytes;
            after = start();
        }
        return store.listVolume(source.location().disk(), volume.id(), after, PAGE);
    }

    private @Nullable ExtentId start() {
        return member.isBehindFromTheStart() ? null : ExtentId.lastBefore(member.behindSinceMillis());
    }

    /** Waits for the pending copies first, because the next source lists the same extents. */
    private void nextSource() throws ChunkException {
        copies.drain();
        sourceIndex++;
        fenced = false;
        counting = false;
        after = null;
        page = null;
    }

    private void endOf(ChunkSource source) throws ChunkException {
        if (counting) {
            counting = false;
            after = start();
            return;
        }
        copies.drain();
        if (askedLater) {
            try {
                // The source may have restarted from an old image. It then refuses the fence until its setback is
                // counted.
                copier.store(source).fence(source.location().disk(), volume.id(), volume.epoch());
            } catch (ChunkException e) {
                skip(source, e);
                return;
            }
        }
        compared.add(source);
        nextSource();
    }

    private long take(ChunkSource source, ChunkDescriptor chunk) throws ChunkException {
        ExtentId extent = chunk.address().extent();
        if (chunk.address().index() != source.index()
                || copier.isHere(new ChunkAddress(member.disk(), volume.id(), volume.epoch(), extent, index))) {
            return 0;
        }
        if (counting) {
            countedBytes += chunk.length();
            return 0;
        }
        askedLater = true;
        if (source.isNear(map, volume, index)) {
            copies.awaitFewerThan(
                    LONG_COPIES_AT_A_TIME * ReadHint.MAX_AHEAD / Math.clamp(chunk.length(), 1, ReadHint.MAX_AHEAD));
        }
        copies.add(() -> new Copy(extent, copy(source, chunk)));
        return Math.max(1, chunk.extentLength());
    }

    /** Runs on a copy thread, and therefore changes no field. */
    private ChunkCopier.Outcome copy(ChunkSource listed, ChunkDescriptor chunk) throws ChunkException {
        if (volume.scheme().layout() instanceof ProtectionScheme.ErasureCoded) {
            return rebuilder.rebuild(map, volume, index, chunk.address().extent(), chunk.extentLength());
        }
        Optional<ChunkSource> nearer = nearer(listed, chunk.address().extent());
        if (nearer.isPresent()) {
            ChunkCopier.Outcome nearby = copier.copy(volume, nearer.get(), index, chunk);
            if (nearby.result() == ChunkCopier.Result.COPIED) {
                return nearby;
            }
        }
        ChunkCopier.Outcome outcome = copier.copy(volume, listed, index, chunk);
        boolean awaited = false;
        for (int i = 0; i < sources.size() && outcome.result() == ChunkCopier.Result.UNREADABLE; i++) {
            ChunkSource other = sources.get(i);
            if (!other.equals(listed) && !isGone(other)) {
                ChunkCopier.Outcome elsewhere =
                        copier.copy(volume, other, index, chunk.address().extent());
                outcome = elsewhere.result() == ChunkCopier.Result.COPIED ? elsewhere : outcome;
                awaited |= elsewhere.result() == ChunkCopier.Result.UNREADABLE && !elsewhere.damaged();
            }
        }
        // The damaged remnant of a failed write must not keep the member behind for ever.
        return outcome.damaged()
                ? ChunkCopier.Outcome.ofUnreadable(
                        volume, index, lacking(chunk.address().extent()), awaited)
                : outcome;
    }

    /** Finds a copy in the own site of an extent that another site has listed. In an asynchronous site, no member may be current. */
    private Optional<ChunkSource> nearer(ChunkSource listed, ExtentId extent) {
        return listed.isNear(map, volume, index)
                ? Optional.empty()
                : sources.stream()
                        .filter(source -> source.isNear(map, volume, index) && source.isLive(map))
                        .filter(source -> source.index() == index || source.shouldHave(volume, extent))
                        .findFirst();
    }

    private Set<ChunkSource> lacking(ExtentId extent) {
        Set<ChunkSource> lacking = new HashSet<>();
        for (ChunkSource source : sources) {
            if (!isGone(source) && lacks(source, extent)) {
                lacking.add(source);
            }
        }
        return lacking;
    }

    /** Fences a source and returns whether it has no chunk of the extent. Its listing includes the chunks that it has lost. */
    private boolean lacks(ChunkSource source, ExtentId extent) {
        try {
            copier.store(source).fence(source.location().disk(), volume.id(), volume.epoch());
            return copier.find(volume, source, extent).isEmpty();
        } catch (ChunkException e) {
            LOG.debug(
                    "disk {} cannot tell whether it has extent {}: {}",
                    source.location().disk(),
                    extent,
                    e.getMessage());
            return false;
        }
    }

    private void ended(Copy copy) {
        copiedBytes += copy.outcome().bytes();
        excusedByLack |= copy.outcome().result() == ChunkCopier.Result.ABSENT
                || copy.outcome().result() == ChunkCopier.Result.SEEMS_NOT_OWED;
        gapsLeft |= switch (copy.outcome().result()) {
            case COPIED, ABSENT, NOT_OWED -> false;
            case SEEMS_NOT_OWED -> !unreadable.staysUnreadable(copy.extent());
            case UNREADABLE -> true;
        };
    }
}
