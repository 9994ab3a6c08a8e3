package io.coffer.deploy.cli.admin.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UsageCommandTest extends AdminCommandFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                          |                        |                      | 2030-01-01T00 | 2030-02-01T00
            last          |                        |                      | 2029-12-01T00 | 2030-01-01T00
            2029-2        |                        |                      | 2029-02-01T00 | 2029-03-01T00
            11/2029       |                        |                      | 2029-11-01T00 | 2029-12-01T00
            November 2029 |                        |                      | 2029-11-01T00 | 2029-12-01T00
                          | Oct 2029               | 2029-12              | 2029-10-01T00 | 2030-01-01T00
                          | 2029-12-01             | 2029-12-31           | 2029-12-01T00 | 2030-01-01T00
                          | 2.1.2030               | 2030/1/3             | 2030-01-02T00 | 2030-01-04T00
                          | yesterday              | yesterday            | 2030-01-14T00 | 2030-01-15T00
                          | 7d                     |                      | 2030-01-08T11 | 2030-01-15T11
                          | 2030-01-02 14:00       | 2030-01-03T00:00:00Z | 2030-01-02T14 | 2030-01-03T00
                          | 2030-01-02T00:00+09:00 | today                | 2030-01-01T15 | 2030-01-16T00
            """)
    void periodsAreReadAsPeopleTypeThem(
            @Nullable String month, @Nullable String from, @Nullable String to, String start, String end) {
        PeriodOptions options = new PeriodOptions();
        options.month = month;
        options.from = from;
        options.to = to;

        assertThat(options.resolve(() -> Instant.parse("2030-01-15T10:20:00Z")))
                .isEqualTo(new PeriodOptions.Span(Instant.parse(start + ":00:00Z"), Instant.parse(end + ":00:00Z")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            usage report --from 2030-02-30       | is not a month such as
            usage report --from 01/02/2030       | is not a month such as
            usage report --month last --to today | either --month
            usage series --to today              | needs --from
            usage statement --month 12           | is not a month
            usage statement --tenant=            | --tenant is empty
            usage report --csv --json            | either --csv or --json
            usage --accounts report              | only to the present usage
            price set --from next                | at least one price
            """)
    void misuseIsExplainedBeforeAnyRequest(String command, String message) {
        assertThat(run(command.split(" ", -1))).isEqualTo(2);
        assertThat(err.toString()).contains(message);
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --unit=TB --storage=20                                     | --bytes-out, --policy cold=PRICE
            --currency=USD --policy=Cold=default                       | --storage, --reads, --bytes-out
            --unit=TB --storage=20 --bytes-out=0 --policy=cold=10      |
            --unit=gib --currency=eur --writes=1                       |
            """)
    void anotherUnitOrCurrencyNeedsThePricesThatItWouldChange(String options, @Nullable String missing) {
        answers.put("GET /v1/prices", """
                {"items":[{"from":"2030-01","currency":"EUR","unit":"GiB","storage":"0.02","reads":"0.001","writes":"0",
                 "bytesIn":"0.00","bytesOut":"0.01","policies":{"cold":"0.01"}}]}""");

        int exit = run(("price set --from=2030-02 " + options).split(" ", -1));

        assertThat(exit).isEqualTo(missing == null ? 0 : 2);
        assertThat(requests).hasSize(missing == null ? 2 : 1);
        if (missing != null) {
            assertThat(err.toString()).contains("so also give " + missing + "\n");
        }
    }

    @Test
    void settingPricesNamesAMissingCurrencyAndALaterList() {
        answers.put("GET /v1/prices", "{\"items\":[{\"from\":\"2030-03\",\"currency\":\"EUR\"}]}");
        assertThat(run("price", "set", "--from=2030-01", "--reads=1")).isEqualTo(2);
        assertThat(err.toString()).contains("No price list applies to 2030-01", "--currency");
        assertThat(run("price", "set", "--from=2030-03", "--reads=1")).isZero();
        assertThat(out.toString()).isEmpty();
        assertThat(run("price", "set", "--from=2030-01", "--reads=1", "--currency=EUR"))
                .isZero();
        assertThat(out.toString()).contains("end when the list of 2030-03 begins");
    }
}
