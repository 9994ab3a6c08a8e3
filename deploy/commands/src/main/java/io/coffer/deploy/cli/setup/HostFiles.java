package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinClient;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.cli.admin.client.HostDefaults;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.RemovedHost;
import io.coffer.deploy.recovery.ReturningHost;
import io.coffer.deploy.trust.TrustFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files that a set-up writes. Their order makes a run repeatable: {@code node.yaml} comes after everything that the service needs, and is never
 * replaced. {@code ca.pem} comes last, once the service has started, and so marks a finished set-up.
 */
final class HostFiles {
    private static final String OWNER = "coffer:";

    private final Machine machine;
    private final Path etc;
    private final Path state;

    HostFiles(Machine machine) {
        this.machine = machine;
        this.etc = machine.path(HostDefaults.DIRECTORY);
        this.state = machine.path("/var/lib/coffer");
    }

    Path configuration() {
        return etc.resolve("node.yaml");
    }

    Path authority() {
        return etc.resolve("ca.pem");
    }

    Path state() {
        return state;
    }

    Path rootKey() {
        return keys(Node.Role.METASERVER).resolve(RootCredentials.FILE);
    }

    private Path token() {
        return etc.resolve("node.token");
    }

    Path directory(Node.Role role) {
        return state.resolve(role.word());
    }

    private Path keys(Node.Role role) {
        return directory(role).resolve(RootCredentials.KEYS);
    }

    /**
     * The configuration of an earlier run; empty on a fresh host.
     *
     * @throws SetupException if the host was configured in another way, or has the remains of a node
     */
    Optional<CombinedConfig> existing() throws SetupException, ConfigException {
        if (Files.exists(configuration())) {
            if (Files.notExists(etc.resolve(HostDefaults.FILE))) {
                throw new SetupException(
                        configuration()
                                + " was written by hand, and is never overwritten: start the service coffer-node, or move the file away");
            }
            return Optional.of(load());
        }
        for (Node.Role role : HostPlan.ALL_ROLES) {
            if (Files.exists(keys(role).resolve(NodeIdentity.FILE))
                    || Files.exists(directory(role).resolve(RemovedHost.MARK))) {
                throw new SetupException(directory(role)
                        + " belongs to a node of a cluster: restore its configuration, or move the directory away");
            }
        }
        return Optional.empty();
    }

    /** The configuration that this run has just written. */
    CombinedConfig written() throws SetupException {
        try {
            return load();
        } catch (ConfigException e) {
            throw new SetupException(String.valueOf(e.getMessage()));
        }
    }

    CombinedConfig load() throws ConfigException {
        return CombinedConfig.load(ConfigSource.ofFile(configuration().toString(), Map.of(), Set.of()));
    }

    /** The identity of any role that has joined. */
    static Optional<NodeIdentity> identity(CombinedConfig config) throws IOException {
        for (Node.Role role : config.process().roles()) {
            Optional<NodeIdentity> identity =
                    NodeIdentity.load(config.node(role).keys());
            if (identity.isPresent()) {
                return identity;
            }
        }
        return Optional.empty();
    }

    /** Stores the given key pair, or a new one, before the first start of the service. */
    void writeRootKey(Optional<RootCredentials> given)
            throws SetupException, StartException, IOException, InterruptedException {
        Files.setPosixFilePermissions(
                Files.createDirectories(keys(Node.Role.METASERVER)), PosixFilePermissions.fromString("rwx------"));
        RealFileSystem keys = RealFileSystem.at(keys(Node.Role.METASERVER));
        (given.isPresent() ? given.get() : RootCredentials.find(Map.of(), keys, new SecureRandom())).save(keys);
        machine.programs().run("chown", OWNER, state.toString());
        machine.programs()
                .run("chown", "-R", "-h", OWNER, directory(Node.Role.METASERVER).toString());
    }

    void writeToken(Invitation token) throws SetupException, IOException, InterruptedException {
        write(token(), token.text() + "\n", "rw-------");
        machine.programs().run("chown", OWNER, token().toString());
    }

