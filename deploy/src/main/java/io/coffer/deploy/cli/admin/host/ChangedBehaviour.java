package io.coffer.deploy.cli.admin.host;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.access.key.KeyPurpose;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the parts of a store that the changelog's changes of behaviour affect. This runs in the command and asks only routes that the store has,
 * because the server of an earlier release cannot know of later changes. The cluster version tells which releases are new to the store.
 */
final class ChangedBehaviour {
    private static final int MAX_NAMES = 10;

    /** The window of each bucket takes a request. */
    private static final int MAX_BUCKETS = 1000;

    /** A disk with less free space takes no new data. */
    private static final double FULL_BELOW = 0.02;

    private static final String REWRITE =
            "Let such policies deny with BoolIfExists and false, or allow with Bool and true, if possible before the restart";

    private final AdminClient client;
    private final JsonNode status;
    private final List<String> notes = new ArrayList<>();
    private final List<String> unaffected = new ArrayList<>();

    private ChangedBehaviour(AdminClient client, JsonNode status) {
        this.client = client;
        this.status = status;
    }

    /**
     * @param changes one note for each change that affects the store, with its release and the action to take
     * @param unaffected the changes of access that were checked, and do not affect it
     */
    record Notes(List<String> changes, List<String> unaffected) {}

    /**
     * @param check the store's answer to the check of an upgrade
     * @param s3 the caller's key at the S3 address; null if that address is unknown
     * @param hostRoot the directory that stands for {@code /} on this host
     */
    static Notes affecting(
            AdminClient client, int clusterVersion, JsonNode check, StoreClient.@Nullable Target s3, File hostRoot)
            throws AdminFailure {
        if (clusterVersion >= KnownVersions.OWN.newest()) {
            return new Notes(List.of(), List.of());
        }
        ChangedBehaviour changes = new ChangedBehaviour(client, client.get("status"));
        if (clusterVersion < KnownVersions.RELEASE_0_2) {
            changes.ofSecondRelease();
        }
        if (clusterVersion < KnownVersions.RELEASE_0_3) {
            changes.ofThirdRelease(clusterVersion >= KnownVersions.IDENTITIES);
        }
        if (clusterVersion == KnownVersions.RELEASE_0_3) {
            changes.ofLockedVersions(check.path("stoppingRules"));
            changes.ofRemotesAndMetrics(check.has("stoppingRules"));
            changes.ofReplications();
            changes.ofResidency();
            changes.ofEvents();
            changes.ofServiceTokens();
        }
        if (clusterVersion < KnownVersions.RELEASE_0_4) {
            changes.ofFactorPolicies(check.path("factorPolicies"), clusterVersion, s3);
        }
        if (clusterVersion < KnownVersions.RELEASE_0_4 && changes.isCluster()) {
            changes.add(
                    "0.4.0",
                    "an existing bucket that was never cut is not cut automatically, because its clients may rely on atomic renames."
                            + " After the upgrade, run 'coffer admin bucket keep-whole NAME --off' for each one that may outgrow a metadata group");
        }
        if (clusterVersion == KnownVersions.RELEASE_0_4) {
            changes.ofQuotas();
            changes.ofWindows();
            changes.ofBackupKeys();
            changes.ofProxies();
        }
        if (clusterVersion >= KnownVersions.RELEASE_0_3) {
            changes.ofSharedDrives();
        }
        HostUnits.notes(hostRoot).forEach(note -> changes.add("0.5.0", note));
        return new Notes(changes.notes, changes.unaffected);
    }

    private void ofSecondRelease() throws AdminFailure {
        String release = "0.2.0";
        if (isCluster()) {
            add(release, "a removed node ends with exit code 77 instead of 3. Copy the systemd units again");
        }
        addNamed(
                release,
                names("keyId", ChangedBehaviour::isOperatorsKey, "kms", "keys"),
                "new keys of the key store serve only their own account, unlike the keys %s."
                        + " Follow 'coffer admin kms key create' with 'kms key share'");
        add(
                release,
                "all clients see changes to keys with a plus, times in listings, part numbers, legal holds and links"
                        + " signed by version 2, and scripts see other text from 'coffer admin'. Read CHANGELOG.md");
    }

