package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LimitCommandsTest extends AdminCommandFixture {
    @Test
    void aQuotaIsChangedInOneRequestThatNamesOnlyTheGivenLimits() {
        assertThat(run("quota set --tenant campus --bytes 2Ki --objects none --soft-percent NONE".split(" ")))
                .isZero();
        assertThat(requests)
                .containsExactly("PATCH /v1/tenants/campus/quota {\"bytes\":2048,\"unset\":\"objects,softPercent\"}");
    }
}
