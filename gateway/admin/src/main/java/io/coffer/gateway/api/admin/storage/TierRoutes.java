package io.coffer.gateway.api.admin.storage;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.link.DestinationOwners;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.remote.Trial;
import io.coffer.gateway.store.tier.TierOwner;
import io.coffer.gateway.store.tier.TierState;
import io.coffer.gateway.store.tier.TierTrial;
import io.coffer.gateway.store.tier.Tiers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The routes for storage classes. A remote tier receives the data of all accounts, so only FULL operators define one. */
public final class TierRoutes {

    private static final String ONE = "tiers/{class}";
    private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{1,254}");
    private static final Pattern PREFIX = Pattern.compile("([A-Za-z0-9_-][A-Za-z0-9._-]{0,63}/){0,8}");

    private final MetadataService metadata;
    private final Tiers tiers;
    private final Remotes remotes;
    private final DestinationOwners owners;
    private final Protections protections;
    private final ProtectionOperations policies;

    public record ListedTier(
            String name,

            @Meaning("The protection policy of its objects; empty for a remote tier.")
            String policy,

            @Meaning("REMOTE/BUCKET/PREFIX; empty if its objects stay in the cluster.")
            String place,

            @Meaning("The storage class at the remote; empty for its default.")
            String remoteClass,

            @Meaning("Whether clients must restore an object before they read it.")
            boolean archive,

            @Meaning("Whether the remote bucket has versioning.")
            boolean versioned,

            @Meaning("Whether the setting locks.tiers lets the remote tier hold locked versions.")
            boolean takesLocked,

            @Meaning("ACTIVE, RESCUING after a take-over, RECALLING, RECALLED or REMOVING.")
            String state,

            @Meaning(
                    "The bytes in the remote tier, including those that were deleted or recalled in the last 15 minutes.")
            long storedBytes,

            @Meaning("The remote objects that wait to be deleted.")
            long deleting,

            @Meaning("The remote objects that the metadata do not name, and that are kept until an operator decides.")
            long heldObjects,

            long heldBytes,

            @Meaning("The remote objects that versions need, and that the last sweep has found lost or archived.")
            long unreadableObjects,

            @Meaning("The reason why moves into or out of the class fail; empty if none does.")
            String failingMoves,

            @Meaning("The reason why the tier cannot be used; empty if there is none.")
            String problem,

            @Meaning("The findings of the trial of a new remote tier. Only the answer to its creation has them.")
            List<String> warnings) {}

    record TierBacklog(
            @Meaning("The keys whose bytes wait to be moved to their storage class.")
            long queuedKeys,

            @Meaning("The restores in progress.") long restores) {}

    private TierRoutes(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            Remotes remotes,
            Replications replications,
            Tiers tiers) {
        this.metadata = dependencies.metadata();
        this.tiers = tiers;
        this.remotes = remotes;
        this.owners = replications.site().owners();
        this.protections = dependencies.protections();
        this.policies = new ProtectionOperations(dependencies, reach, tiers);
    }

