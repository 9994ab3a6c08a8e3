package io.coffer.metaserver.restore;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.PackIndex;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Packing;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ReclaimRows;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds on the disks the copies that conversions, packing and encryption have made of a backup's extents. A converted extent is known by the low word
 * of its id and its length, and a packed one by the index of its pack. One thread at a time changes it.
 */
final class LaterCopies {
    /** Begins, with an origin and a length, the list of the chunks of whole copies. */
    private static final byte WHOLE = 'o';

    /** Begins, with the same two numbers, the rows of packed copies. */
    private static final byte PACKED = 'q';

    /** Begins, with its id, the list of the chunks of a pack. */
    private static final byte PACKS = 'p';

    /** Begins the rows that hold the first bytes of a pack's chunks, by pack and piece. */
    private static final byte HEADS = 'h';

    /** Begins, with a pack and a start, the rows of the entries to which no run of the backup has moved. */
    private static final byte UNCLAIMED = 'u';

    private static final Table<ByteBuffer> BYTES = new Table<>(Family.META, ScalarRows.BYTES);
    private static final Table<ExtentSlice> SLICES = new Table<>(Family.META, ReclaimRows.DUE_EXTENTS.codec());

    private final GroupStore scratch;
    private final FoundChunks chunks = new FoundChunks();

    /** A copy of some stored bytes, and the disks that have chunks of its extent. */
    record Copy(ExtentSlice slice, List<DiskSurvey.Holder> holders) {}

    LaterCopies(GroupStore scratch) {
        this.scratch = scratch;
    }

    /** Notes a chunk that the backup does not know. It comes with the result of {@link #readHead}. */
    void offer(Transaction tx, Member.Location location, ChunkDescriptor chunk, @Nullable ByteBuffer head) {
        ChunkAddress address = chunk.address();
        FoundChunks.Placed placed = FoundChunks.Placed.of(address);
        DiskSurvey.Holder holder = new DiskSurvey.Holder(address.index(), location);

        chunks.add(
                tx, key(WHOLE, address.extent().low(), chunk.extentLength(), 0).array(), placed, holder);
        if (PackIndex.mayBePack(address.extent()) && chunk.scheme() instanceof ProtectionScheme.ErasureCoded code) {
            chunks.add(tx, key(PACKS, address.extent(), 0).array(), placed, holder);
            if (head != null) {
                noteHead(tx, chunk.address(), chunk.extentLength(), code, head);
            }
        }
    }

    /** Reads the start of a pack's chunk while the disks are open. Returns null for other chunks and for unreadable ones. */
    static @Nullable ByteBuffer readHead(ChunkDescriptor chunk, ChunkStore store) throws ChunkException {
        ChunkAddress address = chunk.address();
        if (!PackIndex.mayBePack(address.extent()) || !(chunk.scheme() instanceof ProtectionScheme.ErasureCoded)) {
            return null;
        }
        ByteBuffer head = ByteBuffer.allocate((int) Math.min(chunk.length(), PackIndex.length(PackIndex.MAX_ENTRIES)));
        try {
            store.read(address, 0, head);
        } catch (ChunkException e) {
            if (e.error() == ChunkError.CORRUPT
                    || e.error() == ChunkError.NOT_FOUND
                    || e.error() == ChunkError.DISK_FAILED) {
                return null;
            }
            throw e;
        }
        return head.flip();
    }

    private static void noteHead(
            Transaction tx,
            ChunkAddress address,
            long packLength,
            ProtectionScheme.ErasureCoded code,
            ByteBuffer head) {
        tx.put(BYTES, head(address.extent(), address.index() % code.width()), head);
        firstPiece(tx, address.extent(), code).flatMap(PackIndex::decode).ifPresent(index -> {
            for (PackIndex.Entry entry : index.entries()) {
                tx.put(Tables.NUMBERS, unclaimed(address.extent(), entry.start()), 1L);
                Packing packing = new Packing((int) packLength, entry.start(), entry.origin());
                tx.put(
                        SLICES,
                        key(PACKED, entry.origin(), entry.length(), 2 * Long.BYTES)
                                .put(ContentRows.extent(address.extent()))
                                .array(),
                        new ExtentSlice(
                                address.extent(),
                                address.volume(),
                                GroupId.ONLY_BUCKETS,
                                entry.length(),
                                0,
                                entry.length(),
                                Seal.NONE,
                                null,
                                0,
                                packing));
            }
        });
    }

