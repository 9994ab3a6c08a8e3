package io.coffer.deploy.cli.pod;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.migration.MigrationNotice;
import io.coffer.deploy.migration.MigrationPlan;
import io.coffer.deploy.single.StoreMigration;
import io.coffer.gateway.api.admin.hardware.TokenOperations.CreatedToken;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code coffer pod}, the init container of the Helm chart. It may be interrupted and repeated at any point.
 *
 * <p>Every volume gets a random id. The shared secret records the id of the founder's volume before the founding begins, so an empty volume never
 * founds a second cluster, even while all other pods are down. The id is also part of the nodes' names, because the nodes of a lost volume keep
 * theirs until an operator removes them.
 */
@Command(name = "pod", description = "Prepare a pod of the Helm chart, which runs this command itself.")
public final class PodCommand implements Callable<Integer> {
    private static final String ACCESS_KEY = "access-key";
    private static final String SECRET_KEY = "secret-key";
    private static final String FOUNDER = "founder";
    private static final String UNKNOWN_FOUNDER = "unknown";
    private static final String DATA = "/data";
    private static final String STORE = "store";
    private static final String NODE = "node";
    private static final String VOLUME_ID = NODE + "/volume-id";
    private static final String OUTPUT = "/run/coffer";

    /** The file that marks a recovery. The chart creates it from its value {@code recovery}. */
    private static final String RECOVERY = "config/recovery";

    private static final String GIVEN_TOKEN = "given-token";
    private static final int MAX_TOKEN_BYTES = 4096;
    private static final int ID_BYTES = 4;
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int CONNECT_TIMEOUT_MILLIS = 3000;

    /** The pause after a refusal that needs a person's approval or code. The wait may take days, and each refusal is audited. */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(5);

    /**
     * The lifetime of a join token. The server's container may wait long for its image, and this command is not
     * repeated when that container restarts.
     */
    private static final String TOKEN_LIFE = "24h";

    private final SecureRandom random = new SecureRandom();
    private final MetaserverConfig defaults = new MetaserverConfig();

    @Option(names = "--name", paramLabel = "POD", required = true, description = "The name of this pod.")
    private String name = "";

    @Option(names = "--secret", paramLabel = "NAME", required = true, description = "The secret that the pods share.")
    private String secretName = "";

    @Option(
            names = "--peers",
            paramLabel = "HOST",
            split = ",",
            description = "The host names of the first pods of a cluster. Default: none, for a single node")
    private List<String> peers = List.of();

    @Mixin
    private PodLocation location = new PodLocation();

    @Mixin
    private PodDisks disks = new PodDisks();

    @Override
    public Integer call() throws IOException, StartException, InterruptedException, URISyntaxException {
        FileSystem data = RealFileSystem.at(DATA);
        if (data.exists(peers.isEmpty() ? NODE : STORE)) {
            throw new StartException("the volume belongs to " + (peers.isEmpty() ? "a cluster" : "a single node")
                    + ": restore the former value of 'replicas', or install another release and copy the objects");
        }
        if (peers.isEmpty()) {
            awaitMigration(List.of(DATA + "/" + STORE), System.err::println);
        }
        try (ApiServer api = new ApiServer(System.getenv())) {
            SharedSecret secret = new SharedSecret(api, secretName);
            RootCredentials root = rootKey(secret);
            if (!peers.isEmpty()) {
                prepareNode(data, secret, root, hardware(api));
            }
        }
        return 0;
    }

    /**
     * Waits until an operator has migrated an older store. The server would exit at once with such a store, and leave
     * no container in which to run the migration.
     */
    void awaitMigration(List<String> store, Consumer<String> log) throws InterruptedException {
        Optional<MigrationPlan> due = storedPlan(store).filter(MigrationPlan::isDue);
        if (due.isPresent()) {
            log.accept(
                    "Waiting, because " + MigrationNotice.withCommand(due.get().from(), store));
            log.accept("Run it with 'kubectl exec -it " + name + " -c prepare --'.");
            while (storedPlan(store).map(MigrationPlan::isDue).orElse(true)) {
                Thread.sleep(PAUSE);
            }
            // The end of this container would cut the command off before it has reported its success.
            Thread.sleep(PAUSE_AFTER_REFUSAL);
        }
    }

    private static Optional<MigrationPlan> storedPlan(List<String> store) {
        try {
            return StoreMigration.stored(store);
        } catch (StartException e) {
            // The server reports what is wrong with its directory.
            return Optional.empty();
        }
    }

    private RootCredentials rootKey(SharedSecret secret) throws IOException, StartException {
        Optional<RootCredentials> given = RootCredentials.own(System.getenv());
        if (given.isPresent()) {
            return given.get();
        }
        RootCredentials made = RootCredentials.generate(random);
        Map<String, String> stored =
                secret.addMissing(Map.of(ACCESS_KEY, made.accessKey(), SECRET_KEY, made.secretKey()));
        return new RootCredentials(
                Objects.requireNonNull(stored.get(ACCESS_KEY)), Objects.requireNonNull(stored.get(SECRET_KEY)), false);
    }

    /** The variables for the location and the disks, unless the chart sets them itself. */
    private String hardware(ApiServer api) throws IOException, StartException {
        Optional<String> found = location.find(node -> ApiServer.parse(
                api.send("nodes/" + node, HttpRequest.newBuilder().GET()),
                "this pod takes its location from the labels of that node. Allow its service account to get nodes,"
                        + " or leave the values location.siteLabel and location.rackLabel empty"));
        return found.map(text -> "COFFER_NODE_LOCATION=" + text + "\n").orElse("")
                + disks.variables(RealFileSystem.at("/"), DATA);
    }

