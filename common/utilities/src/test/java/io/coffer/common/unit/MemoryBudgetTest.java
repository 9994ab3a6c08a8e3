package io.coffer.common.unit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryBudgetTest {
    @ParameterizedTest
    @CsvSource({"100, 9, 9, 9", "512, 9, 9, 9", "2048, 64, 64, 64", "16384, 64, 256, 512", "262144, 64, 1024, 8192"})
    void limitsFollowTheBudget(long budgetMiB, long atMost, long buffers, long cache) {
        MemoryBudget budget = new MemoryBudget(budgetMiB << 20);

        assertThat(budget.atMost(64L << 20) >> 20).isEqualTo(atMost);
        assertThat(budget.buffers(64L << 20) >> 20).isEqualTo(buffers);
        assertThat(budget.cache(64L << 20) >> 20).isEqualTo(cache);
    }

    @ParameterizedTest
    @CsvSource({"4, 2048", "32, 512"})
    void processesShareABudget(int processes, long shareMiB) {
        assertThat(new MemoryBudget(8L << 30).dividedBy(processes).bytes()).isEqualTo(shareMiB << 20);
    }
}
