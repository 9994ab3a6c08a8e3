package io.coffer.metaserver.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** Tests that a log is durable once it has been opened. {@link RaftNodeTest} has torn and damaged logs. */
final class LogTailTest {
    private static final String SEGMENT = "log_inprogress_0";
    private static final int SECTOR_BYTES = 512;
    private static final int PREALLOCATED_BYTES = 4096;

    private final CrashableFileSystem disk = new CrashableFileSystem();

    @Test
    void whatAKilledProcessLeftInTheCacheIsOnTheDiskBehindAnOpening() throws Exception {
        byte[] log = log(3);
        write(log, log.length);
        disk.kill();
        LogTail.repair(disk, -1);
        disk.crashLosingAllUnsynced();
        assertThat(read()).isEqualTo(log);
    }

    @Test
    void soItIsBeforeATornWriteThatWasCutOff() throws Exception {
        byte[] log = log(3);
        byte[] torn = log(4);
        // The end of the last record, and what would follow it, never got there.
        write(torn, log.length + 5);
        disk.kill();
        LogTail.repair(disk, -1);
        disk.crashLosingAllUnsynced();
        assertThat(read()).isEqualTo(log);
    }

    @Test
    void aWriteOfWhichOnlyTheFirstSectorsArrivedIsCutOff() throws Exception {
        // The sizes move the start of the last record over every place in a sector.
        for (int bodyBytes = 600; bodyBytes < 600 + SECTOR_BYTES; bodyBytes++) {
            byte[] log = log(1, bodyBytes);
            byte[] whole = log(2, bodyBytes);
            for (int cut = (log.length / SECTOR_BYTES + 1) * SECTOR_BYTES; cut < whole.length; cut += SECTOR_BYTES) {
                byte[] arrived = Arrays.copyOf(whole, cut);
                if (Arrays.equals(Arrays.copyOf(arrived, whole.length), whole)) {
                    continue; // Only zeros are missing.
                }
                assertThat(repaired(Arrays.copyOf(arrived, PREALLOCATED_BYTES))).isEqualTo(log);
                assertThat(repaired(arrived)).isEqualTo(log);
            }
        }
    }

    @Test
    void aRecordThatTheEndOfTheFileCutsBehindAZeroIsCutOff() throws Exception {
        byte[] log = log(1, 600);
        byte[] torn = Arrays.copyOf(log(2, 600), 2 * SECTOR_BYTES);
        torn[torn.length - 1] = 0;
        assertThat(repaired(torn)).isEqualTo(log);
    }

    @Test
    void noBitThatRotsIsTakenForATornWrite() throws Exception {
        byte[] log = log(2, 150);
        for (int bit = log(0).length * Byte.SIZE; bit < log.length * Byte.SIZE; bit++) {
            byte[] rotten = Arrays.copyOf(log, PREALLOCATED_BYTES);
            rotten[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertThatThrownBy(() -> repaired(rotten), "bit %d", bit).hasMessageContaining("the log is damaged");
        }
    }

    private byte[] repaired(byte[] content) throws IOException {
        write(content, content.length);
        try {
            LogTail.repair(disk, -1);
            return read();
        } finally {
            disk.delete(SEGMENT);
        }
    }

    private void write(byte[] content, int length) throws IOException {
        try (StorageFile file = disk.open(SEGMENT, OpenMode.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(content, 0, length), 0);
        }
    }

    private byte[] read() throws IOException {
        try (StorageFile file = disk.open(SEGMENT, OpenMode.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) file.size());
            file.readFully(content, 0);
            return content.array();
        }
    }

    private static byte[] log(int entries) throws IOException {
        return log(entries, 1);
    }

    /** A segment with some entries. */
    private static byte[] log(int entries, int bodyBytes) throws IOException {
        var body = StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8("x".repeat(bodyBytes)));
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        ByteBuffer header = SegmentedRaftLogFormat.getHeaderBytebuffer();
        byte[] start = new byte[header.remaining()];
        header.get(start);
        log.write(start);
        for (int i = 0; i < entries; i++) {
            ByteArrayOutputStream record = new ByteArrayOutputStream();
            LogEntryProto.newBuilder()
                    .setTerm(1)
                    .setIndex(i)
                    .setStateMachineLogEntry(body)
                    .build()
                    .writeDelimitedTo(record);
            CRC32C checksum = new CRC32C();
            checksum.update(record.toByteArray());
            log.write(record.toByteArray());
            log.write(ByteBuffer.allocate(Integer.BYTES)
                    .putInt((int) checksum.getValue())
                    .array());
        }
        return log.toByteArray();
    }
}
