package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.PartitionId;
import io.coffer.common.time.ManualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RequestRatesTest {
    @Test
    void deletedPartitionsAreForgottenWhereNobodyAsksForTheRates() {
        ManualTime time = new ManualTime(0);
        RequestRates rates = new RequestRates(time);
        for (int id = 1; id <= 3 * RequestRates.MANY_PARTITIONS; id++) {
            rates.add(new PartitionId(id));
            time.advance(Duration.ofSeconds(1));
        }

        assertThat(rates.perSecond().size()).isLessThanOrEqualTo(RequestRates.MANY_PARTITIONS);
    }
}
