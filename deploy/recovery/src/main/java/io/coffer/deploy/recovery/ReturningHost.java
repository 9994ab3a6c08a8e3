package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.HostClient;
import io.coffer.common.rpc.HostPast;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinClient;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.RenewalFiles;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.Listen;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.CombinedProcess;
import io.coffer.deploy.node.JoinedNode;
import io.coffer.deploy.node.Readmission;
import io.coffer.deploy.node.StoredMetaservers;
import io.coffer.deploy.role.DirectoryProbe;
import io.coffer.metaserver.backup.DiskCopy;
import java.io.File;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prepares the directories and disks of a stopped host for a cluster that is being recovered, or has been. Every step can be repeated. */
public final class ReturningHost {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final CombinedConfig config;
    private final Consumer<String> out;
    private final SecureRandom random = new SecureRandom();
    private final List<String> usable;

    public ReturningHost(CombinedConfig config, Consumer<String> out) {
        this.config = config;
        this.out = out;
        this.usable =
                new ArrayList<>(runs(Node.Role.DATASERVER) ? config.dataserver().disks() : List.of());
        for (String hanging : DirectoryProbe.hangingForCommand(usable)) {
            out.accept("The disk at " + hanging + " does not answer, and is left out.");
            usable.remove(hanging);
        }
    }

    /** The configured disks, without those that hang or have refused a write. */
    public List<String> usableDisks() {
        return List.copyOf(usable);
    }

    public boolean runs(Node.Role role) {
        return config.process().roles().contains(role);
    }

    /** The paths of the readable disks, with their identities. */
    Map<String, DiskIdentity> disks() {
        Map<String, DiskIdentity> found = new LinkedHashMap<>();
        for (String path : usable) {
            try {
                DiskDirectory.identify(RealFileSystem.at(path), path).ifPresent(identity -> found.put(path, identity));
            } catch (DiskRefusedException | IOException e) {
                // The dataserver reports this disk when it starts.
            }
        }
        return found;
    }

    public HostPast past() throws IOException {
        return new HostPast(
                disks().values().stream().map(DiskIdentity::node).toList(),
                identities().stream().map(NodeIdentity::node).toList());
    }

    /** The identities of the roles that have joined, in the order of their rights. */
    public List<NodeIdentity> identities() throws IOException {
        List<NodeIdentity> found = new ArrayList<>();
        for (Node.Role role : config.process().roles()) {
            NodeIdentity.load(config.node(role).keys()).ifPresent(found::add);
        }
        return found;
    }

    /** Fails if a process of this host still runs. */
    public void requireStopped() throws IOException, StartException {
        for (Node.Role role : config.process().roles()) {
            FileSystem directory = config.node(role).files();
            directory.createDirectories(RootCredentials.KEYS);
            try {
                directory.lock(JoinedNode.LOCK).close();
            } catch (AlreadyLockedException e) {
                throw new StartException(config.node(role).directory() + " is in use: stop this host's node first", e);
            }
        }
    }

    /** Gives the host its certificates and the address of the new metaserver. Its former metaserver is replaced. */
    public void join(JoinLine line, HostClient client, HostCheck cluster)
            throws IOException, StartException, JoinException, InterruptedException {
        requireStopped();
        HostCheck.Return back = cluster.back();
        keepDataserver(back);
        Node.Role first = config.process().roles().getFirst();
        if (!back.recovering()
                && first != Node.Role.METASERVER
                && NodeIdentity.load(config.node(first).keys()).isEmpty()) {
            admit(first, line, client.exchange(first, false, random).token());
        }
        if (runs(Node.Role.METASERVER)) {
            FormerMetaserver former = new FormerMetaserver(config.metaserver().node(), out);
            if (back.recovering()) {
                former.export(this::repositoryOnDisk);
            }
            former.retire();
            admit(
                    Node.Role.METASERVER,
                    line,
                    back.recovering()
                            ? line.token()
                            : client.exchange(Node.Role.METASERVER, false, random)
                                    .token());
        }
        if (back.recovering()) {
            admitOthers(line, back);
        } else {
            readmit(line);
        }
        follow(cluster);
    }

    /** Whether a role has a certificate from another authority than the one that the join line names. */
    public boolean needsCertificates(JoinLine line) throws IOException {
        return identities().stream().anyMatch(own -> !line.token().isFrom(own.authority()));
    }

    /** Brings the host back into a running cluster that has left it out of a renewal. All its nodes stay the same. */
    public void returnAsItWas(JoinLine line, HostCheck cluster)
            throws IOException, StartException, JoinException, InterruptedException {
        requireStopped();
        follow(cluster);
        readmit(line);
    }

    private void readmit(JoinLine line) throws IOException, JoinException, InterruptedException {
        // The disks are not named, because the cluster would then take the host for a reinstalled one and replace its
        // other nodes.
        HostClient client = new HostClient(
                line, config.process().node().name(), new HostPast(List.of(), past().members()), WallClock.SYSTEM);
        for (NodeIdentity own : identities()) {
            if (!line.token().isFrom(own.authority())) {
                readmit(own, line, client.exchange(own.role(), false, random).token());
            }
        }
    }

    private void readmit(NodeIdentity own, JoinLine line, Invitation token)
            throws IOException, JoinException, InterruptedException {
        var _ = new Readmission(config.node(own.role()), WallClock.SYSTEM, out)
                .run(own, token, line.metaservers(), hosts(own.role()));
    }

