package io.coffer.deploy.config;

import io.coffer.gateway.core.policy.IpRange;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;

/** The addresses that a setting trusts, such as those of proxies. */
public record TrustedRanges(List<IpRange> ranges) implements Predicate<InetAddress> {
    /** @throws IllegalArgumentException as {@link IpRange#trusted} does */
    public static TrustedRanges of(String key, List<String> texts) {
        return new TrustedRanges(
                texts.stream().map(text -> IpRange.trusted(key, text)).toList());
    }

    @Override
    public boolean test(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }
}
