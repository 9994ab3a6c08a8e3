package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.gateway.access.identity.EntityLimits;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the ACLs of a container as statements of its bucket's policy, so that they mean the same in every protocol and obey public-access blocks.
 * Each element of a list is one statement, whose id spells the element. Thread-safe.
 */
final class ContainerAcls {
    private static final int MAX_ELEMENTS = 25;
    private static final String EVERYBODY = ".r:*";
    private static final String LISTINGS = ".rlistings";
    private static final String ANY = "*";
    private static final String ACCOUNT_KEY = "aws:PrincipalAccount";

    /** No account has this id. */
    private static final String NO_ACCOUNT = "000000000000";

    private final SwiftDependencies dependencies;

    /** The two lists of a container. */
    enum Kind {
        READ("Read", List.of("s3:GetObject", "s3:ListBucket")),
        WRITE("Write", List.of("s3:PutObject", "s3:DeleteObject"));

        private final String word;
        private final List<String> actions;

        Kind(String word, List<String> actions) {
            this.word = word;
            this.actions = actions;
        }

        String statementId(String element) {
            return "Swift" + word + HexFormat.of().formatHex(Texts.utf8(element));
        }

        /** The element that a statement stands for; empty if it is none of this list. */
        Optional<String> elementOf(JsonNode statement) {
            String id = statement.path("Sid").asString("");
            String start = statementId("");
            String digits = id.startsWith(start) ? id.substring(start.length()) : "";
            return digits.length() % 2 == 0 && digits.matches("[0-9a-f]+")
                    ? Optional.of(new String(HexFormat.of().parseHex(digits), StandardCharsets.UTF_8))
                    : Optional.empty();
        }
    }

    ContainerAcls(SwiftDependencies dependencies) {
        this.dependencies = dependencies;
    }

    /** The lists that a request replaces. */
    static Map<Kind, List<String>> changes(Headers headers) throws RequestException {
        Map<Kind, List<String>> lists = new TreeMap<>();
        for (Kind kind : Kind.values()) {
            String value = headers.first("X-Container-" + kind.word);
            if (value != null) {
                lists.put(kind, elements(kind, Texts.ofHeader(value)));
            } else if (headers.contains("X-Remove-Container-" + kind.word)) {
                lists.put(kind, List.of());
            }
        }
        return lists;
    }

    private static List<String> elements(Kind kind, String list) throws RequestException {
        List<String> elements = Stream.of(list.split(",", -1))
                .map(element -> element.strip().replaceFirst("^\\.(r|ref|referr?er)\\s*:\\s*", ".r:"))
                .filter(element -> !element.isEmpty())
                .distinct()
                .toList();
        for (String element : elements) {
            boolean known = element.equals(EVERYBODY) || element.equals(LISTINGS)
                    ? kind == Kind.READ
                    : element.matches("\\*:\\*|[^.*:][^:]{0,127}:[^:]{1,128}");
            if (!known) {
                throw Texts.invalid(
                        "An ACL here has the elements ACCOUNT:USER, ACCOUNT:* and *:*, and for reading also .r:* and .rlistings.");
            }
        }
        if (elements.size() > MAX_ELEMENTS) {
            throw Texts.invalid("An ACL has at most " + MAX_ELEMENTS + " elements.");
        }
        return elements;
    }

    /** Shows the lists to a sender who may read the policy. */
    void write(Request request, Bucket bucket, Headers.Builder headers) throws RequestException {
        BucketPolicy policy = dependencies.facts().policy(bucket);
        if (policy == null
                || dependencies
                                .access()
                                .ask(new AccessQuestion(
                                        request, Set.of("s3:GetBucketPolicy"), request.target(), bucket, null))
                        == null) {
            return;
        }
        List<JsonNode> statements;
        try {
            statements = statements(JsonReader.tree(policy.text()));
        } catch (JsonException e) {
            // Policies may have escapes that JSON has not. No policy that this class has written does.
            return;
        }
        for (Kind kind : Kind.values()) {
            String list = statements.stream()
                    .flatMap(statement -> kind.elementOf(statement).stream())
                    .collect(Collectors.joining(","));
            headers.addIfPresent("X-Container-" + kind.word, list.isEmpty() ? null : Texts.asHeader(list));
        }
    }

    private static List<JsonNode> statements(JsonNode policy) {
        JsonNode given = policy.path("Statement");
        return given.isObject() ? List.of(given) : given.valueStream().toList();
    }

    /** Replaces the statements of these lists, and keeps all others, also those of a simultaneous change. */
    void change(Call call, Account owner, Bucket bucket, Map<Kind, List<String>> lists) throws RequestException {
        requireMayRead(call, bucket);
        for (int attempt = 0; attempt < SystemGroupCalls.MAX_ATTEMPTS; attempt++) {
            try {
                rewrite(call, owner, bucket, lists, dependencies.bucketService().stored(bucket, DocumentKind.POLICY));
                return;
            } catch (RefusedException e) {
                throw Refusals.toS3(e);
            } catch (RequestException e) {
                if (e.error() != RequestError.PRECONDITION_FAILED) {
                    throw e;
                }
            }
        }
        throw new RequestException(RequestError.SERVICE_UNAVAILABLE, "The policy of the bucket is changed too often.");
    }

