package io.coffer.deploy.node;

import io.coffer.common.cluster.Node;
import io.coffer.common.io.FileSystem;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.RolesConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.ServiceStatus;
import io.coffer.deploy.observe.TraceSender;
import io.coffer.deploy.role.ConfiguredDisks;
import io.coffer.deploy.role.GatewayEndpoints;
import io.coffer.deploy.role.Ports;
import io.coffer.deploy.trust.TrustFile;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The process {@code coffer node}, which runs several roles of a cluster. Each keeps its own identity, directory and ports, so the cluster cannot tell
 * them from separate processes. They start side by side, because each may have to wait for other hosts. A role that is removed from the cluster ends alone.
 */
public final class CombinedProcess implements RoleProcess, ConfiguredDisks {
    /** This file in the dataserver's directory makes the other roles wait until {@code coffer recover} has ended. */
    public static final String AWAITS_RECOVERY = "awaits-recovery";

    /**
     * The order in which the roles stop. The gateway is first, because its requests in flight need the other roles. The
     * dataserver is last, because the metaserver writes its last entries to the data disks.
     */
    private static final List<Node.Role> CLOSING_ORDER =
            List.of(Node.Role.GATEWAY, Node.Role.METASERVER, Node.Role.DATASERVER);

    /** The wait for an aborted start to end. It is limited, because a start that hangs on a disk ignores the interrupt. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(30);

    private final CombinedConfig config;
    private final ProcessEnvironment environment;
    private final BiConsumer<String, RoleProcess> onStarted;
    private final LocalRoles local;
    private final List<Part> parts;
    private final TraceSender traces;

    /** One entry for each role whose start is over, with its failure if it has failed. */
    private final BlockingQueue<Optional<StartException>> outcomes = new LinkedBlockingQueue<>();

    private CombinedProcess(
            CombinedConfig config, ProcessEnvironment environment, BiConsumer<String, RoleProcess> onStarted)
            throws StartException, IOException {
        this.config = config;
        this.environment = environment;
        this.onStarted = onStarted;
        RolesConfig process = config.process();
        Set<String> awaited = process.readyAfterCatchUp()
                ? process.roles().stream().map(role -> config.node(role).name()).collect(Collectors.toSet())
                : Set.of();
        this.local = new LocalRoles(
                process.roles(),
                new CatchUp(awaited),
                process.roles().contains(Node.Role.GATEWAY)
                        ? List.of(config.node(Node.Role.GATEWAY).keys())
                        : List.of(),
                TrustFile.beside(config.file(), Ticker.SYSTEM));
        this.parts = CLOSING_ORDER.stream()
                .filter(process.roles()::contains)
                .map(Part::new)
                .toList();
        this.traces = TraceSender.start(
                process.tracing(), "coffer-node", process.node().name());
    }

    /**
     * Returns when every role that is still in the cluster can serve. If one cannot start, none is left running.
     *
     * @param onStarted is called with the name of each role as soon as that role can serve
     */
    public static CombinedProcess start(
            CombinedConfig config, ProcessEnvironment environment, BiConsumer<String, RoleProcess> onStarted)
            throws StartException, IOException, InterruptedException {
        requireOneCluster(config);
        // All ports are checked first. A metaserver that has joined is needed for a majority, so a port conflict of
        // another role must not stop it afterwards.
        Ports.requireFree(config.process().roles().stream()
                .flatMap(role -> ports(config, role).stream())
                .toList());
        CombinedProcess process = new CombinedProcess(config, environment, onStarted);
        try {
            process.startParts();
            return process;
        } catch (StartException | IOException | InterruptedException e) {
            process.close();
            throw e;
        }
    }

    private static List<Ports.Setting> ports(CombinedConfig config, Node.Role role) {
        return switch (role) {
            case METASERVER ->
                List.of(
                        new Ports.Setting(
                                "rpc.address", config.metaserver().rpc().address()),
                        new Ports.Setting(
                                "raft.address", config.metaserver().raft().address()),
                        new Ports.Setting(
                                "metaserver.admin", config.metaserver().admin().address()));
            case DATASERVER ->
                List.of(
                        new Ports.Setting(
                                "chunks.address", config.dataserver().chunks().address()),
                        new Ports.Setting(
                                "dataserver.admin", config.dataserver().admin().address()));
            case GATEWAY ->
                GatewayEndpoints.ports(
                        config.gateway().s3(),
                        "s3.address",
                        config.gateway().admin(),
                        "admin.address",
                        config.gateway().swift());
        };
    }

