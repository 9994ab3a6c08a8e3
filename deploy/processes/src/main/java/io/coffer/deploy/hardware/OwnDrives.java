package io.coffer.deploy.hardware;

import io.coffer.common.id.DiskId;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.SharedThreads;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.gateway.feature.health.secrecy.DriveReport;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Makes a node's {@link DriveReport}. It reads only the tables of the kernel, so a drive that hangs does not hold it up. Thread-safe. */
public final class OwnDrives implements Supplier<DriveReport> {
    private final Sysfs sysfs;
    private final Optional<String> directory;
    private final Supplier<Map<DiskIdentity, String>> disks;

    /**
     * The drives first found for each working disk. They are kept, because the disk's path leads to other drives as
     * soon as it is unmounted.
     */
    private final Map<DiskId, DriveReport.Directory> identified = new ConcurrentHashMap<>();

    /**
     * @param directory the node's own directory, absolute and without links; empty in a single-node deployment
     * @param disks the paths of the disks that work
     */
    OwnDrives(Sysfs sysfs, Optional<String> directory, Supplier<Map<DiskIdentity, String>> disks) {
        this.sysfs = sysfs;
        this.directory = directory;
        this.disks = disks;
    }

    /** Serves the drive report of a cluster's node. */
    public static void serve(Peers peers, NodeConfig node, Supplier<Map<DiskIdentity, String>> disks)
            throws IOException {
        DriveReport.serve(
                peers, new OwnDrives(Sysfs.ofHost(), Optional.of(DirectoryNames.canonical(node.directory())), disks));
    }

    /** Serves the drive report of a single-node deployment, whose keys are in the directories of its disks. */
    public static void serve(Peers peers, Supplier<Map<DiskIdentity, String>> disks) {
        DriveReport.serve(peers, new OwnDrives(Sysfs.ofHost(), Optional.empty(), disks));
    }

    @Override
    public DriveReport get() {
        return SharedThreads.avoid(this::report);
    }

    private DriveReport report() {
        List<DriveReport.Directory> all = new ArrayList<>();
        directory.ifPresent(path -> all.add(describe("", path, 0)));
        Map<DiskIdentity, String> working = disks.get();
        identified
                .keySet()
                .retainAll(working.keySet().stream().map(DiskIdentity::disk).toList());
        working.forEach((disk, path) -> all.add(
                identified.computeIfAbsent(disk.disk(), id -> describe(id.toString(), path, disk.createdMillis()))));
        return new DriveReport(sysfs.machine(), all);
    }

    private DriveReport.Directory describe(String disk, String path, long createdMillis) {
        return new DriveReport.Directory(
                disk,
                path,
                createdMillis,
                sysfs.serialsUnder(path),
                sysfs.knownDrivesUnder(path),
                sysfs.fileSystemUnder(path));
    }
}
