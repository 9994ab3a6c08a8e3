package io.coffer.gateway.api.admin.pair;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.pair.ObjectFlow;
import io.coffer.gateway.feature.replication.pair.PairException;
import io.coffer.gateway.feature.replication.pair.PairProgress;
import io.coffer.gateway.feature.replication.pair.Pairs;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The routes that start, show, verify and stop a pairing. */
public final class PairRoutes {
    private final Pairs pairs;
    private final Remotes remotes;

    public enum PairState {
        UNPAIRED,
        UNREACHABLE,
        FAILING,
        SENDING,
        CURRENT
    }

    public enum PairSide {
        THIS,
        OTHER
    }

    public record PairStatus(
            @Meaning("CURRENT if neither site has anything to send, and FAILING if something is refused.")
            PairState state,

            @Meaning("The id of the other cluster.") String peer,
            String endpoint,
            String since,

            @Meaning("Why the sites cannot reach each other.")
            String error,

            List<PairDirection> directions,

            @Meaning("Up to 100 items and 100 buckets of each site.")
            List<PairProblem> problems) {}

    public record PairDirection(
            PairSide from,

            @Meaning("Identities and buckets whose changes are not yet sent.")
            int waitingItems,

            int refusedItems,

            @Meaning("Changes of objects that are not yet sent.")
            long waitingChanges,

            @Meaning("Buckets whose existing objects are still being sent.")
            int copyingBuckets,

            @Meaning("Since when something has been waiting.")
            String oldest) {}

    public record PairProblem(PairSide from, String item, String reason) {}

    public record PairDifference(String item, String difference) {}

    public record PairComparison(
            int items,
            int different,
            @Meaning("The first 1000.") List<PairDifference> differences) {}

    public record StoppedPair(
            @Meaning("Why the other site was not told; empty if it was.")
            String error) {}

    private PairRoutes(Remotes remotes, Pairs pairs) {
        this.pairs = pairs;
        this.remotes = remotes;
    }

    public static List<Route> of(Remotes remotes, Pairs pairs) {
        PairRoutes operations = new PairRoutes(remotes, pairs);
        return List.of(
                route(
                                "GetPair",
                                "GET pair",
                                READ_ONLY,
                                "Shows what the two sites of a pair have not yet sent to each other.")
                        .answers(PairStatus.class, _ -> operations.status()),
                route(
                                "StartPair",
                                "PUT pair",
                                FULL,
                                "Pairs this cluster with another, or renews their keys and addresses. 409 PairRefused names the clashes.")
                        .body(
                                Field.text("endpoint", "The S3 address of the other cluster.")
                                        .needed(),
                                Field.text("admin", "Its admin address, which is used only now.")
                                        .needed(),
                                Field.name("accessKey", "The key of a FULL operator there. It is not stored.")
                                        .needed(),
                                Field.text("secretKey", "Its secret key.").needed(),
                                Field.code(
                                        "remoteCode",
                                        "A one-time code of its owner, if that cluster requires the second factor."),
                                Field.text(
                                        "ca",
                                        "The certificates to trust for both of its addresses, in PEM. Default: the public authorities."),
                                Field.text("address", "The S3 address at which the other cluster reaches this one.")
                                        .needed(),
                                Field.text("addressCa", "The certificates to trust for that address."),
                                Field.flag(
                                        "merge",
                                        "Whether tenants with the same name, and buckets with the same name, owner and region, are joined."))
                        .does(operations::start),
                route(
                                "VerifyPair",
                                "POST pair/verify",
                                OPERATIONS,
                                "Compares the identities and the settings of buckets at both sites.")
                        .changingNothing()
                        .answers(PairComparison.class, _ -> operations.compare()),
                route("StopPair", "DELETE pair", FULL, "Ends the pairing. Both sites keep all that they have.")
                        .answers(
                                StoppedPair.class,
                                request -> new StoppedPair(
                                        operations.pairs.stop(request.check()).orElse(""))));
    }