    private void start(List<Part> some) throws StartException, InterruptedException {
        some.forEach(part -> part.starter.start());
        for (int i = 0; i < some.size(); i++) {
            Optional<StartException> failure = outcomes.take();
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }

    private void startParts() throws StartException, IOException, InterruptedException {
        local.examine(config.node(config.process().roles().getFirst()));
        FileSystem ofDataserver = config.node(Node.Role.DATASERVER).files();
        List<Part> first = List.of();
        if (config.process().roles().contains(Node.Role.DATASERVER) && ofDataserver.exists(AWAITS_RECOVERY)) {
            // The dataserver starts alone. Its start ends with its registration, which only the recovered cluster
            // accepts, so the other roles wait for the recovery.
            first = parts.stream()
                    .filter(part -> part.role == Node.Role.DATASERVER)
                    .toList();
            start(first);
            ofDataserver.delete(AWAITS_RECOVERY);
        }
        start(parts.stream().filter(Predicate.not(first::contains)).toList());
        if (endIfAllRemoved()) {
            throw new StartException("no role is left to run");
        }
        local.catchUp().started();
    }

    /** Refuses roles that belong to different clusters. Direct calls have no handshake that would detect this. */
    private static void requireOneCluster(CombinedConfig config) throws IOException, StartException {
        Map<Node.Role, NodeIdentity> joined = new EnumMap<>(Node.Role.class);
        for (Node.Role role : config.process().roles()) {
            Optional<NodeIdentity> identity =
                    NodeIdentity.load(config.node(role).keys());
            if (identity.isPresent() && identity.get().role() != role) {
                throw new StartException(
                        config.node(role).directory() + " belongs to " + identity.get() + ", not to a " + role.word());
            }
            identity.ifPresent(found -> joined.put(role, found));
        }
        if (joined.values().stream().map(NodeIdentity::cluster).distinct().count() > 1) {
            throw new StartException("the directories of the roles belong to different clusters");
        }
        Node.Role first = config.process().roles().getFirst();
        if (joined.isEmpty() || joined.containsKey(first)) {
            return;
        }
        if (first == Node.Role.METASERVER && config.metaserver().initialize()) {
            MetaserverProcess.refuseAmidRecovery(config.node(first));
            throw new StartException(
                    "the other roles are in a cluster, but "
                            + config.node(first).directory()
                            + " has no metaserver: correct metaserver.directory, or set 'initialize: false' and give it a token");
        }
        if (ConfiguredToken.isForeign(
                config.node(first), joined.values().iterator().next())) {
            throw new StartException("the join token is of another cluster than the roles that have joined");
        }
    }

    private boolean endIfAllRemoved() {
        boolean all = parts.stream().allMatch(part -> part.removal.isTold());
        if (all) {
            environment.removal().stop("all roles have ended");
        }
        return all;
    }

    private List<RoleProcess> running() {
        return parts.stream().flatMap(part -> Stream.ofNullable(part.process)).toList();
    }

    private Optional<ConfiguredDisks> dataserver() {
        return running().stream()
                .filter(DataserverProcess.class::isInstance)
                .map(ConfiguredDisks.class::cast)
                .findFirst();
    }

    @Override
    public void add(String disk) throws IOException {
        dataserver()
                .orElseThrow(() -> new IOException("this process runs no dataserver"))
                .add(disk);
    }

    @Override
    public boolean release(String disk) {
        return dataserver().map(disks -> disks.release(disk)).orElse(true);
    }

    @Override
    public void noteRefused(Map<String, String> causes) {
        dataserver().ifPresent(disks -> disks.noteRefused(causes));
    }

    @Override
    public String endpoints() {
        return running().stream().map(RoleProcess::endpoints).collect(Collectors.joining("; "));
    }

    @Override
    public Optional<URI> console() {
        return running().stream().flatMap(process -> process.console().stream()).findFirst();
    }

    @Override
    public void close() {
        parts.forEach(Part::close);
        traces.close();
    }

    /** One role. */
    private final class Part {
        private final Node.Role role;
        private final RemovedNodeExit removal;
        private final Thread starter;
        private volatile @Nullable RoleProcess process;

        Part(Node.Role role) {
            this.role = role;
            this.removal = new RemovedNodeExit("the " + role.word() + " of this process", this::removed);
            this.starter = Thread.ofPlatform().name("start-" + role.word()).unstarted(this::start);
        }

        private void start() {
            ProcessEnvironment own =
                    new ProcessEnvironment(environment.variables(), environment.clock(), removal, local);
            try {
                RoleProcess started = switch (role) {
                    case METASERVER -> MetaserverProcess.start(config.metaserver(), own);
                    case DATASERVER -> DataserverProcess.start(config.dataserver(), own);
                    case GATEWAY -> GatewayProcess.start(config.gateway(), own);
                };
                process = started;
                onStarted.accept(role.word(), started);
                outcomes.add(Optional.empty());
            } catch (StartException | IOException | InterruptedException | RuntimeException | Error e) {
                String reason = role.word() + ": " + Objects.requireNonNullElse(e.getMessage(), e.toString());
                outcomes.add(removal.stopIfCauseOf(e) ? Optional.empty() : Optional.of(new StartException(reason, e)));
            }
        }

        private void removed() {
            local.removed(role);
            close();
            ServiceStatus.PROCESS.changed(endpoints());
            endIfAllRemoved();
        }

        synchronized void close() {
            starter.interrupt();
            try {
                // A role that awaits a recovery has not begun to start.
                if (starter.isAlive()) {
                    starter.join(ABORT_TIMEOUT);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            RoleProcess started = process;
            process = null;
            if (started != null) {
                started.close();
            }
        }
    }
}
