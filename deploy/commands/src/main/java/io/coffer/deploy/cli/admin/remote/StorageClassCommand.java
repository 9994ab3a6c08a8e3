package io.coffer.deploy.cli.admin.remote;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.storage.TierRoutes.ListedTier;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin tier}. */
@Command(
        name = "tier",
        description = "Storage classes: protection policies and remote tiers to which objects can move.",
        synopsisSubcommandLabel = "COMMAND")
public final class StorageClassCommand extends Noun {

    private static final String TIERS = "tiers";
    private static final Columns<ListedTier> COLUMNS = Columns.of(ListedTier.class)
            .add("name", ListedTier::name)
            .optional("policy", ListedTier::policy)
            .optional("place", ListedTier::place)
            .optional("remote class", ListedTier::remoteClass)
            .optional("archive", ListedTier::archive)
            .optional("versioned", ListedTier::versioned)
            .optional("takes locked", ListedTier::takesLocked)
            .add("state", ListedTier::state)
            .bytes("stored", ListedTier::storedBytes)
            .optional("deleting", ListedTier::deleting)
            .optional("held objects", ListedTier::heldObjects)
            .optional("unreadable objects", ListedTier::unreadableObjects)
            .optional("failing moves", ListedTier::failingMoves)
            .optional("problem", ListedTier::problem);

    @Command(name = "add", description = "Define a storage class by a protection policy or by a place at a remote.")
    int add(
            @Parameters(paramLabel = "CLASS", description = "Such as COLD or GLACIER.") String name,
            @Option(
                            names = "--policy",
                            paramLabel = "POLICY",
                            defaultValue = "",
                            description = "A protection policy or a scheme.")
                    String policy,
            @Option(
                            names = "--at",
                            paramLabel = "REMOTE/BUCKET[/PREFIX]",
                            defaultValue = "",
                            description = "The place of a remote tier.")
                    String place,
            @Option(
                            names = "--remote-class",
                            paramLabel = "CLASS",
                            defaultValue = "",
                            description = "The storage class at the remote. GLACIER and DEEP_ARCHIVE need --archive.")
                    String remoteClass,
            @Option(names = "--archive", description = "Clients must restore an object before they read it.")
                    boolean archive,
            @Option(names = "--take-over", description = "Take the place from the cluster that owns it.")
                    boolean takeOver)
            throws AdminFailure {
        if (policy.isEmpty() == place.isEmpty()) {
            throw misuse("give either --policy or --at");
        }
        Map<String, Object> members = given("policy", policy, "place", place, "remoteClass", remoteClass);
        members.put("archive", archive);
        members.put("takeOver", takeOver);
        return send("PUT", members, TIERS, name);
    }

    @Command(name = "list", description = "List the storage classes.")
    int list() throws AdminFailure {
        return list(TIERS, COLUMNS);
    }

    @Command(name = "backlog", description = "Count the moves and restores that are waiting.")
    int backlog() throws AdminFailure {
        return get("tier-backlog");
    }

    @Command(
            name = "recall",
            description = "Close a class, and move its objects back to the policies of their buckets.")
    int recall(@Parameters(paramLabel = "CLASS") String name) throws AdminFailure {
        return submit("POST", TIERS, name, "recall");
    }

    @Command(name = "resume", description = "End a recall, and let the class take objects again.")
    int resume(@Parameters(paramLabel = "CLASS") String name) throws AdminFailure {
        return submit("POST", TIERS, name, "resume");
    }

    @Command(
            name = "take-over",
            description = "Become the owner of a remote tier again after a restore of the metadata.")
    int takeOver(@Parameters(paramLabel = "CLASS") String name) throws AdminFailure {
        return submit("POST", TIERS, name, "take-over");
    }

    @Command(name = "sweep", description = "Search a remote tier for orphans, and for lost and archived objects, now.")
    int sweep(
            @Parameters(paramLabel = "CLASS") String name,
            @Option(names = "--delete-held", description = "Delete the held objects too. This cannot be undone.")
                    boolean deleteHeld,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        if (deleteHeld) {
            confirmation.ask(
                    admin,
                    "Delete the held objects at the remote of the class " + name
                            + "? After a restore, they may be the only copy of newer objects.");
        }
        return send("POST", Map.of("deleteHeld", deleteHeld), TIERS, name, "sweep");
    }

    @Command(name = "remove", description = "Remove a recalled class as soon as it is empty.")
    int remove(
            @Parameters(paramLabel = "CLASS") String name,
            @Option(names = "--force", description = "Delete nothing at the remote, which may be gone.") boolean force,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(
                admin, "Remove the storage class " + name + (force ? ", and leave its objects at the remote?" : "?"));
        try (AdminClient client = admin.client()) {
            client.ask("DELETE", flag("force", force), TIERS, name);
        }
        return 0;
    }
}
