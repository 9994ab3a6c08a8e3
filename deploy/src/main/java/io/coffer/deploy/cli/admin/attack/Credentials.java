package io.coffer.deploy.cli.admin.attack;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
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
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The credentials that a thief has or may have created, and the calls that end them. Only SSH keys are deleted. It also finds the identities that the thief may have changed. */
final class Credentials {
    /** A stolen session may have been in use for so long before the losses. */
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

    /** @param ownKey the key of this command, which stays enabled */
    Credentials(AdminClient client, String ownKey) {
        this.client = client;
        this.ownKey = ownKey;
    }

    /** Adds the sessions and the open requests of an operator. */
    void addOperator(String name) throws AdminFailure {
        String arn = client.get("accounts", AdminScopeCheck.OWN_ACCOUNT, "users", name)
                .path("arn")
                .asString();
        operators.add(arn);
        calls.put(
                "end the sessions of " + name,
                Call.post("accounts", AdminScopeCheck.OWN_ACCOUNT, "users", name, "revoke-sessions"));
        for (JsonNode request : client.list(Map.of(), "approvals")) {
            if (text(request, "requester").equals(arn)
                    && request.path("mayVeto").asBoolean()) {
                calls.put(
                        "veto the request %s to %s (%s)"
                                .formatted(text(request, "id"), text(request, "description"), text(request, "subject")),
                        Call.post("approvals", text(request, "id"), "veto"));
            }
        }
    }

    /** Adds the accounts, users and keys that are newer than a moment. The store does not record their creators. */
    void addNewerThan(Instant moment) throws AdminFailure {
        suspect.merge(EVERYWHERE, moment, Credentials::earlierOf);
        List<JsonNode> accounts = new ArrayList<>();
        eachEnabled(Map.of(), List.of("accounts"), account -> {
            if (account.path("root").asBoolean() || !isSince(moment, text(account, "created"))) {
                accounts.add(account);
            }
            if (!account.path("root").asBoolean()) {
                String name = "the account " + text(account, "name");
                addIfNew(moment, account, name, Call.post("accounts", text(account, "accountId"), "disable"));
            }
        });
        for (JsonNode user : client.list(LONG_PAGES, "users")) {
            addUser(moment, text(user, "account"), user);
        }
        for (JsonNode account : accounts) {
            addRights(moment, text(account, "accountId"), text(account, "name"));
        }
        eachEnabled(Map.of("users", "true"), List.of("keys"), key -> addKeyIfNew(moment, key));
    }

    /** The same for one account, without its operators, whose credentials only an operator can create. */
    private void addNewerThan(Instant moment, String accountId) throws AdminFailure {
        suspect.merge(accountId, moment, Credentials::earlierOf);
        String account = text(client.get("accounts", accountId), "name");
        for (JsonNode user : client.list(LONG_PAGES, "accounts", accountId, "users")) {
            if (text(user, "operator").equals(OperatorRole.NONE.name())) {
                addUser(moment, account, user);
            }
        }
        addRights(moment, accountId, account);
        eachEnabled(Map.of("account", accountId, "users", "true"), List.of("keys"), key -> {
            if (!isOfOperator(key)) {
                addKeyIfNew(moment, key);
            }
        });
    }

