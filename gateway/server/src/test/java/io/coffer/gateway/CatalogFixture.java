package io.coffer.gateway;

import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.tier.LockSettings;

/** The catalogue of operations for tests that want their descriptions alone. */
public final class CatalogFixture {
    /** None of its operations can run. */
    @SuppressWarnings("DataFlowIssue")
    public static final OperationCatalog CATALOG = new OperationCatalog(new OperationCatalog.Dependencies(
            null,
            new ObjectService(null, null, null, null, new ObjectService.Rules(new LockSettings(), null, null), null),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null));

    private CatalogFixture() {}
}
