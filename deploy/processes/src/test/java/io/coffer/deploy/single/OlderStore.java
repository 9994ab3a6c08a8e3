package io.coffer.deploy.single;

import io.coffer.deploy.config.RecoveryConfig;
import io.coffer.metaserver.MetaServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Makes the metadata of a single node at the first cluster version. The archives in {@code it.upgrade} have real stores with objects. */
public final class OlderStore {
    private OlderStore() {}

    public static List<String> in(Path directory) throws Exception {
        List<String> paths = List.of(directory.toString());
        StoreDirectories directories = StoreDirectories.at(paths);
        StoreDirectory.Identity identity = directories.identity(UUID::randomUUID);
        try (MetaServer _ = StoreMetadata.open(new RecoveryConfig(), directories, identity, false, Optional.empty())) {
            directories.founded();
        }
        return paths;
    }
}
