package io.coffer.deploy.cli.pod;

import io.coffer.common.id.DiskClass;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The volumes in which a pod of a cluster stores objects. See docs/internals/formats/pod-volume.md. */
final class PodDisks {
    private static final String DISK = "/disk";

    @Option(
            names = "--disk",
            paramLabel = "DIR=CLASS",
            description = "A further volume for objects, and the disk class that it gets if it is new.")
    private Map<String, String> volumes = new LinkedHashMap<>();

    /**
     * Returns the server's variables for the disks, or nothing if there is no further volume. Those volumes are not touched, because a process that
     * waits for a hanging drive cannot end, and the pod would never leave its init container.
     *
     * @param root the root of the file system
     * @param data the path of the volume with the metadata. If it has ever had objects, it remains a disk, so that added volumes hide none
     */
    String variables(FileSystem root, String data) throws IOException {
        if (volumes.isEmpty()) {
            return "";
        }
        List<String> directories = new ArrayList<>();
        List<String> classes = new ArrayList<>();
        if (root.exists(data.substring(1) + DISK) || !volumes.containsValue(DiskClass.DEFAULT.name())) {
            directories.add(data + DISK);
        }
        volumes.forEach((volume, diskClass) -> {
            directories.add(volume + DISK);
            classes.add(volume + DISK + "=" + DiskClass.parse(diskClass));
        });
        return "COFFER_DISKS=%s\nCOFFER_DISK_CLASSES=%s\n"
                .formatted(String.join(",", directories), String.join(",", classes));
    }
}
