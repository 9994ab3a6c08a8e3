package io.coffer.gateway.feature.branding;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;

/** The branding of the cluster. Anybody may read it, so reads reach the metadata at most once a second. Thread-safe. */
public final class StoredBranding {
    private final MetadataService metadata;
    private final NamedValue<Branding, RequestException> value;
    private final Recent<String, Branding> recent;

    public StoredBranding(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.value = new NamedValue<>(metadata, ValueNames.BRANDING, Branding.NONE, Branding::decode, Branding::encode);
        this.recent = new Recent<>(clock);
    }

    public Branding get() throws RequestException {
        return recent.get(ValueNames.BRANDING, () -> value.read().value());
    }

    public void set(Branding branding) throws RefusedException, RequestException {
        metadata.requireVersion(KnownVersions.RELEASE_0_3, "Changes of the branding");
        value.update(_ -> branding);
        recent.forget(ValueNames.BRANDING);
    }
}
