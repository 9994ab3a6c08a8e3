package io.coffer.deploy.minio;

import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.access.rights.BuiltInPolicies;
import io.coffer.gateway.core.policy.MinioDialect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Imports the policies of an export, and then attaches them to users and groups. */
public final class PolicyImport {
    private static final String POLICY = "policy";
    private static final String ATTACHMENT = "attachment";

    /** The actions in MinIO's built-in policies that allow nothing here. */
    private static final Set<String> WITHOUT_MEANING = Set.of(
            "kms:*",
            "s3tables:*",
            "admin:BandwidthMonitor",
            "admin:ConsoleLog",
            "admin:OBDInfo",
            "admin:Profiling",
            "admin:Prometheus",
            "admin:ServerTrace",
            "admin:TopLocksInfo");

    private static final String CHANGED_SUFFIX = "-minio";

    private final StoreClient store;
    private final NavigableMap<String, JsonNode> policies;
    private final ImportReport report;

    /** The names of the imported policies in this store, by their names in the export. */
    private final Map<String, String> names = new HashMap<>();

    /** The differences of built-in policies from MinIO's, by name. Each is reported when its policy is first attached. */
    private final Map<String, String> unreported = new HashMap<>();

    PolicyImport(StoreClient store, MinioExport export, ImportReport report) {
        this.store = store;
        this.policies = export.entries(MinioExport.POLICIES);
        this.report = report;
    }

    void createAll() throws IOException {
        for (Map.Entry<String, JsonNode> policy : policies.entrySet()) {
            String name = policy.getKey();
            // MinIO lets people change its built-in policies. Here they are fixed, so one that differs gets another
            // name.
            if (nameIfChanged(name).equals(name)) {
                create(name, name);
            } else if (isSameHere(name, policy.getValue())) {
                names.put(name, name);
                noteLosses(name, policy.getValue());
                report.took(POLICY);
            } else if (create(name, nameIfChanged(name))) {
                report.changed(
                        POLICY, name, "It differs from the built-in policy and is named " + names.get(name) + ".");
            }
        }
    }

    /** The name under which a policy of the export is created. */
    public static String nameIfChanged(String name) {
        return BuiltInPolicies.all().stream().anyMatch(builtIn -> builtIn.name().equals(name))
                ? name + CHANGED_SUFFIX
                : name;
    }

    /** A built-in policy is read by Amazon's rules. This notes the requests that it therefore no longer allows. */
    private void noteLosses(String name, JsonNode policy) {
        List<String> lost = new ArrayList<>(ExportedPolicy.lostRequests(policy));
        if (MinioDialect.additions(policy).contains("s3:GetObjectVersion")) {
            lost.add("The built-in policy allows neither reading a version by its id nor ListBuckets here.");
        }
        if (!lost.isEmpty()) {
            unreported.put(name, String.join(" ", lost));
        }
    }

    private boolean create(String name, String nameHere) throws IOException {
        ExportedPolicy policy = ExportedPolicy.ofIdentity(policies.getOrDefault(name, NullNode.getInstance()));
        boolean taken = !policy.isRefused(report, POLICY, name)
                && report.note(
                        POLICY,
                        name,
                        store.admin("PUT", "add-canned-policy", Map.of("name", nameHere), policy.document()));
        if (taken) {
            policy.describe(report, POLICY, name);
            names.put(name, nameHere);
        }
        return taken;
    }

    /** Whether the built-in policy here allows the same, although its text differs. */
    private boolean isSameHere(String name, JsonNode exported) throws IOException {
        StoreClient.Answer here = store.admin("GET", "info-canned-policy", Map.of("name", name));
        Optional<Set<String>> allowed = allowedEverywhere(exported);
        return here.isOk() && allowed.isPresent() && allowed.equals(allowedEverywhere(store.json(here)));
    }

    /** The actions that a policy allows; empty if it does anything but allow actions on all resources. */
    private static Optional<Set<String>> allowedEverywhere(JsonNode policy) {
        Set<String> actions = new TreeSet<>();
        for (JsonNode statement : policy.path("Statement")) {
            if (!Set.of("Sid", "Effect", "Action", "Resource").containsAll(statement.propertyNames())
                    || !statement.path("Effect").asString("").equals("Allow")
                    || !Set.of("*", "arn:aws:s3:::*").containsAll(texts(statement.path("Resource")))) {
                return Optional.empty();
            }
            actions.addAll(texts(statement.path("Action")));
        }
        actions.removeAll(WITHOUT_MEANING);
        return Optional.of(actions);
    }

    private static List<String> texts(JsonNode value) {
        return value.isString()
                ? List.of(value.asString())
                : value.valueStream().map(item -> item.asString("")).toList();
    }

    /**
     * Attaches the policies of one entry of a file of mappings.
     *
     * @param holder "user" or "group"
     * @return false if a policy that denies something is missing now, so that the holder has more rights than it had
     */
    boolean attach(String holder, String name, JsonNode mapping) throws IOException {
        boolean complete = true;
        for (String policy : named(mapping)) {
            String what = policy + " to " + holder + " " + name;
            String nameHere = names.get(policy);
            if (nameHere == null) {
                report.left(
                        ATTACHMENT,
                        what,
                        policies.containsKey(policy) ? "The policy was not taken." : "The export has no such policy.");
                complete &= !denies(policy);
                continue;
            }
            String lost = unreported.remove(policy);
            if (lost != null) {
                report.changed(POLICY, policy, lost);
            }
            StoreClient.Answer answer = store.sealed(
                    "POST", "idp/builtin/policy/attach", Map.of(), Map.of(holder, name, "policies", List.of(nameHere)));
            if (answer.code().equals("XMinioAdminPolicyChangeAlreadyApplied")) {
                report.took(ATTACHMENT);
            } else if (!report.note(ATTACHMENT, what, answer)) {
                complete &= !denies(policy);
            }
        }
        return complete;
    }

    /** Reports the policies of a mapping as skipped, because its user or group was not imported. */
    void skip(String holder, String name, JsonNode mapping, String reason) {
        named(mapping).forEach(policy -> report.left(ATTACHMENT, policy + " to " + holder + " " + name, reason));
    }

    /** Whether one of the policies of a mapping denies something. */
    boolean denies(JsonNode mapping) {
        return named(mapping).stream().anyMatch(this::denies);
    }

    private boolean denies(String policy) {
        JsonNode document = policies.get(policy);
        return document != null
                && document.findValues("Effect").stream()
                        .anyMatch(effect -> !effect.asString("").equals("Allow"));
    }

    public static List<String> named(JsonNode mapping) {
        return Arrays.stream(mapping.path("policy").asString("").split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
