package io.coffer.deploy.cli.admin.attack;

import io.coffer.common.metadata.account.AccessKey;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes.Exposure;
import io.coffer.gateway.api.admin.setup.KnownTargetRoutes.ListedTarget;
import io.coffer.gateway.api.admin.storage.BucketJson.ListedBucket;
import java.io.File;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Disables the access keys whose secrets are older than the last renewal. A backup target gets its new key before it loses the old one, so an
 * interrupted run can be repeated.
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

    /** The plan in the output with {@code --json}. */
    private record Plan(List<String> plan) {}

    /** Returns the exit code. */
    public int run(boolean dryRun, boolean yes) throws AdminFailure {
        Steps steps = new Steps(admin);
        try {
            String renewed = lastRenewal();
            List<OldKey> keys = olderThan(Instant.parse(renewed));
            replace(keys, renewed, steps, dryRun, yes);
            return steps.finish(new Plan(keys.stream().map(OldKey::task).toList()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminFailure("the command was interrupted; run 'coffer admin secrets replace-keys'");
        }
    }

    private String lastRenewal() throws AdminFailure {
        String renewed = client.get(Exposure.class, "secrets", "exposed").renewed();
        if (renewed.isEmpty()) {
            throw new AdminFailure(
                    "the secrets have not been renewed, so an intruder could read the new keys too. Run 'coffer admin secrets renew' first");
        }
        return renewed;
    }

    private void replace(List<OldKey> keys, String renewed, Steps steps, boolean dryRun, boolean yes)
            throws AdminFailure, InterruptedException {
        Instant moment = Instant.parse(renewed);
        if (keys.isEmpty()) {
            steps.print("No enabled key is older than the renewal of " + renewed + ".");
            return;
        }
        steps.print("The plan for the keys from before " + renewed + ":");
        keys.forEach(key -> steps.print("  D" + key.task().substring(1) + '.'));
        steps.print(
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
            if (!isOld(client.get(ListedKey.class, "keys", key.id), moment)) {
                return "";
            }
            client.submit("POST", "keys", key.id, "disable");
            return "The key " + key.id + " is disabled.";
        });
    }

    private List<OldKey> olderThan(Instant moment) throws AdminFailure {
        Set<String> targets = client.list(ListedTarget.class, LONG_PAGES, "backup-targets").stream()
                .map(ListedTarget::bucket)
                .collect(Collectors.toSet());
        Map<String, String> targetsByOwner = new HashMap<>();
        for (ListedBucket bucket : client.list(ListedBucket.class, LONG_PAGES, "buckets")) {
            String name = bucket.name();
            if (targets.contains(name)) {
                targetsByOwner.put(bucket.ownerId() + '/' + name.substring(name.indexOf(':') + 1), name);
            }
        }
        Map<String, ListedAccount> accounts = new HashMap<>();
        client.list(ListedAccount.class, LONG_PAGES, "accounts")
                .forEach(account -> accounts.put(account.accountId(), account));
        List<OldKey> keys = new ArrayList<>();
        for (ListedKey key : client.list(
                ListedKey.class, Map.of("users", "true", "limit", Integer.toString(AdminRequest.MAX_LIMIT)), "keys")) {
            ListedAccount account = accounts.get(key.accountId());
            if (account != null && isOld(key, moment)) {
                keys.add(describe(key, account, targetsByOwner));
            }
        }
        return keys;
    }

    /** Whether a key works with a secret from before the moment. The root key and the keys of hosts do not count, because the renewal has replaced them. */
    private boolean isOld(ListedKey key, Instant moment) {
        String id = key.accessKey();
        String expires = key.expires();
        return key.enabled()
                && !key.configured()
                && !(AccessKey.looksLikeHostKey(id) && key.reach().equals("operator"))
                && (expires.isEmpty() || Instant.parse(expires).isAfter(moment))
                && !Credentials.secretMade(key).isAfter(moment);
    }

    /** @param targets their full names, by the id of the owner, a slash and the bucket's own name */
    private static OldKey describe(ListedKey key, ListedAccount account, Map<String, String> targets) {
        String program = key.reach();

        List<String> served = key.buckets().stream()
                .filter(_ ->
                        KeyPurpose.PROGRAMS.stream().anyMatch(one -> one.text().equals(program)))
                .flatMap(bucket -> Stream.ofNullable(targets.get(account.accountId() + '/' + bucket)))
                .toList();
        String user = key.user();
        return new OldKey(
                key.accessKey(),
                (user.isEmpty() ? "" : user + " in ") + account.name(),
                account.accountId(),
                program,
                served);
    }
}
