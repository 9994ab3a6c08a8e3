package io.coffer.deploy.cli.admin.attack;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import io.coffer.gateway.api.admin.identity.EntityJson.FoundUser;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedPolicy;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedRole;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUser;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUserGroup;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownUser;
import io.coffer.gateway.api.admin.identity.SshKeyRoutes.ListedSshKey;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.safeguard.ApprovalRoutes.ListedApproval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The credentials that a thief has or may have created, and the calls that end them. Only SSH keys are deleted. It also finds the identities that the thief may have changed. */
final class Credentials {
    /** The longest life of a session. A stolen one may have created credentials so long before the losses. */
    private static final Duration LONGEST_SESSION = Duration.ofHours(36);

    private static final int NAMED_EARLIER = 10;
    private static final int MAX_ROUNDS = 5;
    private static final String EVERYWHERE = "";
    private static final Map<String, String> LONG_PAGES = Map.of("limit", Integer.toString(AdminRequest.MAX_LIMIT));

    /** A role cannot be disabled, so it gets an inline policy of this name, which also binds its open sessions. */
    private static final String BLOCK = "undo-attack";

    private static final Map<String, ?> DENY_ALL = Map.of(
            "document",
            Map.of("Version", "2012-10-17", "Statement", Map.of("Effect", "Deny", "Action", "*", "Resource", "*")));

    private final AdminClient client;
    private final String ownKey;

    /** The calls by their tasks. Sessions come first, because they could create further credentials. */
    private final Map<String, Call> calls = new LinkedHashMap<>();

    private final Set<String> tried = new HashSet<>();
    private final Set<String> succeeded = new HashSet<>();
    private final Set<String> earlier = new LinkedHashSet<>();
    private final Set<String> operators = new HashSet<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private final Set<String> withPassword = new LinkedHashSet<>();

    /** The moments from which on credentials are suspect, by the id of their account or by {@link #EVERYWHERE}. */
    private final Map<String, Instant> suspect = new LinkedHashMap<>();

    /** @param body empty for none */
    private record Call(String method, List<String> path, Map<String, ?> body) {
        static Call post(String... path) {
            return new Call("POST", List.of(path), Map.of());
        }
    }

    /** The members that the list of all users and the list of an account's users have in common. */
    private record User(String name, boolean enabled, String created, String changed) {}

    /** @param ownKey the key of this command, which stays enabled */
    Credentials(AdminClient client, String ownKey) {
        this.client = client;
        this.ownKey = ownKey;
    }

    /** Adds the sessions and the open requests of an operator. */
    void addOperator(String name) throws AdminFailure {
        String arn = client.get(ShownUser.class, "accounts", AdminScopeCheck.OWN_ACCOUNT, "users", name)
                .arn();
        operators.add(arn);
        calls.put(
                "end the sessions of " + name,
                Call.post("accounts", AdminScopeCheck.OWN_ACCOUNT, "users", name, "revoke-sessions"));
        for (ListedApproval request : client.list(ListedApproval.class, Map.of(), "approvals")) {
            if (request.requester().equals(arn) && request.mayVeto()) {
                calls.put(
                        "veto the request %s to %s (%s)"
                                .formatted(request.id(), request.description(), request.subject()),
                        Call.post("approvals", request.id(), "veto"));
            }
        }
    }

    /** Adds the accounts, users and keys that are newer than a moment. The store does not record their creators. */
    void addNewerThan(Instant moment) throws AdminFailure {
        suspect.merge(EVERYWHERE, moment, Credentials::earlierOf);
        List<ListedAccount> accounts = new ArrayList<>();
        for (ListedAccount account : client.list(ListedAccount.class, LONG_PAGES, "accounts")) {
            if (!account.enabled()) {
                continue;
            }
            if (account.root() || !isSince(moment, account.created())) {
                accounts.add(account);
            }
            if (!account.root()) {
                Call disabling = Call.post("accounts", account.accountId(), "disable");
                addIfNew(moment, time(account.created()), "the account " + account.name(), disabling);
            }
        }
        for (FoundUser user : client.list(FoundUser.class, LONG_PAGES, "users")) {
            addUser(moment, user.account(), new User(user.name(), user.enabled(), user.created(), user.changed()));
        }
        for (ListedAccount account : accounts) {
            addRights(moment, account.accountId(), account.name());
        }
        eachEnabledKey(Map.of("users", "true"), key -> addKeyIfNew(moment, key));
    }

