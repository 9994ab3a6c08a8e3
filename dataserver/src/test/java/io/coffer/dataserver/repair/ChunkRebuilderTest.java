package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.dataserver.repair.ChunkCopier.Result;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A volume of {@code ec-3+2} on five nodes with real storage engines, and a sixth node that rebuilds one of its slots. */
final class ChunkRebuilderTest {
    private static final ProtectionScheme.ErasureCoded SCHEME = new ProtectionScheme.ErasureCoded(3, 2);
    private static final int NEW = 5;
    private static final ExtentId EXTENT = OpenStore.extent(1);

    private final List<OpenStore> stores = new ArrayList<>();
    private final List<CrashableFileSystem> disks = new ArrayList<>();
    private final Set<Integer> away = new HashSet<>();
    private final Set<Integer> lost = new HashSet<>();
    private final BufferPool pieces = BufferPool.tracing(64 << 10, 5);
    private byte[][] chunks;
    private int extentLength;

    @BeforeEach
    void open() throws Exception {
        for (int i = 0; i <= NEW; i++) {
            disks.add(new CrashableFileSystem());
            stores.add(OpenStore.numbered(i + 1, disks.getLast()));
        }
        code(100_000);
    }

    @AfterEach
    void close() throws Exception {
        for (OpenStore store : stores) {
            store.close();
        }
        pieces.requireNoneInUse();
    }

    private void code(int length) {
        extentLength = length;
        int chunkLength = Math.ceilDiv(length, 3);
        chunks = new byte[5][];
        Arrays.setAll(chunks, i -> OpenStore.bytes(i, chunkLength));
        ByteBuffer[] cells = Stream.of(chunks).map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
        ErasureCode.of(SCHEME).encode(Arrays.copyOf(cells, 3), Arrays.copyOfRange(cells, 3, 5));
    }

    private ChunkAddress address(int node, int index) {
        return new ChunkAddress(stores.get(node).id(), OpenStore.VOLUME, OpenStore.EPOCH, EXTENT, index);
    }

    private void put(int... slots) throws ChunkException {
        for (int slot : slots) {
            ChunkDescriptor chunk = new ChunkDescriptor(address(slot, slot), SCHEME, chunks[slot].length, extentLength);
            try (ChunkWriter writer = stores.get(slot).store.create(chunk)) {
                writer.write(ByteBuffer.wrap(chunks[slot]));
                OpenStore.await(writer.commit(OpenStore.checksums(chunks[slot])));
            }
        }
    }

    private Member member(int node) {
        return new Member(new NodeId(new UUID(1, node)), stores.get(node).id());
    }

    private Node node(int number) {
        return new Node(member(number).node(), "", "")
                .withState(lost.contains(number) ? Node.State.LOST : Node.State.UP);
    }

