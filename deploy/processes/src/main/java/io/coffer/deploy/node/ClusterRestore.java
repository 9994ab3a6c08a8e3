package io.coffer.deploy.node;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.remote.MetaserverProbe;
import io.coffer.common.rpc.AuthorityProbe;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.RenewalFiles;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.backup.BackupSource;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.join.AuthorityDocument;
import io.coffer.metaserver.join.FirstMetaserver;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Restores the metadata of a cluster from a backup into the directory of one metaserver. It becomes a new node with the old cluster's id, key and
 * authority, and the only member of every group. Nothing changes on any node until everything is read and compared with the dataservers.
 */
public final class ClusterRestore {
    /** How long dataservers are waited for, unless an operator says otherwise. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int PROBES_AT_ONCE = 32;

    private final MetaserverConfig config;
    private final RestoreSource backup;
    private final Duration patience;
    private final FileSystem directory;
    private final FileSystem keys;
    private final SecureRandom random = new SecureRandom();

    public ClusterRestore(MetaserverConfig config, RestoreSource backup, Duration patience) throws IOException {
        this.config = config;
        this.backup = backup;
        this.patience = patience;
        this.directory = config.node().files();
        this.keys = config.node().keys();
    }

    public void run() throws StartException, IOException, InterruptedException {
        if (backup.isOfSingleNode()) {
            throw new BackupException("the backup is of a store of one process, not of a cluster");
        }
        String path = config.node().directory();
        Optional<NodeIdentity> former = NodeIdentity.load(keys);
        backup.requireSameCluster(path, former.map(NodeIdentity::cluster));
        if (former.isPresent() && former.get().role() != Node.Role.METASERVER) {
            throw new BackupException(path + " is the directory of a node that is no metaserver");
        }
        directory.createDirectories("");
        try (FileSystem.Lock lock = directory.lock(JoinedNode.LOCK)) {
            requireNoMetadata(config);
            try (MetadataRestore restore = MetadataRestore.begin(directory.subdirectory(MetaserverProcess.META))) {
                restore(restore);
            }
        } catch (AlreadyLockedException e) {
            throw new StartException(path + " is in use: stop its metaserver first", e);
        }
        backup.print("The backup that was completed at " + backup.summary().time() + " is restored in " + path + ".");
    }

    /** Refuses a metaserver whose metadata may still be of use. */
    public static void requireNoMetadata(MetaserverConfig config) throws IOException {
        if (MetadataRestore.isInUse(config.node().files().subdirectory(MetaserverProcess.META))) {
            throw new BackupException(
                    config.node().directory()
                            + " still has metadata: start the metaserver with them. If they can't be used, move 'meta' out of it first");
        }
    }

    private void restore(MetadataRestore restore) throws StartException, IOException, InterruptedException {
        NodeIdentity identity;
        Optional<RootCredentials> root;
        Map<GroupId, LogPosition> positions;
        try (RestoredMetadata states = backup.unpack(restore)) {
            Secrets secrets = Secrets.of(backup, states, random);
            identity = new FirstMetaserver(keys, CertificateAuthority.NODE_LIFE, WallClock.SYSTEM, random)
                    .identity(secrets.authority(), config.hosts());
            root = secrets.root();
            if (NodeIdentity.load(keys)
                    .map(NodeIdentity::authority)
                    .filter(identity::isSupersededBy)
                    .isPresent()) {
                throw new BackupException(
                        "the backup is from before the secrets were renewed, so every host needs a new certificate: use 'coffer recover --from PLACE'");
            }
            requireNoMetaserver(states.map(), identity);
            try (SurvivingDataservers dataservers = new SurvivingDataservers(
                    states.ask(new ClusterQuery.GetClusterId()),
                    states.map(),
                    identity,
                    config.rpc().address(),
                    List.of(),
                    backup::print)) {
                dataservers.survey(states.survey(), patience);
            }
            positions = backup.renew(states, Optional.of(founder(config, identity)));
        } catch (RefusedException e) {
            throw new StartException("the backup's cluster can't be read: " + e.getMessage(), e);
        }
        install(config, restore, identity, backup.clusterKey(), root, positions);
    }