    private static Instant earlierOf(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static boolean isOfOperator(JsonNode key) {
        return text(key, "reach").equals("operator");
    }

    private void addUser(Instant moment, String account, JsonNode user) throws AdminFailure {
        String name = text(user, "name");
        String label = "the user " + name + " of " + account;
        if (user.path("enabled").asBoolean()) {
            addIfNew(moment, user, label, Call.post("accounts", account, "users", name, "disable"));
        }
        if (!isSince(moment, text(user, "created")) && isSince(moment, text(user, "changed"))) {
            noteChange(label);
            addSshKeys(moment, account, name);
        }
    }

    /** Blocks the new roles of an account, and notes its changed roles, groups and policies. */
    private void addRights(Instant moment, String accountId, String account) throws AdminFailure {
        for (JsonNode role : client.list(LONG_PAGES, "accounts", accountId, "roles")) {
            String label = "the role " + text(role, "name") + " of " + account;
            if (isSince(moment, text(role, "created"))) {
                List<String> path =
                        List.of("accounts", accountId, "roles", text(role, "name"), "inline-policies", BLOCK);
                calls.put("block " + label + " with the inline policy " + BLOCK, new Call("PUT", path, DENY_ALL));
            } else if (isSince(moment, text(role, "changed"))) {
                noteChange(label);
            }
        }
        for (JsonNode group : client.list(LONG_PAGES, "accounts", accountId, "groups")) {
            if (isSince(moment, text(group, "changed"))) {
                noteChange("the group " + text(group, "name") + " of " + account);
            }
        }
        for (JsonNode policy : client.list(LONG_PAGES, "accounts", accountId, "policies")) {
            if (isSince(moment, text(policy, "changed"))) {
                noteChange("the policy " + text(policy, "name") + " of " + account);
            }
        }
    }

    /** Later searches would also find this command's own changes. */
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

    private void addKeyIfNew(Instant moment, JsonNode key) {
        String id = text(key, "accessKey");
        // The store makes these itself, as after a recovery.
        boolean isOfStore = key.path("configured").asBoolean()
                || AccessKey.looksLikeHostKey(id)
                || text(key, "description").equals(AccessKey.PAIR_KEY);
        if (!isOfStore && !id.equals(ownKey)) {
            addIfNew(moment, key, "the key " + id, disabling(id));
        }
    }

    /** Adds a stolen key, and the credentials that it could have created since a moment. A key with a purpose can create none. */
    void addStolen(String id, Instant moment) throws AdminFailure {
        if (spares(id)) {
            return;
        }
        calls.putIfAbsent("disable the key " + id, disabling(id));
        JsonNode key = client.get("keys", id);
        if (!key.path("buckets").isEmpty()) {
            return;
        }
        if (isOfOperator(key)) {
            addNewerThan(moment);
        } else {
            addNewerThan(moment, text(key, "accountId"));
        }
        if (!text(key, "user").isEmpty()) {
            addLoginsOf(text(key, "accountId"), text(key, "user"), moment);
        }
    }

    /** Users set their own passwords and may add SSH keys. */
    private void addLoginsOf(String account, String user, Instant moment) throws AdminFailure {
        JsonNode shown = client.get("accounts", account, "users", user);
        if (shown.path("hasPassword").asBoolean()) {
            withPassword.add(text(shown, "arn"));
        }
        addSshKeys(moment, account, user);
    }

    private void addSshKeys(Instant moment, String account, String user) throws AdminFailure {
        for (JsonNode key : client.list(Map.of(), "accounts", account, "users", user, "ssh-keys")) {
            if (isSince(moment, text(key, "created"))) {
                List<String> path = List.of("accounts", account, "users", user, "ssh-keys", text(key, "id"));
                calls.putIfAbsent(
                        "delete the SSH key %s (%s) of %s".formatted(text(key, "fingerprint"), text(key, "id"), user),
                        new Call("DELETE", path, Map.of()));
            }
        }
    }

    /** The users, groups, roles and policies that anybody has changed since the attack began. Their former state is unknown. */
    Set<String> changed() {
        return changed;
    }

    /** Whether the thief could do more than to use objects. */
    boolean reachesIdentities() {
        return !suspect.isEmpty();
    }

    /** The holders of stolen keys who have a password, which the thief may have set. */
    Set<String> withPassword() {
        return withPassword;
    }

    /** The end of such a key would lock the operator out. */
    boolean spares(String key) {
        return key.equals(ownKey) || AccessKey.looksLikeHostKey(key);
    }

    private boolean disables(String key) {
        return calls.containsValue(disabling(key));
    }

    private static Call disabling(String key) {
        return Call.post("keys", key, "disable");
    }

    private void eachEnabled(Map<String, String> filter, List<String> path, Consumer<JsonNode> action)
            throws AdminFailure {
        Map<String, Object> parameters = new LinkedHashMap<>(filter);
        parameters.put("limit", AdminRequest.MAX_LIMIT);
        client.pages(
                parameters,
                page -> page.valueStream()
                        .filter(item -> item.path("enabled").asBoolean())
                        .forEach(action),
                path.toArray(String[]::new));
    }

    /** The time at which an item was created, or a key last got a new secret. */
    static Instant secretMade(JsonNode item) {
        return Stream.of(text(item, "created"), text(item, "rotated"))
                .filter(time -> !time.isEmpty())
                .map(Instant::parse)
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
    }

    /** A key is also new if it has a new secret. */
    private void addIfNew(Instant moment, JsonNode item, String name, Call call) {
        Instant made = secretMade(item);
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
            steps.tell("The plan for the credentials:");
            calls.keySet().forEach(task -> steps.tell("  " + capitalised(task) + '.'));
        }
        changed.forEach(name -> steps.tell("Check " + name + ", which has been changed since the attack began."));
        List<String> left = earlier.stream()
                .filter(name -> !calls.containsKey("disable " + name))
                .toList();
        if (!left.isEmpty()) {
            steps.tell(
                    "These are up to %d hours older than the attack, and stay enabled unless --since covers them: %s%s."
                            .formatted(
                                    LONGEST_SESSION.toHours(),
                                    String.join(", ", left.subList(0, Math.min(left.size(), NAMED_EARLIER))),
                                    left.size() > NAMED_EARLIER
                                            ? ", and " + (left.size() - NAMED_EARLIER) + " more"
                                            : ""));
        }
        steps.tell("");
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
            client.tell(call.method(), path);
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

    private static String text(JsonNode item, String member) {
        return item.path(member).asString("");
    }
}