    /** @param protection present on the host that founds the cluster */
    void writeConfiguration(
            HostPlan plan,
            List<HostPort> metaservers,
            Optional<ProtectionPolicy> protection,
            FormerSettings settings,
            Dialogue dialogue)
            throws SetupException, IOException, InterruptedException {
        Path rootKeyFile = etc.resolve("encryption.key");
        if (!settings.rootKey().isEmpty()) {
            write(rootKeyFile, settings.rootKey() + "\n", "rw-------");
            machine.programs().run("chown", OWNER, rootKeyFile.toString());
        }
        String yaml = yaml(plan, metaservers, protection);
        try {
            CombinedConfig.load(new ConfigSource("node.yaml", settings.addTo(yaml, rootKeyFile), Map.of(), Set.of()));
        } catch (ConfigException | IllegalArgumentException e) {
            settings.keepEssentials(String.valueOf(e.getMessage()), dialogue);
        }
        for (Path disk : plan.directories()) {
            machine.programs().run("chown", OWNER, disk.toString());
        }
        new DiskDropIn(machine, NodeService.UNIT).add(plan.directories());
        boolean gateway = plan.runs(Node.Role.GATEWAY);
        boolean metaserver = plan.runs(Node.Role.METASERVER);
        String withoutGateway =
                metaserver ? "http://" + HostPlan.loopback(plan.ports().metaserverAdmin()) : "";
        HostDefaults defaults = new HostDefaults(
                gateway && !(metaserver && settings.bindsConsole())
                        ? "https://" + plan.reachedAt(plan.ports().console())
                        : withoutGateway,
                authority().toString(),
                metaserver ? directory(Node.Role.METASERVER).toString() : "");
        createTrustDirectory();
        write(etc.resolve(HostDefaults.FILE), defaults.text(), "rw-r--r--");
        write(configuration(), settings.addTo(yaml, rootKeyFile), "rw-r--r--");
    }

    /**
     * Makes the service's user the owner of all that root has written, and of the files of an earlier installation,
     * whose user had another id.
     */
    void handOver(List<Path> disks) throws SetupException, IOException, InterruptedException {
        machine.programs()
                .run("chown", "-R", "-h", OWNER, Files.createDirectories(state).toString());
        for (Path disk : disks) {
            // A dead disk must not stop the others.
            machine.programs().attempt(List.of("chown", "-R", "-h", OWNER, disk.toString()));
        }
    }

    void handOver(ReturningHost host) throws SetupException, IOException, InterruptedException {
        handOver(host.usableDisks().stream().map(Path::of).toList());
    }

    /** Makes the host's next dataserver take over the id of the node that its disks belong to. */
    void succeed(NodeId dataserver) throws IOException {
        Files.createDirectories(keys(Node.Role.DATASERVER));
        JoinClient.succeed(RealFileSystem.at(keys(Node.Role.DATASERVER)), dataserver, new SecureRandom());
    }

    /**
     * The text of {@code node.yaml}. No value needs escaping, because each has passed a check that allows neither
     * quotes nor backslashes.
     */
    private String yaml(HostPlan plan, List<HostPort> metaservers, Optional<ProtectionPolicy> protection) {
        Answers.PortNumbers ports = plan.ports();
        Path identity = keys(Node.Role.GATEWAY).resolve(NodeIdentity.FILE);
        return """
                # The roles of this host. Restart coffer-node after a change. See docs/deploy/node.md.
                roles: [%s]
                node:
                  name: "%s"
                  location: "%s"
                  directory: "%s"
                  metaservers: %s
                %s
                %s
                advertise: "%s"
                s3:
                  address: "%s"
                admin:
                  address: "%s"
                # With the node's own file here, the gateway presents a certificate that the cluster issues. Clients trust it through ca.pem.
                tls:
                  enabled: true
                  certificate: "%s"
                  key: "%s"

                %s%s%smetaserver:
                  admin: "%s"
                dataserver:
                  admin: "%s"
                """.formatted(
                String.join(", ", plan.roleNames()),
                plan.name(),
                plan.location(),
                state,
                list(metaservers),
                protection
                        .map(policy -> "initialize: true\nfounding:\n  protection: " + policy.large()
                                + (policy.smallClass().isDefault() ? "" : "\n  small-class: " + policy.smallClass()))
                        .orElse("  token-file: \"" + token() + "\""),
                plan.disks().isEmpty() ? "" : "disks: " + list(plan.directories()) + "\n",
                plan.address(),
                plan.bound(ports.s3()),
                plan.bound(ports.console()),
                identity,
                identity,
                listener("rpc", plan, ports.rpc()),
                listener("raft", plan, ports.raft()),
                listener("chunks", plan, ports.chunks()),
                HostPlan.loopback(ports.metaserverAdmin()),
                HostPlan.loopback(ports.dataserverAdmin()));
    }

