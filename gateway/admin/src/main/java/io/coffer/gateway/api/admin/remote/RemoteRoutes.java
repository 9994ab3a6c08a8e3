package io.coffer.gateway.api.admin.remote;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.text.SavedText;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.replication.adopt.Adoption;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.tier.ClassCatalog;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.Tiers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes for remotes. A remote may be in a private network and receives the data of buckets, so only FULL operators set one. */
public final class RemoteRoutes {
    private static final String ONE = "remotes/{remote}";
    private static final long MIN_BYTES_PER_SECOND = 64 << 10;

    private final AdminDependencies dependencies;
    private final Adoptions adoptions;
    private final Tiers tiers;
    private final Remotes remotes;
    private final ClassCatalog classes;
    private final AdminScopeCheck reach;

    public record ListedRemote(
            String name,
            String endpoint,
            String region,
            String accessKey,

            @Meaning("Whether buckets are named in the host name.")
            boolean virtualHosts,

            @Meaning("The names of the accounts that may replicate to it, or *.")
            List<String> accounts,

            @Meaning("The limit of replication and adoption; 0 for none.")
            long bytesPerSecond,

            @Meaning("Whether it gets replicas although it does not encrypt them.")
            boolean allowUnencrypted) {}

    private RemoteRoutes(
            AdminDependencies dependencies, AdminScopeCheck reach, Remotes remotes, Adoptions adoptions, Tiers tiers) {
        this.dependencies = dependencies;
        this.adoptions = adoptions;
        this.tiers = tiers;
        this.remotes = remotes;
        this.classes = tiers.classes();
        this.reach = reach;
    }

    public static List<Route> of(
            AdminDependencies dependencies, AdminScopeCheck reach, Remotes remotes, Adoptions adoptions, Tiers tiers) {
        RemoteRoutes operations = new RemoteRoutes(dependencies, reach, remotes, adoptions, tiers);
        return List.of(
                route("ListRemotes", "GET remotes", READ_ONLY, "Lists the other S3 stores that the cluster knows.")
                        .lists(ListedRemote.class, operations::list),
                route(
                                "PutRemote",
                                "PUT " + ONE,
                                FULL,
                                "Adds a remote, or changes the given members of one. 502 RemoteFailed if it refuses the keys.")
                        .body(
                                Field.text("endpoint", "Such as https://s3.example.com. A new remote needs it."),
                                Field.name("accessKey", "A new remote needs it."),
                                Field.text("secretKey", "A new remote, endpoint or access key needs it."),
                                Field.name("region", "Default: us-east-1."),
                                Field.flag(
                                        "virtualHosts",
                                        "Whether buckets are named in the host name. Default: in the path."),
                                Field.text("ca", "The certificates to trust, in PEM. Default: the public authorities."),
                                Field.name(
                                        "accounts",
                                        "The accounts that may replicate to it, separated by commas, or * for all. Default: the caller's."),
                                Field.amount(
                                        "bytesPerSecond",
                                        "The limit of replication and adoption, at least 65536; 0, the default, for none."),
                                Field.flag(
                                        "allowUnencrypted",
                                        "Whether it gets replicas although it does not encrypt them. Default: false."))
                        .takingRevision()
                        .does(operations::put),
                route(
                                "DeleteRemote",
                                "DELETE " + ONE,
                                FULL,
                                "Removes a remote. Changes that are to be replicated to it keep waiting.")
                        .does(operations::remove),
                route(
                                "TestRemote",
                                "POST " + ONE + "/test",
                                OPERATIONS,
                                "Checks the endpoint and the keys. 502 RemoteFailed with the cause.")
                        .changingNothing()
                        .does(request -> operations.test(operations.existing(request))));
    }

    private Page<ListedRemote> list(AdminRequest request) throws RequestException {
        List<ListedRemote> listed = new ArrayList<>();
        for (Remote remote : remotes.all()) {
            listed.add(new ListedRemote(
                    remote.name(),
                    remote.endpoint(),
                    remote.region(),
                    remote.accessKey(),
                    remote.virtualHosts(),
                    reach.namesOrAll(request, remote.accounts()),
                    remote.bytesPerSecond(),
                    remote.allowUnencrypted()));
        }
        return Page.all(listed);
    }

