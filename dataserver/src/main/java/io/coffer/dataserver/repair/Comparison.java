package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt of a member that is behind to get what it lacks. It fences the other places with the volume's epoch, so that what they list
 * is all that was ever acknowledged under older ones, then copies or rebuilds what is missing here. Used by one thread.
 *
 * <p>It knows everything once it has gone through one current member: every acknowledged extent is on all current members, or is
 * one that has marked those it missed, and a mark since {@link #marks} refuses what this attempt says in the end. Where no member
 * is current, after a power cut for instance, it goes through all places that are expected to answer. Then it knows everything if nothing
 * is left out, or if the slots it saw, this one included, without those that have lost what they had, are so many that every write quorum
 * has one of them. Places that an operator has abandoned are not left out: nothing will ever come from them.
 */
final class Comparison {
    private static final Logger LOG = LoggerFactory.getLogger(Comparison.class);

    private static final int PAGE = 1000;

    /** Chunks that are copied at a time: most of a short one's time is spent waiting for the network and for syncs. */
    static final int COPIES_AT_A_TIME = 32;

    /** Once everything is known, no more places than these are gone through: a wide code has some twenty that list the same. */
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

    // The source under way.
    private int sourceIndex;
    private boolean fenced;
    private boolean counting;
    private @Nullable ExtentId after;
    private @Nullable ChunkPage page;
    private int inPage;

    /** Whether the source was asked for more than the page that follows its fence. */
    private boolean askedLater;

    private final Set<ChunkSource> compared = new HashSet<>();
    private final Set<ChunkSource> abandoned = new HashSet<>();
    private boolean missed;

    /** The last place that couldn't be compared, and why, behind a semicolon; or nothing. */
    private String lastFailure = "";

    private boolean gapsLeft;

    /** Whether a chunk was left out because places lack it, which need not be those that were compared. */
    private boolean excusedByLack;

    private long copiedBytes;
    private long countedBytes = MemberProgress.UNKNOWN;

    private record Copy(ExtentId extent, ChunkCopier.Outcome outcome) {}

    /**
     * @param start what GetMemberMarks answered
     * @param map by which places are given up; it may be older or newer
     * @param unreadable what the member's earlier attempts could not read
     *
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
        this.sources = new ArrayList<>(ChunkSource.of(volume, index));
        sources.sort(Comparator.comparingInt(this::rank));
        this.copies = new Pipeline<>(context.copyThreads(), COPIES_AT_A_TIME, this::ended);
    }

    /** Those that answer and have everything first. */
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
     * Whether a place that couldn't be compared may be later. A disk counts as failed after one failed write, too, and has all it had when its
     * node has started again: only that node can say that the disk is gone.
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

    /** Whether the cluster's version counts the setbacks of slots. */
    boolean knowsSetbacks() {
        return !setbacks.isEmpty();
    }

    /**
     * The setbacks that the slots had at the beginning, for those on which the result may rest. The others are left out, so that a node
     * that keeps restarting holds nobody up.
     */
    List<SlotSetbacks> sourceSetbacks() {
        return IntStream.range(0, setbacks.size())
                .filter(slot -> volume.members().get(slot).isCurrent()
                        || excusedByLack
                        || compared.stream().anyMatch(source -> source.index() == slot))
                .mapToObj(slot -> new SlotSetbacks(slot, setbacks.get(slot)))
                .toList();
    }

    /** The disk's last commit, at or behind what was copied to it. */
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

    /** Gives up what is under way. */
    void abandon() {
        copies.abandon();
    }

    /** What stood in the way, for people. */
    String obstacle() {
        return gapsLeft
                ? "chunks can't be read anywhere"
                : compared.size() + " of " + sources.size() + " other places could be compared" + lastFailure;
    }

    /**
     * Begins to copy what is missing, about so many bytes of it and not more than a page.
     *
     * @return the bytes that will be read for the chunks that were begun, or -1 when the attempt is over
     * @throws ChunkException if this node's disk can't take it, or the volume has a newer epoch
     */
    long step(long budgetBytes) throws ChunkException {
        if (sourceIndex == 0 && !fenced) {
            own.fence(member.disk(), volume.id(), volume.epoch());
        }
        // Once it is known, other current members may still have what should have been on the first, too; nobody waits
        // for them.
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

    /** Ends with what was begun from this one, as the next one lists the same chunks. */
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
                // It may have restarted as an old image meanwhile, and then refuses until its setback is counted.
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
        copies.add(() -> new Copy(extent, copy(source, chunk)));
        return Math.max(1, chunk.extentLength());
    }

    /** On a thread of the copies: it changes nothing here. */
    private ChunkCopier.Outcome copy(ChunkSource listed, ChunkDescriptor chunk) throws ChunkException {
        if (volume.scheme() instanceof ProtectionScheme.ErasureCoded) {
            return rebuilder.rebuild(map, volume, index, chunk.address().extent(), chunk.extentLength());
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
        // The damaged rest of a failed write must not keep the volume behind for ever.
        return outcome.damaged()
                ? ChunkCopier.Outcome.ofUnreadable(
                        volume, index, lacking(chunk.address().extent()), awaited)
                : outcome;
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

    /** Whether a place says, after it was fenced, that it has no chunk of the extent. Its list also names the chunks that it has lost. */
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
