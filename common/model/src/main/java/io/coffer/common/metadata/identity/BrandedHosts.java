package io.coffer.common.metadata.identity;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The host names at which visitors see the branding of a tenant. They are one named value, so that no name can have two tenants.
 *
 * @param tenants the tenant of each host name
 */
public record BrandedHosts(Map<String, String> tenants) {
    public static final BrandedHosts NONE = new BrandedHosts(Map.of());

    /** The most host names. This many still fit into a named value, even if all have the maximum length. */
    public static final int MAX_HOSTS = 800;

    public BrandedHosts {
        tenants = Map.copyOf(tenants);
    }

    /** The names of one tenant, sorted. */
    public List<String> of(String tenant) {
        return tenants.keySet().stream()
                .filter(host -> tenant.equals(tenants.get(host)))
                .sorted()
                .toList();
    }

    /** Replaces the names of one tenant. */
    public BrandedHosts with(String tenant, Collection<String> hosts) {
        Map<String, String> next = new HashMap<>(tenants);
        next.values().removeIf(tenant::equals);
        hosts.forEach(host -> next.put(host, tenant));
        return new BrandedHosts(next);
    }

    public ByteBuffer encode() {
        return StandardCharsets.UTF_8.encode(tenants.keySet().stream()
                .sorted()
                .map(host -> host + '\t' + tenants.get(host) + '\n')
                .collect(Collectors.joining()));
    }

    public static BrandedHosts decode(ByteBuffer bytes) {
        return new BrandedHosts(StandardCharsets.UTF_8
                .decode(bytes.duplicate())
                .toString()
                .lines()
                .map(line -> line.split("\t", 2))
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1])));
    }
}
