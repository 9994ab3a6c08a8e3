package io.coffer.common.cluster;

import io.coffer.proto.metadata.ValueMessages;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a {@link PerSiteScheme} that one site stores. Written {@code uk:3}, {@code dc1:ec-6+2} or {@code us:2:async}.
 *
 * @param async whether writes are acknowledged without the site, which catches up later
 */
public record SiteTerm(String site, ProtectionScheme scheme, boolean async) {
    private static final String ASYNC = "async";

    public SiteTerm {
        Sites.requireName(site);
        if (scheme instanceof PerSiteScheme) {
            throw new IllegalArgumentException("the scheme of site " + site + " names sites itself");
        }
    }

    static SiteTerm parse(String text) {
        List<String> parts = Stream.of(text.split(":", -1)).map(String::strip).toList();
        boolean async = parts.size() == 3 && parts.getLast().equalsIgnoreCase(ASYNC);
        if (parts.size() != 2 && !async) {
            throw new IllegalArgumentException(
                    "'" + text.strip()
                            + "' is not the scheme of a site: write SITE:COPIES or SITE:ec-K+M, and add :async if writes need not wait for the site");
        }
        String scheme = parts.get(1);
        return new SiteTerm(
                parts.getFirst(), ProtectionScheme.parse(scheme.matches("\\d+") ? "replica-" + scheme : scheme), async);
    }

    ValueMessages.SiteTerm toMessage() {
        return ValueMessages.SiteTerm.newBuilder()
                .setSite(site)
                .setScheme(scheme.toMessage())
                .setAsync(async)
                .build();
    }

    static SiteTerm fromMessage(ValueMessages.SiteTerm m) {
        return new SiteTerm(m.getSite(), ProtectionScheme.fromMessage(m.getScheme()), m.getAsync());
    }

    @Override
    public String toString() {
        String stored = scheme instanceof ProtectionScheme.Replicated(int copies)
                ? Integer.toString(copies)
                : scheme.toString();
        return site + ":" + stored + (async ? ":" + ASYNC : "");
    }
}
