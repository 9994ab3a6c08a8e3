package io.coffer.deploy.cli.server;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the class cache of a checkout made while its first server runs. Only {@code ./coffer} asks for that; a release comes with its caches. */
final class CacheTraining {
    private static final Logger LOG = LoggerFactory.getLogger(CacheTraining.class);

    private CacheTraining() {}

    /** The script ends with its standard input, which the kernel closes however this process ends. */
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
