package io.coffer.gateway.store.tier;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The exceptions to the rule that the bytes of a locked version stay in the cluster, at no weaker protection.
 *
 * @param tiers the buckets with Object Lock whose tiers may hold locked versions, each as the endpoint of its remote and its name, such as
 *     {@code https://s3.example.com/archive}. See docs/use/tiering.md#locked-versions
 * @param allowWeakerProtection whether conversions and storage classes may move locked versions to a protection that tolerates fewer failures. See
 *     docs/concepts/protection.md#locked-versions
 */
public record LockSettings(List<String> tiers, boolean allowWeakerProtection) {

    private static final Pattern PLACE = Pattern.compile("https?://[^/@\\s]+/[A-Za-z0-9][A-Za-z0-9._-]+");

    public LockSettings() {
        this(List.of(), false);
    }

    public LockSettings {
        tiers = tiers.stream().map(String::strip).toList();
        for (String place : tiers) {
            if (!PLACE.matcher(place).matches()) {
                throw new IllegalArgumentException(
                        "tiers takes an endpoint and a bucket without a prefix, such as https://s3.example.com/archive, not "
                                + place);
            }
        }
    }

    public boolean names(String endpoint, String bucket) {
        return tiers.contains(endpoint + "/" + bucket);
    }
}
