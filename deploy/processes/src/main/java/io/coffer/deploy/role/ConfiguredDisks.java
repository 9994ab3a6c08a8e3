package io.coffer.deploy.role;

import java.io.IOException;
import java.util.Map;

/** A running process whose disks follow its configuration file. Paths are written as in that file. */
public interface ConfiguredDisks {
    /** Makes a directory a disk. */
    void add(String path) throws IOException;

    /** Gives up a path that has left the file, if its disk has failed or was removed from the cluster. Returns whether it did. */
    boolean release(String path);

    /** Reports all paths that cannot be added now, each with the cause. */
    void noteRefused(Map<String, String> causes);
}