    private void rewrite(
            Call call,
            Account owner,
            Bucket bucket,
            Map<Kind, List<String>> lists,
            @Nullable BucketDocumentReply stored)
            throws RequestException {
        ObjectNode policy = stored == null
                ? JsonNodeFactory.instance.objectNode().put("Version", "2012-10-17")
                : parse(stored.content());
        List<JsonNode> before = statements(policy);
        ArrayNode statements = policy.putArray("Statement");
        before.stream()
                .filter(statement -> lists.keySet().stream()
                        .allMatch(kind -> kind.elementOf(statement).isEmpty()))
                .forEach(statements::add);
        for (Map.Entry<Kind, List<String>> list : lists.entrySet()) {
            for (String element : list.getValue()) {
                ObjectNode statement = statements
                        .addObject()
                        .put("Sid", list.getKey().statementId(element))
                        .put("Effect", "Allow")
                        .put("Principal", ANY);
                actions(list.getKey(), element).forEach(statement.putArray("Action")::add);
                statement
                        .putArray("Resource")
                        .add("arn:aws:s3:::" + bucket.resourceName())
                        .add("arn:aws:s3:::" + bucket.resourceName() + "/*");
                if (element.equals(ANY + ":" + ANY)) {
                    statement.putObject("Condition").putObject("Null").put(ACCOUNT_KEY, "false");
                } else if (!element.startsWith(".") || !list.getValue().contains(EVERYBODY)) {
                    Map.Entry<String, String> grantee = grantee(owner, element);
                    statement
                            .putObject("Condition")
                            .putObject("StringEquals")
                            .put(grantee.getKey(), grantee.getValue());
                }
            }
        }
        if (statements.isEmpty() && stored == null) {
            return;
        }
        S3Call write = statements.isEmpty()
                ? S3Call.of(call, "DELETE", bucket, "")
                : S3Call.of(call, "PUT", bucket, "").sending(Texts.utf8(policy.toString()));
        write.parameter("policy", "")
                .header(ExpectedRevision.HEADER, Revisions.of(stored == null ? null : stored.content()))
                .run();
    }

    private static List<String> actions(Kind kind, String element) {
        return switch (element) {
            case EVERYBODY -> List.of("s3:GetObject");
            case LISTINGS -> List.of("s3:ListBucket");
            default -> kind.actions;
        };
    }

    /** The answer itself is of no use, because it may come from a cache. */
    private static void requireMayRead(Call call, Bucket bucket) throws RequestException {
        try {
            S3Call.of(call, "GET", bucket, "").parameter("policy", "").run();
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_BUCKET_POLICY) {
                throw e;
            }
        }
    }

    private static ObjectNode parse(ByteBuffer policy) throws RequestException {
        try {
            return (ObjectNode) JsonReader.tree(
                    StandardCharsets.UTF_8.decode(policy.duplicate()).toString());
        } catch (JsonException e) {
            throw Texts.invalid("The policy of the bucket is not strict JSON, so it can only be changed through S3.");
        }
    }

    /** The condition that names a grantee. As in Swift, an element that names no one is kept and grants nothing. */
    private Map.Entry<String, String> grantee(Account owner, String element) throws RequestException {
        String[] names = element.split(":", 2);
        Account account = names.length == 1 ? null : account(owner, names[0]).orElse(null);
        if (account == null || !(names[1].equals(ANY) || EntityLimits.isName(names[1]))) {
            return Map.entry(ACCOUNT_KEY, NO_ACCOUNT);
        }
        if (names[1].equals(ANY)) {
            return Map.entry(ACCOUNT_KEY, account.id().value());
        }
        if (dependencies.cloud().isProject(account.name())) {
            // The user need not have made a request yet.
            return Map.entry(
                    "aws:PrincipalArn", "arn:aws:iam::" + account.id().value() + ":user/federated/" + names[1]);
        }
        return dependencies
                .identities()
                .entities()
                .find(User.class, account.id(), names[1])
                .map(user -> Map.entry("aws:userid", user.id()))
                .orElse(Map.entry(ACCOUNT_KEY, NO_ACCOUNT));
    }

    /** A name counts only within the owner's tenant, and never for a project, whose users would mean the name of another project by it. */
    private Optional<Account> account(Account owner, String name) throws RequestException {
        if (dependencies.cloud().isProject(name)) {
            return dependencies.cloud().accountOf(name, Party.of(owner));
        }
        return dependencies
                .identities()
                .tenants()
                .findAccount(name)
                .filter(found -> found.id().value().equals(name)
                        || (found.tenant().equals(owner.tenant())
                                && !dependencies.cloud().isProject(owner.name())));
    }
}
