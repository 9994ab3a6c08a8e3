package io.coffer.gateway.api.admin.hardware;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Join tokens in the admin interface. A token's secret leaves once, to whoever made it. Thread-safe. */
public final class TokenOperations {
    /** The role under which the API lists a host token. */
    private static final String HOST_ROLE = "host";

    private static final Duration DEFAULT_TTL = Duration.ofHours(1);
    private static final Duration MIN_TTL = Duration.ofMinutes(1);
    private static final Duration MAX_TTL = Duration.ofDays(30);
    private static final int METASERVERS_IN_LINE = 3;

    static final Field TTL = Field.name("ttl", "How long it is valid, from 1 min to 30 d. Default: 1 h.");

    private final MetadataService metadata;
    private final Authenticator authenticator;
    private final Supplier<Optional<X509Certificate>> authority;
    private final InstantSource clock;
    private final SecureRandom random;

    TokenOperations(
            AdminDependencies dependencies,
            Authenticator authenticator,
            Supplier<Optional<X509Certificate>> authority) {
        this.metadata = dependencies.metadata();
        this.authenticator = authenticator;
        this.authority = authority;
        this.clock = dependencies.clock();
        this.random = dependencies.secrets();
    }

    public record CreatedToken(
            @Meaning("It is never shown again.") String token,
            String id,
            String role,
            String expires,

            @Meaning("For the role host, the command that joins a host; otherwise empty.")
            String joinLine) {
        @Override
        public String toString() {
            return "CreatedToken[" + id + "]";
        }
    }

    public record ListedToken(
            String id,
            String role,
            @Meaning("OPEN, USED or EXPIRED.") String state,

            @Meaning("The node that used it; empty while it is unused.")
            String nodeId,

            String expires) {
        static ListedToken of(JoinToken token, long nowMillis) {
            NodeId user = token.node();
            String state = user != null ? "USED" : token.expiresMillis() <= nowMillis ? "EXPIRED" : "OPEN";
            return new ListedToken(
                    token.id(),
                    token.forHosts() ? HOST_ROLE : token.role().word(),
                    state,
                    user == null ? "" : user.toString(),
                    Times.text(token.expiresMillis()));
        }
    }

    CreatedToken create(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String named = request.required("role");
        boolean forHosts = named.equals(HOST_ROLE);
        Node.Role role = forHosts ? Node.Role.METASERVER : role(named);
        String recipient = request.optional("sealFor");
        if (forHosts && !recipient.isEmpty()) {
            throw AdminException.invalid("only the token of one node can be sealed");
        }
        Duration ttl = ttl(request.optional("ttl"));
        if (forHosts) {
            return createForHosts(request, ttl, List.of());
        }
        Invitation invitation = invite();
        String text = recipient.isEmpty()
                ? invitation.text()
                : invitation.sealed(authenticator.secretOf(request.signed()), recipient, random);
        return new CreatedToken(text, invitation.id(), named, store(request, invitation, role, ttl, false), "");
    }

    /** @param replaced nodes that the line names only if they are up */
    CreatedToken createForHosts(AdminRequest request, Duration ttl, List<Node> replaced)
            throws AdminException, RefusedException, RequestException {
        Invitation invitation = invite();
        String line = new JoinLine(metaservers(replaced), invitation).text();
        String expires = store(request, invitation, Node.Role.METASERVER, ttl, true);
        return new CreatedToken(invitation.text(), invitation.id(), HOST_ROLE, expires, line);
    }

    private Invitation invite() throws AdminException {
        X509Certificate issuer = authority
                .get()
                .orElseThrow(() -> new AdminException(
                        409,
                        "OneProcess",
                        "this store is one process and has no certificate authority: nothing can join"));
        return Invitation.make(issuer, random);
    }

    /** Returns the time at which the token expires. */
    private String store(AdminRequest request, Invitation invitation, Node.Role role, Duration ttl, boolean forHosts)
            throws AdminException, RefusedException, RequestException {
        if (Renewal.stored(metadata)
                .read()
                .value()
                .filter(Renewal::withholdsSecrets)
                .isPresent()) {
            throw new AdminException(
                    409,
                    "RenewalRunning",
                    "nothing can join while the secrets are being renewed; 'coffer admin secrets status' shows the progress");
        }
        request.protect(Act.CREATE_JOIN_TOKEN, "the cluster");
        long expires = clock.instant().plus(ttl).toEpochMilli();
        metadata.submit(new ClusterCommand.CreateToken(
                invitation.id(), role, ByteBuffer.wrap(invitation.secretHash()), expires, forHosts));
        return Times.text(expires);
    }

    private List<HostPort> metaservers(List<Node> replaced) throws AdminException, RefusedException, RequestException {
        List<HostPort> addresses = metadata.clusterMap().nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .filter(node -> node.state() == Node.State.UP || !node.isDeparting() && !replaced.contains(node))
                .sorted(Comparator.comparing((Node node) -> node.state() != Node.State.UP)
                        .thenComparing(node -> node.isDeparting() || replaced.contains(node))
                        .thenComparing(Node::name))
                .limit(METASERVERS_IN_LINE)
                .map(node -> HostPort.parse(node.address()))
                .toList();
        if (addresses.isEmpty()) {
            throw new AdminException(503, "ServiceUnavailable", "no metaserver has registered yet: try again");
        }
        return addresses;
    }

    Page<ListedToken> list(AdminRequest request) throws RefusedException, RequestException {
        return Page.all(tokens().stream()
                .sorted(Comparator.comparingLong(JoinToken::expiresMillis).thenComparing(JoinToken::id))
                .map(token -> ListedToken.of(token, clock.millis()))
                .toList());
    }

    void delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String id = request.path("token");
        if (tokens().stream().noneMatch(token -> token.id().equals(id))) {
            // Not repeated in the message: somebody may have given the whole token for its id.
            throw new AdminException(
                    404, "NoSuchToken", "there is no such token; its id is what comes before the first dot");
        }
        metadata.submit(new ClusterCommand.DeleteToken(id));
    }

    private List<JoinToken> tokens() throws RefusedException, RequestException {
        return metadata.query(new ClusterQuery.ListTokens()).tokens();
    }

    private static Node.Role role(String named) throws AdminException {
        try {
            if (named.equals(named.toLowerCase(Locale.ROOT))) {
                return Node.Role.valueOf(named.toUpperCase(Locale.ROOT));
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw AdminException.invalid("'role' must be gateway, metaserver, dataserver or host");
    }

    static Duration ttl(String text) throws AdminException {
        try {
            Duration ttl = text.isEmpty() ? DEFAULT_TTL : Durations.parse(text);
            if (ttl.compareTo(MIN_TTL) >= 0 && ttl.compareTo(MAX_TTL) <= 0) {
                return ttl;
            }
        } catch (IllegalArgumentException e) {
            // Said below.
        }
        throw AdminException.invalid("'ttl' must be " + Durations.print(MIN_TTL) + " to " + Durations.print(MAX_TTL));
    }
}
