package io.coffer.deploy.node;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.restore.DiskSurvey;
import io.coffer.metaserver.rpc.CallerRights;
import io.coffer.metaserver.rpc.MetadataEndpoint;
import io.coffer.metaserver.rpc.RollCall;
import io.grpc.BindableService;
import io.grpc.ServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the dataservers of a cluster that is being restored, and surveys their disks. Dataservers in the backup are contacted at their recorded
 * addresses. Those that joined, moved or started since then call the metaserver's address, where a {@link RollCall} listens. Not thread-safe.
 */
public final class SurvivingDataservers implements AutoCloseable {
    /** Within this time every dataserver that runs has sent several heartbeats. */
    private static final Duration LISTENING = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int NODES_AT_ONCE = 64;

    private final ClusterMap backedUp;
    private final Consumer<String> out;
    private final RollCall rollCall;
    private final MetadataEndpoint endpoint;
    private final RemoteChunkStores stores;
    private final Set<NodeId> surveyed = ConcurrentHashMap.newKeySet();

    /** @param services further services for the same port; only the join service accepts callers without a certificate */
    public SurvivingDataservers(
            ClusterIdReply cluster,
            ClusterMap map,
            NodeIdentity self,
            HostPort address,
            List<BindableService> services,
            Consumer<String> out)
            throws StartException {
        ClusterTls tls = new ClusterTls(() -> self);
        this.backedUp = map;
        this.out = out;
        this.rollCall = new RollCall(cluster, backedUp);
        ServerBuilder<?> server = NettyServerBuilder.forAddress(
                new InetSocketAddress(address.host(), address.port()), tls.joinableServer());
        CallerRights.guard(server, backedUp.removed()::containsKey);
        try {
            this.endpoint = MetadataEndpoint.open(
                    server,
                    Stream.concat(Stream.of(rollCall), services.stream()).toList());
        } catch (IOException e) {
            throw new StartException("can't listen for dataservers at " + address + ": " + e.getMessage(), e);
        }
        this.stores = new RemoteChunkStores(
                () -> ClusterMap.of(1, known(), List.of(), List.of()),
                new RemoteChunkStores.Caller(self.cluster(), self.node(), null, tls.chunkClient()),
                ChunkClientOptions.DEFAULT);
    }

    /** Returns when all dataservers are surveyed, or when no missing one has appeared within {@code patience}. */
    void survey(DiskSurvey survey, Duration patience) throws InterruptedException {
        long lastNews = System.nanoTime();
        List<Node> announced = List.of();
        while (true) {
            Thread.sleep(PAUSE);
            int before = surveyed.size();
            Parallel.forEach("survey", NODES_AT_ONCE, missing(), node -> survey(survey, node));
            if (surveyed.size() > before) {
                lastNews = System.nanoTime();
            }
            Duration quiet = Duration.ofNanos(System.nanoTime() - lastNews);
            List<Node> missing = missing();
            if (quiet.compareTo(LISTENING) < 0) {
                continue;
            }
            if (missing.isEmpty() || quiet.compareTo(patience) >= 0) {
                break;
            }
            if (!missing.equals(announced)) {
                announced = missing;
                out.accept("Waiting up to " + Durations.print(patience) + " for " + labels(missing)
                        + ": start every dataserver that is left.");
            }
        }
        if (!missing().isEmpty()) {
            out.accept(
                    "No answer from " + labels(missing()) + ": what is only there counts as lost until it comes back.");
        }
    }

    /** The dataservers that answer now, with their disks. */
    public Map<Node, List<DiskStatus>> present() {
        Map<Node, List<DiskStatus>> present = new ConcurrentHashMap<>();
        Parallel.forEach("survey", NODES_AT_ONCE, known(), node -> {
            try {
                Optional<ChunkStore> store = stores.of(node.id());
                if (store.isPresent()) {
                    present.put(node, store.get().disks());
                }
            } catch (ChunkException e) {
                // It has not started yet, or its host was reinstalled.
            }
        });
        return present;
    }

    /** Whether a dataserver waits for the recovery, because its host has run the recovery's join line. */
    public boolean hasJoined(Node node) {
        return rollCall.hasJoined(node.id());
    }

    public RemoteBackupDisk backups(Node node, DiskStatus disk, long generation) {
        return stores.backups(node, disk.disk(), disk.path(), generation);
    }

    /** Surveys exactly these nodes, and fails if one has stopped answering. */
    public void survey(DiskSurvey survey, Collection<Node> nodes) throws IOException {
        surveyed.clear();
        Parallel.forEach("survey", NODES_AT_ONCE, nodes, node -> survey(survey, node));
        List<Node> silent =
                nodes.stream().filter(node -> !surveyed.contains(node.id())).toList();
        if (!silent.isEmpty()) {
            throw new IOException(labels(silent) + " has stopped answering: run this command again");
        }
    }

    private void survey(DiskSurvey survey, Node node) {
        Optional<ChunkStore> store = stores.of(node.id());
        if (store.isEmpty()) {
            return;
        }
        try {
            survey.add(
                    node.withState(Node.State.UP), store.get(), trouble -> out.accept(node.label() + ": " + trouble));
        } catch (ChunkException e) {
            return;
        }
        surveyed.add(node.id());
        out.accept("Compared " + node.label() + " with the backup.");
    }

    private List<Node> known() {
        Map<NodeId, Node> nodes = new HashMap<>(backedUp.nodes());
        nodes.putAll(rollCall.heard());
        return nodes.values().stream()
                .filter(node -> node.role() == Node.Role.DATASERVER)
                .sorted(Comparator.comparing(Node::label))
                .toList();
    }

    private List<Node> missing() {
        return known().stream().filter(node -> !surveyed.contains(node.id())).toList();
    }

    private static String labels(List<Node> nodes) {
        return nodes.stream().map(Node::label).collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        stores.close();
        endpoint.close();
    }
}
