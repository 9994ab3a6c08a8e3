package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.GivenFile;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import io.coffer.deploy.client.Answers.Unreadable;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.DataserverVoice;
import io.coffer.gateway.api.admin.hardware.DiskOperations.ListedDisk;
import io.coffer.gateway.api.admin.hardware.ReturnRoute.Returnable;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.feature.health.secrecy.DriveHistory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * The cluster's view of this host's disks. It uses the admin API if the host has a key, so that the audit log has the changes. Otherwise it has only
 * the rights of the host's dataserver, which may declare its own disks lost.
 */
sealed interface ClusterDisks extends AutoCloseable {
    /**
     * A disk that has not been declared lost.
     *
     * @param serial empty if it is unknown
     * @param volumes the number of volumes that need it
     * @param unreadable the number of those that cannot be read completely now
     */
    record Known(
            String id,
            Path path,
            String serial,
            DiskClass diskClass,
            Disk.State state,
            boolean draining,
            int volumes,
            int unreadable) {
        boolean hasFailed() {
            return state == Disk.State.FAILED;
        }
    }

    List<Known> list() throws SetupException, InterruptedException;

    /** The reason why the store may need a disk of any of its hosts; empty if the disk is empty, rebuilt or removed. */
    Optional<String> need(DiskIdentity disk) throws SetupException, InterruptedException;

    /** @param isGivenUp whether it is being drained, or was declared lost */
    private static Optional<String> need(String path, boolean isGivenUp, int volumes, int unreadable) {
        if (unreadable > 0) {
            return Optional.of("it may hold the last copies of some data");
        }
        return isGivenUp && (volumes == 0 || path.isEmpty())
                ? Optional.empty()
                : Optional.of("the store still counts on it as " + path
                        + ", until 'coffer disk add --replace DISK' has taken it out");
    }

    /**
     * The reason why the store may need a disk that is not on the cluster map. Only the store's history of drives tells a removed one from one that was added after the backup
     * that the store was restored from.
     */
    private static Optional<String> needOfUnlisted(DiskIdentity disk, boolean isInHistory) {
        return isInHistory
                ? Optional.empty()
                : Optional.of(
                        "it is a disk of the store " + disk.cluster()
                                + ", and this host's store has no record of it. After a restore, it may hold the only copy of later data");
    }

    /** The classes of the disks of all hosts. */
    List<DiskClass> classes() throws SetupException, InterruptedException;

    void declareLost(Known disk) throws SetupException, InterruptedException;

    void drain(Known disk) throws SetupException;

    /** Removes a disk that is drained empty. */
    void remove(Known disk) throws SetupException;

    @Override
    void close();

    static ClusterDisks open(DiskUnit unit)
            throws SetupException, ConfigException, StartException, IOException, GeneralSecurityException {
        if (unit.isSingle()) {
            return ofSingleNode(unit);
        }
        NodeConfig config = unit.dataserver().node();
        NodeIdentity identity = NodeIdentity.load(config.keys())
                .orElseThrow(() -> new SetupException("this host has no dataserver that has joined a cluster"));
        Optional<ClusterDisks> byKey = withHostKey(unit.machine(), identity.node());
        return byKey.isPresent()
                ? byKey.get()
                : new AsDataserver(new DataserverVoice(identity, config), identity.node());
    }

    /** Uses this host's admin key. The result is empty if the host has none, or if the admin API is unreachable or refuses the key. */
    private static Optional<ClusterDisks> withHostKey(Machine machine, NodeId node) throws IOException {
        Optional<HostDefaults> host =
                HostDefaults.read(machine.path(HostDefaults.DIRECTORY).toFile());
        try {
            Optional<RootCredentials> key = host.isPresent() ? host.get().key() : Optional.empty();
            if (key.isEmpty()) {
                return Optional.empty();
            }
            String ca = host.orElseThrow().ca();
            Trust trust = ca.isEmpty() ? Trust.SYSTEM : Trust.ofFile(ca);
            ByAdmin admin =
                    new ByAdmin(client(machine, host.orElseThrow().address(), key.get(), trust), node.toString());
            try {
                admin.list();
                return Optional.of(admin);
            } catch (SetupException e) {
                admin.close();
                return Optional.empty();
            }
        } catch (AdminFailure e) {
            return Optional.empty();
        }
    }

    private static ClusterDisks ofSingleNode(DiskUnit unit)
            throws SetupException, ConfigException, StartException, IOException, GeneralSecurityException {
        ServerConfig config = unit.server();
        Optional<RootCredentials> key = RootCredentials.own(unit.machine().environment());
        key = key.isPresent() ? key : RootCredentials.own(unit.variables());
        Trust trust = Trust.SYSTEM;
        String certificate = config.tls().certificate();
        for (String directory : config.directories()) {
            Path keys = Path.of(directory, RootCredentials.KEYS);
            // A drained directory has no keys.
            if (DiskPaths.answers(keys)
                    && Objects.requireNonNullElse(keys.toFile().list(), new String[0]).length > 0) {
                key = key.isPresent() ? key : RootCredentials.keptIn(directory);
                certificate = certificate.isEmpty()
                        ? keys.resolve(TlsIdentity.CERTIFICATE_FILE).toString()
                        : certificate;
                break;
            }
        }
        key = key.isPresent() ? key : RootCredentials.given(unit.variables());
        if (config.tls().enabled() && Files.isRegularFile(Path.of(certificate))) {
            trust = Trust.ofPemAndSystem(GivenFile.pem(certificate));
        }
        HostPort bound = config.admin().address();
        String address = (config.tls().enabled() ? "https://" : "http://")
                + (List.of("0.0.0.0", "::").contains(bound.host()) ? HostPlan.loopback(bound.port()) : bound);
        RootCredentials root = key.orElseThrow(() -> new SetupException("the root key pair was not found: set "
                + RootCredentials.ACCESS_VARIABLE + " and " + RootCredentials.SECRET_VARIABLE));
        return new ByAdmin(
                client(unit.machine(), unit.machine().environment().getOrDefault("COFFER_ADMIN", address), root, trust),
                "");
    }

