package io.coffer.deploy.cli.setup;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options for disks that have no data of the cluster yet. */
final class NewDisks {
    @Option(
            names = "--format",
            paramLabel = "SERIAL",
            split = ",",
            description = "Format, mount and use the blank disk with this serial number, or 'all' of them.")
    List<String> format = new ArrayList<>();

    @Option(
            names = "--wipe",
            paramLabel = "SERIAL",
            split = ",",
            description = "Like --format, but erase whatever the disk contains.")
    List<String> wipe = new ArrayList<>();

    @Option(names = "--disk-class", paramLabel = "DISK=CLASS", split = ",", description = ClassChoice.HELP)
    List<String> classes = new ArrayList<>();
}