    public static List<Route> of(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            Remotes remotes,
            Replications replications,
            Tiers tiers) {
        TierRoutes routes = new TierRoutes(dependencies, reach, remotes, replications, tiers);
        return List.of(
                Route.route("ListTiers", "GET tiers", Access.READ_ONLY, "Lists the defined storage classes.")
                        .lists(ListedTier.class, routes::list),
                Route.route(
                                "GetTierBacklog",
                                "GET tier-backlog",
                                Access.READ_ONLY,
                                "Counts the moves and restores that are waiting.")
                        .answers(TierBacklog.class, routes::backlog),
                Route.route(
                                "CreateTier",
                                "PUT " + ONE,
                                Access.FULL,
                                "Defines a storage class. 409 TierExists if it has another definition, 409 TierOwned if its place has an owner, 502 RemoteFailed.")
                        .body(
                                Field.name("policy", "A protection policy or a scheme, for a class in this cluster."),
                                Field.name("place", "REMOTE/BUCKET or REMOTE/BUCKET/PREFIX, for a remote tier."),
                                Field.name(
                                        "remoteClass",
                                        "The storage class at the remote. GLACIER and DEEP_ARCHIVE need archive."),
                                Field.flag("archive", "Whether clients must restore an object before they read it."),
                                Field.flag("takeOver", "Whether to take the place from its owner."))
                        .answers(ListedTier.class, routes::create),
                Route.route(
                                "RecallTier",
                                "POST " + ONE + "/recall",
                                Access.OPERATIONS,
                                "Closes a class, and moves its objects back to the policies of their buckets in the background.")
                        .does(request -> routes.setState(request, StorageClass.State.RECALLING)),
                Route.route(
                                "ResumeTier",
                                "POST " + ONE + "/resume",
                                Access.OPERATIONS,
                                "Ends a recall, and lets the class take objects again.")
                        .does(request -> routes.setState(request, StorageClass.State.ACTIVE)),
                Route.route(
                                "TakeOverTier",
                                "POST " + ONE + "/take-over",
                                Access.FULL,
                                "Makes this cluster the owner of a remote tier, and searches it for the bytes of lost objects.")
                        .does(routes::takeOver),
                Route.route(
                                "SweepTier",
                                "POST " + ONE + "/sweep",
                                Access.FULL,
                                "Searches a remote tier for orphans, and for lost and archived objects, now.")
                        .body(Field.flag("deleteHeld", "Whether to delete the held objects too."))
                        .does(routes::sweep),
                Route.route(
                                "DeleteTier",
                                "DELETE " + ONE,
                                Access.FULL,
                                "Removes a class as soon as it is empty. 409 InUse unless it is being recalled.")
                        .query(Field.flag(
                                "force", "Whether to leave the remote alone, with everything that is still there."))
                        .does(routes::remove));
    }

    private Page<ListedTier> list(AdminRequest request) throws RefusedException, RequestException {
        List<ListedTier> listed = new ArrayList<>();
        for (StorageClass defined : tiers.classes().all()) {
            listed.add(listed(defined));
        }
        return Page.all(listed);
    }

    private TierBacklog backlog(AdminRequest request) throws RefusedException, RequestException {
        TierUsage usage = tiers.usage(0);
        return new TierBacklog(usage.queuedKeys(), usage.pendingRestores());
    }

    private ListedTier listed(StorageClass defined) throws RefusedException, RequestException {
        return listed(defined, TrialReport.NONE);
    }

    private ListedTier listed(StorageClass defined, TrialReport trial) throws RefusedException, RequestException {
        TierUsage usage = tiers.usage(defined.id().value());
        TierState known = tiers.stateOf(defined);
        StorageClass.Tier tier = defined.tier();
        boolean isEmpty = known.recalledMillis() != 0 && (tier == null ? usage.queuedKeys() : usage.extents()) == 0;
        String state = switch (defined.state()) {
            case ACTIVE -> known.claim().rescuing() ? "RESCUING" : "ACTIVE";
            case RECALLING -> isEmpty ? "RECALLED" : "RECALLING";
            case REMOVING, ABANDONING -> "REMOVING";
        };
        return new ListedTier(
                defined.name(),
                defined.policy(),
                tier == null ? "" : tier.remote() + "/" + tier.bucket() + "/" + tier.prefix(),
                tier == null ? "" : tier.remoteClass(),
                defined.isArchive(),
                tier != null && tier.versioned(),
                defined.takesLocked(),
                state,
                usage.bytes(),
                usage.deleting(),
                known.sweep().heldObjects(),
                known.sweep().heldBytes(),
                known.losses() == null
                        ? 0
                        : known.losses().lost() + known.losses().archived(),
                known.failedMove() == null ? "" : known.failedMove().problem(),
                known.problem(),
                Stream.concat(
                                trial.warnings().stream(),
                                trial.unchecked().stream().map(one -> "Not checked: " + one + "."))
                        .toList());
    }

