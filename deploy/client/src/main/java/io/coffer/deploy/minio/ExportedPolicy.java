package io.coffer.deploy.minio;

import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.policy.MinioDialect;
import io.coffer.gateway.core.policy.MinioStatement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A policy of an export, prepared so that it allows no more here than at MinIO. The store translates every policy that arrives by MinIO's
 * protocol ({@link MinioDialect}). This class also removes the permissions that had no effect at MinIO, and describes the differences.
 */
public final class ExportedPolicy {
    /** Actions that have no effect at MinIO: it accepts them in a policy, but checks the action without "Version". */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            "s3:DeleteObjectVersion",
            "s3:GetObjectVersionTagging",
            "s3:PutObjectVersionTagging",
            "s3:DeleteObjectVersionTagging");

    /** A pattern without a slash that has a wildcard but does not end in one. At MinIO it matches no bucket. */
    private static final Pattern OBJECTS_ONLY = Pattern.compile("arn:aws:s3:::[^/*]*\\*[^/]*[^/*]");

    private static final Pattern USER_ID = Pattern.compile("(?<=\"|\\$\\{)aws:userid(?=\":|})");

    private final JsonNode document;
    private final Set<String> remarks = new LinkedHashSet<>();
    private Optional<String> obstacle = Optional.empty();

    private ExportedPolicy(JsonNode document) {
        this.document = document;
    }

    /** The policy of users, groups or a key. */
    public static ExportedPolicy ofIdentity(JsonNode exported) {
        JsonNode prepared = exported.deepCopy();
        boolean lossless = removeRepeatedUserIds(prepared);
        String named = USER_ID.matcher(prepared.toString()).replaceAll("aws:username");
        ExportedPolicy policy = new ExportedPolicy(JsonReader.checkedTree(named));
        if (!lossless) {
            policy.obstacle = Optional.of(
                    "A condition has different values for aws:userid and aws:username, which are one key here.");
        }
        if (!named.equals(exported.toString())) {
            policy.remarks.add("aws:userid became aws:username, which has the value that MinIO gave it.");
        }
        for (MinioStatement statement : MinioStatement.allOf(policy.document)) {
            policy.checkConditions(statement);
            policy.withholdIam(statement);
        }
        policy.narrow();
        policy.noteAdditions();
        policy.remarks.addAll(lostRequests(policy.document));
        return policy;
    }

    /** Removes {@code aws:userid} where renaming it would repeat a key. Returns false if a condition is lost by that. */
    private static boolean removeRepeatedUserIds(JsonNode policy) {
        boolean lossless = true;
        for (JsonNode block : policy.findParents("aws:userid")) {
            if (block.has("aws:username")) {
                lossless &= block.path("aws:username").equals(block.asObject().remove("aws:userid"));
            }
        }
        return lossless;
    }

    /** The policy of a bucket, which MinIO applies to anonymous requests only. */
    static ExportedPolicy ofBucket(ObjectNode exported) {
        ObjectNode document = exported.deepCopy();
        ExportedPolicy policy = new ExportedPolicy(document);
        document.remove("ID");
        if (document.path("Statement") instanceof ArrayNode all) {
            int before = all.size();
            all.removeIf(statement -> !statement.path("Principal").toString().contains("\"*\""));
            if (all.size() < before) {
                policy.remarks.add("Statements for named principals had no effect at MinIO and were removed.");
            }
        }
        policy.narrow();
        policy.noteAdditions();
        MinioDialect.extendInPlace(document);
        for (MinioStatement statement : MinioStatement.allOf(document)) {
            statement.json().put("Principal", "*");
            // MinIO lacks this operator, so no condition of the exported policy is overwritten.
            statement
                    .json()
                    .withObjectProperty("Condition")
                    .withObjectProperty("StringEqualsIfExists")
                    .put("aws:PrincipalType", "Anonymous");
            if (statement.allows() && statement.covers("s3:PutObject")) {
                policy.remarks.add("Anonymous requests cannot begin multipart uploads here.");
            }
        }
        policy.remarks.add("A condition limits it to anonymous requests, as at MinIO.");
        return policy;
    }

    public JsonNode document() {
        return document;
    }

    boolean isEmpty() {
        return MinioStatement.allOf(document).isEmpty();
    }

    /** Whether the policy cannot be imported. If so, the reason is added to the report. */
    boolean isRefused(ImportReport report, String kind, String name) {
        obstacle.ifPresent(reason -> report.left(kind, name, reason));
        return obstacle.isPresent();
    }

    /** Adds the differences from the exported policy to the report. */
    void describe(ImportReport report, String kind, String name) {
        if (!remarks.isEmpty()) {
            report.changed(kind, name, String.join(" ", remarks));
        }
    }

    private void checkConditions(MinioStatement statement) {
        for (JsonNode block : statement.json().path("Condition")) {
            for (String key : block.propertyNames()) {
                if (Set.of("aws:groups", "aws:principaltype").contains(key.toLowerCase(Locale.ROOT))) {
                    obstacle = Optional.of("The condition key " + key + " has other values here than at MinIO.");
                }
            }
        }
    }

    /** MinIO has no IAM API, through which a holder of all actions could get round a denial of {@code admin:} actions. */
    private void withholdIam(MinioStatement statement) {
        boolean everywhere =
                statement.values("Resource").contains("*") || statement.json().has("NotResource");
        if (!statement.allows() || !everywhere) {
            return;
        }
        if (statement.json().has("NotAction")) {
            statement.extend("NotAction", List.of("iam:*"));
            remarks.add("Its NotAction also excepts iam:*, so it does not allow managing users, groups and policies.");
        } else if (statement.values("Action").contains("*")) {
            statement.set("Action", List.of("s3:*", "admin:*", "kms:*"));
            remarks.add("The action * became s3:*, admin:* and kms:*.");
        }
    }

    /** Removes the permissions that had no effect at MinIO, but would have one here. */
    private void narrow() {
        for (MinioStatement statement : MinioStatement.allOf(document)) {
            if (!statement.allows()) {
                continue;
            }
            for (String resource : statement.coversBuckets() ? statement.values("Resource") : List.<String>of()) {
                if (OBJECTS_ONLY.matcher(resource).matches()) {
                    obstacle = Optional.of("The resource " + resource + " matches buckets here, but none at MinIO.");
                }
            }
            List<String> idle = WITHOUT_EFFECT.stream()
                    .filter(action -> statement.covers(action) && !statement.covers(action.replace("Version", "")))
                    .sorted()
                    .toList();
            if (!idle.isEmpty() && statement.json().has("Action")) {
                remove(statement, idle);
            }
        }
    }

    private void remove(MinioStatement statement, List<String> idle) {
        List<String> kept = new ArrayList<>();
        for (String pattern : statement.values("Action")) {
            Set<String> named = new LinkedHashSet<>(MinioStatement.actionsOf(pattern));
            kept.addAll(named.removeAll(idle) ? named : List.of(pattern));
        }
        statement.set("Action", kept);
        if (kept.isEmpty() && document.path("Statement") instanceof ArrayNode all) {
            all.removeIf(statement.json()::equals);
        }
        remarks.add("A permission of " + String.join(", ", idle) + " had no effect at MinIO and was removed.");
    }

    private void noteAdditions() {
        Set<String> added = MinioDialect.additions(document);
        if (!added.isEmpty()) {
            remarks.add("To keep its meaning, it also names " + String.join(", ", added) + ".");
        }
    }

    /** The requests that a holder of only this policy could make at MinIO and cannot make here. */
    static List<String> lostRequests(JsonNode policy) {
        List<MinioStatement> all = MinioStatement.allOf(policy);
        List<String> lost = new ArrayList<>();
        boolean writes = has(all, true, "s3:PutObject");
        if (has(all, false, "s3:PutObjectTagging") || writes && !has(all, true, "s3:PutObjectTagging")) {
            lost.add("An upload with tags needs s3:PutObjectTagging here.");
        }
        if (has(all, false, "s3:GetObject") || writes && !has(all, true, "s3:GetObject")) {
            lost.add("A conditional write may need s3:GetObject here.");
        }
        if (has(all, false, "s3:ListBucket") != has(all, false, "s3:ListBucketVersions")) {
            lost.add("Its denial of one kind of listing refuses ListObjectVersions here.");
        }
        if (has(all, false, "s3:ListAllMyBuckets")) {
            lost.add("Where it denies s3:ListAllMyBuckets, ListBuckets is refused instead of filtered.");
        }
        if (all.stream().anyMatch(one -> !one.allows() && one.json().has("NotAction"))) {
            lost.add("Its denial with NotAction also covers the actions for versions that it does not except.");
        }
        if (all.stream().anyMatch(one -> one.values("Action").contains("s3:HeadBucket"))) {
            lost.add("HeadBucket needs s3:ListBucket here.");
        }
        if (all.stream()
                .filter(one -> one.allows() && one.coversBuckets())
                .flatMap(one -> one.values("Resource").stream())
                .anyMatch(resource -> resource.matches("[^/]*([*?][^*/]|\\?)[^/]*/\\*+"))) {
            lost.add("A pattern with a wildcard inside a bucket's name does not include the bucket itself here.");
        }
        return lost;
    }

    private static boolean has(List<MinioStatement> statements, boolean allowing, String action) {
        return statements.stream().anyMatch(one -> one.allows() == allowing && one.covers(action));
    }
}
