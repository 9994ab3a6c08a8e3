package io.coffer.metaserver;

import io.coffer.common.id.GroupId;
import io.coffer.common.suite.LiveFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flips bits in the files of a metaserver's directory. */
enum Rot {
    TABLE(".*\\.sst"),
    BLOB(".*\\.blob"),
    MANIFEST("MANIFEST-\\d+|CURRENT"),
    LOG("log_.*"),
    VOTES("raft-meta.*"),
    RECORDS("copies|identity");

    private final String names;

    Rot(String names) {
        this.names = names;
    }

    /** The files of this kind that a group has in a directory. */
    List<Path> files(Path directory, GroupId group) throws IOException {
        try (Stream<Path> files =
                this == RECORDS ? Files.list(directory) : LiveFiles.walk(directoryOf(directory, group))) {
            return files.filter(file -> file.getFileName().toString().matches(names))
                    .sorted()
                    .collect(Collectors.toCollection(ArrayList::new));
        }
    }

    /** The names of the checkpoints that the bucket group has in a directory. */
    static Set<String> checkpoints(Path directory) {
        return Set.of(
                directoryOf(directory, Servers.GROUP).resolve("sm").toFile().list());
    }

    private static Path directoryOf(Path directory, GroupId group) {
        UUID cluster = Servers.IDENTITY.cluster().value();
        return directory.resolve("raft/"
                + new UUID(cluster.getMostSignificantBits(), cluster.getLeastSignificantBits() + group.value()));
    }

    /** Flips one bit in place, before the zeros that a file may end with. Returns its offset. */
    static int flip(Path file, RandomGenerator random) throws IOException {
        byte[] content = Files.readAllBytes(file);
        int end = content.length;
        while (end > 1 && content[end - 1] == 0) {
            end--;
        }
        int offset = random.nextInt(end);
        flip(file, offset, random.nextInt(Byte.SIZE));
        return offset;
    }

    static void flip(Path file, long offset, int bit) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            int value = open.read();
            open.seek(offset);
            open.write(value ^ 1 << bit);
        }
    }
}
