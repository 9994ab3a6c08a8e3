package io.coffer.common.backup;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.time.ManualTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Repositories whose time passes when they wait, whose chance is a seed's, and whose pieces are short. */
final class TestEnvironment {
    static final int PIECE_BYTES = 1000;
    static final BackupOwner OWNER = new BackupOwner(new ClusterId(new UUID(1, 2)), new UUID(3, 4));

    private TestEnvironment() {}

    static Environment of(RandomGenerator random, ManualTime time) {
        return new Environment(
                time,
                time,
                time::advance,
                // Leases aren't renewed: everything takes no time.
                (name, task) -> new NoThread(),
                new SeededRandom(random),
                new PassphraseCost(8, 1, 1),
                PIECE_BYTES);
    }

    private static final class NoThread extends Thread {
        @Override
        public void start() {}
    }

    private static final class SeededRandom extends SecureRandom {
        private static final long serialVersionUID = 1L;

        private final transient RandomGenerator random;

        SeededRandom(RandomGenerator random) {
            this.random = random;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            random.nextBytes(bytes);
        }
    }

    /** Backs up files by path. */
    static BackupSummary backUp(BackupRepository repository, Map<String, byte[]> files) throws IOException {
        try (BackupWriter writer = repository.write()) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                writer.add(file.getKey(), file.getValue().length, new ByteArrayInputStream(file.getValue()));
            }
            return writer.finish(point(files.size()));
        }
    }

    static ClusterPoint point(long applied) {
        return new ClusterPoint("1.2.3", 7, new TreeMap<>(Map.of(GroupId.SYSTEM, 5L, new GroupId(3), applied)));
    }

    static Map<String, byte[]> restore(BackupRepository repository, String id) throws IOException {
        BackupReader reader = repository.read(id);
        Map<String, byte[]> files = new TreeMap<>();
        for (BackupEntry entry : reader.entries()) {
            try (InputStream in = reader.open(entry.path())) {
                files.put(entry.path(), in.readAllBytes());
            }
        }
        return files;
    }
}
