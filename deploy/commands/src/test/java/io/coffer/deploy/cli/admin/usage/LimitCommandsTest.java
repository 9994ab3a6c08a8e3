package io.coffer.deploy.cli.admin.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LimitCommandsTest extends AdminCommandFixture {
    @Test
    void aQuotaIsChangedInOneRequestThatNamesOnlyTheGivenLimits() {
        assertThat(run("quota set --tenant campus --bytes 2Ki --objects unlimited --soft-percent NONE".split(" ")))
                .isZero();
        assertThat(requests)
                .containsExactly("PATCH /v1/tenants/campus/quota {\"bytes\":2048,\"unset\":\"objects,softPercent\"}");
    }

    @ParameterizedTest
    @CsvSource({
        "10MB/s, 10000000",
        "10MiB, 10485760",
        "1.5 mib/sec, 1572864",
        "100Mbit/s, 12500000",
        "1Gbps, 125000000",
        "2MBps, 2000000",
        "4096, 4096"
    })
    void ratesAreReadAsPeopleTypeThem(String typed, long bytes) {
        assertThat(run("rate-limit", "set", "--bucket=b", "--reads=500/s", "--lists=none", "--bytes-in", typed))
                .isZero();
        assertThat(requests)
                .containsExactly(
                        "PATCH /v1/buckets/b/rate-limit {\"reads\":500,\"unset\":\"lists\",\"bytesIn\":" + bytes + "}");
    }

    @ParameterizedTest
    @CsvSource({
        "--bucket b --bytes-in 10Mb/s, ambiguous",
        "--bucket b --bytes-out 10M, ambiguous",
        "--bucket b --bytes-in fast, not a bandwidth",
        "--bucket b --reads 500/min, not per second",
        "--bucket b --writes 0.5, not a whole number",
        "--bucket b, at least one of --reads",
        "--reads 5, Give --tenant",
        "--tenant t --user ann --reads 5, goes with --account",
        "--tenant t --bucket b --reads 5, mutually exclusive"
    })
    void aWrongRateLimitNamesTheCauseAndSendsNothing(String options, String cause) {
        assertThat(run(("rate-limit set " + options).split(" "))).isEqualTo(2);
        assertThat(err.toString()).contains(cause);
        assertThat(requests).isEmpty();
    }

    @Test
    void aUserBelongsToTheNamedAccountOrElseToTheCallers() {
        answers.put("GET /v1/accounts/lab/users/ann/rate-limit", "{\"bytesIn\":2048,\"usedBytesOut\":1024}");

        assertThat(run("rate-limit", "show", "--account", "lab", "--user", "ann"))
                .isZero();
        assertThat(run("rate-limit", "delete", "--user", "ann")).isZero();

        assertThat(out.toString()).contains("2.00 KiB", "1.00 KiB");
        assertThat(requests)
                .endsWith("DELETE /v1/accounts/-/users/ann/rate-limit", "GET /v1/accounts/-/users/ann/rate-limit");
    }
}
