package io.coffer.gateway.feature.inventory;

import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.core.error.RequestException;

/** Makes reports for the tests of other packages. */
public final class TestInventories {
    private TestInventories() {}

    /** Orders a report, and runs the job until nothing is due. */
    public static void report(Gateway gateway, Bucket bucket, String id) throws RequestException {
        Inventories inventories = Wiring.find(gateway, Inventories.class);
        inventories.order(bucket, id);
        try (Reports reports = inventories.reports("test", () -> _ -> true, 1 << 10)) {
            reports.wake();
            while (reports.step() == Step.Progress.MORE) {
                // Until nothing is due.
            }
        }
    }
}