    private void ofThirdRelease(boolean hasTenants) throws AdminFailure {
        String release = "0.3.0";
        addNamed(
                release,
                names("name", ChangedBehaviour::isDisabled, "accounts"),
                "the buckets of disabled accounts answer 403 to everybody. These accounts are disabled: %s."
                        + " Disable them once more after the upgrade, so that only an operator can enable them");
        if (hasTenants) {
            addNamed(
                    release,
                    names("name", ChangedBehaviour::isDisabled, "tenants"),
                    "the buckets of disabled tenants answer 403 to everybody. These tenants are disabled: %s");
            addNamed(
                    release,
                    names("name", _ -> true, "tenants"),
                    "the administrators of the tenants %s can undo guards and public-access blocks that an operator"
                            + " has set on their accounts or buckets. Set these once more after the upgrade");
        }
        if (!status.path("lastBackup").asString("").isEmpty()) {
            add(
                    release,
                    "this store has backups, so deleted data keep their space until the next one."
                            + " Plan for that space, or set backup.keep-deleted to 0s");
        }
        addNamed(
                release,
                names("diskId", ChangedBehaviour::isFull, "disks"),
                "the disks %s are full, and writes that cannot get full protection without them get 507."
                        + " Add disks or delete data");
        addNamed(
                release,
                names("diskId", ChangedBehaviour::hasFailed, "disks"),
                "the disks %s have failed. They stay listed, and without a spare new coded data are kept as copies."
                        + " Run 'coffer admin disk lost'");
        if (isCluster()) {
            add(release, "a drain that cannot finish is refused. Let scripts add the new node first, or give --force");
        }
        add(
                release,
                "the status is DEGRADED while members move or a dataserver is silent."
                        + " Read CHANGELOG.md for the changes that depend on clients and configuration files");
    }

    /** @param rules missing from a server of release 0.3.0, which shows no lifecycle rules to an operator */
    private void ofLockedVersions(JsonNode rules) throws AdminFailure {
        String release = "0.4.0";
        String remedy = " Plan space for these versions, or see the setting locks.tiers";
        if (rules.isMissingNode()) {
            addNamed(
                    release,
                    names("name", tier -> !tier.path("place").asString("").isEmpty(), "tiers"),
                    "after 'upgrade finish', locked versions no longer move to the tiers %s. Repeat this check before that step, when it can name the rules."
                            + remedy);
        } else {
            addNamed(
                    release,
                    texts(rules),
                    "after 'upgrade finish', the lifecycle rules %s no longer move locked versions to their tiers."
                            + remedy);
        }
    }

    /** @param upgraded whether the server has release 0.4.0, which itself warns of its metrics */
    private void ofRemotesAndMetrics(boolean upgraded) throws AdminFailure {
        String release = "0.4.0";
        addNamed(
                release,
                names("name", ChangedBehaviour::isShared, "remotes"),
                "after 'upgrade finish', a tenant's new rule to the shared remotes %s needs an empty bucket, or one that you have assigned."
                        + " Check 'coffer admin remote buckets' then for buckets of several accounts");
        if (!upgraded) {
            add(
                    release,
                    "new stores name no customers at /metrics, but this one still names those with quotas or rate limits to everybody."
                            + " List your monitoring hosts in admin.console.metrics-from, unless you have done so");
        }
    }

    private void ofReplications() throws AdminFailure {
        addNamed(
                "0.4.0",
                names("bucket", one -> !isOfPair(one), "replication").stream()
                        .distinct()
                        .toList(),
                "the replication of the buckets %s waits while a bucket policy, the access mode or a suspension forbids it."
                        + " Run 'coffer admin replication status' after the upgrade");
    }

    private void ofResidency() throws AdminFailure {
        addNamed(
                "0.4.0",
                names("name", ChangedBehaviour::namesSites, "protection", "policies"),
                "after 'upgrade finish', the buckets of the protection policies %s need an operator's allowance for new replication out of their sites."
                        + " Check 'coffer admin residency list' then");
        List<String> commands = names("sites", ChangedBehaviour::namesSites, "protection", "policies").stream()
                .distinct()
                .map(sites -> "'coffer admin residency allow pair --sites " + sites + "'")
                .toList();
        if (!commands.isEmpty()
                && !client.get("pair").path("state").asString("").equals("UNPAIRED")) {
            addNamed(
                    "0.4.0",
                    commands,
                    "after 'upgrade finish', the objects of new buckets whose policy names sites have no copy at the other site of the pair."
                            + " To send them, run %s right after that step");
        }
    }

    private static boolean namesSites(JsonNode policy) {
        return !policy.path("sites").asString("").isEmpty();
    }

    private void ofEvents() throws AdminFailure {
        addNamed(
                "0.4.0",
                names("name", _ -> true, "event-targets"),
                "after 'upgrade finish', the backlog of the event targets %s holds about half as many changes,"
                        + " and those with MinIO's format see the metadata of objects. 'coffer admin event limit' raises the backlog's size");
    }