    /** The only metaserver of the restored cluster. */
    public static Node founder(MetaserverConfig config, NodeIdentity identity) throws IOException {
        return new Node(
                identity.node(),
                Node.Role.METASERVER,
                config.node().name(),
                config.node().location(),
                config.rpc().reachedAt().toString(),
                config.raft().reachedAt().toString(),
                Node.State.UP,
                false);
    }

    /** Installs the keys and the restored metadata groups in the metaserver's directory. */
    public static void install(
            MetaserverConfig config,
            MetadataRestore restore,
            NodeIdentity identity,
            ClusterKey key,
            Optional<RootCredentials> root,
            Map<GroupId, LogPosition> positions)
            throws IOException, StartException {
        FileSystem keys = config.node().keys();
        // The keys come first: a metaserver that has them never founds another cluster.
        keys.createDirectories("");
        RenewalFiles.destroy(keys);
        key.save(keys);
        identity.save(keys);
        if (root.isPresent()) {
            root.get().save(keys);
        }
        restore.finish(
                new MetaServerIdentity(identity.cluster(), identity.node()),
                config.raft().reachedAt().toString(),
                positions);
    }

    /** The secrets that a restore opens with the cluster's key. */
    public record Secrets(CertificateAuthority authority, Optional<RootCredentials> root) {
        public static Secrets of(RestoreSource backup, RestoredMetadata states, SecureRandom random)
                throws DamagedException {
            ClusterKey key = backup.clusterKey();
            try {
                ByteBuffer sealed = states.ask(new ClusterQuery.GetDocument(ValueNames.AUTHORITY))
                        .value();
                return new Secrets(AuthorityDocument.open(sealed, key, random), rootCredentials(states, key, random));
            } catch (RefusedException e) {
                throw new DamagedException(
                        "the backup has neither a cluster's certificate authority nor the file 'store'");
            } catch (GeneralSecurityException | IllegalStateException e) {
                throw new DamagedException(
                        BackupSource.CLUSTER_KEY + " in the backup does not open its secrets: " + e.getMessage());
            }
        }
    }

    /**
     * Reads the root key pair from the restored metadata. A founding metaserver that finds no pair generates one, which
     * would replace the pair that operators have.
     */
    private static Optional<RootCredentials> rootCredentials(
            RestoredMetadata states, ClusterKey key, SecureRandom random)
            throws RefusedException, GeneralSecurityException {
        for (Account account : states.ask(new AccountQuery.ListAccounts()).accounts().stream()
                .filter(Account::root)
                .toList()) {
            for (AccessKey own :
                    states.ask(new AccountQuery.ListAccessKeys(account.id())).keys()) {
                if (own.isRootKey()) {
                    byte[] secret = key.sealer(random).open(own.accessKey(), own.sealedSecret());
                    return Optional.of(
                            new RootCredentials(own.accessKey(), new String(secret, StandardCharsets.UTF_8), false));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Refuses the restore while a metaserver of the cluster answers. Two sets of metaservers over the same disks would
     * each delete the data that only the other set knows.
     */
    private void requireNoMetaserver(ClusterMap map, NodeIdentity identity) throws BackupException {
        Metaservers known = new Metaservers(config.node().metaservers());
        known.follow(() -> map);
        List<HostPort> answering = answering(identity, known.all());
        if (!answering.isEmpty()) {
            throw new BackupException("a metaserver of this cluster still answers at " + answering.getFirst()
                    + ": a lost metaserver is filled by the others, and a restore needs all of them stopped");
        }
    }

    /** Returns the addresses at which a metaserver of the caller's cluster answers, even under a later authority. */
    public static List<HostPort> answering(NodeIdentity caller, List<HostPort> addresses) {
        ClusterTls tls = new ClusterTls(() -> caller);
        Set<HostPort> answering = ConcurrentHashMap.newKeySet();
        Parallel.forEach("probe", PROBES_AT_ONCE, addresses, address -> {
            X509Certificate shown = AuthorityProbe.at(List.of(address)).get(address);
            if (shown != null
                    && (caller.isSupersededBy(shown)
                            || MetaserverProbe.answers(JoinedNode.connector(tls), address.toString()))) {
                answering.add(address);
            }
        });
        return addresses.stream().filter(answering::contains).toList();
    }
}
