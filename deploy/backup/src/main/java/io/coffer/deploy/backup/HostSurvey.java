package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.GivenKeys;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.metadata.encryption.KeyStoreCodec;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.metaserver.backup.SeedKeeper;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Asks the nodes for the settings of their hosts, and stores them as {@link HostConfigurations}. Used by one thread. */
public final class HostSurvey implements SeedKeeper.HostSettings {
    /** The settings that are not stored: those that identify one installation, and the rescue key, which must not outlast its emergency. */
    private static final Pattern NOT_KEPT = Pattern.compile(
            "(node|founding|rpc|raft|chunks|metaserver|dataserver|gateway|recovery)\\..*|roles|initialize|disks|advertise|locks\\.rescue-key");

    /** The least time between two surveys. Each change of the cluster map calls for one, because it may be a restart with new settings. */
    private static final Duration PAUSE = Duration.ofSeconds(20);

    private final DiskBackups values;
    private final Changes changes;
    private final Supplier<Map<NodeId, NodeSettings>> settings;
    private final LiveClusterKey clusterKey;
    private long askedNanos = System.nanoTime() - PAUSE.toNanos();
    private boolean complete;

    /**
     * @param settings asks all gateways, metaservers and dataservers, and returns the answers that have come
     * @param clusterKey its versions are the built-in encryption keys, which a recovery need not ask the operator for
     */
    public HostSurvey(
            DiskBackups values,
            Changes changes,
            Supplier<Map<NodeId, NodeSettings>> settings,
            LiveClusterKey clusterKey) {
        this.clusterKey = clusterKey;
        this.values = values;
        this.changes = changes;
        this.settings = settings;
    }

    @Override
    public boolean update(ClusterMap map) throws BackupException {
        long age = System.nanoTime() - askedNanos;
        if (complete && changes.calm(Changes.Kind.SETTINGS).toNanos() >= age) {
            return true;
        }
        if (age < PAUSE.toNanos()) {
            return false;
        }
        askedNanos = System.nanoTime();
        complete = false;
        Map<NodeId, NodeSettings> answers = settings.get();
        HostConfigurations before = values.hosts();
        SortedMap<String, SortedMap<String, Optional<String>>> hosts = new TreeMap<>();
        boolean all = true;
        for (Host host : Host.allOf(map)) {
            SortedMap<String, Optional<String>> known = before.byLocation().get(host.location());
            if (host.nodes().stream().allMatch(node -> answers.containsKey(node.id()))) {
                hosts.put(host.location(), given(host, answers));
            } else {
                all &= host.nodes().stream().anyMatch(node -> node.state() != Node.State.UP);
                if (known != null) {
                    hosts.put(host.location(), known);
                }
            }
        }
        if (!hosts.keySet().containsAll(before.byLocation().keySet()) && awaitsHosts()) {
            before.byLocation().forEach((location, known) -> hosts.putIfAbsent(location, known));
        }
        values.storeHosts(new HostConfigurations(hosts, rootKeys()));
        complete = all;
        return all;
    }

    /**
     * Whether hosts may still return after a recovery. That has removed the gateways from the cluster map, so their settings are kept while
     * its join line is valid.
     */
    private boolean awaitsHosts() throws BackupException {
        return values.ask(GroupId.SYSTEM, new ClusterQuery.ListTokens()).tokens().stream()
                .anyMatch(token -> token.id().equals(Invitation.RECOVERY_ID));
    }

    /** The settings that the operator has given a host. The roles of one process share all of them except the admin address. */
    private static SortedMap<String, Optional<String>> given(Host host, Map<NodeId, NodeSettings> answers) {
        SortedMap<String, Optional<String>> given = new TreeMap<>();
        for (Node node : host.nodes()) {
            for (NodeSettings.Value value :
                    Objects.requireNonNull(answers.get(node.id())).values()) {
                boolean isGiven =
                        value.source() == GivenKeys.Source.FILE || value.source() == GivenKeys.Source.VARIABLE;
                boolean isOwn = node.role() == Node.Role.GATEWAY || !value.key().equals("admin.address");
                if (isGiven && isOwn && !NOT_KEPT.matcher(value.key()).matches()) {
                    boolean isWhole = value.digest().isEmpty() && !value.shown().contains(Redaction.HIDDEN);
                    given.merge(
                            value.key(),
                            Optional.of(value.shown()).filter(_ -> isWhole),
                            (one, other) -> one.isEmpty() ? one : other);
                }
            }
        }
        return given;
    }

    private SortedSet<String> rootKeys() throws BackupException {
        ByteBuffer stored = values.value(ValueNames.KEY_STORE);
        Set<String> builtIn = clusterKey.get().versions().stream()
                .map(version -> new LocalRootKey(version, new SecureRandom()).name())
                .collect(Collectors.toSet());
        return KeyStoreCodec.decodeKeys(stored).stream()
                .flatMap(key -> key.versions().stream())
                .map(MasterKey.Version::root)
                .filter(name -> !builtIn.contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