    private PairStatus status() throws RefusedException, RequestException {
        Pairs.Status status = pairs.status().orElse(null);
        if (status == null) {
            return new PairStatus(PairState.UNPAIRED, "", "", "", "", List.of(), List.of());
        }
        Map<PairSide, Pairs.Unsent> sides = new TreeMap<>(Map.of(PairSide.THIS, status.here()));
        Optional.ofNullable(status.there()).ifPresent(there -> sides.put(PairSide.OTHER, there));
        List<PairDirection> directions = new ArrayList<>();
        List<PairProblem> problems = new ArrayList<>();
        sides.forEach((side, unsent) -> {
            PairProgress items = unsent.items();
            ObjectFlow.Backlog objects = unsent.objects();
            long oldest = Stream.of(items.behindSinceMillis(), objects.oldestMillis())
                    .filter(millis -> millis != 0)
                    .min(Long::compare)
                    .orElse(0L);
            directions.add(new PairDirection(
                    side,
                    items.waiting(),
                    items.refused(),
                    objects.changes(),
                    objects.copying(),
                    Times.textOrNever(oldest)));
            Stream.concat(items.problems().stream(), objects.problems().stream())
                    .forEach(problem -> problems.add(new PairProblem(side, problem.item(), problem.reason())));
        });
        String back = status.there() == null ? "" : status.there().items().error();
        String error = back.isEmpty() ? status.error() : "the other site cannot reach this one: " + back;
        boolean sending = directions.stream()
                .anyMatch(one -> one.waitingItems() + one.waitingChanges() + one.copyingBuckets() > 0);
        PairState state = !error.isEmpty()
                ? PairState.UNREACHABLE
                : !problems.isEmpty() ? PairState.FAILING : sending ? PairState.SENDING : PairState.CURRENT;
        return new PairStatus(
                state, status.peer(), status.endpoint(), Times.text(status.sinceMillis()), error, directions, problems);
    }

    private void start(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Remote peer = site(request, "endpoint", "ca", SecretText.strip(request.required("accessKey")));
        Remote admin = site(request, "admin", "ca", peer.accessKey());
        Remote self = site(request, "address", "addressCa", peer.accessKey());
        try {
            String secret = SecretText.strip(request.required("secretKey"));
            peer = remotes.sealed(peer, secret);
            admin = remotes.sealed(admin, secret);
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
        Pairs.Terms terms = new Pairs.Terms(
                peer, admin, self.endpoint(), self.ca(), request.flag("merge"), request.optional("remoteCode"));
        request.protect(Act.CHANGE_PAIR, "the pair with " + peer.endpoint());
        // The other side may read all secrets, and then report a clash.
        request.check().keepAlarms();
        try {
            pairs.start(terms);
        } catch (PairException e) {
            throw refused(e);
        } catch (RemoteException e) {
            throw failed(e);
        }
    }

    private static Remote site(AdminRequest request, String address, String ca, String accessKey)
            throws AdminException {
        Remote site = new Remote(
                RemoteBucket.PAIR,
                request.required(address).strip().replaceFirst("/$", ""),
                "us-east-1",
                false,
                request.optional(ca).strip(),
                List.of(),
                0,
                accessKey,
                "");
        try {
            site.check();
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid("'" + address + "': " + e.getMessage());
        }
        request.note(address, site.endpoint());
        return site;
    }

    private PairComparison compare() throws AdminException, RefusedException, RequestException {
        try {
            Pairs.Comparison found = pairs.compare();
            return new PairComparison(
                    found.items(),
                    found.different(),
                    found.differences().stream()
                            .map(one -> new PairDifference(one.item(), one.reason()))
                            .toList());
        } catch (PairException e) {
            throw refused(e);
        } catch (RemoteException e) {
            throw failed(e);
        }
    }

    private static AdminException refused(PairException cause) {
        return new AdminException(409, "PairRefused", String.valueOf(cause.getMessage()));
    }

    private static AdminException failed(RemoteException cause) {
        return new AdminException(
                502, "RemoteFailed", "the call to the other cluster has failed: " + cause.getMessage());
    }
}
