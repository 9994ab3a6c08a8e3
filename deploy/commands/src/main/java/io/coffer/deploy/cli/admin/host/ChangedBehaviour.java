package io.coffer.deploy.cli.admin.host;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import io.coffer.gateway.api.admin.config.ConfigRoutes.ConfigInEffect;
import io.coffer.gateway.api.admin.delivery.HostOperations.Delivery;
import io.coffer.gateway.api.admin.hardware.ListedNode;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedRole;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownRole;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.ListedView;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes.ListedReplication;
import io.coffer.gateway.api.admin.remote.ResidencyRoutes.ListedExit;
import io.coffer.gateway.api.admin.storage.BucketJson.ListedBucket;
import io.coffer.gateway.api.admin.storage.ProtectionOperations.ListedProtection;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.policy.Pinning;
import io.coffer.gateway.core.policy.PrincipalName;
import io.coffer.gateway.core.policy.TrustPolicy;
import io.coffer.gateway.feature.config.SettingsSurvey.SettingInEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the parts of a store that this release's changes of behaviour affect. It runs in the command and asks only routes that the previous
 * release has, because a server of that release cannot know of later changes.
 */
final class ChangedBehaviour {
    private static final String RELEASE = "0.6.0";

    /** This note is for every store, and asks for no action. */
    static final String ENCRYPTION = "changed in " + RELEASE
            + ": from 'upgrade finish' on, every new object is encrypted, and a background job rewrites all unencrypted ones once."
            + " The job yields to clients, and waits while a disk has less than a tenth free. Encryption takes processor time, above all"
            + " for large transfers. There is no key to save, and nothing to do";

    private static final int MAX_NAMES = 10;

    /** The most buckets that are checked, because each takes several requests. */
    private static final int MAX_BUCKETS = 1000;

    private static final String METRICS_FROM = "admin.console.metrics-from";

    /** The settings that list trusted addresses. */
    private static final List<String> TRUSTING = List.of(
            "node.trusted-networks", "s3.proxies", "s3.forwarded.from", "outbound.allowed-for-tenants", METRICS_FROM);

    /** The address that the Helm chart gives a pod, which begins with the pod's name. */
    private static final Pattern POD_ADDRESS = Pattern.compile("([^.]+)\\.[^.]+-peers\\.[^.]+\\.svc\\..*");

    private final AdminClient client;
    private final List<String> notes = new ArrayList<>();

    private ChangedBehaviour(AdminClient client) {
        this.client = client;
    }

    /** Returns one note for each change that affects the store, with the action to take. A finished upgrade has none. */
    static List<String> affecting(AdminClient client, int clusterVersion) throws AdminFailure {
        if (clusterVersion >= KnownVersions.RELEASE_0_6) {
            return List.of();
        }
        ChangedBehaviour changes = new ChangedBehaviour(client);
        changes.ofDelivery();
        changes.ofViews();
        changes.ofTrustPolicies();
        List<SettingInEffect> settings =
                client.get(ConfigInEffect.class, "config").items();
        changes.ofTrustedRanges(settings);
        changes.ofSwift(settings);
        changes.ofPods();
        changes.ofReplication();
        changes.ofResidency();
        changes.notes.add(ENCRYPTION);
        return changes.notes;
    }

    private void ofDelivery() throws AdminFailure {
        AdminClient.Page page = client.page("GET", Map.of("limit", MAX_BUCKETS), "buckets");
        List<String> linked = new ArrayList<>();
        List<String> published = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        for (ListedBucket bucket : Answers.readAll(ListedBucket.class, page.items())) {
            String name = bucket.name();
            try {
                String policy =
                        client.get(Delivery.class, "buckets", name, "delivery").effectivePolicy();
                if (policy.equals("public")) {
                    published.add(name);
                }
                if (!policy.equals("off") && (hasDelivery(name, "links") || hasDelivery(name, "keys"))) {
                    linked.add(name);
                }
            } catch (AdminFailure e) {
                if (!e.code().equals("NoSuchBucket")) {
                    unread.add(name);
                }
            }
        }
        if (!page.next().isEmpty()) {
            unread.addFirst("those after the first " + MAX_BUCKETS);
        }
        addNamed(
                linked,
                "links and signing keys work only while their creator exists, is enabled and may read the object. The buckets %s have some."
                        + " 'coffer admin delivery links BUCKET' and 'delivery keys BUCKET' name the creators. Replace those of people who have left");
        addNamed(
                published,
                "a denial in a bucket's policy also binds the visitors of its public delivery host, and the setting"
                        + " s3.public-access=deny closes that host to them. Check the settings and policies of the buckets %s");
        addNamed(
                unread,
                "links need the present rights of their creators, and these buckets were not checked for links: %s");
    }

    private boolean hasDelivery(String bucket, String list) throws AdminFailure {
        return !Answers.items(client.get("buckets", bucket, "delivery", list)).isEmpty();
    }

    private void ofViews() throws AdminFailure {
        addNamed(
                list(ListedView.class, "views").map(ListedView::name).toList(),
                "the views %s are no longer public, and need the permissions for former versions."
                        + " Give other readers a key from 'coffer admin key create --own --purpose read --bucket VIEW'");
    }