    /**
     * Admits a node again if it was in the middle of a renewal. It may then trust a further authority, and have another cluster key than
     * the recovery.
     */
    private void readmitToRecovery(Node.Role role, JoinLine line)
            throws IOException, JoinException, InterruptedException {
        FileSystem keys = config.node(role).keys();
        Optional<NodeIdentity> own = NodeIdentity.load(keys);
        if (own.isPresent()
                && (!own.get().trusted().stream().allMatch(line.token()::isFrom) || RenewalFiles.existIn(keys))) {
            readmit(own.get(), line, line.token());
        }
    }

    /** Makes the host's next start call these metaservers, and no former ones. */
    public void follow(HostCheck cluster) throws IOException {
        remember(cluster.metaservers());
        HostCheck.Return back = cluster.back();
        if (!back.recovering()) {
            changeRefused(_ -> Set.copyOf(back.refused()));
            stopAwaiting();
        } else if (runs(Node.Role.DATASERVER)) {
            refuse(back.refused());
            config.dataserver().node().files().replace(CombinedProcess.AWAITS_RECOVERY, new byte[0]);
        }
    }

    void stopAwaiting() throws IOException {
        config.dataserver().node().files().deleteRecursively(CombinedProcess.AWAITS_RECOVERY);
    }

    /** Makes every role refuse these metaservers until it has a cluster map, which then lists them as removed. */
    void refuse(List<NodeId> former) throws IOException {
        changeRefused(before -> Stream.concat(before.stream(), former.stream()).collect(Collectors.toSet()));
    }

    /** Reverses {@link #refuse} on a host that has got its former metaserver back. */
    void acceptFormer() throws IOException {
        List<NodeId> own = past().members();
        changeRefused(before -> Collections.disjoint(before, own) ? before : Set.of());
    }

    private void changeRefused(UnaryOperator<Set<NodeId>> change) throws IOException {
        for (Node.Role role : config.process().roles()) {
            StoredMetaservers stored = new StoredMetaservers(config.node(role).files());
            stored.refuse(change.apply(stored.refused()));
        }
    }

    /** Opens the repository on the emptiest data disk, where the recovery finds this host's state beside the cluster's own backups. */
    private BackupRepository repositoryOnDisk(ClusterId cluster, Optional<RecoveryKeys> keys, long millis)
            throws IOException {
        Optional<String> disk =
                disks().keySet().stream().max(Comparator.comparingLong(path -> new File(path).getUsableSpace()));
        if (keys.isEmpty() || disk.isEmpty()) {
            throw new BackupException(
                    "it cannot be sent from here. If it is needed, press Ctrl-C at 'coffer recover', move the former metadata back, and run 'coffer recover' on this host");
        }
        FileSystem files = RealFileSystem.at(disk.get())
                .subdirectory(BackupFiles.DIRECTORY + "/" + keys.get().generation());
        return DiskCopy.open(new DirectoryTarget(files), keys.get(), cluster, millis);
    }

    /** Admits the gateway and the dataserver unless they have the right certificates, and gives the dataserver the disks that it has found. */
    void admitOthers(JoinLine line, HostCheck.Return back) throws IOException, JoinException, InterruptedException {
        if (runs(Node.Role.GATEWAY)) {
            readmitToRecovery(Node.Role.GATEWAY, line);
            admit(Node.Role.GATEWAY, line, line.token());
        }
        if (!runs(Node.Role.DATASERVER)) {
            return;
        }
        keepDataserver(back);
        readmitToRecovery(Node.Role.DATASERVER, line);
        NodeIdentity self = admit(Node.Role.DATASERVER, line, line.token());
        for (Map.Entry<String, DiskIdentity> disk : disks().entrySet()) {
            DiskIdentity found = disk.getValue();
            // No metaserver can approve an adoption now, so the recovery assigns each disk to the host in which it
            // finds it.
            if (found.cluster().equals(self.cluster()) && !found.node().equals(self.node())) {
                relabel(
                        disk.getKey(),
                        new DiskIdentity(found.cluster(), self.node(), found.disk(), found.createdMillis()));
            }
        }
    }

    private void relabel(String disk, DiskIdentity identity) {
        try {
            RealFileSystem.at(disk).replace(DiskIdentity.FILE_NAME, identity.encode());
        } catch (IOException e) {
            usable.remove(disk);
            out.accept("WARNING: The disk at " + disk + " takes no write, and counts as missing: " + e.getMessage());
        }
    }

    /** A reinstalled host with only its own disks remains the same dataserver. */
    private void keepDataserver(HostCheck.Return back) throws IOException {
        if (runs(Node.Role.DATASERVER) && back.dataserver().isPresent()) {
            FileSystem keys = config.dataserver().node().keys();
            if (NodeIdentity.load(keys).isEmpty()) {
                JoinClient.succeed(keys, back.dataserver().get(), random);
            }
        }
    }

    private List<String> hosts(Node.Role role) throws IOException {
        return switch (role) {
            case METASERVER -> config.metaserver().hosts();
            case DATASERVER -> List.of(config.dataserver().chunks().reachedAt().host());
            case GATEWAY ->
                List.of(new Listen(
                                config.gateway().s3().address(),
                                config.gateway().advertise())
                        .reachedAt()
                        .host());
        };
    }

    private NodeIdentity admit(Node.Role role, JoinLine line, Invitation token)
            throws IOException, JoinException, InterruptedException {
        return new JoinClient(config.node(role).keys(), WallClock.SYSTEM, Ticker.SYSTEM, random, Duration.ofSeconds(1))
                .join(
                        token,
                        line.metaservers(),
                        new JoinClient.Applicant(role, config.node(role).name(), hosts(role)),
                        PATIENCE);
    }

    /** Stores the addresses of the new metaservers for every role, because the configuration may name only lost ones. */
    void remember(List<HostPort> metaservers) throws IOException {
        for (Node.Role role : config.process().roles()) {
            new StoredMetaservers(config.node(role).files()).store(metaservers);
        }
    }
}
