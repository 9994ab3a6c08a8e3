package io.coffer.deploy.cli.admin.shared;

import java.io.IOException;
import java.util.Optional;

/** The host on which {@code coffer admin backup} runs. */
@FunctionalInterface
public interface BackupHost {
    /** For a command that runs inside another program. */
    BackupHost NONE = (_, _) -> Optional.empty();

    /**
     * Lets the metaserver of this host write to a directory that the caller has typed. It must never come from a server's answer.
     *
     * @param writer the metaserver that the caller has chosen; empty for none
     * @return the name of this host's metaserver; empty if nothing was prepared
     */
    Optional<String> prepare(String directory, String writer) throws IOException, InterruptedException;
}
