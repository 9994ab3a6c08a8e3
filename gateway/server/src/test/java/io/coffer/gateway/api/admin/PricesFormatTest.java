package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.value.NamedValue;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The bytes of the named value {@code prices}. */
final class PricesFormatTest extends TenantsFixture {
    @Test
    void eachListIsALine() throws Exception {
        JsonNode later = call("PUT prices/2024-01 {'currency':'krw','unit':'tb'}");
        JsonNode earlier = call("""
                PUT prices/2023-11 {'currency':'EUR','storage':'0.020','reads':'.00000001','writes':'2','lists':'3',
                'deletes':'4','bytesIn':'5','bytesOut':'6','policies':{'replica-2':'8','EC-4+2':'7'}}""");

        assertThat(NamedValue.ofText(metadata, "prices").read().value()).isEqualTo("""
                2023-11\tEUR\tGiB\t0.020\t0.00000001\t2\t3\t4\t5\t6\tec-4+2\t7\treplica-2\t8
                2024-01\tKRW\tTB\t0\t0\t0\t0\t0\t0\t0
                """);
        assertThat(call("GET prices").get("items")).containsExactly(earlier, later);
    }
}
