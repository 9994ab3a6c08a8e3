package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import org.junit.jupiter.api.Test;

final class PairMemoryTest extends DeliveryFixture {
    private FakeExchange offer(int bytes) {
        return attempt(ROOT, "POST", "/v1/pair?protocol-1", "x".repeat(bytes), "x-amz-coffer-pair", "offer 1");
    }

    @Test
    void aLongCallOfThePairedClusterNeedsTheMemoryForDocuments() {
        DocumentMemory documents = Wiring.find(first, FairShares.class).documents();
        try (DocumentMemory.Share others = documents.share(Party.of(new AccountId("000000000001"), ""))) {
            assertThatThrownBy(() -> {
                        while (true) {
                            others.take(16 << 10);
                        }
                    })
                    .isInstanceOf(RequestException.class);

            says(offer(64 << 10), 503, "SlowDown");
            says(offer(100), 409, "not an encrypted message");
        }
        says(offer(64 << 10), 409, "not an encrypted message");
    }
}
