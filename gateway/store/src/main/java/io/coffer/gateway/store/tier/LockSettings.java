package io.coffer.gateway.store.tier;

import io.coffer.common.metadata.bucket.RecoveryWindow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The exceptions to the rule that the bytes of a locked version stay in the cluster, at no weaker protection, and the limits of locks and recovery windows.
 *
 * @param tiers the buckets with Object Lock whose tiers may hold locked versions, each with the access key and the endpoint of its remote, as in
 *     {@code https://ACCESS_KEY@s3.example.com/archive}. See docs/use/tiering.md#locked-versions
 * @param allowWeakerProtection whether conversions and storage classes may move locked versions to a protection that tolerates fewer failures. See
 *     docs/concepts/protection.md#locked-versions
 * @param longestWindow the longest recovery window of a bucket, and the longest lifetime of a view. See docs/use/recovery-window.md#the-window
 * @param longestRetention the longest time from now for which a request can lock a version, also by a default retention or after an event hold. See
 *     docs/operate/harden.md#the-longest-retention
 * @param allowHolds whether requests may set legal holds and event holds, which have no end
 * @param rescueKey the id of a key of the root that needs neither the second factor nor approval in this process. See docs/operate/harden.md#if-you-are-locked-out
 */
public record LockSettings(
        List<String> tiers,
        boolean allowWeakerProtection,
        Duration longestWindow,
        Optional<Duration> longestRetention,
        boolean allowHolds,
        String rescueKey) {

    /** The only one of these keys that the cluster can store. */
    public static final String LONGEST_RETENTION = "locks.longest-retention";

    private static final Pattern PLACE = Pattern.compile("https?://[^/\\s]+@[^/@\\s]+/[A-Za-z0-9][A-Za-z0-9._-]+");

    public LockSettings() {
        this(List.of(), false, Duration.ofDays(90), Optional.empty(), true, "");
    }

    public LockSettings {
        if (longestWindow.isNegative() || longestWindow.compareTo(RecoveryWindow.LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "longest-window must be 0 to " + RecoveryWindow.LONGEST.toDays() + " days");
        }
        if (longestRetention.filter(longest -> !longest.isPositive()).isPresent()) {
            throw new IllegalArgumentException(
                    "longest-retention must be a length such as 400d; remove the setting for no bound");
        }
        tiers = tiers.stream().map(String::strip).toList();
        for (String place : tiers) {
            if (!PLACE.matcher(place).matches()) {
                throw new IllegalArgumentException(
                        "tiers takes an access key, an endpoint and a bucket without a prefix, such as https://ACCESS_KEY@s3.example.com/archive, not "
                                + place);
            }
        }
    }

    /** The entry that names a bucket. It includes the key, because at some stores each tenant has its own names for buckets. */
    public static String entry(String endpoint, String accessKey, String bucket) {
        int host = endpoint.indexOf("://") + "://".length();
        return endpoint.substring(0, host) + accessKey + "@" + endpoint.substring(host) + "/" + bucket;
    }
}
