package io.coffer.deploy.role;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskClass;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.Ticker;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskAdoption;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RunningRepair;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.hardware.HardwareWatch;
import io.coffer.metaserver.MetaServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Wires and starts a dataserver. The process calls {@link #open}, registers the disks, which refuse changes until then, and calls {@link #startJobs}. */
public final class DataserverRole {
    private final RoleContext context;
    private final SystemGroup group;
    private final RepairQueue repairs = new RepairQueue(Ticker.SYSTEM);

    /**
     * The disks of a node.
     *
     * @param map shows which disk was last at each path
     * @param holdMetadata whether the disks also hold the metadata. Such disks keep a reserve for them, and a foreign disk among them stops the start
     *     instead of being left out
     * @param newClasses gives the configured class of a new disk by its path
     */
    public record Disks(
            List<String> paths,
            ClusterMap map,
            boolean holdMetadata,
            Function<String, Optional<DiskClass>> newClasses) {
        public Disks(List<String> paths, ClusterMap map, boolean holdMetadata) {
            this(paths, map, holdMetadata, _ -> Optional.empty());
        }
    }

    public DataserverRole(RoleContext context) {
        this.context = context;
        this.group = new SystemGroup(context.metadata(), context.clock(), context.random());
    }

    public SystemGroup systemGroup() {
        return group;
    }

    /** Prepares the adoption of disks that were moved here from other nodes, which must precede {@link #open}. */
    public DiskAdoption adoption(List<String> paths, Node self) {
        return new DiskAdoption(paths, context.cluster(), self, group, dependencies(RealFileSystem::at));
    }

    /** @throws StartException if no disk can be used, and none can be expected */
    public DataServer open(Disks disks, Duration scrubPeriod, String indexDirectory) throws StartException {
        List<DiskConfig> configs = disks.paths().stream()
                .map(path -> DiskConfig.of(path, context.node(), disks.map()))
                .toList();
        DataServer data = context.resources()
                .add(open(configs, disks.holdMetadata(), options(disks, scrubPeriod, indexDirectory)));
        // With the metadata alone, inline objects are served, and an operator can declare a missing disk lost.
        // A member of a cluster waits for its drives, so that the other roles of its host run meanwhile.
        boolean servesWithoutDisk = disks.holdMetadata()
                ? data.unavailable().stream().anyMatch(DataServer.Unavailable::missing)
                : configs.isEmpty() || disks.map().nodes().containsKey(context.node());
        if (data.disks().isEmpty() && !servesWithoutDisk) {
            throw new StartException(
                    "no disk can be used: " + data.unavailable().getFirst().reason());
        }
        return data;
    }

    private DataServer open(List<DiskConfig> disks, boolean holdMetadata, DataServerOptions options)
            throws StartException {
        SharedFileSystems shared = SharedFileSystems.of(disks);
        if (!holdMetadata) {
            return DataServer.openOwn(disks, context.cluster(), context.node(), options, dependencies(shared::at));
        }
        try {
            return DataServer.openUnregistered(
                    disks,
                    context.cluster(),
                    context.node(),
                    options,
                    dependencies(path -> shared.at(path).keeping(MetaServer::reserveBytes)));
        } catch (DiskRefusedException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static DataServerOptions options(Disks disks, Duration scrubPeriod, String indexDirectory)
            throws StartException {
        String indexes;
        try {
            indexes = indexDirectory.isEmpty() ? "" : DirectoryNames.canonical(indexDirectory);
        } catch (IOException e) {
            throw new StartException("index-directory: " + e.getMessage(), e);
        }
        DataServerOptions defaults = DataServerOptions.DEFAULT;
        MaintenanceRates rates = defaults.maintenance();
        return new DataServerOptions(
                defaults.disk(),
                defaults.indexMemoryBytes(),
                defaults.bufferBytes(),
                new MaintenanceRates(rates.compactBytesPerSecond(), scrubPeriod, rates.maxScrubBytesPerSecond()),
                Optional.of(indexes),
                disks.newClasses());
    }

    private DataServer.Surroundings dependencies(Function<String, FileSystem> files) {
        return new DataServer.Surroundings(files, context.clock(), Ticker.SYSTEM, context.random(), repairs);
    }

    /** Starts repair and the search for missing disks. The search stops before repair, and repair before the disks close. */
    public void startJobs(DataServer data, ChunkStores stores, Supplier<ClusterMap> map, RepairEngine.Pace pace) {
        RunningRepair repair =
                context.resources().add(data.startRepair(context.node(), stores, map, group, pace, repairs));
        context.resources().add(data.awaitMissingDisks(context.node(), group));
        HardwareWatch hardware = new HardwareWatch(data::disks);
        data.chunkStore().reportHardware(hardware);
        context.resources().add(context.scheduler().start(hardware.job()));
        context.metrics().observe(hardware);
        context.metrics().observe(data);
        context.metrics().observe(repair.engine());
    }
}