    private static AdminClient client(Machine machine, String address, RootCredentials key, Trust trust) {
        return AdminClient.attended(URI.create(address), key, trust, machine.clock()::now, machine.environment());
    }

    /** @param node the id of this host's dataserver; empty in a single-node deployment */
    record ByAdmin(AdminClient admin, String node) implements ClusterDisks {
        @Override
        public List<Known> list() throws SetupException {
            return disks().stream()
                    .filter(disk -> node.isEmpty() || disk.nodeId().equals(node))
                    .filter(disk -> !disk.path().isEmpty())
                    .map(disk -> new Known(
                            disk.diskId(),
                            directory(disk.path()),
                            disk.serial(),
                            DiskClass.fromStored(disk.diskClass()),
                            Disk.State.valueOf(disk.state()),
                            disk.draining(),
                            disk.volumes(),
                            disk.unreadableVolumes()))
                    .toList();
        }

        @Override
        public List<DiskClass> classes() throws SetupException {
            return disks().stream()
                    .map(disk -> DiskClass.fromStored(disk.diskClass()))
                    .distinct()
                    .toList();
        }

        @Override
        public Optional<String> need(DiskIdentity identity) throws SetupException {
            String id = identity.disk().toString();
            for (ListedDisk disk : disks()) {
                if (disk.diskId().equals(id)) {
                    return ClusterDisks.need(
                            disk.path(),
                            disk.path().isEmpty() || disk.draining(),
                            disk.volumes(),
                            disk.unreadableVolumes());
                }
            }
            try {
                Returnable verdict = admin.get(Returnable.class, "disks", id, "returnable");
                return needOfUnlisted(identity, verdict.diskId().equals(id));
            } catch (AdminFailure | Unreadable e) {
                throw new SetupException(String.valueOf(e.getMessage()));
            }
        }

        private List<ListedDisk> disks() throws SetupException {
            try {
                return admin.list(ListedDisk.class, Map.of(), "disks");
            } catch (AdminFailure | Unreadable e) {
                throw new SetupException(String.valueOf(e.getMessage()));
            }
        }

        /** A single-node deployment keeps its chunks in a subdirectory of the configured path. */
        private Path directory(String listed) {
            return Path.of(node.isEmpty() ? listed.replaceFirst("/disk$", "") : listed);
        }

        @Override
        public void declareLost(Known disk) throws SetupException {
            submit("POST", "disks", disk.id, "replace");
        }

        @Override
        public void drain(Known disk) throws SetupException {
            submit("POST", "disks", disk.id, "drain");
        }

        @Override
        public void remove(Known disk) throws SetupException {
            submit("DELETE", "disks", disk.id);
        }

        private void submit(String method, String... path) throws SetupException {
            try {
                admin.submit(method, path);
            } catch (AdminFailure e) {
                throw new SetupException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void close() {
            admin.close();
        }
    }

    /** A dataserver may neither drain nor remove a disk. */
    record AsDataserver(DataserverVoice voice, NodeId node) implements ClusterDisks {
        @Override
        public List<Known> list() throws SetupException, InterruptedException {
            try {
                ClusterMap map = voice.map();
                return map.disks().values().stream()
                        .filter(disk -> disk.node().equals(node) && !disk.path().isEmpty())
                        .map(disk -> new Known(
                                disk.id().toString(),
                                Path.of(disk.path()),
                                "",
                                disk.diskClass(),
                                disk.state(),
                                map.isDraining(disk.id()),
                                map.volumesOn(disk.id()).size(),
                                unreadable(map, disk)))
                        .toList();
            } catch (IOException e) {
                throw new SetupException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void declareLost(Known disk) throws SetupException, InterruptedException {
            try {
                voice.declareLost(new DiskId(UUID.fromString(disk.id)));
            } catch (IOException e) {
                throw new SetupException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void drain(Known disk) throws SetupException {
            throw needsKey("drain", disk);
        }

        @Override
        public void remove(Known disk) throws SetupException {
            throw needsKey("remove", disk);
        }

        @Override
        public List<DiskClass> classes() throws SetupException, InterruptedException {
            try {
                return voice.map().diskClasses();
            } catch (IOException e) {
                throw new SetupException(String.valueOf(e.getMessage()));
            }
        }

        private static int unreadable(ClusterMap map, Disk disk) {
            return (int) map.volumesOn(disk.id()).stream()
                    .filter(volume -> !RepairStatus.isReadable(map, volume))
                    .count();
        }

        @Override
        public Optional<String> need(DiskIdentity identity) throws SetupException, InterruptedException {
            try {
                ClusterMap map = voice.map();
                Disk disk = map.disks().get(identity.disk());
                if (disk == null) {
                    return needOfUnlisted(identity, DriveHistory.lists(voice.driveHistory(), identity.disk()));
                }
                return ClusterDisks.need(
                        disk.path(),
                        disk.path().isEmpty() || map.isDraining(disk.id()),
                        map.volumesOn(disk.id()).size(),
                        unreadable(map, disk));
            } catch (IOException e) {
                throw new SetupException(String.valueOf(e.getMessage()));
            }
        }

        private static SetupException needsKey(String verb, Known disk) {
            return new SetupException(
                    "%s still works, and this host has no admin key: run 'coffer admin disk %s %s' on a host with a metaserver, and then this command again"
                            .formatted(disk.path, verb, disk.id));
        }

        @Override
        public void close() {
            voice.close();
        }
    }
}
