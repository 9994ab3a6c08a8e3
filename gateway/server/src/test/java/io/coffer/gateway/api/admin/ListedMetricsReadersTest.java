package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.access.browser.ConsoleSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ListedMetricsReadersTest extends AdminFixture {
    @Override
    ConsoleSettings console() {
        ConsoleSettings usual = super.console();
        return new ConsoleSettings("", usual.sessionLife(), usual.sessionLimit(), List.of("127.0.0.1/32", "::1/128"));
    }

    @Test
    void aListedReaderGetsTheMetricsThatNameCustomers() {
        scraped = """
                coffer_quota_used{kind="tenant",name="campus",resource="bytes"} 1
                coffer_rate_limit{kind="tenant",name="campus",resource="lists"} 1
                coffer_bucket_objects{bucket="photos"} 1
                coffer_up 1
                """;

        assertThat(unsigned("GET", "/metrics").text()).isEqualTo(scraped);
    }
}
