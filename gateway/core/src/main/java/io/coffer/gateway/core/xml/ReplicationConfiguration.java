package io.coffer.gateway.core.xml;

import io.coffer.common.lifecycle.LifecycleFilter;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules that replicate a bucket, in both of Amazon's forms. A destination at a remote has the ARN {@code arn:aws:s3:::REMOTE/BUCKET}.
 *
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutBucketReplication.html">S3: PutBucketReplication</a>
 */
public record ReplicationConfiguration(String role, Map<RemoteBucket, List<ReplicationRule>> rules) {
    private static final String ROOT = "ReplicationConfiguration";
    private static final String ARN = "arn:aws:s3:::";
    private static final Pattern DESTINATION = Pattern.compile(ARN + RemoteBucket.FORM);
    private static final String MULTI_REGION_KEY = "UseSourceMultiRegionKey";
    private static final int MAX_RULES = 1000;
    private static final int MAX_ID_CHARS = 255;
    private static final int MAX_TEXT_CHARS = 2048;
    private static final int MINUTES = 15;

    public static ReplicationConfiguration parse(ByteBuffer document) throws RequestException {
        XmlElement root = XmlElement.parse(document, ROOT).only(Set.of("Role", "Rule"));
        List<XmlElement> elements = root.children("Rule");
        if (elements.isEmpty() || elements.size() > MAX_RULES) {
            throw XmlElement.malformed("a replication configuration has 1 to " + MAX_RULES + " rules");
        }
        Map<RemoteBucket, List<ReplicationRule>> rules = new LinkedHashMap<>();
        Set<String> ids = new HashSet<>();
        Set<Integer> priorities = new HashSet<>();
        for (XmlElement element : elements) {
            ReplicationRule rule = rule(element, ids.size());
            if (!ids.add(rule.id())) {
                throw new RequestException(RequestError.INVALID_ARGUMENT, "Rule Id must be unique");
            }
            if (rule.prefixOfRule() == elements.getFirst().has("Filter")) {
                throw XmlElement.malformed("either every rule has a Filter, or none has");
            }
            if (!rule.prefixOfRule() && !priorities.add(Objects.requireNonNullElse(rule.priority(), 0))) {
                throw refused("Found duplicate priority " + Objects.requireNonNullElse(rule.priority(), 0) + ".");
            }
            rules.computeIfAbsent(destination(required(element, "Destination")), _ -> new ArrayList<>())
                    .add(rule);
        }
        if (!elements.getFirst().has("Filter")) {
            requireFirstForm(rules);
        }
        return new ReplicationConfiguration(text(root, "Role"), rules);
    }

    private static void requireFirstForm(Map<RemoteBucket, List<ReplicationRule>> rules) throws RequestException {
        if (rules.size() > 1) {
            throw refused("Rules without a Filter must all have the same destination bucket.");
        }
        List<String> prefixes = rules.values().iterator().next().stream()
                .map(rule -> String.valueOf(rule.filter().prefix()))
                .sorted()
                .toList();
        for (int i = 1; i < prefixes.size(); i++) {
            if (prefixes.get(i).startsWith(prefixes.get(i - 1))) {
                throw refused("Found overlapping prefixes '" + prefixes.get(i - 1) + "' and '" + prefixes.get(i) + "'");
            }
        }
    }

