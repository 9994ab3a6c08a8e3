package io.coffer.deploy.cli.cluster;

import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.ClusterRestore;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A cluster of processes in one directory of this host. Used by one command at a time: it holds the directory's lock. */
final class LocalCluster implements AutoCloseable {
    private static final String LOCK = "lock";

    /** The limit for a process to become ready. It is long, because nine JVMs start slowly on two busy cores. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

    /** The time to drain a node, which grows with the amount of its data. */
    private static final Duration EMPTY_TIMEOUT = Duration.ofMinutes(30);

    private static final int MAX_PORT = 65_535;

    private final FileSystem directory;
    private final String path;
    private final String launcher;
    private final FileSystem.Lock lock;
    private Consumer<String> progress = _ -> {};

    private LocalCluster(FileSystem directory, String path, String launcher, FileSystem.Lock lock) {
        this.directory = directory;
        this.path = path;
        this.launcher = launcher;
        this.lock = lock;
    }

    /** Sets the receiver of progress lines during long operations. */
    void showProgress(Consumer<String> line) {
        progress = line;
    }

    /** Opens the cluster for a command that changes it. The directory's lock keeps other such commands out. */
    static LocalCluster open(String dir, String launcher) throws IOException {
        String path = DirectoryNames.canonical(dir);
        FileSystem directory = at(path);
        directory.createDirectories("");
        return new LocalCluster(directory, path, launcher, directory.lock(LOCK));
    }

    /** Opens the cluster for a command that only reads, without taking the lock. */
    static LocalCluster look(String dir, String launcher) throws IOException {
        String path = DirectoryNames.canonical(dir);
        return new LocalCluster(at(path), path, launcher, () -> {});
    }

