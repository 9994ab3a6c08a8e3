package io.coffer.gateway.api.admin;

import io.coffer.common.cluster.KnownVersions;
import org.junit.jupiter.api.Test;

final class RenewalBeforeUpgradeTest extends AdminFixture {
    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_6 - 1;
    }

    @Test
    void aRenewalNeedsAFinishedUpgrade() {
        refused(run("GET", "/v1/secrets/renewal/plan", ""), 409, "UpgradeUnfinished");
        refused(run("POST", "/v1/secrets/renewal", "{}"), 409, "UpgradeUnfinished");
    }
}
