package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock stands in November 2023. */
final class PriceRoutesTest extends TenantsFixture {

    @Test
    void aMonthThatHasEndedChangesOnlyByForce() {
        call("PUT prices/2023-11 {'currency':'EUR','storage':'1'}");
        now = Instant.parse("2023-12-01T00:00:00Z").toEpochMilli();

        refused(send("PUT prices/2023-11 {'currency':'EUR','storage':'2'}"), 409, "MonthEnded");
        refused(send("DELETE prices/2023-11"), 409, "MonthEnded");
        refused(send("DELETE prices/2023-12"), 404, "NoSuchPriceList");
        call("PUT prices/2023-11 {'currency':'EUR','storage':'1'}");
        call("PUT prices/2023-12 {'currency':'EUR','storage':'3'}");
        call("PUT prices/2023-11 {'currency':'EUR','storage':'2','force':true}");
        assertThat(all("prices", "storage")).containsExactly("2", "3");

        call("DELETE prices/2023-11?force=true");
        assertThat(all("prices", "from")).containsExactly("2023-12");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2023-13 {'currency':'EUR'}                                     | is not a month
            this {'storage':'1'}                                           | 'currency' is missing
            this {'currency':'euro'}                                       | ISO 4217
            this {'currency':'XAU'}                                        | ISO 4217
            this {'currency':'EUR','unit':'MB'}                            | GB, GiB, TB or TiB
            this {'currency':'EUR','storage':'1,000'}                      | price of 'storage'
            this {'currency':'EUR','reads':'-1'}                           | price of 'reads'
            this {'currency':'EUR','reads':'1e999999999'}                  | price of 'reads'
            this {'currency':'EUR','reads':0.1}                            | must be a string
            this {'currency':'EUR','policies':{'colt':'1'}}                | no protection policy 'colt'
            this {'currency':'EUR','policies':{'ec-4+2':'1','EC-4+2':'2'}} | two prices
            """)
    void aFaultyListIsRefusedWithItsCause(String request, String cause) {
        assertThat(send("PUT prices/" + request).text()).contains(cause);
        assertThat(call("GET prices").get("items")).isEmpty();
    }
}
