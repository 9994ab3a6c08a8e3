package io.coffer.metaserver.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.RealFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link #ratisStores} stands in for Ratis between {@code expect} and {@code stored}. */
final class CheckpointInboxTest {
    private static final long COMMITTED = 100;

    @TempDir
    Path directory;

    private Path offered;
    private Path group;
    private CheckpointInbox inbox;

    @BeforeEach
    void create() throws IOException {
        offered = Files.createDirectories(directory.resolve("leader/sm/3_700"));
        group = Files.createDirectories(directory.resolve("member"));
        inbox = inbox(RealFileSystem.at(group));
    }

    private static CheckpointInbox inbox(FileSystem group) {
        return new CheckpointInbox(group, () -> 0, () -> COMMITTED);
    }

    private FileChunkProto file(String name, String content) throws IOException {
        Path file = Files.writeString(offered.resolve(name), content);
        return FileChunkProto.newBuilder()
                .setFilename("sm/3_700/" + name)
                .setTotalSize(content.length())
                .setFileDigest(CheckpointOffers.markOf(file))
                .build();
    }

    private static SnapshotChunkProto offer(String transfer, long index, FileChunkProto... files) {
        return SnapshotChunkProto.newBuilder()
                .setRequestId(transfer)
                .setTermIndex(TermIndex.valueOf(3, index).toProto())
                .addAllFileChunks(List.of(files))
                .build();
    }

    private void ratisStores(String transfer, int part, FileChunkProto file) throws IOException {
        SnapshotChunkProto message = SnapshotChunkProto.newBuilder()
                .setRequestId(transfer)
                .setRequestIndex(part)
                .addFileChunks(file.toBuilder().setDone(true))
                .build();
        inbox.expect(message);
        Path stored = received(transfer, file);
        Files.createDirectories(stored.getParent());
        Files.copy(offered.resolve(stored.getFileName()), stored);
        inbox.stored(message);
    }

    private Path received(String transfer, FileChunkProto file) {
        return group.resolve("tmp/snapshot-" + transfer)
                .resolve(file.getFilename().substring("sm/".length()));
    }

    @Test
    void aTransferThatBrokeOffGoesOnWithTheFilesThatAreMissing() throws IOException {
        FileChunkProto a = file("a", "first");
        FileChunkProto b = file("b", "second");
        FileChunkProto c = file("c", "third");
        assertThat(inbox.offered(offer("offered-1", 700, a, b, c))).containsExactly(a, b, c);
        ratisStores("offered-1", 0, a);
        assertThat(inbox.offered(offer("offered-2", 700, a, b, c))).containsExactly(b, c);
        assertThat(received("offered-2", a)).hasContent("first");
        assertThat(group.resolve("tmp")).isDirectoryContaining(path -> path.endsWith("snapshot-offered-2"));
        assertThat(group.resolve("tmp/snapshot-offered-1")).doesNotExist();
    }

    @Test
    void aFileOfAnOlderCheckpointIsTakenOnlyIfItIsTheSame() throws IOException {
        Path older = Files.createDirectories(group.resolve("sm/2_300"));
        FileChunkProto same = file("a", "first");
        FileChunkProto other = file("b", "second");
        Files.writeString(older.resolve("a"), "first");
        Files.writeString(older.resolve("b"), "SECOND");
        assertThat(inbox.offered(offer("offered-1", 700, same, other))).containsExactly(other);
    }

    /** RocksDB's files of large values end alike if they were written up to the same row. */
    @Test
    void aFileThatOnlyBeginsOtherwiseIsNotTheSame() throws IOException {
        Path older = Files.createDirectories(group.resolve("sm/2_300"));
        String end = "x".repeat(100_000);
        FileChunkProto other = file("000007.blob", "first" + end);
        FileChunkProto last = file("b", "second");
        Files.writeString(older.resolve("000007.blob"), "FIRST" + end);
        assertThat(inbox.offered(offer("offered-1", 700, other, last))).containsExactly(other, last);
    }

    @Test
    void somethingIsAlwaysSentAsThatEndsTheTransfer() throws IOException {
        Path older = Files.createDirectories(group.resolve("sm/2_300"));
        FileChunkProto a = file("a", "first");
        Files.writeString(older.resolve("a"), "first");
        assertThat(inbox.offered(offer("offered-1", 700, a))).containsExactly(a);
    }

    @Test
    void aMemberThatHasEverythingIsSentOneSmallFile() throws IOException {
        FileChunkProto large = file("a", "much more");
        FileChunkProto small = file("b", "x");
        assertThat(inbox.offered(offer("offered-1", COMMITTED, large, small))).containsExactly(small);
    }

    @Test
    void partsOfATransferThatWasGivenUpAreRefused() throws IOException {
        FileChunkProto a = file("a", "first");
        FileChunkProto b = file("b", "second");
        inbox.offered(offer("offered-1", 700, a, b));
        ratisStores("offered-1", 0, a);
        inbox.offered(offer("offered-2", 700, a, b));
        assertThatThrownBy(() -> ratisStores("offered-1", 1, b)).isInstanceOf(IOException.class);
    }

    /** A member that was started anew since the offer has none of the files that the leader leaves out. */
    @Test
    void whatWasOfferedToAnEarlierProcessIsRefused() throws IOException {
        FileChunkProto a = file("a", "first");
        assertThatThrownBy(() -> ratisStores("offered-1", 0, a)).isInstanceOf(IOException.class);
    }

    @Test
    void aCheckpointThatTheDiskHasNoRoomForIsRefusedBeforeItComes() throws IOException {
        FileSystem disk = RealFileSystem.at(group);
        long kept = disk.space().usableBytes() - RatisLimits.SPARE_BYTES;
        CheckpointInbox full = inbox(RealFileSystem.at(group).keeping(_ -> kept));
        SnapshotChunkProto offer = offer("offered-1", 700, file("a", "first")).toBuilder()
                .setFileChunks(0, file("a", "first").toBuilder().setTotalSize(1L << 40))
                .build();
        assertThatThrownBy(() -> full.offered(offer)).isInstanceOf(NoSpaceException.class);
    }
}