    private ListedTier create(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = request.path("class");
        if (!StorageClasses.isName(name) || name.equals(StorageClasses.STANDARD)) {
            throw AdminException.invalid(
                    "the name must have 1 to 64 capital letters, digits, hyphens and underscores, begin with a letter, and not be STANDARD");
        }
        boolean isRemote = !request.optional("place").isEmpty();
        if (isRemote != request.optional("policy").isEmpty()) {
            throw AdminException.invalid("a storage class needs either a protection policy or a place at a remote");
        }
        if (!isRemote
                && (request.flag("archive")
                        || request.flag("takeOver")
                        || !request.optional("remoteClass").isEmpty())) {
            throw AdminException.invalid("only a remote tier can be an archive, have a remote class or be taken over");
        }
        StorageClass.Tier tier = isRemote ? place(request) : null;
        ProtectionPolicy policy =
                isRemote ? null : ProtectionOperations.find(protections.currentMap(), request.required("policy"));
        String policyName = policy == null ? "" : policy.name();
        Optional<StorageClass> existing = find(name);
        if (existing.isPresent()) {
            StorageClass.Tier known = existing.get().tier();
            if (!existing.get().policy().equals(policyName)
                    || !Objects.equals(known == null ? null : known.withVersioned(false), tier)) {
                throw new AdminException(
                        409,
                        "TierExists",
                        "the storage class " + name + " has another definition, and a definition never changes");
            }
            return listed(existing.get());
        }
        if (policy != null) {
            policies.requirePossible(protections.currentMap(), policy);
            metadata.submit(new ProtectionCommand.CreatePolicy(policy));
        }
        if (tier != null) {
            request.protect(Act.CHANGE_TIER, "storage class " + name);
        }
        try {
            TrialReport trial = tier == null ? TrialReport.NONE : requireUsable(tier, request.flag("takeOver"));
            return listed(tiers.define(name, policyName, tier, request.flag("takeOver")), trial);
        } catch (RemoteException e) {
            throw AdminException.remoteFailed(Objects.requireNonNull(tier).remote(), e);
        }
    }

    private StorageClass.Tier place(AdminRequest request) throws AdminException, RequestException {
        String[] parts = request.required("place").split("/", 3);
        String prefix = parts.length < 3 || parts[2].isEmpty() ? "" : parts[2].replaceFirst("/?$", "/");
        if (parts.length < 2
                || !BUCKET.matcher(parts[1]).matches()
                || !PREFIX.matcher(prefix).matches()) {
            throw AdminException.invalid(
                    "the place must be REMOTE/BUCKET or REMOTE/BUCKET/PREFIX, with letters, digits and ._- between the slashes");
        }
        String remoteClass = request.optional("remoteClass");
        if (!remoteClass.isEmpty() && !StorageClasses.isName(remoteClass)) {
            throw AdminException.invalid("the remote class must be the name of a storage class, such as STANDARD_IA");
        }
        if (StorageClass.Tier.isArchiveClass(remoteClass)) {
            if (!request.flag("archive")) {
                throw AdminException.invalid("the objects of the remote class " + remoteClass
                        + " cannot be read at once; give --archive too, or choose a class such as GLACIER_IR");
            }
        }
        if (remotes.find(parts[0]).isEmpty()) {
            throw AdminException.noSuchRemote(parts[0]);
        }
        return new StorageClass.Tier(parts[0], parts[1], prefix, remoteClass, request.flag("archive"));
    }

    private TrialReport requireUsable(StorageClass.Tier place, boolean takeOver)
            throws AdminException, RemoteException, RequestException {
        if (owners.isOfCustomer(new RemoteBucket(place.remote(), place.bucket()))) {
            throw new AdminException(
                    409,
                    "InUse",
                    "the bucket belongs to an account, which 'coffer admin remote buckets' names; choose another one, or free it");
        }
        // A recovery needs the objects, whatever the key lacks for other calls.
        TrialReport report = takeOver ? TrialReport.NONE : tried(place);
        Optional<TierOwner> owner = tiers.ownerOf(place);
        boolean isOurs = owner.isPresent()
                && tiers.classes().all().stream()
                        .map(Tiers::idOf)
                        .anyMatch(owner.get().tier()::equals);
        if (owner.isPresent() && (isOurs || !takeOver)) {
            throw new AdminException(
                    409,
                    "TierOwned",
                    "the place belongs to " + owner.get().inWords()
                            + (isOurs
                                    ? "; choose another prefix"
                                    : "; choose another prefix, or give --take-over if that cluster no longer uses it"));
        }
        return report;
    }

