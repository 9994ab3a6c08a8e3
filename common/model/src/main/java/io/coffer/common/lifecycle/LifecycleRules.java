package io.coffer.common.lifecycle;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All lifecycle rules of a bucket. If several cover one object, the earliest action applies.
 *
 * @param minimumVaries whether small objects move to archives without a filter on their size
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/intro-lifecycle-rules.html">S3: elements of lifecycle rules</a>
 */
public record LifecycleRules(List<LifecycleRule> rules, boolean minimumVaries) {
    /** The most rules of a bucket, as in S3. */
    public static final int MAX_RULES = 1000;

    public LifecycleRules {
        rules = List.copyOf(rules);
    }

    /** The time at which something expires, and the rule that causes it. */
    public record Due(long millis, String rule) {}

    /** The properties of a version that rules depend on. */
    public record Facts(String key, long size, Map<String, String> tags, long modifiedMillis) {}

    /**
     * The time at which an object expires unless it is replaced; null for never. If several rules give the same time,
     * the first is named.
     */
    public @Nullable Due expiration(Facts object, LifecycleDay day) {
        Due first = null;
        for (LifecycleRule rule : rules) {
            if (!rule.enabled()) {
                continue;
            }
            long millis = switch (rule.expiration()) {
                case LifecycleRule.Expiration.AfterDays(int days) -> day.after(object.modifiedMillis(), days);
                case LifecycleRule.Expiration.OnDate(long date) -> date;
                case LifecycleRule.Expiration.LoneMarker ignored -> Long.MAX_VALUE;
                case null -> Long.MAX_VALUE;
            };
            if (millis < (first == null ? Long.MAX_VALUE : first.millis())
                    && rule.filter().covers(object)) {
                first = new Due(millis, rule.id());
            }
        }
        return first;
    }

    /** Whether the current version of a key expires now together with all older versions. */
    public boolean removesAllVersions(Facts object, long nowMillis, LifecycleDay day) {
        for (LifecycleRule rule : rules) {
            if (rule.enabled()
                    && rule.allVersions()
                    && rule.expiration() instanceof LifecycleRule.Expiration.AfterDays(int days)
                    && day.after(object.modifiedMillis(), days) <= nowMillis
                    && rule.filter().covers(object)) {
                return true;
            }
        }
        return false;
    }

    /** When an upload is aborted if it isn't completed; null for never. */
    public @Nullable Due abort(String key, long initiatedMillis, LifecycleDay day) {
        Due first = null;
        for (LifecycleRule rule : rules) {
            if (!rule.enabled() || rule.abortDays() == 0 || !rule.filter().covers(key)) {
                continue;
            }
            long millis = day.after(initiatedMillis, rule.abortDays());
            if (first == null || millis < first.millis()) {
                first = new Due(millis, rule.id());
            }
        }
        return first;
    }

    /**
     * Whether a delete marker that is the only version of its key is removed now, either by a rule about such markers
     * or because an object of its age would expire.
     */
    public boolean removesLoneMarker(Facts marker, long nowMillis, LifecycleDay day) {
        for (LifecycleRule rule : rules) {
            if (rule.enabled()
                    && rule.expiration() instanceof LifecycleRule.Expiration.LoneMarker(boolean removed)
                    && removed
                    && rule.filter().covers(marker)) {
                return true;
            }
        }
        Due due = expiration(marker, day);
        return due != null && due.millis() <= nowMillis;
    }

    /**
     * Whether a noncurrent version expires now.
     *
     * @param sinceMillis the time at which the next newer version was created
     * @param newer the number of newer noncurrent versions
     */
    public boolean removesNoncurrent(Facts version, long sinceMillis, int newer, long nowMillis, LifecycleDay day) {
        for (LifecycleRule rule : rules) {
            LifecycleRule.Noncurrent noncurrent = rule.noncurrent();
            if (rule.enabled()
                    && noncurrent != null
                    && newer >= noncurrent.newer()
                    && day.after(sinceMillis, noncurrent.days()) <= nowMillis
                    && rule.filter().covers(version)) {
                return true;
            }
        }
        return false;
    }

    /** Whether any enabled rule may expire objects, versions or delete markers. */
    public boolean concernsVersions() {
        return rules.stream()
                        .anyMatch(rule -> rule.enabled() && (rule.expiration() != null || rule.noncurrent() != null))
                || concernsTransitions();
    }

    /** Whether any rule in force may give versions another storage class. */
    public boolean concernsTransitions() {
        return rules.stream()
                .anyMatch(rule -> rule.enabled() && !rule.transitions().isEmpty());
    }

    /** Whether any rule in force may abort uploads. */
    public boolean concernsUploads() {
        return rules.stream().anyMatch(rule -> rule.enabled() && rule.abortDays() > 0);
    }

    /** Whether any enabled rule filters by tags. */
    public boolean concernTags() {
        return rules.stream()
                .anyMatch(rule -> rule.enabled() && !rule.filter().tags().isEmpty());
    }

    /** The longest common key prefix of all enabled rules. */
    public String commonPrefix() {
        String common = null;
        for (LifecycleRule rule : rules) {
            if (rule.enabled()) {
                String prefix =
                        rule.filter().prefix() == null ? "" : rule.filter().prefix();
                common = common == null ? prefix : common(common, prefix);
            }
        }
        return common == null ? "" : common;
    }

    private static String common(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        // Do not split a surrogate pair.
        if (length > 0 && Character.isHighSurrogate(a.charAt(length - 1))) {
            length--;
        }
        return a.substring(0, length);
    }
}