    private void ofTrustPolicies() throws AdminFailure {
        List<String> roles = new ArrayList<>();
        List<String> open = new ArrayList<>();
        for (String account :
                list(ListedAccount.class, "accounts").map(ListedAccount::name).toList()) {
            for (ListedRole role : client.list(ListedRole.class, Map.of(), "accounts", account, "roles")) {
                TrustPolicy trust =
                        TrustPolicy.parseStored(client.get(ShownRole.class, "accounts", account, "roles", role.name())
                                .trustPolicy()
                                .toString());
                if (namesNobody(trust)) {
                    roles.add(role.name() + '@' + account);
                }
                if (!trust.openProviders().isEmpty()) {
                    open.add(role.name() + '@' + account);
                }
            }
        }
        addNamed(
                open,
                "every customer of a public service such as GitHub Actions can assume the roles %s, so they no longer accept its tokens."
                        + " Add a condition on the claim sub to their trust policies");
        addNamed(
                roles,
                "the trust policies of the roles %s name a user or role that does not exist. 'upgrade finish' ends those grants,"
                        + " so that no newcomer inherits them. If one is meant for a future user, store that policy again afterwards");
    }

    private boolean namesNobody(TrustPolicy trust) throws AdminFailure {
        for (PrincipalName name : trust.principals()) {
            Entity named = Pinning.toNobody(name).map(Pinning::named).orElse(null);
            if (named != null && !name.isPinned() && !exists(named)) {
                return true;
            }
        }
        return false;
    }

    /** An account's root counts as the user with the account's name. */
    private boolean exists(Entity named) throws AdminFailure {
        String account = named.account().value();
        try {
            if (!client.get(ListedAccount.class, "accounts", account).name().equals(named.name())) {
                client.get("accounts", account, named.kind().word() + 's', named.name());
            }
            return true;
        } catch (AdminFailure e) {
            if (!e.code().startsWith("NoSuch")) {
                throw e;
            }
            return false;
        }
    }

    private void ofTrustedRanges(List<SettingInEffect> settings) {
        List<String> refused = new ArrayList<>();
        for (SettingInEffect setting : settings) {
            String key = setting.key();
            for (String range : setting.value().split(", ", -1)) {
                boolean isPublished = key.equals(METRICS_FROM) && ConsoleSettings.EVERYBODY.contains(range);
                if (TRUSTING.contains(key)
                        && !isPublished
                        && IpRange.parse(range).filter(wide -> !wide.isNarrow()).isPresent()) {
                    refused.add(key + "=" + range);
                }
            }
        }
        addNamed(
                refused,
                "a host does not start with a trusted range that is wider than /8, or /32 for IPv6. Name your own networks in place of %s");
    }

    /** Notes every store that serves Swift, because finding its large objects would take a scan of all objects. */
    private void ofSwift(List<SettingInEffect> settings) {
        addNamed(
                settings.stream()
                        .filter(setting -> setting.key().equals("swift.address"))
                        .map(SettingInEffect::value)
                        .filter(address -> !address.isEmpty())
                        .toList(),
                "this store serves Swift at %s. Its segmented large objects are now refused to all other protocols, and to replication into another kind of store."
                        + " If those need one, join it by copying it onto its own name with Swift");
    }

    /** The earlier Helm chart used a pod's name as its host, so the store cannot tell whether its pods run on different machines. */
    private void ofPods() throws AdminFailure {
        boolean podsAreHosts = list(ListedNode.class, "nodes").anyMatch(node -> {
            Matcher pod = POD_ADDRESS.matcher(node.address());
            return pod.matches() && node.location().endsWith("/" + pod.group(1));
        });
        if (podsAreHosts) {
            addNamed(
                    list(ListedProtection.class, "protection", "policies")
                            .filter(policy -> policy.across().equals("host"))
                            .map(ListedProtection::name)
                            .toList(),
                    "the Helm chart counts all pods on one machine as one host, so the protection policies %s need as many machines as they needed pods."
                            + " Check with 'kubectl get pods -o wide', and spread the pods first, or writes may fail");
        }
    }

    private void ofReplication() throws AdminFailure {
        List<String> foreign = new ArrayList<>();
        List<String> unversioned = new ArrayList<>();
        for (ListedReplication one : client.list(ListedReplication.class, Map.of(), "replication")) {
            String destination = one.destination();
            if (one.kind().equals("foreign")) {
                foreign.add(destination);
                if (one.warnings().stream().anyMatch(warning -> warning.contains("no versioning"))) {
                    unversioned.add(destination);
                }
            }
        }
        addNamed(
                unversioned,
                "replication no longer replaces or deletes copies, so overwrites and deletions fail at %s. Enable versioning there");
        addNamed(
                foreign,
                "locked versions, and those under a KMS key, a bucket's encryption or your own encryption key, fail at a store that would keep them unprotected."
                        + " If their sources have such versions, check that %s can encrypt and lock them, or use 'coffer admin remote set NAME --allow-unencrypted' after the upgrade");
    }

    private void ofResidency() throws AdminFailure {
        addNamed(
                list(ListedExit.class, "residency")
                        .filter(exit -> !exit.allowed())
                        .map(ListedExit::bucket)
                        .toList(),
                "replication out of a bucket's sites waits until an operator allows it, as for the buckets %s."
                        + " 'coffer admin residency list' names their destinations. Allow or stop each");
    }

    private <T extends Record> Stream<T> list(Class<T> type, String... path) throws AdminFailure {
        return client.list(type, Map.of(), path).stream();
    }

    /** Adds a note with the names in place of its {@code %s}, unless there are none. */
    private void addNamed(List<String> names, String format) {
        if (!names.isEmpty()) {
            int shown = Math.min(names.size(), MAX_NAMES);
            String more = shown == names.size() ? "" : " and " + (names.size() - shown) + " more";
            notes.add("changed in " + RELEASE + ": "
                    + format.formatted(String.join(", ", names.subList(0, shown)) + more));
        }
    }
}