    private TrialReport tried(StorageClass.Tier place) throws AdminException, RemoteException, RequestException {
        Trial trial = TierTrial.run(
                remotes.client(place.remote()),
                place,
                tiers.mayHoldLocked(place),
                Instant.ofEpochMilli(metadata.dateClock().millis()));
        if (trial.isRefused()) {
            throw new AdminException(
                    502,
                    "RemoteFailed",
                    "the bucket " + place.remote() + "/" + place.bucket() + " cannot be a tier. " + trial.inWords());
        }
        return trial.report();
    }

    private void setState(AdminRequest request, StorageClass.State state)
            throws AdminException, RefusedException, RequestException {
        StorageClass defined = existing(request);
        if (defined.isLeaving()) {
            throw new AdminException(409, "Conflict", "the storage class " + defined.name() + " is being removed");
        }
        tiers.setState(defined, state);
    }

    private void takeOver(AdminRequest request) throws AdminException, RefusedException, RequestException {
        StorageClass defined = remoteTier(request);
        protect(request, Act.CHANGE_TIER, defined);
        try {
            tiers.claim(defined, true);
        } catch (RemoteException e) {
            throw AdminException.remoteFailed(
                    Objects.requireNonNull(defined.tier()).remote(), e);
        }
    }

    private void sweep(AdminRequest request) throws AdminException, RefusedException, RequestException {
        StorageClass defined = remoteTier(request);
        boolean deleteHeld = request.flag("deleteHeld");
        TierState.Claim claim = tiers.stateOf(defined).claim();
        if (claim.token().isEmpty() || claim.rescuing()) {
            throw new AdminException(
                    409,
                    "Conflict",
                    claim.rescuing()
                            ? "the tier is still being searched for the bytes of lost objects"
                            : "the tier must be taken over first");
        }
        if (deleteHeld) {
            protect(request, Act.GIVE_UP_DATA, defined);
        }
        TierState.Claim released = new TierState.Claim(claim.token(), 0, false);
        tiers.change(
                defined,
                state -> (deleteHeld && state.claim().equals(claim) ? state.with(released) : state).withSweepDue());
    }

    private void remove(AdminRequest request) throws AdminException, RefusedException, RequestException {
        StorageClass defined = existing(request);
        if (defined.isActive()) {
            throw new AdminException(
                    409,
                    "InUse",
                    "the storage class takes objects; 'coffer admin tier recall " + defined.name()
                            + "' moves them back first");
        }
        StorageClass.State next =
                request.switchedOn("force") ? StorageClass.State.ABANDONING : StorageClass.State.REMOVING;
        if (defined.tier() != null && defined.state() != next) {
            protect(request, Act.CHANGE_TIER, defined);
        }
        tiers.setState(defined, next);
    }

    private static void protect(AdminRequest request, Act act, StorageClass defined) throws RequestException {
        request.protect(act, "storage class " + defined.name(), defined.id());
    }

    private StorageClass remoteTier(AdminRequest request) throws AdminException, RequestException {
        StorageClass defined = existing(request);
        if (defined.tier() == null) {
            throw AdminException.invalid("the storage class " + defined.name() + " is not a remote tier");
        }
        return defined;
    }

    private StorageClass existing(AdminRequest request) throws AdminException, RequestException {
        String name = request.path("class");
        return find(name)
                .orElseThrow(() -> new AdminException(
                        404,
                        "NoSuchTier",
                        "there is no storage class '" + name + "'; 'coffer admin tier list' shows them"));
    }

    private Optional<StorageClass> find(String name) throws RequestException {
        return tiers.classes().all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst();
    }
}
