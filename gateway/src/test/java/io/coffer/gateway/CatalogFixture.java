package io.coffer.gateway;

import io.coffer.common.io.BufferPool;
import io.coffer.gateway.store.object.ObjectReader;

/** The catalogue of operations for tests that want their descriptions alone. */
public final class CatalogFixture {
    /** None of its operations can run. */
    @SuppressWarnings("DataFlowIssue")
    public static final OperationCatalog CATALOG = new OperationCatalog(new OperationCatalog.Parts(
            null,
            new ObjectReader(null, null, BufferPool.ofCount(1, 1)),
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
