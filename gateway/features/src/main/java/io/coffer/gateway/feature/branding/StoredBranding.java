package io.coffer.gateway.feature.branding;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.identity.BrandedHosts;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.access.identity.Tenants;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The brandings of the cluster and of its tenants. Strangers cause reads of them, so each value is read at most once a second. The deletion of a tenant
 * deletes its branding and frees its host names in the same command. Thread-safe.
 */
public final class StoredBranding implements Brandings {
    private static final int ENTRY_BYTES = 500;

    private final MetadataService metadata;
    private final Tenants tenants;
    private final NamedValue<BrandedHosts, RequestException> hosts;
    private final Recent<String, Branding> recent;
    private final Recent<String, BrandedHosts> recentHosts;

    public StoredBranding(MetadataService metadata, Tenants tenants, InstantSource clock) {
        this.metadata = metadata;
        this.tenants = tenants;
        this.hosts = new NamedValue<>(
                metadata, ValueNames.BRANDED_HOSTS, BrandedHosts.NONE, BrandedHosts::decode, BrandedHosts::encode);
        this.recent = new Recent<>(
                clock, _ -> ENTRY_BYTES, branding -> branding.logo().length());
        this.recentHosts = new Recent<>(clock);
    }

    /** The cluster's branding. */
    public Branding get() throws RequestException {
        return read(ValueNames.BRANDING);
    }

    public void set(Branding branding, ExpectedRevision expected) throws RefusedException, RequestException {
        write(ValueNames.BRANDING, branding, expected);
    }

    /** Only the parts that the tenant has set. */
    public Branding get(Tenant tenant) throws RequestException {
        return value(ValueNames.TENANT_BRANDING + tenant.name()).read().value();
    }

    public void set(Tenant tenant, Branding branding, ExpectedRevision expected)
            throws RefusedException, RequestException {
        write(ValueNames.TENANT_BRANDING + tenant.name(), branding, expected);
        if (tenants.find(tenant.name()).isEmpty()) {
            // It was deleted just before the write.
            write(ValueNames.TENANT_BRANDING + tenant.name(), Branding.NONE, ExpectedRevision.ANY);
        }
    }

    public List<String> hostsOf(Tenant tenant) throws RequestException {
        return hosts.read().value().of(tenant.name());
    }

    /**
     * Replaces the host names of a tenant.
     *
     * @param names in the form in which browsers send them
     * @throws HostsRefused if another tenant has one of them, or if there are too many
     */
    public void setHosts(Tenant tenant, Set<String> names, ExpectedRevision expected)
            throws HostsRefused, RefusedException, RequestException {
        hosts.update(now -> {
            expected.require(Revisions.of(now.of(tenant.name())));
            for (String name : names) {
                String holder = now.tenants().getOrDefault(name, tenant.name());
                if (!holder.equals(tenant.name())) {
                    throw new HostsRefused(
                            true, name + " was given to the tenant " + holder + ": remove it there first");
                }
            }
            BrandedHosts next = now.with(tenant.name(), names);
            if (next.tenants().size() > BrandedHosts.MAX_HOSTS) {
                throw new HostsRefused(
                        false, "all tenants together have at most " + BrandedHosts.MAX_HOSTS + " host names");
            }
            return next;
        });
        if (tenants.find(tenant.name()).isEmpty()) {
            hosts.update(now -> now.with(tenant.name(), List.of()));
        }
        recentHosts.forget(ValueNames.BRANDED_HOSTS);
    }

    /** The refusal of a tenant's host names, with a message for the operator. */
    public static final class HostsRefused extends Exception {
        /** Whether another tenant has one of them; otherwise there are too many. */
        public final boolean taken;

        HostsRefused(boolean taken, String message) {
            super(message, null, false, false);
            this.taken = taken;
        }
    }

    /** @param tenant empty for a person outside of all tenants */
    public Branding forPeopleOf(String tenant) throws RequestException {
        return tenant.isEmpty()
                ? get()
                : read(ValueNames.TENANT_BRANDING + tenant).or(get());
    }

    @Override
    public Branding atHostOf(Headers request) throws RequestException {
        return forPeopleOf(tenantAt(request));
    }

    @Override
    public Branding forFilesOf(AccountId owner, Headers request) throws RequestException {
        String tenant = tenantAt(request);
        boolean isForeign = !tenant.isEmpty()
                && tenants.findAccount(owner.value())
                        .filter(account -> account.tenant().equals(tenant))
                        .isEmpty();
        return isForeign ? Branding.NONE : forPeopleOf(tenant);
    }

    private String tenantAt(Headers request) throws RequestException {
        String host =
                HostNames.normalize(Objects.toString(request.first("Host"), "").split(":", 2)[0]);
        return recentHosts
                .get(ValueNames.BRANDED_HOSTS, () -> hosts.read().value())
                .tenants()
                .getOrDefault(host, "");
    }

    private Branding read(String name) throws RequestException {
        return recent.get(name, () -> value(name).read().value());
    }

    private void write(String name, Branding branding, ExpectedRevision expected)
            throws RefusedException, RequestException {
        try {
            value(name).update(stored -> {
                expected.require(stored.revision());
                return branding;
            });
        } finally {
            recent.forget(name);
        }
    }

    private NamedValue<Branding, RequestException> value(String name) {
        return new NamedValue<>(metadata, name, Branding.NONE, Branding::decode, Branding::encode);
    }
}
