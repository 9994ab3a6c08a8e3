package io.coffer.gateway.core.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InboundBudgetTest {
    private static final HttpLimits.Body LIMITS = HttpLimits.DEFAULT.body();
    private static final int READ_BYTES = 16 * 1024;

    private final InboundBudget budget = new InboundBudget(LIMITS);

    /** Receives as much of a body as it may, while its handler takes nothing. */
    private void receive(int length) {
        budget.starting.bodyBegins();
        int held = 0;
        while (held < length && held < budget.starting.allowance()) {
            budget.starting.take(READ_BYTES);
            held += READ_BYTES;
        }
        if (held == length) {
            budget.starting.bodyEnds();
        }
    }

    @Test
    void bodiesThatHaveArrivedWholeLeaveLessForTheNextOnes() {
        int uploads = 1000;
        for (int i = 0; i < uploads; i++) {
            receive(LIMITS.bytesPerConnection());
        }
        assertThat(budget.held()).isLessThanOrEqualTo(LIMITS.bytesTotal() + (long) uploads * READ_BYTES);
    }

    @Test
    void waitingBodiesLeaveFlowingOnesTheirAllowance() {
        for (int i = 0; i < 4000; i++) {
            receive(Integer.MAX_VALUE);
        }
        budget.flowing.bodyBegins();
        assertThat(budget.flowing.allowance()).isEqualTo(LIMITS.bytesPerConnection());
    }
}
