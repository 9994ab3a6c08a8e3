package io.coffer.gateway.api.admin.monitoring;

import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.branding.Branding;
import io.coffer.gateway.feature.branding.StoredBranding;

/** The console's branding in the admin API. Thread-safe. */
final class BrandingOperations {
    private final StoredBranding stored;

    BrandingOperations(StoredBranding stored) {
        this.stored = stored;
    }

    Branding show(AdminRequest request) throws RequestException {
        return stored.get();
    }

    void replace(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Branding branding;
        try {
            branding = Branding.checked(request.optional("name"), request.optional("accent"), request.optional("logo"));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
        request.note("logo", branding.logo().isEmpty() ? "default" : "custom");
        stored.set(branding);
    }
}