    /** @param found the result of the server's own search; missing before release 0.5.0 */
    private void ofFactorPolicies(JsonNode found, int clusterVersion, StoreClient.@Nullable Target s3)
            throws AdminFailure {
        int before = notes.size();
        if (found.isObject()) {
            ofFactorPolicies(texts(found.path("widened")), texts(found.path("narrowed")));
            if (!found.path("complete").asBoolean()) {
                add("0.4.0", "not all policies could be searched for aws:MultiFactorAuthPresent. " + REWRITE);
            }
        } else if (clusterVersion >= KnownVersions.IDENTITIES) {
            EarlierPolicies policies = new EarlierPolicies(client);
            policies.readIdentities();
            policies.readBuckets(s3);
            ofFactorPolicies(policies.widened, policies.narrowed);
            addNamed(
                    "0.4.0",
                    policies.unreadIdentities,
                    "these could not be searched for aws:MultiFactorAuthPresent, whose meaning changes: %s."
                            + " Repeat this check right after the first restart");
            addNamed(
                    "0.4.0",
                    policies.unreadBuckets,
                    "the policies of the buckets %s were not searched for aws:MultiFactorAuthPresent, whose meaning changes."
                            + " This server shows one only to the bucket's owner, at the S3 address that --s3 gives."
                            + " Ask the owners, or repeat this check right after the first restart");
        } else {
            add(
                    "0.4.0",
                    "this server cannot be searched for policies that test aws:MultiFactorAuthPresent. " + REWRITE);
        }
        if (notes.size() == before) {
            unaffected.add("no stored policy that applies now changes its meaning with aws:MultiFactorAuthPresent");
        }
        add(
                "0.4.0",
                "the session policies that programs pass to STS are not stored, so search those programs for aws:MultiFactorAuthPresent");
    }

    /** Each policy needs an action, so all are named. */
    private void ofFactorPolicies(List<String> widened, List<String> narrowed) {
        String cause =
                "aws:MultiFactorAuthPresent is false instead of absent for temporary keys and logins without a one-time code.";
        if (!widened.isEmpty()) {
            add("0.4.0", cause + " They may gain access under: " + String.join(", ", widened) + ". " + REWRITE);
        }
        if (!narrowed.isEmpty()) {
            add(
                    "0.4.0",
                    cause + " They may lose access under: " + String.join(", ", narrowed)
                            + ". Check that this is intended");
        }
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(text -> text.asString("")).toList();
    }

    private void ofServiceTokens() {
        String change = "Swift accepts a user's expired token beside a service token."
                + " Raise Keystone's [revoke] expiration_buffer, or empty federation.keystone.service-roles";
        switch (KeystoneUse.of(client)) {
            case USED -> add("0.4.0", "this store uses a cloud's Keystone, and " + change);
            case UNKNOWN ->
                add(
                        "0.4.0",
                        "the settings of the hosts could not be read, which takes the right to make a support bundle. If one sets federation.keystone.url: "
                                + change);
            case UNUSED ->
                unaffected.add("no host uses a cloud's Keystone, so its service tokens do not concern this store");
        }
    }

    private void ofQuotas() throws AdminFailure {
        addNamed(
                "0.5.0",
                names("name", ChangedBehaviour::getsFloor, "quotas"),
                "after 'upgrade finish', the quotas of %s allow a million metadata entries. 'coffer admin quota set --bucket NAME --entries N' sets a lower limit");
    }

    private void ofWindows() throws AdminFailure {
        String change = "after 'upgrade finish', rollbacks give objects their earlier dates and locks."
                + " Give --new-dates if a program mirrors the bucket by date.";
        JsonNode page = client.getWith(Map.of("limit", MAX_BUCKETS), "buckets");
        List<String> windowed = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        for (JsonNode bucket : page.path("items")) {
            String name = bucket.path("name").asString("");
            try {
                if (client.get("buckets", name, "window").path("lengthSeconds").asLong(0) > 0) {
                    windowed.add(name);
                }
            } catch (AdminFailure e) {
                if (!e.code().equals("NoSuchBucket")) {
                    unread.add(name);
                }
            }
        }
        if (!page.path("next").asString("").isEmpty()) {
            unread.addFirst("those after the first " + MAX_BUCKETS);
        }
        addNamed("0.5.0", windowed, change + " These buckets have a recovery window: %s");
        addNamed("0.5.0", unread, change + " These buckets were not checked for a recovery window: %s");
    }

