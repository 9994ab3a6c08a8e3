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

/** The credentials that a thief has or may have created, and the calls that end them. Only SSH keys are deleted. */
final class Credentials {
    /** A stolen session may have been in use for so long before the losses. */
    private static final Duration LONGEST_SESSION = Duration.ofHours(36);

    private static final int NAMED_EARLIER = 10;
    private static final int MAX_ROUNDS = 5;
    private static final String EVERYWHERE = "";

    private final AdminClient client;
    private final String ownKey;

    /** The calls by their tasks. Sessions come first, because they could create further credentials. */
    private final Map<String, Call> calls = new LinkedHashMap<>();

    private final Set<String> tried = new HashSet<>();
    private final Set<String> succeeded = new HashSet<>();
    private final Set<String> earlier = new LinkedHashSet<>();
    private final Set<String> operators = new HashSet<>();
    private final Set<String> withPassword = new LinkedHashSet<>();

    /** The moments from which on credentials are suspect, by the id of their account or by {@link #EVERYWHERE}. */
    private final Map<String, Instant> suspect = new LinkedHashMap<>();

    private record Call(String method, List<String> path) {
        static Call post(String... path) {
            return new Call("POST", List.of(path));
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
        eachEnabled(Map.of(), List.of("accounts"), account -> {
            if (!account.path("root").asBoolean()) {
                String name = "the account " + text(account, "name");
                addIfNew(moment, account, name, Call.post("accounts", text(account, "accountId"), "disable"));
            }
        });
        eachEnabled(Map.of(), List.of("users"), user -> addUserIfNew(moment, text(user, "account"), user));
        eachEnabled(Map.of("users", "true"), List.of("keys"), key -> addKeyIfNew(moment, key));
    }

    /** The same for one account, without its operators, whose credentials only an operator can create. */
    private void addNewerThan(Instant moment, String accountId) throws AdminFailure {
        suspect.merge(accountId, moment, Credentials::earlierOf);
        String account = text(client.get("accounts", accountId), "name");
        eachEnabled(Map.of(), List.of("accounts", accountId, "users"), user -> {
            if (text(user, "operator").equals(OperatorRole.NONE.name())) {
                addUserIfNew(moment, account, user);
            }
        });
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

    private void addUserIfNew(Instant moment, String account, JsonNode user) {
        String name = text(user, "name");
        addIfNew(
                moment,
                user,
                "the user " + name + " of " + account,
                Call.post("accounts", account, "users", name, "disable"));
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
        for (JsonNode key : client.list(Map.of(), "accounts", account, "users", user, "ssh-keys")) {
            if (!Instant.parse(text(key, "created")).isBefore(moment.minusMillis(1))) {
                calls.put(
                        "delete the SSH key " + text(key, "fingerprint") + " of " + user,
                        new Call("DELETE", List.of("accounts", account, "users", user, "ssh-keys", text(key, "id"))));
            }
        }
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

    /** A key is also new if it has a new secret. */
    private void addIfNew(Instant moment, JsonNode item, String name, Call call) {
        Instant made = Stream.of(text(item, "created"), text(item, "rotated"))
                .filter(time -> !time.isEmpty())
                .map(Instant::parse)
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
        if (!made.isBefore(moment.minusMillis(1))) {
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
                        client.tell(
                                call.getValue().method(), call.getValue().path().toArray(String[]::new));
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