    /** The new node has taken a slot from the node of that number; those of {@code behind} are not current. */
    private Result rebuild(int slot, Integer... behind) throws ChunkException {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < NEW; i++) {
            members.add(List.of(behind).contains(i) ? member(i).behindSince(5) : member(i));
        }
        members.set(
                slot,
                new Member(
                        member(NEW).node(),
                        member(NEW).disk(),
                        Member.BEHIND_FROM_THE_START,
                        member(slot).location(),
                        true));
        Volume volume =
                new Volume(OpenStore.VOLUME, OpenStore.EPOCH, SCHEME.toString(), SCHEME, Volume.State.OPEN, members);
        List<Member> all = IntStream.rangeClosed(0, NEW).mapToObj(this::member).toList();
        ClusterMap map = ClusterMap.of(
                1,
                IntStream.rangeClosed(0, NEW).mapToObj(this::node).toList(),
                all.stream()
                        .map(member -> new Disk(member.disk(), member.node(), "", Disk.State.HEALTHY, 1, 1))
                        .toList(),
                List.of(volume));
        ChunkStores reached = node -> {
            int number = (int) node.value().getLeastSignificantBits();
            return away.contains(number) ? Optional.empty() : Optional.of(stores.get(number).store);
        };
        ChunkCopier copier = new ChunkCopier(stores.get(NEW).store, reached, pieces);
        Result result = new ChunkRebuilder(copier, pieces)
                .rebuild(map, volume, slot, EXTENT, extentLength)
                .result();
        if (result == Result.COPIED) {
            assertThat(stores.get(NEW).get(address(NEW, slot), chunks[slot].length))
                    .isEqualTo(chunks[slot]);
        } else {
            assertThat(stores.get(NEW).store.has(address(NEW, slot))).isFalse();
        }
        return result;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3 * 65_536, 3 * 65_536 + 1})
    void everySlotIsRebuiltWhileAnyOtherOneIsAwayToo(int length) throws Exception {
        code(length);
        put(0, 1, 2, 3, 4);
        for (int slot = 0; slot < NEW; slot++) {
            for (int other = 0; other < NEW; other++) {
                away.clear();
                away.addAll(List.of(slot, other));
                assertThat(rebuild(slot)).isEqualTo(Result.COPIED);
                stores.get(NEW).store.delete(address(NEW, slot));
            }
        }
    }

    @Test
    void chunksThatAreDamagedInDifferentPlacesAreSourcesTogether() throws Exception {
        int piece = pieces.bufferBytes();
        code(3 * 4 * piece);
        put(1, 2, 3, 4);
        for (int slot = 1; slot < NEW; slot++) {
            BitRot.damage(disks.get(slot), chunks[slot], (slot - 1) * piece);
        }
        away.add(0);
        assertThat(rebuild(0)).isEqualTo(Result.COPIED);

        stores.get(NEW).store.delete(address(NEW, 0));
        BitRot.damage(disks.get(1), chunks[1], piece);
        assertThat(rebuild(0)).isEqualTo(Result.UNREADABLE);
    }

    @Test
    void theDiskThatHadTheSlotIsEnough() throws Exception {
        put(2);

        assertThat(rebuild(2)).isEqualTo(Result.COPIED);
    }

    @Test
    void nothingIsMadeOfChunksThatContradictOneAnother() throws Exception {
        chunks[4][chunks[4].length - 1] ^= 1;
        put(1, 2, 3, 4);

        assertThat(rebuild(0)).isEqualTo(Result.UNREADABLE);
    }

    @Test
    void whatEveryPlaceHasAnsweredAboutIsAbsent() throws Exception {
        put(1, 2);

        assertThat(rebuild(0)).isEqualTo(Result.ABSENT);
    }

    @Test
    void aPlaceThatDoesNotAnswerProvesNothing() throws Exception {
        put(0, 1, 2, 3, 4);
        away.addAll(List.of(0, 1, 2));

        assertThat(rebuild(0)).isEqualTo(Result.UNREADABLE);
    }

    @Test
    void whatACurrentMemberLacksIsNotOwed() throws Exception {
        put(2, 3);
        away.addAll(List.of(0, 1));

        assertThat(rebuild(0)).isEqualTo(Result.NOT_OWED);
    }

    @Test
    void oneMemberThatIsBehindMayLackWhatWasAcknowledgedButTwoCannot() throws Exception {
        put(2, 3);
        away.addAll(List.of(0, 1));
        lost.addAll(away);
        assertThat(rebuild(0, 1, 2, 3, 4)).isEqualTo(Result.UNREADABLE);

        away.remove(1);
        lost.remove(1);
        assertThat(rebuild(0, 1, 2, 3, 4)).isEqualTo(Result.SEEMS_NOT_OWED);
    }

    /** Slot 1 missed the write, and the disk of slot 0 was replaced by a recent copy of itself, which counts as having lost nothing. */
    @Test
    void aNodeThatIsAwayIsWaitedForIfOnlyMembersThatAreBehindLackTheExtent() throws Exception {
        put(2, 3, 4);
        away.add(4);
        assertThat(rebuild(0, 1)).isEqualTo(Result.UNREADABLE);

        away.clear();
        assertThat(rebuild(0, 1)).isEqualTo(Result.COPIED);
    }

    @Test
    void theDiskThatHadTheSlotIsWaitedForToo() throws Exception {
        put(0, 2, 3);
        away.add(0);
        assertThat(rebuild(0, 1, 4)).isEqualTo(Result.UNREADABLE);

        away.clear();
        assertThat(rebuild(0, 1, 4)).isEqualTo(Result.COPIED);
    }

    @Test
    void theDamagedRestOfAFailedWriteSeemsNotToBeOwed() throws Exception {
        put(2, 3, 4);
        BitRot.damage(disks.get(4), chunks[4], 100);

        assertThat(rebuild(0, 1)).isEqualTo(Result.SEEMS_NOT_OWED);
    }
}