    /** No earlier release could limit the locks of a key, so each of these buckets lacks a bound. */
    private void ofBackupKeys() throws AdminFailure {
        List<String> programs =
                KeyPurpose.PROGRAMS.stream().map(KeyPurpose::text).toList();
        addNamed(
                "0.5.0",
                client.list(Map.of("users", "true"), "keys")
                        .valueStream()
                        .filter(key -> !isDisabled(key)
                                && programs.contains(key.path("reach").asString("")))
                        .flatMap(key -> texts(key.path("buckets")).stream())
                        .distinct()
                        .toList(),
                "the buckets %s have backup keys, but are not watched or bounded as backup targets."
                        + " After 'upgrade finish', 'coffer admin harden' offers that."
                        + " The lines that 0.4.0 printed for their programs name one host, so give those the cluster's shared name before you restart it");
    }

    private void ofProxies() throws AdminFailure {
        addNamed(
                "0.5.0",
                names("value", ChangedBehaviour::namesProxies, "config"),
                "this store has proxies at %s. If they run nginx, copy its recipes from the manual again,"
                        + " because the earlier ones dropped metadata with an underscore, and that for S3 refused bodies over 1 MiB");
    }

    private static boolean namesProxies(JsonNode setting) {
        return setting.path("key").asString("").equals("s3.forwarded.from")
                && !setting.path("value").asString("").isBlank();
    }

    /** Earlier releases report only the serial number, which directories of one file system and the drives of some enclosures share too. */
    private void ofSharedDrives() throws AdminFailure {
        Map<String, List<String>> byDrive = new TreeMap<>();
        for (JsonNode disk : client.list(Map.of(), "disks")) {
            String serial = disk.path("serial").asString("");
            if (!serial.isEmpty() && !hasFailed(disk)) {
                byDrive.computeIfAbsent(serial + " on " + disk.path("node").asString(""), _ -> new ArrayList<>())
                        .add(disk.path("path").asString(""));
            }
        }
        addNamed(
                "0.5.0",
                byDrive.entrySet().stream()
                        .filter(drive -> drive.getValue().size() > 1)
                        .map(drive -> drive.getKey() + " (" + String.join(", ", drive.getValue()) + ")")
                        .toList(),
                "several disks have the serial number of one drive: %s. If they are its partitions or namespaces, they fail together,"
                        + " and may raise DISKS_SHARE_DRIVE after the restart. Then drain all but one of each drive");
    }

    private static boolean getsFloor(JsonNode quota) {
        return quota.path("automaticEntries").asBoolean(false)
                && !quota.hasNonNull("objects")
                && quota.path("entries").asLong(Long.MAX_VALUE) < QuotaLimits.FLOOR_ENTRIES;
    }

    private static boolean isOfPair(JsonNode replication) {
        return replication.path("destination").asString("").startsWith(RemoteBucket.PAIR + "/");
    }

    private static boolean isShared(JsonNode remote) {
        JsonNode accounts = remote.path("accounts");
        return accounts.size() > 1 || accounts.path(0).asString("").equals("*");
    }

    private boolean isCluster() {
        return status.path("nodes").asInt(0) > 1;
    }

    private static boolean isOperatorsKey(JsonNode key) {
        return !key.path("alias").asString("").matches("alias/(aws|coffer)/.*");
    }

    private static boolean isDisabled(JsonNode customer) {
        return !customer.path("enabled").asBoolean(true);
    }

    private static boolean hasFailed(JsonNode disk) {
        return disk.path("state").asString("").equals("FAILED");
    }

    private static boolean isFull(JsonNode disk) {
        return !hasFailed(disk)
                && disk.path("freeBytes").asDouble(0)
                        < FULL_BELOW * disk.path("totalBytes").asDouble(0);
    }

    private List<String> names(String member, Predicate<JsonNode> affected, String... list) throws AdminFailure {
        return client.list(Map.of(), list)
                .valueStream()
                .filter(affected)
                .map(item -> item.path(member).asString(""))
                .toList();
    }

    private void addNamed(String release, List<String> names, String format) {
        if (!names.isEmpty()) {
            int shown = Math.min(names.size(), MAX_NAMES);
            String more = shown == names.size() ? "" : " and " + (names.size() - shown) + " more";
            add(release, format.formatted(String.join(", ", names.subList(0, shown)) + more));
        }
    }

    private void add(String release, String note) {
        notes.add("changed in " + release + ": " + note);
    }
}