    /** The start of a pack, as it was read or as the other pieces give it; empty while too few were found. */
    private static Optional<ByteBuffer> firstPiece(Reader reader, ExtentId pack, ProtectionScheme.ErasureCoded code) {
        SortedMap<Integer, ByteBuffer> heads = new TreeMap<>();
        for (int piece = 0; piece < code.width() && heads.size() < code.data(); piece++) {
            ByteBuffer head = reader.get(BYTES, head(pack, piece));
            if (head != null) {
                heads.put(piece, ByteBuffer.wrap(ScalarRows.BYTES.encode(head)));
            }
        }
        if (heads.containsKey(0) || heads.size() < code.data()) {
            return Optional.ofNullable(heads.get(0));
        }
        ByteBuffer first = ByteBuffer.allocate(heads.firstEntry().getValue().remaining());
        ErasureCode.of(code)
                .rebuild(
                        heads.keySet().stream().mapToInt(piece -> piece).toArray(),
                        heads.values().toArray(ByteBuffer[]::new),
                        0,
                        first.duplicate());
        return Optional.of(first);
    }

    /** The copies of a slice's stored bytes that were made after its own extent. Plaintext may also have encrypted ones. */
    List<Copy> of(ExtentSlice slice) {
        return LongStream.of(slice.extentLength(), slice.encryptedLength())
                .distinct()
                .boxed()
                .flatMap(length -> of(slice, length).stream())
                .toList();
    }

    private List<Copy> of(ExtentSlice slice, long length) {
        Reader reader = scratch.begin();
        List<Copy> copies = new ArrayList<>();
        chunks.each(reader, key(WHOLE, slice.origin(), length, 0).array(), (placed, holders) -> {
            if (slice.packing() != null || placed.extent().succeeds(slice.extent())) {
                copies.add(new Copy(
                        new ExtentSlice(placed.extent(), placed.volume(), slice.owner(), length, 0, length), holders));
            }
        });
        for (ExtentSlice packed :
                reader.all(SLICES, key(PACKED, slice.origin(), length, 0).array())) {
            chunks.each(
                    reader,
                    key(PACKS, packed.extent(), 0).array(),
                    (placed, holders) ->
                            copies.add(new Copy(slice.stored().movedTo(packed).stored(), holders)));
        }
        return copies;
    }

    /** Notes that a run has moved to an entry of a later pack, and returns whether runs have moved to all its entries. */
    boolean claim(ExtentSlice packed) {
        Transaction tx = scratch.begin();
        tx.delete(Tables.NUMBERS, unclaimed(packed.extent(), packed.packStart()));
        scratch.commit(tx, DiskSurvey.SCRATCH_INDEX);
        try (Rows<Long> left = scratch.begin()
                .scanPrefix(Tables.NUMBERS, key(UNCLAIMED, packed.extent(), 0).array())) {
            return !left.valid();
        }
    }

    private static byte[] unclaimed(ExtentId pack, int start) {
        return key(UNCLAIMED, pack, Integer.BYTES).putInt(start).array();
    }

    private static byte[] head(ExtentId pack, int piece) {
        return key(HEADS, pack, 1).put((byte) piece).array();
    }

    private static ByteBuffer key(byte first, ExtentId extent, int more) {
        return key(first, extent.high(), extent.low(), more);
    }

    private static ByteBuffer key(byte first, long one, long other, int more) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES + more)
                .put(first)
                .putLong(one)
                .putLong(other);
    }
}
