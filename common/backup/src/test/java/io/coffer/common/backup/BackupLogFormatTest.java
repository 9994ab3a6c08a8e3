package io.coffer.common.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogCut;
import io.coffer.common.backup.log.LogEnd;
import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogRun;
import io.coffer.common.backup.log.LogWriter;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The bytes of a segment. They are sealed without encryption here, which makes them the same every time. */
final class BackupLogFormatTest {
    private static final String SEGMENT = "log/0000000000000007-0a0b0c0d";
    private static final String BYTES = """
            0000004b0100543ebb67298e2be5fbe3c7f39b32fa800081b06c5a813131a2bbd89cbc53a2620a1008011001180422080803
            10011a02070812150880a0f1c2b13410091a0210051a040801100220060000003a01001b5717365afc622a334315b2a525a8
            93f11e66ad7a34a4f00913e7861c0e77d012160880a0f1c2b13410091a0210051a04080110022a0101
            """.replace("\n", "");

    private static final RepositoryKey KEY = new RepositoryKey(new byte[32], false, new SecureRandom());
    private static final LogRun RUN =
            new LogRun(new GroupId(1), -1, 2, List.of(new LogRun.Entry(3, 1, ByteBuffer.wrap(new byte[] {7, 8}))));
    private static final LogCut CUT =
            new LogCut(1_800_000_000_000L, 9, LogPositions.of(Map.of(GroupId.SYSTEM, 5L, new GroupId(1), 2L)));
    private static final List<LogEnd> ENDS = List.of(LogEnd.ofCut(CUT, 6), LogEnd.ofStop(CUT, Set.of(new GroupId(1))));

    @Test
    void theBytesOfTheFirstVersionAreWritten() throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        LogWriter writer = new LogWriter((_, _, bytes, _) -> written.writeBytes(bytes), KEY, () -> SEGMENT);
        writer.add(RUN);
        for (LogEnd end : ENDS) {
            writer.finish(end);
        }
        assertThat(HexFormat.of().formatHex(written.toByteArray())).isEqualTo(BYTES);
    }

    @Test
    void theyAreReadUpToTheZerosAfterThem() throws IOException {
        BackupTarget target = new DirectoryTarget(new CrashableFileSystem());
        target.put(SEGMENT, HexFormat.of().parseHex(BYTES + "00".repeat(100)));
        BackupLog log = new BackupLog(target, KEY);
        List<Object> read = new ArrayList<>();

        assertThat(log.segments(BackupLog.LOG)).containsExactly(SEGMENT);
        log.read(SEGMENT, read::add, read::add);
        assertThat(read).containsExactly(RUN, ENDS.getFirst(), ENDS.getLast());
    }
}
