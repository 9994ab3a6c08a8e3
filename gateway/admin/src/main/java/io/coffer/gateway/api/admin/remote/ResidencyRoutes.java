package io.coffer.gateway.api.admin.remote;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.Sites;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.residency.Allowance;
import io.coffer.gateway.store.residency.Exit;
import io.coffer.gateway.store.residency.Residency;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The routes for the replication that takes objects out of the sites of their protection policy. */
public final class ResidencyRoutes {
    private static final Field[] ALLOWANCE = {
        Field.name("destination", "With a bucket, REMOTE/BUCKET or a bucket of this cluster. With sites, a remote.")
                .needed(),
        Field.name("bucket", "The bucket whose objects leave."),
        Field.name("sites", "In place of a bucket: all buckets whose policy names exactly these sites.")
    };

    private final AdminDependencies dependencies;
    private final Remotes remotes;
    private final Residency residency;

    public record ListedExit(
            @Meaning("Empty for all buckets that are kept in the sites.")
            String bucket,

            @Meaning("The sites that the objects leave, separated by commas.")
            String sites,

            String destination,

            @Meaning("False for a rule that waits because no operator has allowed it.")
            boolean allowed) {}

    private ResidencyRoutes(AdminDependencies dependencies, Remotes remotes, Residency residency) {
        this.dependencies = dependencies;
        this.remotes = remotes;
        this.residency = residency;
    }

    public static List<Route> of(AdminDependencies dependencies, Remotes remotes, Residency residency) {
        ResidencyRoutes operations = new ResidencyRoutes(dependencies, remotes, residency);
        return List.of(
                route(
                                "ListResidency",
                                "GET residency",
                                READ_ONLY,
                                "Lists the rules that wait for an allowance to take objects out of their sites, and then the allowances.")
                        .lists(ListedExit.class, _ -> operations.list()),
                route(
                                "AllowLeavingSites",
                                "POST residency/allow",
                                FULL,
                                "Lets objects be replicated out of the sites of their protection policy.")
                        .body(ALLOWANCE)
                        .does(operations::allow),
                route(
                                "RevokeLeavingSites",
                                "POST residency/revoke",
                                FULL,
                                "Ends an allowance. Its rules wait, and raise an alarm. 404 NoSuchAllowance.")
                        .body(ALLOWANCE)
                        .does(operations::revoke));
    }

    private Page<ListedExit> list() throws RequestException {
        List<ListedExit> listed = new ArrayList<>();
        for (Exit exit : residency.unallowed()) {
            listed.add(new ListedExit(
                    exit.source().qualifiedName(),
                    exit.sites().toString(),
                    exit.to().toString(),
                    false));
        }
        for (Allowance one : residency.allowances()) {
            Optional<String> bucket = residency.sourceOf(one).map(Bucket::qualifiedName);
            if (one.bucket() == 0 || bucket.isPresent()) {
                listed.add(new ListedExit(bucket.orElse(""), one.sites(), one.destination(), true));
            }
        }
        return Page.all(listed);
    }

    private void allow(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Allowance asked = read(request);
        if (asked.sites().isEmpty()) {
            throw AdminException.invalid("the bucket's protection policy names no sites, so it needs no allowance");
        }
        if (asked.bucket() == 0
                && dependencies.protections().currentMap().policies().values().stream()
                        .noneMatch(policy -> policy.sites().toString().equals(asked.sites()))) {
            throw AdminException.invalid("no protection policy names exactly the sites " + asked.sites()
                    + "; 'coffer admin protection list' shows them");
        }
        String remote = asked.bucket() == 0
                ? asked.destination()
                : RemoteBucket.parse(asked.destination()).remote();
        // A pair may be allowed before it begins.
        if (!remote.isEmpty()
                && !remote.equals(RemoteBucket.PAIR)
                && remotes.find(remote).isEmpty()) {
            throw AdminException.noSuchRemote(remote);
        }
        if (remote.isEmpty()) {
            requireLocalDestination(asked);
        }
        residency.allow(asked);
    }

    /** The name of a remote, given by mistake, would allow nothing but a later bucket of that name. */
    private void requireLocalDestination(Allowance asked) throws AdminException, RequestException {
        Optional<Bucket> source = residency.sourceOf(asked);
        if (source.isPresent()
                && residency.localDestination(source.get(), asked.destination()).isEmpty()) {
            throw AdminException.invalid("this cluster has no bucket '" + asked.destination()
                    + "'; write the bucket of a remote as REMOTE/BUCKET");
        }
    }

    /** The allowance of a bucket is found even if the bucket has other sites by now. */
    private void revoke(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Allowance asked = read(request);
        List<Allowance> found = residency.allowances().stream()
                .filter(one -> one.bucket() == asked.bucket()
                        && one.destination().equals(asked.destination())
                        && (one.bucket() != 0 || one.equals(asked)))
                .toList();
        if (found.isEmpty()) {
            throw new AdminException(
                    404, "NoSuchAllowance", "there is no such allowance; 'coffer admin residency list' shows them");
        }
        residency.revoke(found);
    }

    private Allowance read(AdminRequest request) throws AdminException, RequestException {
        String destination = request.required("destination");
        String name = request.optional("bucket");
        String sites = request.optional("sites");
        if (name.isEmpty() == sites.isEmpty()) {
            throw AdminException.invalid("give either a bucket or sites");
        }
        if (!name.isEmpty()) {
            Bucket bucket = dependencies
                    .metadata()
                    .again(dependencies
                            .metadata()
                            .bucket(name, request.caller().account().tenant()));
            return Allowance.of(residency.sitesOf(bucket), bucket, ReplicationRoutes.named(destination));
        }
        if (destination.isEmpty() || destination.contains("/")) {
            throw AdminException.invalid("an allowance for sites takes the name of a remote, without a bucket");
        }
        return AdminException.validated(() -> Allowance.ofAll(Sites.parse(sites), destination));
    }
}