    private void prepareNode(FileSystem data, SharedSecret secret, RootCredentials root, String hardware)
            throws IOException, InterruptedException {
        String id = volumeId(data);
        boolean joined = data.exists(NODE + "/metaserver/" + RootCredentials.KEYS + "/" + NodeIdentity.FILE);
        boolean founds = false;
        boolean recovers = RealFileSystem.at("/").exists(RECOVERY);
        if (recovers) {
            var _ = secret.addMissing(Map.of(FOUNDER, UNKNOWN_FOUNDER));
        } else if (joined || name.endsWith("-0")) {
            boolean exists = joined || peers.stream().anyMatch(this::isMember);
            String founder = secret.addMissing(Map.of(FOUNDER, exists ? UNKNOWN_FOUNDER : id))
                    .get(FOUNDER);
            founds = id.equals(founder) && (joined || !exists);
            if (!joined && !founds) {
                System.err.println("The volume is empty, but a cluster was founded before, so this pod joins it."
                        + " If all its volumes were deleted, uninstall the release and delete the secret " + secretName
                        + ".");
            }
        }
        FileSystem output = RealFileSystem.at(OUTPUT);
        String variables = hardware + "COFFER_NODE_NAME=%s-%s\nCOFFER_INITIALIZE=%s\n".formatted(name, id, founds);
        if (!joined && !founds && !recovers) {
            List<URI> admins = peers.stream()
                    .map(peer -> URI.create(
                            "http://" + peer + ":" + defaults.admin().address().port()))
                    .toList();
            output.replace(
                    "token",
                    awaitToken(admins, root, output, System.err::println).getBytes(StandardCharsets.UTF_8));
            variables += "COFFER_NODE_TOKEN_FILE=" + OUTPUT + "/token\n";
        }
        output.replace("variables", variables.getBytes(StandardCharsets.UTF_8));
        System.out.println(name + (joined ? " is a member" : founds ? " founds the cluster" : " joins the cluster"));
    }

    String volumeId(FileSystem data) throws IOException {
        if (!data.exists(VOLUME_ID)) {
            byte[] id = new byte[ID_BYTES];
            random.nextBytes(id);
            data.createDirectories(NODE);
            data.replace(VOLUME_ID, id);
        }
        return HexFormat.of().formatHex(data.readSmall(VOLUME_ID, ID_BYTES));
    }

    /** Whether a peer accepts Raft connections. Only a member of a cluster does, and it does so even without a majority. */
    private boolean isMember(String peer) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(peer, defaults.raft().address().port()), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Waits without a limit, because the pod can do nothing else. Each reason is printed once.
     *
     * <p>The call has no TLS, and a peer's former address may belong to a stranger by now. So the token is sealed: whoever reads or repeats the call
     * learns nothing, and nobody can answer with the token of another cluster.
     */
    String awaitToken(List<URI> admins, RootCredentials root, FileSystem output, Consumer<String> log)
            throws InterruptedException {
        Set<String> told = new HashSet<>();
        BiConsumer<String, String> tell = (kind, reason) -> {
            if (told.add(kind)) {
                log.accept("Waiting for a join token: " + reason);
            }
        };
        while (true) {
            try {
                if (output.exists(GIVEN_TOKEN)) {
                    return Invitation.parse(
                                    new String(output.readSmall(GIVEN_TOKEN, MAX_TOKEN_BYTES), StandardCharsets.UTF_8))
                            .text();
                }
            } catch (IOException | IllegalArgumentException e) {
                tell.accept(GIVEN_TOKEN, OUTPUT + "/" + GIVEN_TOKEN + ": " + e.getMessage());
            }
            Duration pause = PAUSE;
            for (URI admin : admins) {
                try (AdminClient client = new AdminClient(
                        admin, root.accessKey(), root.secretKey(), Trust.SYSTEM, InstantSource.system())) {
                    Map<String, String> wanted = Map.of("role", "metaserver", "ttl", TOKEN_LIFE, "sealFor", name);
                    String sealed =
                            client.post(CreatedToken.class, wanted, "tokens").token();
                    return Invitation.open(sealed, client.secretKey(), name, random)
                            .text();
                } catch (GeneralSecurityException e) {
                    tell.accept(admin.toString(), "the answer of " + admin + " is not sealed with the root key");
                } catch (AdminFailure e) {
                    if (e.is(RequestError.SECOND_FACTOR_REQUIRED) || e.is(RequestError.APPROVAL_REQUIRED)) {
                        pause = PAUSE_AFTER_REFUSAL;
                        tell.accept(e.code(), advice(e));
                    } else {
                        tell.accept(admin + " " + e.code(), String.valueOf(e.getMessage()));
                    }
                }
            }
            Thread.sleep(pause);
        }
    }

    private String advice(AdminFailure refusal) {
        return (refusal.is(RequestError.APPROVAL_REQUIRED)
                        ? refusal.getMessage() + " This pod repeats it by itself."
                        : "the cluster requires a one-time code, which a pod does not have.")
                + " An operator can run 'coffer admin token create --role metaserver --bare > token', and then 'kubectl exec -i %s -c prepare -- dd of=%s/%s < token'."
                        .formatted(name, OUTPUT, GIVEN_TOKEN);
    }
}
