package io.coffer.deploy.cli.admin.attack;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.api.admin.route.AdminRequest;
import java.io.File;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Disables the access keys whose secrets are older than the last renewal. A backup target gets its new key before it loses the old one, so an
 * interrupted run can be repeated.
 *
 */
public record KeyReplacement(Invocation admin, AdminClient client) {
    private static final Map<String, String> LONG_PAGES = Map.of("limit", Integer.toString(AdminRequest.MAX_LIMIT));

    /** @param targets the backup targets that it serves */
    private record OldKey(String id, String owner, String accountId, String program, List<String> targets) {
        String task() {
            return "disable the key " + id + " of " + owner
                    + (targets.isEmpty() ? "" : ", and give a new one to " + String.join(" and ", targets));
        }
    }

    /** Returns the exit code. */
    public int run(boolean dryRun, boolean yes) throws AdminFailure {
        Steps steps = new Steps(admin);
        try {
            replace(steps, dryRun, yes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminFailure("the command was interrupted; run 'coffer admin secrets replace-keys'");
        }
        if (admin.printsJson()) {
            admin.print(steps.report());
        }
        return steps.failures() == 0 ? 0 : 1;
    }

    private void replace(Steps steps, boolean dryRun, boolean yes) throws AdminFailure, InterruptedException {
        String renewed = text(client.get("secrets", "exposed"), "renewed");
        if (renewed.isEmpty()) {
            throw new AdminFailure(
                    "the secrets have not been renewed, so an intruder could read the new keys too. Run 'coffer admin secrets renew' first");
        }
        Instant moment = Instant.parse(renewed);
        List<OldKey> keys = olderThan(moment);
        keys.stream().map(OldKey::task).forEach(steps.report().putArray("plan")::add);
        if (keys.isEmpty()) {
            steps.tell("No enabled key is older than the renewal of " + renewed + ".");
            return;
        }
        steps.tell("The plan for the keys from before " + renewed + ":");
        keys.forEach(key -> steps.tell("  D" + key.task().substring(1) + '.'));
        steps.tell(
                "Their clients fail until they have a new key. To spare one, first give it a new secret with 'coffer admin key rotate'.\n");
        if (dryRun) {
            return;
        }
        File directory = admin.connection().workingDirectory();
        if (keys.stream().anyMatch(key -> !key.targets.isEmpty())) {
            TargetKeys.requireWritable(directory);
        }
        if (!yes) {
            Confirmation.insist(admin, "Carry out this plan?");
        }
        TargetKeys targets = new TargetKeys(admin, client, directory);
        for (OldKey key : keys) {
            replace(key, moment, targets, steps);
        }
        steps.take("end all old keys", () -> {
            int left = olderThan(moment).size();
            if (left > 0) {
                throw new AdminFailure(
                        left
                                + " of them still work. Run 'coffer admin secrets replace-keys' again, or use 'coffer admin key disable'");
            }
            return "No key from before the renewal works any more. To use one again, run 'coffer admin key rotate' and then 'coffer admin key enable'.\n"
                    + "An intruder may have made further keys with the old ones. 'coffer admin undo-attack --since TIME --dry-run' lists all that are newer.";
        });
    }

    private void replace(OldKey key, Instant moment, TargetKeys targets, Steps steps) throws InterruptedException {
        for (String bucket : key.targets) {
            if (!steps.take("give " + bucket + " a new key", () -> targets.give(bucket, key.accountId, key.program))) {
                return;
            }
        }
        steps.take("disable the key " + key.id, () -> {
            // Its owner may have given it a new secret while the plan waited.
            if (!isOld(client.get("keys", key.id), moment)) {
                return "";
            }
            client.tell("POST", "keys", key.id, "disable");
            return "The key " + key.id + " is disabled.";
        });
    }

    private List<OldKey> olderThan(Instant moment) throws AdminFailure {
        Set<String> targets = client.list(LONG_PAGES, "backup-targets")
                .valueStream()
                .map(target -> text(target, "bucket"))
                .collect(Collectors.toSet());
        Map<String, String> targetsByOwner = new HashMap<>();
        for (JsonNode bucket : client.list(LONG_PAGES, "buckets")) {
            String name = text(bucket, "name");
            if (targets.contains(name)) {
                targetsByOwner.put(text(bucket, "ownerId") + '/' + name.substring(name.indexOf(':') + 1), name);
            }
        }
        Map<String, JsonNode> accounts = new HashMap<>();
        client.list(LONG_PAGES, "accounts").forEach(account -> accounts.put(text(account, "accountId"), account));
        List<OldKey> keys = new ArrayList<>();
        for (JsonNode key :
                client.list(Map.of("users", "true", "limit", Integer.toString(AdminRequest.MAX_LIMIT)), "keys")) {
            JsonNode account = accounts.get(text(key, "accountId"));
            if (account != null && isOld(key, moment)) {
                keys.add(describe(key, account, targetsByOwner));
            }
        }
        return keys;
    }

    /** The renewal itself has replaced the root key and the keys of hosts. */
    private boolean isOld(JsonNode key, Instant moment) {
        String id = text(key, "accessKey");
        String expires = text(key, "expires");
        return key.path("enabled").asBoolean()
                && !key.path("configured").asBoolean()
                && !(AccessKey.looksLikeHostKey(id) && text(key, "reach").equals("operator"))
                && (expires.isEmpty() || Instant.parse(expires).isAfter(moment))
                && !Credentials.secretMade(key).isAfter(moment);
    }

    /** @param targets their full names, by the id of the owner, a slash and the bucket's own name */
    private static OldKey describe(JsonNode key, JsonNode account, Map<String, String> targets) {
        String program = text(key, "reach");

        List<String> served = key.path("buckets")
                .valueStream()
                .filter(_ ->
                        KeyPurpose.PROGRAMS.stream().anyMatch(one -> one.text().equals(program)))
                .flatMap(bucket -> Stream.ofNullable(targets.get(text(account, "accountId") + '/' + bucket.asString())))
                .toList();
        String user = text(key, "user");
        return new OldKey(
                text(key, "accessKey"),
                (user.isEmpty() ? "" : user + " in ") + text(account, "name"),
                text(account, "accountId"),
                program,
                served);
    }

    private static String text(JsonNode item, String member) {
        return item.path(member).asString("");
    }
}
