package io.coffer.deploy.cli.admin;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import io.coffer.gateway.api.admin.account.TenantOperations.ListedTenant;
import io.coffer.gateway.api.admin.cluster.JobOperations.ListedJob;
import io.coffer.gateway.api.admin.domain.DomainOperations.ListedDomain;
import io.coffer.gateway.api.admin.hardware.DiskOperations.ListedDisk;
import io.coffer.gateway.api.admin.hardware.ListedNode;
import io.coffer.gateway.api.admin.hardware.TokenOperations.ListedToken;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedPolicy;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedRole;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUser;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUserGroup;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.api.admin.profile.ProfileOperations.ListedProfile;
import io.coffer.gateway.api.admin.remote.RemoteRoutes.ListedRemote;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.storage.BucketJson.ListedBucket;
import io.coffer.gateway.api.admin.storage.OwnBuckets.OwnBucket;
import io.coffer.gateway.api.admin.storage.ProtectionOperations.ListedProtection;
import io.coffer.gateway.api.admin.storage.TierRoutes.ListedTier;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The kinds of names that shell completion gets from the store. An argument's kind follows from the name of its option, its label or its command. */
public enum LiveNames {
    HOST,
    NODE,
    DISK,
    BUCKET,
    TENANT,
    ACCOUNT,
    USER,
    GROUP,
    ROLE,
    POLICY,
    KEY,
    TOKEN,
    JOB,
    REMOTE,
    TIER,
    DOMAIN,
    PROFILE,
    PROTECTION;

    /** The labels that mean a kind under every subject. */
    private static final Set<String> LABELS =
            Set.of("HOST", "NODE", "DISK", "BUCKET", "TENANT", "ACCOUNT", "USER", "GROUP", "JOB", "DOMAIN", "PROFILE");

    private static final Set<String> OPTIONS = Set.of(
            "--host", "--node", "--bucket", "--tenant", "--account", "--user", "--group", "--role", "--protection");

    /** Tenants choose names. One must not become an option or a file of arguments, or send commands to the terminal. */
    private static final Pattern HARMLESS = Pattern.compile("[\\p{L}\\p{N}_/][^\\p{C}\\p{Zl}\\p{Zp}]*");

    /** @param command a command of {@code coffer admin} */
    public static Optional<LiveNames> of(CommandSpec command, ArgSpec argument) {
        String label = argument.paramLabel();
        if (argument instanceof OptionSpec option) {
            return OPTIONS.contains(option.longestName())
                    ? named(option.longestName().substring(2))
                    : Optional.empty();
        }
        CommandSpec subject = command.parent();
        if (LABELS.contains(label)) {
            boolean isNew = command.name().equals("create") && subject.name().equalsIgnoreCase(label);
            return isNew ? Optional.empty() : named(label);
        }
        if (label.equals("POLICY")) {
            return Optional.of(PROTECTION);
        }
        boolean existsInSubject = label.matches("NAME|ID|CLASS")
                && !command.name().matches("create|add|define|.*-inline")
                && subject.parent().userObject() instanceof AdminCommand
                && argument.equals(command.positionalParameters().getFirst());
        return existsInSubject ? named(subject.name()) : Optional.empty();
    }

    private static Optional<LiveNames> named(String word) {
        return Stream.of(values())
                .filter(kind -> kind.name().equals(word.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    /**
     * Returns nothing if the store refuses or does not answer in time.
     *
     * @param account the typed value of {@code --account}; empty for none
     */
    public List<String> fetch(AdminCommand admin, String account, String prefix, Duration patience)
            throws InterruptedException {
        FutureTask<List<String>> call = new FutureTask<>(() -> {
            try (AdminClient client = admin.client()) {
                return names(client, account.isEmpty() ? AdminScopeCheck.OWN_ACCOUNT : account, prefix)
                        .filter(HARMLESS.asMatchPredicate())
                        .toList();
            }
        });
        Thread.ofVirtual().start(call);
        try {
            return call.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            call.cancel(true);
            return List.of();
        }
    }

    private Stream<String> names(AdminClient client, String account, String prefix) throws AdminFailure {
        Map<String, String> all = Map.of();
        Map<String, String> narrowed = prefix.isEmpty() ? all : Map.of("prefix", prefix);
        HostNames hosts = HostNames.of(client);
        return switch (this) {
            case HOST -> client.list(ListedNode.class, all, "nodes").stream().map(node -> hosts.host(node.nodeId()));
            case NODE -> client.list(ListedNode.class, all, "nodes").stream().map(node -> hosts.node(node.nodeId()));
            case DISK ->
                client.list(ListedDisk.class, all, "disks").stream()
                        .map(disk -> hosts.disk(disk.node(), disk.path(), disk.diskId()));
            case BUCKET -> buckets(client, narrowed);
            case TENANT ->
                client.list(ListedTenant.class, all, "tenants").stream().map(ListedTenant::name);
            case ACCOUNT ->
                client.list(ListedAccount.class, all, "accounts").stream().map(ListedAccount::name);
            case USER ->
                client.list(ListedUser.class, narrowed, "accounts", account, "users").stream()
                        .map(ListedUser::name);
            case GROUP ->
                client.list(ListedUserGroup.class, narrowed, "accounts", account, "groups").stream()
                        .map(ListedUserGroup::name);
            case ROLE ->
                client.list(ListedRole.class, narrowed, "accounts", account, "roles").stream()
                        .map(ListedRole::name);
            case POLICY ->
                Stream.concat(
                                client.list(ListedPolicy.class, narrowed, "accounts", account, "policies").stream(),
                                client
                                        .list(
                                                ListedPolicy.class,
                                                Map.of("builtIn", "true"),
                                                "accounts",
                                                account,
                                                "policies")
                                        .stream())
                        .map(ListedPolicy::name);
            case KEY ->
                client.list(ListedKey.class, Map.of("users", "true"), "keys").stream()
                        .map(ListedKey::accessKey);
            case TOKEN -> client.list(ListedToken.class, all, "tokens").stream().map(ListedToken::id);
            case JOB -> client.list(ListedJob.class, all, "jobs").stream().map(ListedJob::name);
            case REMOTE ->
                client.list(ListedRemote.class, all, "remotes").stream().map(ListedRemote::name);
            case TIER -> client.list(ListedTier.class, all, "tiers").stream().map(ListedTier::name);
            case DOMAIN ->
                client.list(ListedDomain.class, all, "domains").stream().map(ListedDomain::name);
            case PROFILE ->
                client.list(ListedProfile.class, all, "profiles").stream().map(ListedProfile::name);
            case PROTECTION ->
                client.list(ListedProtection.class, all, "protection", "policies").stream()
                        .map(ListedProtection::name);
        };
    }

    /** All buckets, or the caller's own if it may not list all. */
    private static Stream<String> buckets(AdminClient client, Map<String, String> narrowed) throws AdminFailure {
        try {
            return client.list(ListedBucket.class, narrowed, "buckets").stream().map(ListedBucket::name);
        } catch (AdminFailure e) {
            if (!e.code().equals("AccessDenied")) {
                throw e;
            }
            return client.list(OwnBucket.class, narrowed, "own-buckets").stream()
                    .map(OwnBucket::name);
        }
    }
}
