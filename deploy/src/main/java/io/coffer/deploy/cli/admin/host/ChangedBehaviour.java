package io.coffer.deploy.cli.admin.host;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.policy.Pinning;
import io.coffer.gateway.core.policy.PrincipalName;
import io.coffer.gateway.core.policy.TrustPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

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

    /** Each bucket takes requests of its own. */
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
        JsonNode settings = client.get("config").path("items");
        changes.ofTrustedRanges(settings);
        changes.ofSwift(settings);
        changes.ofPods();
        changes.ofReplication();
        changes.ofResidency();
        changes.notes.add(ENCRYPTION);
        return changes.notes;
    }

    private void ofDelivery() throws AdminFailure {
        JsonNode page = client.getWith(Map.of("limit", MAX_BUCKETS), "buckets");
        List<String> linked = new ArrayList<>();
        List<String> published = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        for (JsonNode bucket : page.path("items")) {
            String name = bucket.path("name").asString("");
            try {
                String policy = client.get("buckets", name, "delivery")
                        .path("effectivePolicy")
                        .asString("");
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
        if (!page.path("next").asString("").isEmpty()) {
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
        return !client.get("buckets", bucket, "delivery", list).path("items").isEmpty();
    }

    private void ofViews() throws AdminFailure {
        addNamed(
                names("name", _ -> true, "views"),
                "the views %s are no longer public, and need the permissions for former versions."
                        + " Give other readers a key from 'coffer admin key create --own --purpose read --bucket VIEW'");
    }

    private void ofTrustPolicies() throws AdminFailure {
        List<String> roles = new ArrayList<>();
        List<String> open = new ArrayList<>();
        for (String account : names("name", _ -> true, "accounts")) {
            for (String role : names("name", _ -> true, "accounts", account, "roles")) {
                String trust = client.get("accounts", account, "roles", role)
                        .path("trustPolicy")
                        .toString();
                if (namesNobody(TrustPolicy.parseStored(trust))) {
                    roles.add(role + '@' + account);
                }
                if (!TrustPolicy.parseStored(trust).openProviders().isEmpty()) {
                    open.add(role + '@' + account);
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
            if (!client.get("accounts", account).path("name").asString("").equals(named.name())) {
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

    private void ofTrustedRanges(JsonNode settings) {
        List<String> refused = new ArrayList<>();
        for (JsonNode setting : settings) {
            String key = setting.path("key").asString("");
            for (String range : setting.path("value").asString("").split(", ", -1)) {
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

    /** Only a look at every object would find the large ones. */
    private void ofSwift(JsonNode settings) {
        addNamed(
                settings.valueStream()
                        .filter(setting -> setting.path("key").asString("").equals("swift.address"))
                        .map(setting -> setting.path("value").asString(""))
                        .filter(address -> !address.isEmpty())
                        .toList(),
                "this store serves Swift at %s. Its segmented large objects are now refused to all other protocols, and to replication into another kind of store."
                        + " If those need one, join it by copying it onto its own name with Swift");
    }

    /** The earlier Helm chart took a pod's name as its host, and the store does not know the machines. */
    private void ofPods() throws AdminFailure {
        boolean podsAreHosts = client.list(Map.of(), "nodes").valueStream().anyMatch(node -> {
            Matcher pod = POD_ADDRESS.matcher(node.path("address").asString(""));
            return pod.matches() && node.path("location").asString("").endsWith("/" + pod.group(1));
        });
        if (podsAreHosts) {
            addNamed(
                    names(
                            "name",
                            policy -> policy.path("across").asString("").equals("host"),
                            "protection",
                            "policies"),
                    "the Helm chart counts all pods on one machine as one host, so the protection policies %s need as many machines as they needed pods."
                            + " Check with 'kubectl get pods -o wide', and spread the pods first, or writes may fail");
        }
    }

    private void ofReplication() throws AdminFailure {
        List<String> foreign = new ArrayList<>();
        List<String> unversioned = new ArrayList<>();
        for (JsonNode one : client.list(Map.of(), "replication")) {
            String destination = one.path("destination").asString("");
            if (one.path("kind").asString("").equals("foreign")) {
                foreign.add(destination);
                if (one.path("warnings").toString().contains("no versioning")) {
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
                names("bucket", exit -> !exit.path("allowed").asBoolean(), "residency"),
                "replication out of a bucket's sites waits until an operator allows it, as for the buckets %s."
                        + " 'coffer admin residency list' names their destinations. Allow or stop each");
    }

    /** Returns one member of each affected item of a list route. */
    private List<String> names(String member, Predicate<JsonNode> affected, String... list) throws AdminFailure {
        return client.list(Map.of(), list)
                .valueStream()
                .filter(affected)
                .map(item -> item.path(member).asString(""))
                .toList();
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
