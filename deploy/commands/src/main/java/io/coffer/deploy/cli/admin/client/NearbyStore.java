package io.coffer.deploy.cli.admin.client;

import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import java.io.File;
import java.net.URI;
import java.util.Optional;

/** The store of one process that a command is given beside: it is in the working directory, or in a directory there. */
final class NearbyStore {
    private NearbyStore() {}

    /**
     * The key pair that the store made for itself; empty where there is no store, or several, or where another machine is asked.
     *
     * @param working the directory in which the command runs
     * @param admin the address that is asked
     */
    static Optional<RootCredentials> credentials(File working, URI admin) throws AdminFailure {
        if (!isHere(String.valueOf(admin.getHost()))) {
            return Optional.empty();
        }
        File found = null;
        if (RootCredentials.areKeptIn(working.getPath())) {
            found = working;
        } else {
            File[] inside = working.listFiles(File::isDirectory);
            for (File directory : inside == null ? new File[0] : inside) {
                if (RootCredentials.areKeptIn(directory.getPath())) {
                    if (found != null) {
                        return Optional.empty();
                    }
                    found = directory;
                }
            }
        }
        if (found == null) {
            return Optional.empty();
        }
        try {
            return RootCredentials.keptIn(found.getPath());
        } catch (StartException e) {
            throw new AdminFailure(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isHere(String host) {
        return host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("[::1]");
    }
}
