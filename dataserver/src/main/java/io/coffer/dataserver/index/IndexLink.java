package io.coffer.dataserver.index;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file by which a disk names its index on another drive. See docs/internals/formats/chunk-index.md.
 *
 * @param stamp that of the last flush
 * @param next that of a flush that has begun, or else the same
 */
record IndexLink(String directory, long stamp, long next) {
    static final String NAME = "link";
    static final String PATH = ChunkIndex.DIRECTORY + "/" + NAME;
    private static final int MAX_BYTES = 8192;
    private static final Pattern TEXT = Pattern.compile(
            "(?s)coffer-index: 1\nstamps: (\\p{XDigit}{16}) (\\p{XDigit}{16})\ndirectory: ([^\\x00]+)\n");

    /** Returns null if the file is missing or damaged. */
    static @Nullable IndexLink read(FileSystem disk) throws IOException {
        Matcher text = TEXT.matcher(
                disk.exists(PATH) ? new String(disk.readSmall(PATH, MAX_BYTES), StandardCharsets.UTF_8) : "");
        return text.matches()
                ? new IndexLink(
                        text.group(3),
                        HexFormat.fromHexDigitsToLong(text.group(1)),
                        HexFormat.fromHexDigitsToLong(text.group(2)))
                : null;
    }

    byte[] encode() {
        return "coffer-index: 1\nstamps: %016x %016x\ndirectory: %s\n"
                .formatted(stamp, next, directory)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Changes the stamps in place. They lie in one sector, and a full disk can write it too. */
    void overwrite(FileSystem disk) throws IOException {
        try (StorageFile file = disk.open(PATH, OpenMode.READ_WRITE)) {
            file.write(ByteBuffer.wrap(encode()), 0);
            file.sync();
        }
    }
}
