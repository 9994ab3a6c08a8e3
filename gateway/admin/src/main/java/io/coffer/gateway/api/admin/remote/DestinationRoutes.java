package io.coffer.gateway.api.admin.remote;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.link.DestinationOwners;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteClaim;
import io.coffer.gateway.store.remote.Remotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The routes for the accounts to which the buckets of remotes belong. */
public final class DestinationRoutes {
    private static final String ONE = "remotes/{remote}/buckets/{name}";

    private final Remotes remotes;
    private final DestinationOwners owners;
    private final AdminScopeCheck reach;

    public record ListedRemoteBucket(
            String remote,
            String bucket,

            @Meaning("The names of the accounts to which it belongs. A deleted account appears with its id.")
            List<String> accounts,

            @Meaning(Meaning.REVISION) String revision) {}

    private DestinationRoutes(AdminScopeCheck reach, Remotes remotes, Replications replications) {
        this.remotes = remotes;
        this.owners = replications.site().owners();
        this.reach = reach;
    }

    public static List<Route> of(AdminScopeCheck reach, Remotes remotes, Replications replications) {
        DestinationRoutes operations = new DestinationRoutes(reach, remotes, replications);
        return List.of(
                route(
                                "ListRemoteBuckets",
                                "GET remote-buckets",
                                READ_ONLY,
                                "Lists the buckets of remotes that belong to accounts.")
                        .lists(ListedRemoteBucket.class, operations::list),
                route(
                                "AssignRemoteBucket",
                                "PUT " + ONE,
                                FULL,
                                "Gives a bucket of a remote, with its objects, to accounts. The rules of other accounts then wait.")
                        .body(Field.name("accounts", "The accounts, separated by commas.")
                                .needed())
                        .takingRevision()
                        .does(operations::assign),
                route(
                                "FreeRemoteBucket",
                                "DELETE " + ONE,
                                FULL,
                                "Takes a bucket of a remote from its accounts. 409 InUse while a bucket is replicated to it.")
                        .does(operations::free));
    }

    private Page<ListedRemoteBucket> list(AdminRequest request) throws RequestException {
        List<ListedRemoteBucket> listed = new ArrayList<>();
        for (RemoteClaim claim : owners.all()) {
            listed.add(new ListedRemoteBucket(
                    claim.remote(),
                    claim.bucket(),
                    reach.namesOrAll(request, claim.accounts()),
                    DestinationOwners.revisionOf(claim.accounts())));
        }
        return Page.all(listed);
    }

    private void assign(AdminRequest request) throws AdminException, RequestException {
        RemoteBucket place = place(request);
        String names = request.required("accounts");
        List<String> accounts = reach.idsOrAll(request, names);
        if (names.isBlank() || accounts.contains(Remote.EVERYONE)) {
            throw AdminException.invalid("name each account that is to have the bucket");
        }
        if (remotes.find(place.remote()).isEmpty()) {
            throw AdminException.noSuchRemote(place.remote());
        }
        for (String account : accounts) {
            if (owners.isOfTier(place) && !owners.isRoot(new AccountId(account))) {
                throw new AdminException(
                        409, "InUse", "a storage class keeps its objects in this bucket; choose another one");
            }
        }
        List<String> present = remotes.claims().presentOwnersOf(place);
        request.expectedRevision().require(DestinationOwners.revisionOf(present));
        if (!Set.copyOf(present).equals(Set.copyOf(accounts))) {
            request.protect(Act.CHANGE_REMOTE, "remote bucket " + place, accounts);
        }
        owners.assign(place, accounts, request.expectedRevision());
    }

    private void free(AdminRequest request) throws AdminException, RequestException {
        RemoteBucket place = place(request);
        for (DestinationOwners.Use use : owners.uses()) {
            if (remotes.areSame(place, use.place())) {
                throw new AdminException(
                        409,
                        "InUse",
                        "the bucket " + use.source().qualifiedName() + " is replicated to " + use.place()
                                + "; stop that first");
            }
        }
        owners.prepare();
        if (remotes.claims().presentOwnersOf(place).isEmpty()) {
            throw new AdminException(
                    404,
                    "NoSuchRemoteBucket",
                    "no account has the bucket " + place + "; 'coffer admin remote buckets' shows the names");
        }
        owners.assign(place, List.of(), ExpectedRevision.ANY);
    }

    private static RemoteBucket place(AdminRequest request) throws AdminException {
        RemoteBucket place = ReplicationRoutes.named(request.path("remote") + "/" + request.path("name"));
        if (!DestinationOwners.isOwnable(place)) {
            throw AdminException.invalid("'" + place + "' is no bucket of a remote that accounts can share");
        }
        return place;
    }
}
