package io.coffer.common.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The processor's features as Linux lists them in {@code /proc/cpuinfo}. The JVM has no way to ask for them. */
public final class ProcessorFlags {
    /** Enough for the description of the first core. */
    private static final int MAX_BYTES = 8192;

    private ProcessorFlags() {}

    /** Whether the processor is known to have a feature, such as {@code avx2}. */
    public static boolean has(String flag) {
        ByteBuffer content = ByteBuffer.allocate(MAX_BYTES);
        try (StorageFile file = RealFileSystem.at("/proc").open("cpuinfo", OpenMode.READ)) {
            file.read(content, 0);
        } catch (IOException _) {
            return false;
        }
        return List.of(StandardCharsets.ISO_8859_1
                        .decode(content.flip())
                        .toString()
                        .split("\\s+"))
                .contains(flag);
    }
}
