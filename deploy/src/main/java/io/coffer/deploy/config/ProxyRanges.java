package io.coffer.deploy.config;

import io.coffer.gateway.core.policy.IpRange;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;

/** Parses the configured addresses and address ranges of proxies. */
public record ProxyRanges(List<IpRange> ranges) implements Predicate<InetAddress> {
    /** @throws IllegalArgumentException for what is neither an address nor a range */
    public static ProxyRanges of(List<String> texts) {
        return new ProxyRanges(texts.stream()
                .map(text -> IpRange.parse(text)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "proxies are addresses such as 10.0.0.5 and ranges such as 10.1.0.0/16, not " + text)))
                .toList());
    }

    @Override
    public boolean test(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }
}
