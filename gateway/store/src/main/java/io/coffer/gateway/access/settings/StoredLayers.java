package io.coffer.gateway.access.settings;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.BuiltInProfiles;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Profile;
import io.coffer.gateway.core.switches.ProfileName;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.xml.OwnershipControls;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where profiles and the layers of the cluster, tenants and accounts are stored: in named values of the cluster. The catalog's revision
 * rises after every change of any of them, so a gateway has only one value to watch. See {@code docs/internals/formats/switches.md}. Thread-safe.
 */
final class StoredLayers {
    static final String CATALOG = ValueNames.PROFILES;
    static final String CLUSTER = ValueNames.CLUSTER_SWITCHES;

    private final MetadataService metadata;
    private final NamedTexts texts;

    StoredLayers(MetadataService metadata, Sealer sealer) {
        this.metadata = metadata;
        this.texts = new NamedTexts(metadata, sealer);
    }

    NamedTexts texts() {
        return texts;
    }

    /** A tenant that is made with the name of a deleted one does not inherit its switches. */
    static String nameOf(Tenant tenant) {
        return ValueNames.TENANT_SWITCHES + tenant.name() + "/" + tenant.createdMillis();
    }

    static String nameOf(AccountId account) {
        return ValueNames.ACCOUNT_SWITCHES + account.value();
    }

    static String nameOfProfile(String name, int version) {
        return ValueNames.PROFILE + name + "/" + version;
    }

    /** An account's object ownership is stored apart from its other profile settings. */
    static String nameOfOwnership(AccountId account) {
        return ValueNames.ACCOUNT_OBJECT_OWNERSHIP + account.value();
    }

    Layer read(String name) throws RequestException {
        return Layer.ofLines(texts.read(name).value());
    }

    Layer ofAccount(AccountId account) throws RequestException {
        return withOwnership(read(nameOf(account)), account);
    }

    Layer withOwnership(Layer layer, AccountId account) throws RequestException {
        return OwnershipControls.ownership(texts.read(nameOfOwnership(account)).value())
                .map(ownership -> layer.with(Switch.OWNERSHIP, ownership))
                .orElse(layer);
    }

    /** The tenant of an account; null if it has none, or if the account is gone. */
    @Nullable
    Tenant tenantOf(AccountId account) throws RequestException {
        try {
            String tenant = metadata.query(new AccountQuery.GetAccount(account))
                    .account()
                    .tenant();
            List<Tenant> found = tenant.isEmpty()
                    ? List.of()
                    : metadata.query(new IdentityQuery.GetTenant(tenant)).tenants();
            return found.isEmpty() ? null : found.getFirst();
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_ACCOUNT) {
                return null;
            }
            throw Refusals.toS3(e);
        }
    }

    /** A built-in profile or one of the catalog, retired or not; null if there is no such profile or version. */
    @Nullable
    Profile profile(ProfileName wanted, Catalog catalog) throws RequestException {
        Catalog.Entry entry = catalog.entries().get(wanted.name());
        if (entry == null) {
            return BuiltInProfiles.find(wanted).orElse(null);
        }
        int version = wanted.version() == 0 ? entry.version() : wanted.version();
        NamedValue.Stored<String> stored = texts.read(nameOfProfile(wanted.name(), version));
        return version > entry.version() || stored.revision() == 0
                ? null
                : new Profile(wanted.name(), version, Layer.ofLines(stored.value()));
    }

    Catalog catalog() throws RequestException {
        return Catalog.ofLines(texts.read(CATALOG).value());
    }

    /** Seals the purge hooks in all layers that can have one. */
    void sealHooks() throws RefusedException, RequestException {
        texts.seal(CLUSTER);
        texts.sealAll(ValueNames.PROFILE);
        texts.sealAll(ValueNames.TENANT_SWITCHES);
    }

    /** Raises the catalog's revision. If somebody else raises it meanwhile, that does as well. */
    void announce() throws RequestException {
        NamedValue.Stored<String> catalog = texts.read(CATALOG);
        texts.replace(CATALOG, catalog.revision(), catalog.value());
    }
}
