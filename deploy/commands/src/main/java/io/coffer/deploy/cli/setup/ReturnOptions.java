package io.coffer.deploy.cli.setup;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a host that returns to its cluster. */
final class ReturnOptions {
    @Option(
            names = "--encryption-key-file",
            paramLabel = "FILE",
            description = "The encryption key of a reinstalled host, or 'none' if it is lost.")
    String encryptionKeyFile = "";

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "For a recovery without 'coffer setup': the configuration of a stopped 'coffer node', which you start afterwards.")
    @Nullable
    String config;
}
