package io.coffer.deploy.cli.pod;

import io.coffer.common.id.DiskClass;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.dataserver.disk.DiskLabel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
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
     * Gives each new volume its class. One that fails or hangs remains a disk, so that the server reports it and can take it back.
     *
     * @param root the root of the file system
     * @param data the path of the volume with the metadata. If it has ever had objects, it remains a disk, so that added volumes hide none
     * @param patience the longest wait for one volume
     * @return the directories of the disks; empty if there is no further volume
     */
    List<String> prepare(FileSystem root, String data, Duration patience, Consumer<String> log) throws IOException {
        List<String> directories = new ArrayList<>();
        if (volumes.isEmpty()) {
            return directories;
        }
        if (root.exists(data.substring(1) + DISK) || !volumes.containsValue(DiskClass.DEFAULT.name())) {
            directories.add(data + DISK);
        }
        for (Map.Entry<String, String> volume : volumes.entrySet()) {
            String directory = volume.getKey() + DISK;
            DiskClass diskClass = DiskClass.parse(volume.getValue());
            try {
                new IsolatedCalls("pod-disk", patience).run(() -> label(root, directory.substring(1), diskClass));
            } catch (IOException e) {
                log.accept(
                        "The volume %s cannot be prepared, and the pod starts anyway: %s. If the volume is new, check that it gets the disk class %s."
                                .formatted(volume.getKey(), e.getMessage(), diskClass));
            }
            directories.add(directory);
        }
        return directories;
    }

    private static void label(FileSystem root, String directory, DiskClass diskClass) throws IOException {
        root.createDirectories(directory);
        FileSystem disk = root.subdirectory(directory);
        if (disk.list("").stream().allMatch(name -> name.startsWith(DiskLabel.FILE_NAME))) {
            disk.replace(DiskLabel.FILE_NAME, (diskClass + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
