package io.coffer.gateway.store.extent;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.erasure.Striping;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.store.placement.ReadOrder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The runs that members send for one long stretch of an extent: one for each chunk with data, or one copy. Nothing depends on them. The bytes of a run
 * that is missing, late or broken are read piece by piece, with hedging and reconstruction. Used by one thread.
 */
public final class ExtentRuns implements AutoCloseable {
    private final ChunkReads reads;
    private final ExtentSlice slice;
    private final ChunkRange first;
    private final Striping striping;
    private final long start;
    private final long end;
    private final boolean isCiphertext;

    /** By the index of the chunk in the code. */
    private final ChunkReads.@Nullable Run[] sources;

    /** The places that could not be asked yet, as for lack of a lane, by the same index. */
    private final ReadOrder.@Nullable Copy[] unasked;

    /**
     * @param order all places of the volume, the most promising first
     * @param isCiphertext whether the bytes need no TLS, because their encryption hides and authenticates them
     */
    ExtentRuns(
            ChunkReads reads, ExtentSlice slice, ChunkRange first, List<ReadOrder.Copy> order, boolean isCiphertext) {
        ProtectionScheme scheme = first.volume().scheme();
        boolean copies = scheme.layout() instanceof ProtectionScheme.Replicated;
        this.reads = reads;
        this.isCiphertext = isCiphertext;
        this.slice = slice;
        this.first = first;
        this.striping = new Striping(slice.lengthOnDisks(), scheme.readQuorum());
        this.start = first.position();
        long wanted = start + first.length() + (copies ? first.hint().ahead() : first.ahead());
        this.end = slice.seal().isNone() ? wanted : endOfSealedBlock(slice, wanted);
        this.sources = new ChunkReads.Run[striping.data()];
        this.unasked = new ReadOrder.Copy[striping.data()];
        if (copies) {
            open(0, start, order.getFirst());
        } else if (!CodedReader.lacksData(scheme, order)) {
            BitSet asked = new BitSet();
            for (ReadOrder.Copy copy : order) {
                int index = first.piece(copy);
                if (index < sources.length && !asked.get(index)) {
                    asked.set(index);
                    open(index, start, copy);
                }
            }
        }
    }

    /** Encrypted bytes are read in whole blocks. */
    private static long endOfSealedBlock(ExtentSlice slice, long position) {
        long blocks = Math.ceilDiv(position - slice.packStart(), SealedLayout.BLOCK_BYTES);
        return slice.packStart()
                + Math.min(blocks * SealedLayout.BLOCK_BYTES, SealedLayout.openLength(slice.extentLength()));
    }

    private void open(int index, long position, ReadOrder.Copy copy) {
        long from = striping.bytesBefore(index, position);
        sources[index] =
                reads.openRun(first.part(from, (int) (striping.bytesBefore(index, end) - from)), copy, isCiphertext);
        unasked[index] = sources[index] == null ? copy : null;
    }

    /** Tries again to open the runs that could not be opened, from a range of this stretch on. Those that have failed stay closed. */
    public void openMissing(ExtentRange next) {
        for (int index = 0; index < unasked.length; index++) {
            ReadOrder.Copy copy = unasked[index];
            if (copy != null) {
                open(index, slice.packStart() + next.position(), copy);
            }
        }
    }

    /** Whether a range begins in this stretch. */
    public boolean spans(ExtentRange range) {
        long position = slice.packStart() + range.position();
        return position >= start && position < end && range.of().equals(slice);
    }

    public boolean isEmpty() {
        return Arrays.stream(sources).allMatch(Objects::isNull);
    }

    /** Whether a run brings some of the range's bytes. */
    public boolean bring(ExtentRange range) {
        if (!spans(range)) {
            return false;
        }
        for (int done = 0; done < range.length(); ) {
            Striping.Place place = striping.locate(slice.packStart() + range.position() + done);
            if (sources[place.index()] != null) {
                return true;
            }
            done += place.left();
        }
        return false;
    }

    /** Returns whether a run has filled the target with a range of its chunk. */
    boolean read(int index, ChunkRange range, ByteBuffer target) {
        ChunkReads.Run source = sources[index];
        if (source == null || !source.has(range)) {
            return false;
        }
        if (source.read(range, target.duplicate())) {
            return true;
        }
        close(index);
        return false;
    }

    private void close(int index) {
        ChunkReads.Run source = sources[index];
        if (source != null) {
            sources[index] = null;
            source.close();
        }
    }

    @Override
    public void close() {
        for (int index = 0; index < sources.length; index++) {
            close(index);
        }
    }
}