    private static String listener(String section, HostPlan plan, int port) {
        return "%s:\n  address: \"%s\"\n  advertise: \"%s\"\n".formatted(section, plan.bound(port), plan.address());
    }

    private static String list(List<?> items) {
        return items.stream().map(item -> "\"" + item + "\"").collect(Collectors.joining(", ", "[", "]"));
    }

    private static String pem(NodeIdentity identity) throws CertificateEncodingException {
        Base64.Encoder base64 = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));
        return "-----BEGIN CERTIFICATE-----\n"
                + base64.encodeToString(identity.authority().getEncoded()) + "\n-----END CERTIFICATE-----\n";
    }

    /** Makes the directory in which the service keeps the roots current. Its sandbox allows that only if the directory exists at its start. */
    private void createTrustDirectory() throws SetupException, IOException, InterruptedException {
        createDirectory(etc.resolve(TrustFile.DIRECTORY));
        machine.programs()
                .run("chown", "-h", OWNER, etc.resolve(TrustFile.DIRECTORY).toString());
    }

    /**
     * @param pem the certificate that is used until the service has written the roots, which it cannot do during a
     *     recovery or an upgrade
     */
    void writeAuthority(String pem) throws IOException {
        Path kept = Path.of(TrustFile.DIRECTORY, TrustFile.FILE);
        if (Files.notExists(etc.resolve(TrustFile.DIRECTORY))) {
            write(authority(), pem, "rw-r--r--");
            return;
        }
        // The draft lies outside the service's directory, where the service could replace it with a link.
        Path draft = etc.resolve(".ca.pem");
        write(draft, pem, "rw-r--r--");
        try {
            Files.createLink(etc.resolve(kept), draft);
        } catch (FileAlreadyExistsException e) {
            // The service has already written the roots.
        } finally {
            Files.delete(draft);
        }
        Files.deleteIfExists(authority());
        Files.createSymbolicLink(authority(), kept);
        RealFileSystem.at(etc).syncDirectory("");
    }

    /** The roots that verify this host's gateway. */
    String roots(NodeIdentity identity) throws IOException, CertificateEncodingException {
        Path kept = etc.resolve(TrustFile.DIRECTORY).resolve(TrustFile.FILE);
        return Files.isRegularFile(kept, LinkOption.NOFOLLOW_LINKS) ? Files.readString(kept) : pem(identity);
    }

    /** Creates a directory that the service's user can enter, whatever the umask. */
    static void createDirectory(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(directory), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    /** Replaces the content of an operator's file at once, and keeps its owner, its permissions and the links to it. */
    static void rewrite(Path file, String text) throws IOException {
        Path real = file.toRealPath();
        Path draft = real.resolveSibling("." + real.getFileName() + ".coffer");
        try {
            Files.copy(real, draft, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(draft, text, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
            Files.move(draft, real, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        RealFileSystem.at(real.resolveSibling(".").normalize()).syncDirectory("");
    }

    /** The file appears whole and with its permissions, whatever the umask. */
    static void write(Path file, String text, String permissions) throws IOException {
        Path directory = file.resolveSibling(".").normalize();
        createDirectory(directory);
        Path draft = Files.createTempFile(directory, ".setup", "");
        try {
            Files.writeString(draft, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        RealFileSystem.at(directory).syncDirectory("");
    }
}
