package io.coffer.deploy.role;

import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.backup.BackupProof;
import io.coffer.deploy.backup.BackupShelf;
import io.coffer.deploy.backup.BackupWorker;
import io.coffer.deploy.backup.HostSurvey;
import io.coffer.deploy.config.LifecycleConfig;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.gateway.feature.inspect.StoredBackups;
import io.coffer.gateway.store.peer.Peers;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.background.Background;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import io.coffer.metaserver.backup.BackupSource;
import io.coffer.metaserver.backup.DiskBackupWorker;
import io.coffer.metaserver.backup.FinalEntries;
import io.coffer.metaserver.backup.SeedKeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Starts the background jobs, backups and metrics of a metaserver. The process opens and closes the metaserver, because it chooses the directory and the peers. */
public final class MetaserverRole {
    private final RoleContext context;
    private final MetaServer meta;
    private final Supplier<ClusterMap> map;

    /** @param defaultPolicy the protection scheme of buckets without a policy */
    public record Settings(
            String defaultPolicy, LifecycleConfig lifecycle, BackupRetention retention, Duration scrubPeriod) {}

    public MetaserverRole(RoleContext context, MetaServer meta, Supplier<ClusterMap> map) {
        this.context = context;
        this.meta = meta;
        this.map = map;
    }

    /** Starts the background jobs, which stop when the metaserver closes. */
    public void startJobs(ChunkStores stores, Settings settings) {
        ProgramVersion.logUnfinishedUpgrade(context.metadata());
        context.metrics().observe(meta);
        context.metrics().observeCluster(map);
        meta.startBackground(
                stores,
                context.clock(),
                Ticker.SYSTEM,
                context.random(),
                () -> List.of(settings.defaultPolicy()),
                Background.Pace.DEFAULT,
                settings.lifecycle().pace(),
                settings.retention());
        meta.startScrub(settings.scrubPeriod());
    }

    /**
     * Starts to run the backups that are requested through the admin API or scheduled.
     *
     * @param directories the directories of the process, which must not receive a backup
     * @param files the files that a restore needs besides the metadata groups
     * @param check verifies those files in a backup
     */
    public BackupSource startBackups(
            GatewayRole admin, List<String> directories, BackupSource.Belongings files, BackupProof.Check check) {
        BackupProof.Check ofOwnKind = (backup, states) -> {
            if (backup.isOfSingleNode() != map.get().groups().isEmpty()) {
                throw new IOException("it is of another kind of deployment: run 'coffer admin backup verify'");
            }
            check.verify(backup, states);
        };
        BackupSource source = new BackupSource(
                meta,
                new MetaServerIdentity(context.cluster(), context.node()),
                ProgramVersion.text(),
                directories,
                files);
        BackupWorker worker = context.resources()
                .add(BackupWorker.start(
                        context.scheduler(), source, admin.gateway().backups(), map, context.clock()));
        context.metrics().observe(worker);
        BackupShelf shelf = context.resources()
                .add(new BackupShelf(admin.gateway().backups(), worker::unscheduledPlace, ofOwnKind, context.clock()));
        admin.gateway()
                .peers()
                .serve(new Peers.Topic<>(
                        StoredBackups.TOPIC,
                        String.class,
                        StoredBackups.class,
                        shelf::answer,
                        Thread::startVirtualThread));
        return source;
    }

    /**
     * Starts to keep the backup on the data disks of a cluster.
     *
     * @return its last step, to be closed after the metaserver
     */
    public FinalEntries startDiskBackup(
            GatewayRole admin, BackupSource source, RemoteChunkStores stores, LiveClusterKey key) {
        DiskBackups values = admin.gateway().diskBackups();
        DiskBackupWorker.Dependencies dependencies = new DiskBackupWorker.Dependencies(
                source, values, admin.gateway().backups(), stores, map, context.clock());
        DiskBackupWorker writer = context.resources().add(new DiskBackupWorker(context.scheduler(), dependencies));
        context.metrics().observe(writer);
        HostSurvey hosts = new HostSurvey(values, context.metadata().changes(), admin.gateway()::nodeSettings, key);
        context.resources().add(context.scheduler().start(new SeedKeeper(dependencies, writer, hosts).job()));
        return new FinalEntries(dependencies, writer);
    }

    /** The reason why the metadata groups cannot serve now; empty if they can. It does not wait for any disk. */
    public static Optional<String> notReady(MetaServer meta) {
        for (MetaServer.GroupStatus group : meta.status()) {
            if (group.outsider()) {
                continue;
            }
            String name = "metadata group " + group.group().value();
            if (group.failure().isPresent()) {
                return Optional.of(name + " has stopped");
            }
            if (group.raft().hangs()) {
                return Optional.of(name + " waits for its disk, which does not answer");
            }
            if (group.leader().isEmpty()) {
                return Optional.of(name + " has no leader");
            }
        }
        return Optional.empty();
    }
}
