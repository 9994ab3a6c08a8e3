package io.coffer.deploy.cli.server;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the class cache of a checkout in the background while its first server runs. Only {@code ./coffer} requests
 * this, because a release ships with its caches.
 */
final class CacheTraining {
    private static final Logger LOG = LoggerFactory.getLogger(CacheTraining.class);

    private CacheTraining() {}

    /**
     * Starts the training script if the launcher has named one. The script ends with its standard input, which the
     * kernel closes however this process ends.
     */
    static void startIfAsked() {
        String script = System.getProperty("coffer.training");
        if (script == null) {
            return;
        }
        try {
            new ProcessBuilder("nice", "-n", "19", "sh", script, "--beside")
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            LOG.info("no class cache is made, so later starts stay slower: {}", e.getMessage());
        }
    }
}