    private static FileSystem at(String path) {
        return RealFileSystem.at("/").subdirectory(path.substring(1));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    /** The processes of the cluster in the directory; empty if none was founded there. */
    Optional<ClusterLayout> existing() throws IOException, StartException {
        return ClusterLayout.read(directory);
    }

    /** A process and its state, as one line of the status. */
    record Line(ClusterNode node, Optional<Long> pid, NodeProcess.State state) {}

    List<Line> status() throws IOException, StartException {
        List<Line> lines = new ArrayList<>();
        for (ClusterNode node : layout().nodes()) {
            NodeProcess process = process(node);
            lines.add(new Line(node, process.running().map(ProcessHandle::pid), process.state()));
        }
        return lines;
    }

    /**
     * A cluster that was started.
     *
     * @param removed the processes that ended because their nodes were removed from the cluster
     * @param deleted the dataservers that were not started because their directories are gone
     */
    record Started(RootCredentials root, List<String> removed, List<String> deleted) {}

    /**
     * Founds the cluster if there is none yet, and starts the processes that are not running. Returns when every
     * process is ready, except those of removed nodes.
     */
    Started start(ClusterLayout.Size size, String protection, Map<String, String> environment)
            throws IOException, StartException, InterruptedException, AdminFailure {
        return start(founded(size), protection, environment);
    }

    private Started start(ClusterLayout layout, String protection, Map<String, String> environment)
            throws IOException, StartException, InterruptedException, AdminFailure {
        RootCredentials root = rootPair(environment);
        Map<String, String> variables = Map.of(
                RootCredentials.ACCESS_VARIABLE, root.accessKey(),
                RootCredentials.SECRET_VARIABLE, root.secretKey());
        NodeFiles files = new NodeFiles(directory, path, layout);
        ClusterNode first = layout.of(Node.Role.METASERVER).getFirst();
        if (!files.exist(first)) {
            files.write(first, "", protection);
        }
        requireMetadata(files, layout);
        List<ClusterNode> deleted = files.deleted();
        List<ClusterNode> nodes = new ArrayList<>(layout.nodes());
        nodes.removeAll(deleted);
        if (!allExist(files, nodes)) {
            progress.accept("Starting " + first.name() + ", which invites the other processes");
            NodeProcess founder = process(first);
            founder.start(files.config(first), variables);
            founder.awaitMetaserver(READY_TIMEOUT);
            invite(files, first, nodes, root, protection);
        } else {
            inviteEmptyMetaservers(files, layout, root, variables);
        }
        List<NodeProcess> processes = new ArrayList<>();
        for (ClusterNode node : nodes) {
            NodeProcess process = process(node);
            process.start(files.config(node), node.role() == Node.Role.DATASERVER ? Map.of() : variables);
            processes.add(process);
        }
        for (NodeProcess process : processes) {
            progress.accept("Waiting for " + process.node().name() + " (" + (processes.indexOf(process) + 1) + " of "
                    + processes.size() + ")");
            try {
                process.awaitReady(READY_TIMEOUT);
            } catch (StartException e) {
                if (!process.wasRemoved()) {
                    throw e;
                }
            }
        }
        root.replaceKept(directory);
        // A process may have become ready before it learned that its node was removed.
        List<String> removed = processes.stream()
                .filter(NodeProcess::wasRemoved)
                .map(process -> process.node().name())
                .toList();
        return new Started(
                root, removed, deleted.stream().map(ClusterNode::name).toList());
    }

    /** Finds the root key pair. One is generated only for a new cluster, because it would replace the pair that existing clients use. */
    private RootCredentials rootPair(Map<String, String> environment) throws IOException, StartException {
        ClusterLayout layout = layout();
        if (!RootCredentials.areKnown(environment, directory)
                && !new NodeFiles(directory, path, layout)
                        .joined(layout.nodes())
                        .isEmpty()) {
            throw new StartException("this cluster was started with " + RootCredentials.ACCESS_VARIABLE + " and "
                    + RootCredentials.SECRET_VARIABLE + ": set them again");
        }
        return RootCredentials.find(environment, directory, new SecureRandom());
    }

    /**
     * Refuses a start if all metaservers have lost their directories. The first one would otherwise found a new cluster
     * beside the old data.
     */
    private static void requireMetadata(NodeFiles files, ClusterLayout layout) throws IOException, StartException {
        if (files.joined(layout.of(Node.Role.METASERVER)).isEmpty()
                && !files.joined(layout.nodes()).isEmpty()) {
            throw new StartException(
                    "all metaservers have lost their directories: bring one back, or use 'coffer cluster restore'");
        }
    }

    /** After a restore one metaserver has the metadata, and the others join it as new nodes. */
    private void inviteEmptyMetaservers(
            NodeFiles files, ClusterLayout layout, RootCredentials root, Map<String, String> variables)
            throws IOException, StartException, InterruptedException, AdminFailure {
        List<ClusterNode> empty = new ArrayList<>(layout.of(Node.Role.METASERVER));
        List<ClusterNode> joined = files.joined(empty);
        empty.removeAll(joined);
        if (joined.size() != 1 || empty.isEmpty()) {
            return;
        }
        ClusterNode restored = joined.getFirst();
        // The restored safeguards would delay the tokens, so the root key is exempt until they exist.
        Map<String, String> rescue = new HashMap<>(variables);
        rescue.put("COFFER_LOCKS_RESCUE_KEY", root.accessKey());
        NodeProcess process = process(restored);
        process.terminate(STOP_TIMEOUT);
        // A session from an earlier code would take the place of that key.
        try (Membership members = new Membership(restored, root, Map.of())) {
            process.start(files.config(restored), rescue);
            process.awaitMetaserver(READY_TIMEOUT);
            for (ClusterNode node : empty) {
                files.invite(node, members.invite(node.role()));
            }
        } finally {
            process.terminate(STOP_TIMEOUT);
        }
    }

    /** Founds the metadata anew in the first metaserver, and starts the cluster. */
    Started restore(RestoreSource backup, Map<String, String> environment)
            throws IOException, StartException, InterruptedException, AdminFailure {
        ClusterLayout layout = separateLayout("restore");
        NodeFiles files = new NodeFiles(directory, path, layout);
        List<ClusterNode> metaservers = layout.of(Node.Role.METASERVER);
        for (ClusterNode node : metaservers) {
            if (process(node).running().isPresent()) {
                throw new StartException(node.name() + " still runs: a restore needs all metaservers stopped");
            }
            ClusterRestore.requireNoMetadata(files.metaserver(node));
        }
        for (ClusterNode node : files.joined(layout.nodes())) {
            backup.requireSameCluster(path, files.identity(node).map(NodeIdentity::cluster));
        }
        startDataservers();
        new ClusterRestore(files.metaserver(metaservers.getFirst()), backup, ClusterRestore.PATIENCE).run();
        for (ClusterNode node : metaservers.subList(1, metaservers.size())) {
            files.forgetIdentity(node);
        }
        // The restore has already made the gateways shut down, so this waits until they are gone.
        for (ClusterNode node : layout.of(Node.Role.GATEWAY)) {
            process(node).terminate(STOP_TIMEOUT);
        }
        return start(layout, "", environment);
    }

    /** Starts the dataservers that still have their directories, without waiting for them. */
    void startDataservers() throws IOException, StartException {
        ClusterLayout layout = layout();
        NodeFiles files = new NodeFiles(directory, path, layout);
        for (ClusterNode node : layout.of(Node.Role.DATASERVER)) {
            if (files.exist(node)) {
                process(node).start(files.config(node), Map.of());
            }
        }
    }

    private static boolean allExist(NodeFiles files, List<ClusterNode> nodes) throws IOException {
        for (ClusterNode node : nodes) {
            if (!files.exist(node)) {
                return false;
            }
        }
        return true;
    }

    /** Makes a token and the configuration of each process that has none yet. */
    private static void invite(
            NodeFiles files, ClusterNode first, List<ClusterNode> nodes, RootCredentials root, String protection)
            throws IOException, AdminFailure {
        try (Membership members = new Membership(first, root)) {
            for (ClusterNode node : nodes) {
                if (!files.exist(node)) {
                    files.write(node, members.invite(node.role()), protection);
                }
            }
        }
    }

    private ClusterLayout founded(ClusterLayout.Size size) throws IOException, StartException {
        Optional<ClusterLayout> existing = ClusterLayout.read(directory);
        if (existing.isPresent()) {
            return existing.get();
        }
        Set<Integer> taken = new HashSet<>();
        for (int i = 0; i < 2 * size.gateways(); i++) {
            taken.add(size.s3Port() + i);
        }
        ClusterLayout made = ClusterLayout.of(size, () -> LoopbackPorts.free(taken));
        made.write(directory);
        return made;
    }

    /** Stops all processes. Gateways stop first, because their requests in flight need the other roles. */
    void stop() throws IOException, StartException, InterruptedException {
        ClusterLayout layout = layout();
        for (Node.Role role : List.of(Node.Role.GATEWAY, Node.Role.DATASERVER, Node.Role.METASERVER)) {
            List<ClusterNode> nodes = layout.of(role);
            for (ClusterNode node : nodes) {
                process(node).running().ifPresent(ProcessHandle::destroy);
            }
            for (ClusterNode node : nodes) {
                progress.accept("Stopping " + node.name());
                process(node).terminate(STOP_TIMEOUT);
            }
        }
    }

    void kill(String name) throws IOException, StartException, InterruptedException {
        process(layout().require(name)).kill(STOP_TIMEOUT);
    }

    /** Stops a process, if it runs, and starts it again; returns when it is ready. */
    void restart(String name, Map<String, String> environment)
            throws IOException, StartException, InterruptedException {
        ClusterLayout layout = layout();
        ClusterNode node = layout.require(name);
        NodeFiles files = new NodeFiles(directory, path, layout);
        if (!files.exist(node)) {
            throw new StartException(
                    name + " has lost its directory: replace it with 'coffer cluster add' and 'remove'");
        }
        RootCredentials root = rootPair(environment);
        NodeProcess process = process(node);
        process.terminate(STOP_TIMEOUT);
        process.start(
                files.config(node),
                node.role() == Node.Role.DATASERVER
                        ? Map.of()
                        : Map.of(
                                RootCredentials.ACCESS_VARIABLE, root.accessKey(),
                                RootCredentials.SECRET_VARIABLE, root.secretKey()));
        process.awaitReady(READY_TIMEOUT);
    }

    /** Adds a node to the running cluster. Returns when its process is ready; a metaserver receives the metadata afterwards. */
    ClusterNode add(Node.Role role, Map<String, String> environment)
            throws IOException, StartException, InterruptedException, AdminFailure {
        ClusterLayout before = separateLayout("add");
        ClusterNode asked = running(before, "");
        RootCredentials root = rootPair(environment);
        Set<Integer> taken = new HashSet<>();
        for (ClusterNode node : before.nodes()) {
            for (String address : List.of(node.address(), node.peerAddress(), node.adminAddress())) {
                if (!address.isEmpty()) {
                    taken.add(HostPort.parse(address).port());
                }
            }
        }
        ClusterNode added = before.next(
                freeName(before, role),
                role,
                role == Node.Role.GATEWAY ? behindGateways(before, taken) : () -> LoopbackPorts.free(taken));
        try (Membership members = new Membership(asked, root)) {
            ClusterLayout after = before.with(added);
            NodeFiles files = new NodeFiles(directory, path, after);
            files.write(added, members.invite(role), "");
            after.write(directory);
            files.renewMetaservers(before);
            restart(added.name(), environment);
            if (role == Node.Role.METASERVER) {
                members.takeIn(added);
            }
        }
        return added;
    }

    /** Supplies the two ports after those of the last gateway if they are free, and otherwise any free ports. */
    private static ClusterLayout.FreePorts behindGateways(ClusterLayout layout, Set<Integer> taken) {
        int last = layout.of(Node.Role.GATEWAY).stream()
                .mapToInt(gateway -> HostPort.parse(gateway.adminAddress()).port())
                .max()
                .orElse(0);
        boolean free =
                last > 0 && last + 2 <= MAX_PORT && LoopbackPorts.isFree(last + 1) && LoopbackPorts.isFree(last + 2);
        PrimitiveIterator.OfInt next = IntStream.of(last + 1, last + 2).iterator();
        return free ? next::nextInt : () -> LoopbackPorts.free(taken);
    }

    /**
     * Finds a name that neither a process nor the files of a former process use. The directories of removed nodes stay,
     * and those of lost nodes may be gone. A directory that has only a mounted disk is waiting for its node, so its
     * name is free.
     */
    private String freeName(ClusterLayout layout, Node.Role role) throws IOException {
        List<String> taken = layout.nodes().stream().map(ClusterNode::name).toList();
        for (int number = 1; ; number++) {
            String name = role.word() + "-" + number;
            if (!taken.contains(name)
                    && !directory.exists(name + "/" + NodeFiles.CONFIG)
                    && !directory.exists(name + "/data")) {
                return name;
            }
        }
    }

    /**
     * Removes a node from the cluster permanently, after moving its data to other nodes. Its directory stays. The next
     * call finishes an interrupted removal.
     *
     * @return whether it has a directory
     */
    boolean remove(String name, Map<String, String> environment)
            throws IOException, StartException, InterruptedException, AdminFailure {
        ClusterLayout before = separateLayout("remove");
        ClusterNode removed = before.require(name);
        int alike = before.of(removed.role()).size();
        if (alike == 1) {
            throw new StartException(name + " is the only " + removed.command() + ": add another one first");
        }
        if (removed.role() == Node.Role.METASERVER && alike == GroupSize.FOR_ONE_LOSS) {
            throw new StartException("with " + (alike - 1) + " metaservers none could fail: add another one first");
        }
        RootCredentials root = rootPair(environment);
        try (Membership members = new Membership(running(before, name), root)) {
            if (members.has(removed)) {
                members.empty(removed);
                if (removed.role() == Node.Role.GATEWAY) {
                    // The gateway stops gracefully, so that it finishes its requests in flight.
                    process(removed).terminate(STOP_TIMEOUT);
                    members.awaitAbsence(removed, STOP_TIMEOUT);
                }
                members.removeWhenEmpty(removed, EMPTY_TIMEOUT);
            }
        }
        process(removed).terminate(STOP_TIMEOUT);
        ClusterLayout after = before.without(removed);
        after.write(directory);
        new NodeFiles(directory, path, after).renewMetaservers(before);
        return directory.exists(name);
    }

    /** Finds a ready process that serves the admin API, other than the named one. */
    private ClusterNode running(ClusterLayout layout, String except) throws IOException, StartException {
        for (Node.Role role : List.of(Node.Role.METASERVER, Node.Role.GATEWAY)) {
            for (ClusterNode node : layout.of(role)) {
                if (!node.name().equals(except) && process(node).state() == NodeProcess.State.READY) {
                    return node;
                }
            }
        }
        throw new StartException("no other metaserver or gateway runs: start the cluster first");
    }

    private ClusterLayout separateLayout(String command) throws IOException, StartException {
        ClusterLayout layout = layout();
        if (layout.hasCombinedRoles()) {
            throw new StartException(
                    "'coffer cluster " + command + "' needs a cluster that was created without --nodes");
        }
        return layout;
    }

    private ClusterLayout layout() throws IOException, StartException {
        return ClusterLayout.read(directory)
                .orElseThrow(() -> new StartException("there is no cluster in " + path + ": start one"));
    }

    private NodeProcess process(ClusterNode node) throws IOException, StartException {
        MemoryBudget share = MemoryBudget.PROCESS.dividedBy(layout().nodes().size());
        return new NodeProcess(node, directory.subdirectory(node.name()), path + "/" + node.name(), launcher, share);
    }
}