    private static ReplicationRule rule(XmlElement rule, int place) throws RequestException {
        rule.only(Set.of(
                "ID",
                "Priority",
                "Prefix",
                "Filter",
                "Status",
                "SourceSelectionCriteria",
                "ExistingObjectReplication",
                "Destination",
                "DeleteMarkerReplication",
                "DeleteReplication"));
        if (Objects.equals(status(rule, "DeleteReplication"), true)) {
            throw refused("The deletion of a version is never replicated, so DeleteReplication must be Disabled.");
        }
        String id = text(rule, "ID");
        if (id.length() > MAX_ID_CHARS) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT, "ID length should not exceed allowed limit of " + MAX_ID_CHARS);
        }
        XmlElement given = rule.child("Filter");
        if (given != null && rule.has("Prefix")) {
            throw XmlElement.malformed("a rule has a Prefix or a Filter, but not both");
        }
        LifecycleFilter filter = given == null
                ? LifecycleFilter.ofPrefix(Objects.requireNonNullElse(rule.textOf("Prefix"), ""))
                : filter(given);
        Boolean markers = status(rule, "DeleteMarkerReplication");
        if (given != null && markers == null) {
            throw refused(
                    "DeleteMarkerReplication must be specified for this version of Cross Region Replication configuration schema.");
        }
        if (!filter.tags().isEmpty() && Objects.equals(markers, true)) {
            throw refused("Delete marker replication is not supported if any Tag filter is specified.");
        }
        XmlElement criteria = rule.child("SourceSelectionCriteria");
        if (criteria != null) {
            criteria.only(Set.of("SseKmsEncryptedObjects", "ReplicaModifications"));
        }
        return new ReplicationRule(
                place,
                id.isEmpty() ? UUID.randomUUID().toString() : id,
                isEnabled(rule),
                rule.has("Priority") ? priority(rule.requiredWordOf("Priority")) : null,
                given == null,
                filter,
                new ReplicationRule.Selection(
                        markers,
                        status(rule, "ExistingObjectReplication"),
                        criteria == null ? null : status(criteria, "SseKmsEncryptedObjects"),
                        criteria == null ? null : status(criteria, "ReplicaModifications")),
                replicas(required(rule, "Destination")),
                0);
    }

    private static int priority(String text) throws RequestException {
        if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > Integer.MAX_VALUE) {
            throw XmlElement.malformed("Priority must be a whole number that is not negative");
        }
        return Integer.parseInt(text);
    }

    private static LifecycleFilter filter(XmlElement element) throws RequestException {
        XmlElement and = element.child("And");
        if (element.has("Not") || and != null && and.has("Not")) {
            throw new RequestException(
                    RequestError.NOT_IMPLEMENTED,
                    "A replication filter cannot exclude objects with Not. Name the prefixes or tags to replicate.");
        }
        element.only(Set.of("Prefix", "Tag", "And"));
        if (element.children().size() > 1) {
            throw XmlElement.malformed("a Filter with several conditions needs And");
        }
        return LifecycleRuleReader.predicates(and == null ? element : and.only(Set.of("Prefix", "Tag")));
    }

    private static RemoteBucket destination(XmlElement destination) throws RequestException {
        String arn = destination.requiredWordOf("Bucket");
        if (!DESTINATION.matcher(arn).matches()) {
            throw RequestException.invalidArgument(
                    "Invalid bucket ARN. It is " + ARN + "BUCKET, or " + ARN
                            + "REMOTE/BUCKET for a bucket of a remote.",
                    "Bucket",
                    arn);
        }
        return RemoteBucket.parse(arn.substring(ARN.length()));
    }

    private static ReplicationRule.Replicas replicas(XmlElement destination) throws RequestException {
        destination.only(Set.of(
                "Bucket",
                "Account",
                "StorageClass",
                "AccessControlTranslation",
                "EncryptionConfiguration",
                "ReplicationTime",
                "Metrics"));
        XmlElement encryption = destination.child("EncryptionConfiguration");
        if (encryption != null
                && Objects.equals(
                        status(encryption.only(Set.of("ReplicaKmsKeyID", MULTI_REGION_KEY)), MULTI_REGION_KEY), true)) {
            throw new RequestException(
                    RequestError.NOT_IMPLEMENTED,
                    "There are no multi-Region keys here. Name the destination's key in ReplicaKmsKeyID.");
        }
        XmlElement translation = destination.child("AccessControlTranslation");
        if (translation != null
                && !translation.only(Set.of("Owner")).requiredWordOf("Owner").equals("Destination")) {
            throw XmlElement.malformed("the Owner of AccessControlTranslation must be Destination");
        }
        String storageClass = text(destination, "StorageClass");
        String key = encryption == null ? "" : text(encryption, "ReplicaKmsKeyID");
        if (!(storageClass + key).matches("[!-~]*")) {
            throw XmlElement.malformed("StorageClass and ReplicaKmsKeyID must be visible ASCII characters");
        }
        return new ReplicationRule.Replicas(
                storageClass,
                key,
                text(destination, "Account"),
                timedStatus(destination.child("Metrics"), "EventThreshold"),
                timedStatus(destination.child("ReplicationTime"), "Time"),
                translation != null);
    }

    /** The status of an element that may also name a time, for which Amazon allows one value. */
    private static @Nullable Boolean timedStatus(@Nullable XmlElement element, String timeName)
            throws RequestException {
        if (element == null) {
            return null;
        }
        boolean enabled = isEnabled(element.only(Set.of("Status", timeName)));
        XmlElement time = element.child(timeName);
        String minutes = time == null ? "" : text(time.only(Set.of("Minutes")), "Minutes");
        if (enabled && !minutes.isEmpty() && !minutes.equals(Integer.toString(MINUTES))) {
            throw RequestException.invalidArgument(timeName + " must be " + MINUTES + " minutes.", "Minutes", minutes);
        }
        return enabled;
    }

    private static XmlElement required(XmlElement parent, String name) throws RequestException {
        XmlElement child = parent.child(name);
        if (child == null) {
            throw XmlElement.malformed("a rule needs a " + name);
        }
        return child;
    }

    private static String text(XmlElement parent, String name) throws RequestException {
        String text = Objects.requireNonNullElse(parent.textOf(name), "").strip();
        if (text.length() > MAX_TEXT_CHARS) {
            throw XmlElement.malformed(name + " has more than " + MAX_TEXT_CHARS + " characters");
        }
        return text;
    }

    private static @Nullable Boolean status(XmlElement parent, String name) throws RequestException {
        XmlElement child = parent.child(name);
        return child == null ? null : isEnabled(child.only(Set.of("Status")));
    }

    private static boolean isEnabled(XmlElement element) throws RequestException {
        return switch (element.requiredWordOf("Status")) {
            case "Enabled" -> true;
            case "Disabled" -> false;
            default -> throw XmlElement.malformed("Status must be Enabled or Disabled");
        };
    }

    private static RequestException refused(String message) {
        return new RequestException(RequestError.INVALID_REQUEST, message);
    }

    public ByteBuffer toXml() {
        XmlWriter xml = new XmlWriter().root(ROOT).element("Role", role);
        rules.entrySet().stream()
                .flatMap(one -> one.getValue().stream().map(rule -> Map.entry(one.getKey(), rule)))
                .sorted(Comparator.comparingInt(one -> one.getValue().place()))
                .forEach(one -> write(xml, one.getKey(), one.getValue()));
        return xml.close(ROOT).document();
    }

    private static void write(XmlWriter xml, RemoteBucket to, ReplicationRule rule) {
        xml.open("Rule").element("ID", rule.id());
        if (rule.priority() != null) {
            xml.element("Priority", rule.priority());
        }
        if (rule.prefixOfRule()) {
            xml.elementIfPresent("Prefix", rule.filter().prefix());
        } else {
            LifecycleConfiguration.write(rule.filter(), xml);
        }
        xml.element("Status", word(rule.enabled()));
        ReplicationRule.Selection selection = rule.selection();
        if (selection.kmsObjects() != null || selection.replicaChanges() != null) {
            xml.open("SourceSelectionCriteria");
            write(xml, "SseKmsEncryptedObjects", selection.kmsObjects());
            write(xml, "ReplicaModifications", selection.replicaChanges());
            xml.close("SourceSelectionCriteria");
        }
        write(xml, "ExistingObjectReplication", selection.existing());
        write(xml.open("Destination").element("Bucket", ARN + to), rule.replicas());
        write(xml.close("Destination"), "DeleteMarkerReplication", selection.markers());
        xml.close("Rule");
    }

    private static void write(XmlWriter xml, ReplicationRule.Replicas replicas) {
        xml.elementIfPresent("Account", replicas.account().isEmpty() ? null : replicas.account());
        xml.elementIfPresent("StorageClass", replicas.storageClass().isEmpty() ? null : replicas.storageClass());
        if (replicas.ownerOverride()) {
            xml.open("AccessControlTranslation").element("Owner", "Destination").close("AccessControlTranslation");
        }
        if (!replicas.kmsKey().isEmpty()) {
            xml.open("EncryptionConfiguration")
                    .element("ReplicaKmsKeyID", replicas.kmsKey())
                    .close("EncryptionConfiguration");
        }
        if (replicas.timeControl() != null) {
            xml.open("ReplicationTime")
                    .element("Status", word(replicas.timeControl()))
                    .open("Time")
                    .element("Minutes", MINUTES)
                    .close("Time")
                    .close("ReplicationTime");
        }
        if (replicas.metrics() != null) {
            xml.open("Metrics").element("Status", word(replicas.metrics()));
            if (replicas.timeControl() != null) {
                xml.open("EventThreshold").element("Minutes", MINUTES).close("EventThreshold");
            }
            xml.close("Metrics");
        }
    }

    private static void write(XmlWriter xml, String name, @Nullable Boolean enabled) {
        if (enabled != null) {
            xml.open(name).element("Status", word(enabled)).close(name);
        }
    }

    private static String word(boolean enabled) {
        return enabled ? "Enabled" : "Disabled";
    }
}
