package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.VolumeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The bytes that a remote tier holds in plaintext. */
public record TierPlaintext(VolumeId tier, long bytes) {
    /** Adds two lists up. The result is in the order of the ids, and omits the tiers without plaintext. */
    public static List<TierPlaintext> sum(List<TierPlaintext> one, List<TierPlaintext> other) {
        Map<Long, Long> sums = new TreeMap<>();
        Stream.concat(one.stream(), other.stream())
                .forEach(part -> sums.merge(part.tier.value(), part.bytes, Long::sum));
        return sums.entrySet().stream()
                .filter(sum -> sum.getValue() != 0)
                .map(sum -> new TierPlaintext(new VolumeId(sum.getKey()), sum.getValue()))
                .toList();
    }
}
