package io.coffer.common.rpc;

import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.List;

/** The files with which a node takes part in a renewal of the secrets. They belong to its present identity. */
public final class RenewalFiles {
    private static final String PREFIX = "renewal.";

    private RenewalFiles() {}

    public static boolean existIn(FileSystem keys) throws IOException {
        return !namesIn(keys).isEmpty();
    }

    public static void destroy(FileSystem keys) throws IOException {
        for (String name : namesIn(keys)) {
            keys.destroy(name);
        }
    }

    private static List<String> namesIn(FileSystem keys) throws IOException {
        return keys.exists("")
                ? keys.list("").stream().filter(name -> name.startsWith(PREFIX)).toList()
                : List.of();
    }
}
