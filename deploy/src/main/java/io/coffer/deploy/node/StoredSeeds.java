package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the addresses of all metaservers for a node's next start. The configured ones may have been replaced by then, and only the members of the
 * system group store the map. See docs/internals/formats/raft-storage.md. Thread-safe.
 */
final class StoredSeeds {
    static final String FILE_NAME = "metaservers";

    private static final Logger LOG = LoggerFactory.getLogger(StoredSeeds.class);
    private static final String HEAD = "coffer-metaservers: 1\n";
    private static final int MAX_BYTES = 1 << 20;

    private final FileSystem directory;
    private List<HostPort> stored = List.of();
    private long revision;

    StoredSeeds(FileSystem directory) {
        this.directory = directory;
        try {
            if (directory.exists(FILE_NAME)) {
                String text = new String(directory.readSmall(FILE_NAME, MAX_BYTES), StandardCharsets.UTF_8);
                if (text.startsWith(HEAD)) {
                    stored = text.lines().skip(1).map(HostPort::parse).toList();
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("cannot read the file '{}': {}", FILE_NAME, e.getMessage());
        }
    }

    /** The configured addresses, followed by the stored ones. */
    synchronized List<HostPort> after(List<HostPort> configured) {
        return Stream.concat(configured.stream(), stored.stream()).distinct().toList();
    }

    /** Stores the addresses if they have changed. A failed write is repeated with the next map. */
    synchronized void update(ClusterMap map) {
        if (map.revision() <= revision) {
            return;
        }
        revision = map.revision();
        List<HostPort> addresses = Metaservers.on(map)
                .sorted(Comparator.comparing(HostPort::toString))
                .toList();
        if (addresses.equals(stored)) {
            return;
        }
        String text = addresses.stream().map(address -> address + "\n").collect(Collectors.joining("", HEAD, ""));
        try {
            directory.replace(FILE_NAME, text.getBytes(StandardCharsets.UTF_8));
            stored = addresses;
        } catch (IOException e) {
            LOG.warn("cannot write the file '{}': {}", FILE_NAME, e.getMessage());
        }
    }
}
