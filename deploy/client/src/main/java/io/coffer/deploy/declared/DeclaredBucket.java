package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.unit.Durations;
import io.coffer.gateway.core.header.BucketNames;
import io.coffer.gateway.core.header.LockHeaders;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.switches.Choices.BucketNaming;
import io.coffer.gateway.core.xml.CorsConfiguration;
import io.coffer.gateway.core.xml.LifecycleConfiguration;
import io.coffer.gateway.core.xml.ObjectLockConfiguration;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A bucket in a file of declared state. Its settings are turned into the documents of S3, and checked by the store's own parsers. */
record DeclaredBucket(
        String name,
        Optional<String> protection,
        Optional<Boolean> versioning,
        Optional<Boolean> objectLock,
        Optional<Retention> defaultRetention,
        Optional<Encryption> encryption,
        Optional<String> kmsKey,
        List<Rule> lifecycle,
        List<Cors> cors,
        List<Tag> tags,
        Optional<String> policy,
        Optional<Limits.Quota> quota,
        Optional<Limits.Rates> rateLimit,
        Optional<Window> recoveryWindow) {
    DeclaredBucket {
        if (Stream.of(BucketNaming.values())
                .allMatch(rules -> BucketNames.brokenRule(name, rules).isPresent())) {
            throw new IllegalArgumentException(
                    BucketNames.brokenRule(name, BucketNaming.AWS).orElseThrow());
        }
        checkArgument(
                protection.stream().noneMatch(text -> text.isEmpty() || !text.matches("[\\x21-\\x7e&&[^/]]+")),
                "the protection is a policy's name or a scheme");
        checkArgument(!objectLock.orElse(false) || versioning.orElse(true), "object-lock needs versioning");
        checkArgument(
                defaultRetention.isEmpty() || objectLock.orElse(false), "default-retention needs 'object-lock: true'");
        checkArgument(
                kmsKey.isEmpty() || encryption.equals(Optional.of(Encryption.SSE_KMS)),
                "kms-key needs 'encryption: sse-kms'");
        checkArgument(quota.flatMap(Limits.Quota::buckets).isEmpty(), "the quota of a bucket cannot limit buckets");
        checkArgument(
                recoveryWindow.stream().allMatch(window -> window.length().toNanosPart() == 0),
                "the recovery-window must be whole seconds");
        policy.ifPresent(document -> Declaration.check("policy", () -> BucketPolicy.parse(bytes(document), name)));
        if (!lifecycle.isEmpty()) {
            Declaration.check(
                    "lifecycle",
                    () -> LifecycleConfiguration.parse(bytes(lifecycleXml(lifecycle)), ThreadLocalRandom.current()));
        }
        if (!cors.isEmpty()) {
            checkArgument(
                    cors.stream().map(Cors::id).distinct().count() == cors.size(), "two cors rules have the same id");
            Declaration.check("cors", () -> CorsConfiguration.parse(bytes(corsXml(cors))));
        }
        Declaration.check(
                "tags",
                () -> TagSet.of(
                        TagSet.Kind.BUCKET,
                        tags.stream()
                                .map(tag -> new TagSet.Tag(tag.key(), tag.value()))
                                .toList()));
    }

    /** Public, like its parser, because the loader calls that by reflection. */
    public record Window(Duration length) {
        public static Window parse(String text) {
            return new Window(Durations.isOff(text) ? Duration.ZERO : Durations.parse(text));
        }
    }

    enum Encryption {
        SSE_S3,
        SSE_KMS
    }

    enum Mode {
        GOVERNANCE,
        COMPLIANCE
    }

    record Retention(Mode mode, Optional<Integer> days, Optional<Integer> years, Optional<Hold> eventHold) {
        Retention {
            if (days.isPresent() || years.isPresent() || eventHold.isEmpty()) {
                checkArgument(days.isPresent() != years.isPresent(), "give either days or years");
                Declaration.check(
                        days.isPresent() ? "days" : "years",
                        () -> ObjectLockConfiguration.parse(bytes(lockXml(xml(mode, days, years, eventHold)))));
            }
        }

        private static String xml(Mode mode, Optional<Integer> days, Optional<Integer> years, Optional<Hold> hold) {
            String duration = hold.map(one -> text("Days", one.days) + text("Years", one.years))
                    .orElse("");
            return tag(
                    "Rule",
                    tag(
                            "DefaultRetention",
                            text("Mode", mode)
                                    + text("Days", days)
                                    + text("Years", years)
                                    + tag("DefaultEventHold", duration)));
        }
    }

    /** The duration of an event hold. */
    record Hold(Optional<Integer> days, Optional<Integer> years) {
        Hold {
            checkArgument(
                    LockHeaders.durationOf(
                                    days.map(String::valueOf).orElse(null),
                                    years.map(String::valueOf).orElse(null))
                            .isPresent(),
                    "give either 1 to 36500 days or 1 to 100 years");
        }
    }

    record Rule(
            String id,
            Optional<String> prefix,
            Optional<Integer> expireDays,
            Optional<Boolean> expireDeleteMarkers,
            Optional<Integer> noncurrentDays,
            Optional<Integer> keepNoncurrent,
            Optional<Integer> abortUploadDays) {
        Rule {
            checkArgument(!id.isEmpty(), "the id must not be empty");
        }

        private String xml() {
            return tag(
                    "Rule",
                    text("ID", id)
                            + "<Filter>" + text("Prefix", prefix.orElse("")) + "</Filter>"
                            + text("Status", "Enabled")
                            + tag(
                                    "Expiration",
                                    text("Days", expireDays)
                                            + text("ExpiredObjectDeleteMarker", expireDeleteMarkers.filter(on -> on)))
                            + tag(
                                    "NoncurrentVersionExpiration",
                                    text("NoncurrentDays", noncurrentDays)
                                            + text("NewerNoncurrentVersions", keepNoncurrent))
                            + tag("AbortIncompleteMultipartUpload", text("DaysAfterInitiation", abortUploadDays)));
        }
    }

    record Cors(
            String id,
            List<String> origins,
            List<String> methods,
            List<String> headers,
            List<String> exposeHeaders,
            Optional<Integer> maxAgeSeconds) {
        Cors {
            checkArgument(!id.isEmpty(), "the id must not be empty");
        }

        private String xml() {
            return tag(
                    "CORSRule",
                    text("ID", id)
                            + texts("AllowedOrigin", origins)
                            + texts("AllowedMethod", methods)
                            + texts("AllowedHeader", headers)
                            + texts("ExposeHeader", exposeHeaders)
                            + text("MaxAgeSeconds", maxAgeSeconds));
        }
    }

    record Tag(String key, String value) {}

    Map<String, String> creationHeaders() {
        Map<String, String> headers = new HashMap<>();
        protection.ifPresent(policy -> headers.put("x-coffer-protection", policy));
        objectLock.filter(on -> on).ifPresent(_ -> headers.put("x-amz-bucket-object-lock-enabled", "true"));
        return headers;
    }

    static String versioningXml(boolean enabled) {
        return tag("VersioningConfiguration", text("Status", enabled ? "Enabled" : "Suspended"));
    }

    String lockXml() {
        return lockXml(defaultRetention
                .map(rule -> Retention.xml(rule.mode, rule.days, rule.years, rule.eventHold))
                .orElse(""));
    }

    private static String lockXml(String rule) {
        return tag("ObjectLockConfiguration", text("ObjectLockEnabled", "Enabled") + rule);
    }

    String encryptionXml(Encryption kind) {
        return tag(
                "ServerSideEncryptionConfiguration",
                tag(
                        "Rule",
                        tag(
                                "ApplyServerSideEncryptionByDefault",
                                text("SSEAlgorithm", kind == Encryption.SSE_S3 ? "AES256" : "aws:kms")
                                        + text("KMSMasterKeyID", kmsKey))));
    }

    static String lifecycleXml(List<Rule> rules) {
        return tag("LifecycleConfiguration", rules.stream().map(Rule::xml).collect(Collectors.joining()));
    }

    static String corsXml(List<Cors> rules) {
        return tag("CORSConfiguration", rules.stream().map(Cors::xml).collect(Collectors.joining()));
    }

    static String tagsXml(List<Tag> tags) {
        return tag(
                "Tagging",
                tag(
                        "TagSet",
                        tags.stream()
                                .map(one -> tag("Tag", text("Key", one.key) + text("Value", one.value)))
                                .collect(Collectors.joining())));
    }

    /** An element with other elements in it; nothing if there are none. */
    private static String tag(String name, String content) {
        return content.isEmpty() ? "" : "<" + name + ">" + content + "</" + name + ">";
    }

    private static String text(String name, Object value) {
        return "<" + name + ">"
                + value.toString().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</" + name + ">";
    }

    private static String text(String name, Optional<?> value) {
        return texts(name, value.stream().toList());
    }

    private static String texts(String name, List<?> values) {
        return values.stream().map(value -> text(name, value)).collect(Collectors.joining());
    }

    private static ByteBuffer bytes(String document) {
        return ByteBuffer.wrap(document.getBytes(StandardCharsets.UTF_8));
    }
}