    /** Adds the users and keys of one account that are newer than a moment. Operators are left out, because only an operator can create their credentials. */
    private void addNewerThan(Instant moment, String accountId) throws AdminFailure {
        suspect.merge(accountId, moment, Credentials::earlierOf);
        String account = client.get(ListedAccount.class, "accounts", accountId).name();
        for (ListedUser user : client.list(ListedUser.class, LONG_PAGES, "accounts", accountId, "users")) {
            if (user.operator() == OperatorRole.NONE) {
                addUser(moment, account, new User(user.name(), user.enabled(), user.created(), user.changed()));
            }
        }
        addRights(moment, accountId, account);
        eachEnabledKey(Map.of("account", accountId, "users", "true"), key -> {
            if (!isOfOperator(key)) {
                addKeyIfNew(moment, key);
            }
        });
    }

    private static Instant earlierOf(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static boolean isOfOperator(ListedKey key) {
        return key.reach().equals("operator");
    }

    private void addUser(Instant moment, String account, User user) throws AdminFailure {
        String name = user.name();
        String label = "the user " + name + " of " + account;
        if (user.enabled()) {
            addIfNew(moment, time(user.created()), label, Call.post("accounts", account, "users", name, "disable"));
        }
        if (!isSince(moment, user.created()) && isSince(moment, user.changed())) {
            noteChange(label);
            addSshKeys(moment, account, name);
        }
    }

    /** Blocks the new roles of an account, and notes its changed roles, groups and policies. */
    private void addRights(Instant moment, String accountId, String account) throws AdminFailure {
        for (ListedRole role : client.list(ListedRole.class, LONG_PAGES, "accounts", accountId, "roles")) {
            String label = "the role " + role.name() + " of " + account;
            if (isSince(moment, role.created())) {
                List<String> path = List.of("accounts", accountId, "roles", role.name(), "inline-policies", BLOCK);
                calls.put("block " + label + " with the inline policy " + BLOCK, new Call("PUT", path, DENY_ALL));
            } else if (isSince(moment, role.changed())) {
                noteChange(label);
            }
        }
        for (ListedUserGroup group : client.list(ListedUserGroup.class, LONG_PAGES, "accounts", accountId, "groups")) {
            if (isSince(moment, group.changed())) {
                noteChange("the group " + group.name() + " of " + account);
            }
        }
        for (ListedPolicy policy : client.list(ListedPolicy.class, LONG_PAGES, "accounts", accountId, "policies")) {
            if (isSince(moment, policy.changed())) {
                noteChange("the policy " + policy.name() + " of " + account);
            }
        }
    }

    /** Notes a changed identity, but only before the first call, because later searches also find this command's own changes. */
    private void noteChange(String label) {
        if (tried.isEmpty()) {
            changed.add(label);
        }
    }

    /** @param time empty if the server does not tell it */
    private static boolean isSince(Instant moment, String time) {
        return !time.isEmpty() && isSince(moment, Instant.parse(time));
    }

    private static boolean isSince(Instant moment, Instant time) {
        return !time.isBefore(moment.minusMillis(1));
    }

    private void addKeyIfNew(Instant moment, ListedKey key) {
        String id = key.accessKey();
        // The store creates these keys itself, for example after a recovery, so their age proves nothing.
        boolean isOfStore = key.configured()
                || AccessKey.looksLikeHostKey(id)
                || key.description().equals(AccessKey.PAIR_KEY);
        if (!isOfStore && !id.equals(ownKey)) {
            addIfNew(moment, secretMade(key), "the key " + id, disabling(id));
        }
    }

    /** Adds a stolen key, and the credentials that it could have created since a moment. A key with a purpose can create none. */
    void addStolen(String id, Instant moment) throws AdminFailure {
        if (spares(id)) {
            return;
        }
        calls.putIfAbsent("disable the key " + id, disabling(id));
        ListedKey key = client.get(ListedKey.class, "keys", id);
        if (!key.buckets().isEmpty()) {
            return;
        }
        if (isOfOperator(key)) {
            addNewerThan(moment);
        } else {
            addNewerThan(moment, key.accountId());
        }
        if (!key.user().isEmpty()) {
            addLoginsOf(key.accountId(), key.user(), moment);
        }
    }

    /** Adds the password and the new SSH keys of a stolen key's user, because users can set both themselves. */
    private void addLoginsOf(String account, String user, Instant moment) throws AdminFailure {
        ShownUser shown = client.get(ShownUser.class, "accounts", account, "users", user);
        if (shown.hasPassword()) {
            withPassword.add(shown.arn());
        }
        addSshKeys(moment, account, user);
    }

    private void addSshKeys(Instant moment, String account, String user) throws AdminFailure {
        for (ListedSshKey key :
                client.list(ListedSshKey.class, Map.of(), "accounts", account, "users", user, "ssh-keys")) {
            if (isSince(moment, key.created())) {
                List<String> path = List.of("accounts", account, "users", user, "ssh-keys", key.id());
                calls.putIfAbsent(
                        "delete the SSH key %s (%s) of %s".formatted(key.fingerprint(), key.id(), user),
                        new Call("DELETE", path, Map.of()));
            }
        }
    }

    /** The users, groups, roles and policies that anybody has changed since the attack began. Their former state is unknown. */
    Set<String> changed() {
        return changed;
    }

    /** Whether the thief could have changed identities, and not only objects. */
    boolean reachesIdentities() {
        return !suspect.isEmpty();
    }

    /** The holders of stolen keys who have a password, which the thief may have set. */
    Set<String> withPassword() {
        return withPassword;
    }

    /** Whether a key stays enabled, because the operator would be locked out without it. */
    boolean spares(String key) {
        return key.equals(ownKey) || AccessKey.looksLikeHostKey(key);
    }

    private boolean disables(String key) {
        return calls.containsValue(disabling(key));
    }

    private static Call disabling(String key) {
        return Call.post("keys", key, "disable");
    }

    private void eachEnabledKey(Map<String, String> filter, Consumer<ListedKey> action) throws AdminFailure {
        Map<String, Object> parameters = new LinkedHashMap<>(filter);
        parameters.put("limit", AdminRequest.MAX_LIMIT);
        client.pages(
                parameters,
                page -> Answers.readAll(ListedKey.class, page).stream()
                        .filter(ListedKey::enabled)
                        .forEach(action),
                "keys");
    }

    /** The time at which a key was created or last got a new secret. */
    static Instant secretMade(ListedKey key) {
        Instant created = time(key.created());
        Instant rotated = time(key.rotated());
        return rotated.isAfter(created) ? rotated : created;
    }

    /** Parses a time of an answer. An empty one counts as earlier than all others. */
    private static Instant time(String text) {
        return text.isEmpty() ? Instant.MIN : Instant.parse(text);
    }

    /** Plans to disable a credential that was made since the moment, and notes one that was made shortly before. */
    private void addIfNew(Instant moment, Instant made, String name, Call call) {
        if (isSince(moment, made)) {
            String task = "disable " + name;
            calls.put(task, call);
            if (succeeded.remove(task)) {
                tried.remove(task);
            }
        } else if (made.isAfter(moment.minus(LONGEST_SESSION))) {
            earlier.add(name);
        }
    }

    /** Describes the credentials that have caused the losses of a bucket and that this command does not end, each with its remedy. */
    List<String> remainingFor(AttackedBucket bucket) {
        List<String> remaining = new ArrayList<>();
        for (String key : bucket.keys()) {
            if (spares(key)) {
                remaining.add(
                        "the key " + key + " has caused losses in " + bucket.name()
                                + ", but stays enabled, because it signs this command or belongs to a host. If it was stolen, replace it");
            }
        }
        for (String login : bucket.logins()) {
            if (operators.stream().noneMatch(login::endsWith)) {
                remaining.add(
                        login + " has caused losses in " + bucket.name()
                                + ", and only --operator ends logins here. If it was stolen, end it with 'coffer admin user revoke-sessions' and a new password");
            }
        }
        List<String> others = bucket.otherSenders().stream()
                .filter(sender -> !operators.contains(sender) && !disables(sender))
                .map(sender -> sender.isEmpty() ? "(unknown)" : sender)
                .toList();
        if (!others.isEmpty()) {
            remaining.add(
                    "%s has had further losses since the moment, through %s. Find their senders in the audit log, and end any stolen access"
                            .formatted(bucket.name(), String.join(", ", others)));
        }
        return remaining;
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    List<String> tasks() {
        return List.copyOf(calls.keySet());
    }

    void printPlan(Steps steps) {
        if (!calls.isEmpty()) {
            steps.print("The plan for the credentials:");
            calls.keySet().forEach(task -> steps.print("  " + capitalised(task) + '.'));
        }
        changed.forEach(name -> steps.print("Check " + name + ", which has been changed since the attack began."));
        List<String> left = earlier.stream()
                .filter(name -> !calls.containsKey("disable " + name))
                .toList();
        if (!left.isEmpty()) {
            steps.print(
                    "These are up to %d hours older than the attack, and stay enabled unless --since covers them: %s%s."
                            .formatted(
                                    LONGEST_SESSION.toHours(),
                                    String.join(", ", left.subList(0, Math.min(left.size(), NAMED_EARLIER))),
                                    left.size() > NAMED_EARLIER
                                            ? ", and " + (left.size() - NAMED_EARLIER) + " more"
                                            : ""));
        }
        steps.print("");
    }

    /** The thief may create further credentials or enable the ended ones meanwhile, so the search is repeated until it finds none. */
    void end(Steps steps) throws InterruptedException {
        for (int round = 1; round == 1 || tried.size() < calls.size(); round++) {
            for (Map.Entry<String, Call> call : calls.entrySet()) {
                if (tried.add(call.getKey())) {
                    steps.take(call.getKey(), () -> {
                        make(call.getValue());
                        succeeded.add(call.getKey());
                        return "Done: " + call.getKey() + '.';
                    });
                }
            }
            boolean isLast = round == MAX_ROUNDS;
            if (!suspect.isEmpty()) {
                steps.take("end all new credentials", () -> {
                    if (isLast) {
                        throw new AdminFailure(
                                "somebody keeps creating or enabling them; the audit log names the sender");
                    }
                    for (Map.Entry<String, Instant> scope : Map.copyOf(suspect).entrySet()) {
                        if (scope.getKey().equals(EVERYWHERE)) {
                            addNewerThan(scope.getValue());
                        } else {
                            addNewerThan(scope.getValue(), scope.getKey());
                        }
                    }
                    return "";
                });
            }
        }
    }

    private void make(Call call) throws AdminFailure {
        String[] path = call.path().toArray(String[]::new);
        if (call.body().isEmpty()) {
            client.submit(call.method(), path);
        } else {
            client.send(call.method(), call.body(), path);
        }
    }

    /** Returns whether the keys of a bucket's attack are disabled now, including any that have joined it since the plan. */
    boolean confirmEnd(AttackedBucket bucket, Steps steps) throws InterruptedException {
        return steps.take("end all keys of " + bucket.name(), () -> {
            List<String> enabled = bucket.readEnabledKeys(this::disables).stream()
                    .filter(key -> !spares(key))
                    .toList();
            if (!enabled.isEmpty()) {
                throw new AdminFailure(
                        "since the plan, these have been enabled or have caused losses: " + String.join(", ", enabled));
            }
            return "";
        });
    }

    private static String capitalised(String task) {
        return Character.toUpperCase(task.charAt(0)) + task.substring(1);
    }
}