    private void put(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = request.path("remote");
        if (name.equals(RemoteBucket.PAIR)
                && Stream.of("endpoint", "accessKey", "secretKey", "virtualHosts", "accounts", "allowUnencrypted")
                        .anyMatch(request::has)) {
            throw ofPair();
        }
        Optional<Remote> stored = remotes.all().stream()
                .filter(remote -> remote.name().equals(name))
                .findFirst();
        ExpectedRevision expected = request.expectedRevision();
        expected.require(Revisions.of(stored.map(Remote::sealed).orElse("")));
        Remote before = stored.orElse(new Remote(name, "", "us-east-1", false, "", List.of(), 0, "", ""));
        Remote given = new Remote(
                name,
                text(request, "endpoint", before.endpoint()).replaceFirst("/$", ""),
                text(request, "region", before.region()),
                request.has("virtualHosts") ? request.flag("virtualHosts") : before.virtualHosts(),
                text(request, "ca", before.ca()),
                request.has("accounts") || before.accounts().isEmpty()
                        ? reach.idsOrAll(request, request.optional("accounts"))
                        : before.accounts(),
                request.amount("bytesPerSecond", before.bytesPerSecond()),
                text(request, "accessKey", before.accessKey()),
                before.sealed(),
                request.has("allowUnencrypted") ? request.flag("allowUnencrypted") : before.allowUnencrypted());
        if (given.allowUnencrypted() && !dependencies.metadata().hasReached(KnownVersions.RELEASE_0_6)) {
            throw new RequestException(RequestError.UPGRADE_UNFINISHED);
        }
        if (given.bytesPerSecond() > 0 && given.bytesPerSecond() < MIN_BYTES_PER_SECOND) {
            throw AdminException.invalid(
                    "the bandwidth must be at least " + MIN_BYTES_PER_SECOND + " bytes a second, or 0 for no limit");
        }
        Remote remote;
        try {
            given.check();
            boolean keepsKeys = !request.has("secretKey")
                    && given.endpoint().equals(before.endpoint())
                    && given.accessKey().equals(before.accessKey());
            remote = keepsKeys ? given : remotes.sealed(given, SecretText.strip(request.required("secretKey")));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
        request.note("endpoint", remote.endpoint());
        boolean moves = !remote.endpoint().equals(before.endpoint());
        if (moves || !remote.accessKey().equals(before.accessKey())) {
            requireNoLockedTier(remote, moves);
        }
        if (!remotes.areEqual(remote, before)) {
            request.protect(Act.CHANGE_REMOTE, "remote " + name);
        }
        if (!remote.connectsLike(before)) {
            test(remote);
        }
        if (!before.endpoint().isEmpty() && moves) {
            requireSameStore(remote);
        }
        if (request.check().isProtected()) {
            try {
                // The members that were not given are those from before the test.
                remotes.put(remote, stored::equals);
            } catch (RefusedException e) {
                if (e.refusal() == Refusal.STALE_EPOCH && expected.isGiven()) {
                    throw expected.refusal();
                }
                throw e;
            }
        }
    }

    /** @param moves whether the endpoint changes. A new key alone concerns only the tiers that the hosts name. */
    private void requireNoLockedTier(Remote remote, boolean moves)
            throws AdminException, RefusedException, RequestException {
        for (StorageClass defined : classes.all()) {
            StorageClass.Tier tier = defined.tier();
            if (tier != null
                    && tier.remote().equals(remote.name())
                    && (moves || defined.takesLocked())
                    && !tiers.mayMove(defined, remote.endpoint(), remote.accessKey())) {
                throw new AdminException(
                        409,
                        "InUse",
                        "the storage class %s keeps locked versions or those of a recovery window at this remote, or new locks or windows still wait for the job tier-locks; try again when that job is idle, or add %s to the setting locks.tiers of the hosts"
                                .formatted(
                                        defined.name(),
                                        LockSettings.entry(remote.endpoint(), remote.accessKey(), tier.bucket())));
            }
        }
    }

    private void requireSameStore(Remote remote) throws AdminException, RequestException {
        try (RemoteClient client = remotes.open(remote)) {
            for (Adopting one : adoptingFrom(remote.name())) {
                if (!adoptions.leadsToOldStore(one.bucket(), one.adoption(), client)) {
                    throw one.inUse(", and the new endpoint does not have its versions");
                }
            }
        } catch (IOException e) {
            throw AdminException.remoteFailed(remote.name(), e);
        }
    }

    private record Adopting(Bucket bucket, Adoption adoption) {
        AdminException inUse(String detail) {
            return new AdminException(
                    409,
                    "InUse",
                    "the bucket " + bucket.qualifiedName() + " is moving in from this remote" + detail
                            + "; finish or abort its adoption first");
        }
    }

    private List<Adopting> adoptingFrom(String remote) throws RequestException {
        List<Adopting> adopting = new ArrayList<>();
        Pages.forEach(dependencies.buckets().pages(null), bucket -> {
            adoptions
                    .of(bucket)
                    .filter(one -> one.remote().equals(remote))
                    .ifPresent(one -> adopting.add(new Adopting(bucket, one)));
        });
        return adopting;
    }

    private static String text(AdminRequest request, String name, String before) throws AdminException {
        return request.has(name) ? SavedText.stripAllSpaces(request.optional(name)) : before;
    }

    private void remove(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = existing(request).name();
        if (name.equals(RemoteBucket.PAIR)) {
            throw ofPair();
        }
        for (StorageClass defined : classes.all()) {
            if (defined.tier() != null && defined.tier().remote().equals(name)) {
                throw new AdminException(
                        409,
                        "InUse",
                        "the storage class " + defined.name()
                                + " keeps its objects at this remote; remove the class first");
            }
        }
        List<Adopting> adopting = adoptingFrom(name);
        if (!adopting.isEmpty()) {
            throw adopting.getFirst().inUse("");
        }
        request.protect(Act.CHANGE_REMOTE, "remote " + name);
        remotes.remove(name);
    }

    private static AdminException ofPair() {
        return AdminException.invalid(
                "the remote 'pair' belongs to 'coffer admin pair', and only its bandwidth, region and certificates can be set");
    }

    private void test(Remote remote) throws AdminException {
        try (RemoteClient client = remotes.open(remote)) {
            client.test();
        } catch (RemoteException e) {
            if (e.status() != 0 && e.status() < 500 && e.code().isEmpty()) {
                throw AdminException.remoteFailed(
                        remote.name(),
                        new RemoteException("its answer (status " + e.status()
                                + ") is not one of S3. The endpoint must be the S3 address, not that of a console."));
            }
            throw AdminException.remoteFailed(remote.name(), e);
        }
    }

    private Remote existing(AdminRequest request) throws AdminException, RequestException {
        String name = request.path("remote");
        return remotes.find(name).orElseThrow(() -> AdminException.noSuchRemote(name));
    }
}
