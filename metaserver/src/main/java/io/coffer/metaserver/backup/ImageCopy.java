package io.coffer.metaserver.backup;

import io.coffer.common.backup.BackupWriter;
import io.coffer.common.concurrent.Parallel;
import io.coffer.metaserver.image.MetadataImages;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;

/**
 * Adds the images of the groups to a backup. Little of a large state changes between two backups, and the files of the last one are not read again.
 *
 * @param longest the time limit. A copy that would exceed it at the usual pace runs faster
 */
public record ImageCopy(int threads, Duration longest) {
    public static final ImageCopy GENTLE = new ImageCopy(BackupPace.threads(), Duration.ofHours(1));

    public static long bytesOf(List<MetadataImages.Entry> entries) {
        return entries.stream().mapToLong(entry -> entry.file().length()).sum();
    }

    /** @param moved is told the number of bytes of each step */
    public void add(MetadataImages images, BackupWriter writer, LongConsumer moved) throws IOException {
        List<MetadataImages.Entry> unknown = new ArrayList<>();
        for (MetadataImages.Entry entry : images.entries()) {
            if (writer.addKnown(
                    BackupSource.GROUPS + entry.path(),
                    markOf(entry),
                    entry.file().length())) {
                moved.accept(entry.file().length());
            } else {
                unknown.add(entry);
            }
        }
        // This mixes the groups, so that all their metaservers are read side by side.
        Collections.shuffle(unknown, new Random(0));
        BackupPace pace = new BackupPace(bytesOf(unknown), longest);
        Parallel.forEach(
                "backup",
                threads,
                unknown,
                entry -> writer.add(
                        BackupSource.GROUPS + entry.path(),
                        markOf(entry),
                        entry.file().length(),
                        new ImageInput(images, entry, pace, moved)));
    }

    private static String markOf(MetadataImages.Entry entry) {
        return entry.file().mark().isEmpty()
                ? ""
                : " " + entry.group().value() + " " + entry.file().mark();
    }
}
