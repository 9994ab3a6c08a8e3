package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.cluster.ClusterCommand.RaiseClusterVersion;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** A store that has gone on to a version of the cluster, as programs find it that know others. */
final class UnknownVersionTest {
    @TempDir
    Path directory;

    @Test
    void aRefusedStartChangesNothing() throws Exception {
        Servers.open(directory).close();
        Path system;
        try (Stream<Path> groups = Files.list(directory.resolve("raft"))) {
            system = groups.min(Path::compareTo).orElseThrow().resolve("store");
        }
        int later = KnownVersions.OWN.newest() + 1;
        try (org.rocksdb.Options options = new org.rocksdb.Options()) {
            java.util.List<org.rocksdb.ColumnFamilyDescriptor> families =
                    RocksDB.listColumnFamilies(options, system.toString()).stream()
                            .map(org.rocksdb.ColumnFamilyDescriptor::new)
                            .toList();
            try (org.rocksdb.DBOptions database = new org.rocksdb.DBOptions();
                    RocksDB db = RocksDB.open(database, system.toString(), families, new java.util.ArrayList<>())) {
                db.put("format".getBytes(java.nio.charset.StandardCharsets.US_ASCII), new byte[] {(byte) later, 'S'});
            }
        }
        Map<String, byte[]> before = files();
        assertThatThrownBy(() -> Servers.open(directory))
                .isInstanceOf(UnknownVersionException.class)
                .hasMessageContaining("version " + later)
                .hasMessageContaining("knows " + KnownVersions.OWN);
        assertThat(files()).containsExactlyInAnyOrderEntriesOf(before);
    }

    /** So that an earlier release finds it there, and not only in the log. */
    @Test
    void theVersionIsOnDiskWhenTheGroupHasReachedIt() throws Exception {
        Path killed = directory.resolve("killed");
        try (MetaServer server = Servers.open(directory.resolve("server"))) {
            Servers.get(server.client().submit(GroupId.SYSTEM, Servers.request(), new RaiseClusterVersion(2)));
            Servers.copy(directory.resolve("server"), killed);
        }
        try (Stream<Path> groups = Files.list(killed.resolve("raft"))) {
            Path system = groups.min(Path::compareTo).orElseThrow().resolve("store");
            assertThat(io.coffer.metaserver.store.StoredFormat.read(system.toString()))
                    .hasValueSatisfying(format -> assertThat(format.version()).isEqualTo(2));
        }
        try (MetaServer server = Servers.open(killed)) {
            assertThat(Servers.get(server.client().query(GroupId.SYSTEM, new GetClusterId()))
                            .version())
                    .isEqualTo(2);
        }
    }

    private Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            all.filter(Files::isRegularFile).forEach(file -> {
                try {
                    files.put(directory.relativize(file).toString(), Files.readAllBytes(file));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
        return files;
    }
}
