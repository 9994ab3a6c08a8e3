package io.coffer.deploy.cli.setup;

import io.coffer.common.unit.DataSize;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Erases a drive: zeros over all of it, a check of samples, and then a discard, after which a drive need not return zeros. {@code blkdiscard} opens
 * the drive exclusively. Used by one thread.
 */
final class DriveErasure implements AutoCloseable {
    /** The bytes that one call overwrites. Even a slow drive writes them within {@link Programs#TIMEOUT}. */
    private static final long STEP_BYTES = 1L << 30;

    private static final int SAMPLES = 1024;
    private static final int SAMPLE_BYTES = 16 << 10;

    private final Programs programs;
    private final BlockDevice drive;
    private final Dialogue dialogue;

    /** Each step names the device. Linux gives the name of a vanished drive to the next one that appears, unless the former is still open. */
    private final FileChannel device;

    DriveErasure(Programs programs, BlockDevice drive, Dialogue dialogue) throws IOException {
        this.programs = programs;
        this.drive = drive;
        this.dialogue = dialogue;
        this.device = FileChannel.open(Path.of(drive.path()));
    }

    /** Overwrites the beginning, after which nothing mounts the drive. */
    void begin() throws SetupException, InterruptedException {
        dialogue.change("Writing zeros to " + drive.path() + ". If this is interrupted, run the command again.");
        Programs.Result first = zero(0);
        if (first.exitCode() != 0) {
            throw notErased("its beginning cannot be written: " + first.errors().strip());
        }
    }

    /** Overwrites the remainder of the drive. It continues after a bad sector, so that as little as possible stays readable. */
    void finish() throws SetupException, IOException, InterruptedException {
        int failed = 0;
        String error = "";
        long shown = 0;
        for (long offset = STEP_BYTES; offset < drive.bytes(); offset += STEP_BYTES) {
            long percent = offset * 100 / drive.bytes();
            if (percent > shown) {
                shown = percent;
                dialogue.say(
                        "%3d %%  %s".formatted(percent, DataSize.ofBytes(offset).rounded()));
            }
            Programs.Result step = zero(offset);
            if (step.exitCode() != 0) {
                failed++;
                error = step.errors().strip();
            }
        }
        if (failed > 0) {
            throw notErased("up to " + failed + " GiB cannot be written: " + error);
        }
        verify();
        String discard = discard("--secure") ? "secure" : discard() ? "plain" : "none";
        // The kernel would list the former partitions until the next boot.
        programs.attempt(List.of("blockdev", "--rereadpt", drive.path()));
        dialogue.document().put("erased", true).put("discard", discard);
        dialogue.say(drive.path() + " is overwritten with zeros, and " + SAMPLES + " samples were read back. "
                + switch (discard) {
                    case "secure" -> "The drive has confirmed a secure discard.";
                    case "plain" -> "The drive has confirmed a discard, but offers no secure one.";
                    default -> "The drive has confirmed no discard.";
                });
        dialogue.warn(
                "spares",
                "spare blocks of flash and remapped sectors may keep old data, which a laboratory can read. To exclude that, use the drive's own sanitize command, or destroy it");
    }

    private Programs.Result zero(long offset) throws InterruptedException {
        long length = Math.min(STEP_BYTES, drive.bytes() - offset);
        return blkdiscard("--zeroout", "--offset", Long.toString(offset), "--length", Long.toString(length));
    }

    private boolean discard(String... options) throws InterruptedException {
        return blkdiscard(options).exitCode() == 0;
    }

    private Programs.Result blkdiscard(String... options) throws InterruptedException {
        return programs.attempt(Stream.of(List.of("blkdiscard"), List.of(options), List.of(drive.path()))
                .flatMap(List::stream)
                .toList());
    }

    /** The samples are spread evenly from the first byte to the last. The kernel has dropped its cache of the overwritten ranges. */
    private void verify() throws SetupException {
        int length = (int) Math.min(SAMPLE_BYTES, drive.bytes());
        ByteBuffer zeros = ByteBuffer.allocate(length);
        try {
            // This empties the drive's own write cache.
            device.force(true);
            for (int sample = 0; sample < SAMPLES; sample++) {
                long offset = (drive.bytes() - length) * sample / (SAMPLES - 1);
                ByteBuffer read = ByteBuffer.allocate(length);
                device.read(read, offset);
                if (!read.flip().equals(zeros)) {
                    throw notErased("it still returns data near byte " + offset);
                }
            }
        } catch (IOException e) {
            throw notErased("it cannot be read back: " + e.getMessage());
        }
    }

    private SetupException notErased(String reason) {
        return new SetupException(
                drive.path() + " is not erased, because " + reason + ". Run the command again, or destroy the drive");
    }

    @Override
    public void close() throws IOException {
        device.close();
    }
}
