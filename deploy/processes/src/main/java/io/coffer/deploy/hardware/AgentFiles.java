package io.coffer.deploy.hardware;

import io.coffer.common.hardware.HardwareReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The directory in which the hardware agent meets the dataservers of its host. Only the agent writes there. See
 * docs/internals/formats/hardware.md.
 *
 * @param root the host's root directory
 */
record AgentFiles(Path root) {
    /** The system property by which tests name another root directory, for {@code /sys} and {@code /proc} too. */
    static final String ROOT_PROPERTY = "coffer.host-root";

    private static final int MAX_BYTES = 2 << 20;

    static AgentFiles ofHost() {
        return new AgentFiles(Path.of(System.getProperty(ROOT_PROPERTY, "/")));
    }

    Path directory() {
        return root.resolve("var/lib/coffer-hardware");
    }

    Path socket() {
        return directory().resolve("locate");
    }

    Path readings() {
        return directory().resolve("readings");
    }

    /** Returns {@link HardwareReport#NONE} if no agent has run. */
    HardwareReport read() throws IOException {
        try (InputStream file = Files.newInputStream(readings())) {
            return HardwareReport.decode(ByteBuffer.wrap(file.readNBytes(MAX_BYTES)));
        } catch (NoSuchFileException e) {
            return HardwareReport.NONE;
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(readings() + " cannot be read: " + e, e);
        }
    }

    void write(HardwareReport report) throws IOException {
        Path next = directory().resolve("readings.tmp");
        Files.write(next, report.encode().array());
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
        try (FileChannel file = FileChannel.open(next, StandardOpenOption.WRITE)) {
            file.force(false);
        }
        Files.move(next, readings(), StandardCopyOption.ATOMIC_MOVE);
    }
}
