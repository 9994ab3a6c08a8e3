package io.coffer.gateway.api.admin.renewal;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PlannedHost;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PreparedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewalPlan;
import io.coffer.gateway.api.admin.renewal.RenewalJson.SecretsStatus;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.host.HostException;
import io.coffer.gateway.feature.host.TrustedHosts;
import io.coffer.gateway.feature.renewal.RenewalProgress;
import io.coffer.gateway.feature.renewal.StoredRenewal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * The routes of a renewal. It takes two calls, so that no new key takes effect before its caller has saved it.
 *
 * @param self the node that serves the calls
 */
public record RenewalRoutes(
        AdminDependencies dependencies, RenewalDesk desk, NodeId self, Sealer sealer, BooleanSupplier isCluster) {
    /** The last versions of the cluster key are kept for root on a host, so that a thief cannot use all of them up. */
    private static final int FREE_VERSIONS = ClusterKey.MAX_VERSIONS - 50;

    private static final Field TRUST = Field.names(
            "trust",
            "The trusted hosts of a cluster, each as NAME, or as NAME=ADDRESS if it calls from another address than its own.");

    public List<Route> routes() {
        StoredRenewal stored = new StoredRenewal(dependencies.metadata(), dependencies.clock());
        return List.of(
                route("GetSecrets", "GET secrets", READ_ONLY, "Shows the last renewal of the store's secrets.")
                        .answers(SecretsStatus.class, _ -> status(stored.last())),
                route(
                                "PlanRenewal",
                                "GET secrets/renewal/plan",
                                READ_ONLY,
                                "Shows the hosts that a renewal would trust and leave out, or refuses as it would.")
                        .query(TRUST)
                        .answers(RenewalPlan.class, this::plan),
                route(
                                "PrepareRenewal",
                                "POST secrets/renewal",
                                FULL,
                                "Shows a new root key and recovery key once, and stores a renewal in place of any unfinished one. It needs HTTPS, except from the same host.")
                        .body(TRUST)
                        .answers(PreparedRenewal.class, this::prepare),
                route(
                                "StartRenewal",
                                "POST secrets/renewal/confirm",
                                FULL,
                                "Starts a prepared renewal, after the caller has saved its keys. 409 RenewalReplaced if it is not the last one.")
                        .body(Field.name("id", "The id of the renewal.").needed())
                        .does(request -> confirm(stored, request)));
    }

    private SecretsStatus status(Optional<Renewal> last) throws RefusedException, RequestException {
        return last.isEmpty()
                ? new SecretsStatus("", null)
                : new SecretsStatus(
                        Times.textOrNever(last.get().secretsRenewedMillis()),
                        ListedRenewal.of(new RenewalProgress(
                                last.get(), dependencies.metadata().clusterMap())));
    }

    private RenewalPlan plan(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return check(request, request.parameters("trust"))
                .map(trusted -> new RenewalPlan(
                        false,
                        trusted.hosts().stream()
                                .map(named -> planned(named.host(), named.address()))
                                .toList(),
                        trusted.leftOut().stream()
                                .map(host -> planned(host, String.join(", ", TrustedHosts.addressesOf(host))))
                                .toList()))
                .orElseGet(() -> new RenewalPlan(true, List.of(), List.of()));
    }

    private static PlannedHost planned(Host host, String address) {
        return new PlannedHost(
                host.name(), address, host.nodes().stream().map(Node::label).toList());
    }

    private PreparedRenewal prepare(AdminRequest request) throws AdminException, RefusedException, RequestException {
        List<Renewal.Member> members = check(request, request.names("trust"))
                .map(trusted -> trusted.members(self))
                .orElse(List.of());
        Safeguards safeguards = dependencies.identities().safeguards();
        Identity.Signed sender = request.caller().identity();
        if (sealer.key().versions().size() >= FREE_VERSIONS
                && !safeguards.isRootOnHost(sender)
                && !safeguards.isRescueKey(sender)) {
            throw AdminException.denied(
                    "the cluster key has few versions left, so a renewal needs root on a host with a metaserver, or a rescue key");
        }
        request.check().protectUnlessRootOnHost(Act.RENEW_SECRETS, "the secrets of the store");
        try {
            RenewalDesk.Prepared prepared = desk.prepare(members);
            String id = prepared.renewal().id().toString();
            request.note("id", id);
            return new PreparedRenewal(id, prepared.rootAccessKey(), prepared.rootSecretKey(), prepared.recoveryKey());
        } catch (IOException e) {
            throw new AdminException(503, "ServiceUnavailable", String.valueOf(e.getMessage()));
        }
    }

    /** Refuses a renewal that cannot succeed. The result is empty on a single node. */
    private Optional<TrustedHosts> check(AdminRequest request, List<String> names)
            throws AdminException, RefusedException, RequestException {
        if (!dependencies.metadata().hasReached(KnownVersions.RELEASE_0_6)) {
            throw new RequestException(RequestError.UPGRADE_UNFINISHED);
        }
        if (!request.signed().secure()
                && !request.signed().peer().address().getAddress().isLoopbackAddress()) {
            throw AdminException.denied(
                    "the new keys must not cross the network without TLS: use HTTPS, or the address 127.0.0.1 on a host of the store");
        }
        if (!isCluster.getAsBoolean()) {
            if (!names.isEmpty()) {
                throw new AdminException(409, "OneProcess", "a single node has no other hosts, so name none");
            }
            return Optional.empty();
        }
        TrustedHosts trusted = TrustedNames.read(dependencies.metadata().clusterMap(), names);
        try {
            trusted.requireEnough(dependencies.protections().configured());
        } catch (HostException e) {
            throw new AdminException(409, "TooFewTrustedHosts", String.valueOf(e.getMessage()));
        }
        return Optional.of(trusted);
    }

    private static void confirm(StoredRenewal stored, AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        UUID id = AdminException.validated(() -> UUID.fromString(request.required("id")));
        if (!stored.confirm(id)) {
            throw new AdminException(
                    409,
                    "RenewalReplaced",
                    "this is not the last renewal, so its keys will not take effect; 'coffer admin secrets status' shows the last one");
        }
    }
}
