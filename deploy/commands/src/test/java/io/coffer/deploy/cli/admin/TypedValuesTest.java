package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All commands read buckets and moments alike. */
final class TypedValuesTest extends AdminCommandFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bucket window b 14d               | bucket window 14d --bucket b
            bucket window b 14d               | bucket window --bucket=s3://b/ 14d
            bucket show acme:b                | bucket show s3://acme:b/
            bucket show b                     | bucket show arn:aws:s3:::b
            bucket timeline b --from 6h       | bucket timeline --from 6h --json --bucket b
            bucket view list b                | bucket view list --bucket b
            domain add example.org b          | domain add --bucket b example.org
            verification start b/logs/        | verification start --bucket s3://b/logs/
            quota set --bucket b --bytes 1GB  | quota set --bytes 1GB b
            quota show --bucket b             | quota show s3://b/
            rate-limit show --bucket b        | rate-limit show --bucket b/
            """)
    void aBucketIsAnArgumentOrAnOption(String declared, String other) {
        List<String> expected = requestsOf(declared);

        assertThat(expected).isNotEmpty();
        assertThat(requestsOf(other)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bucket delete s3://b/logs/ --force --yes",
                "bucket delete a --bucket b --yes",
                "bucket delete --bucket a --bucket b --yes",
                "bucket delete --bucket=--force b",
                "bucket view list s3://",
                "bucket view list --bucket=",
                "domain add --bucket b",
                "quota delete a --bucket b",
                "quota delete a --account b",
                "key create b --purpose read --own"
            })
    void anUnclearBucketIsWrongUsage(String line) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "audit search --since",
                "audit search --until",
                "bucket timeline b --from",
                "bucket timeline b --to",
                "bucket rollback b --to",
                "bucket view create b --as v --at",
                "bucket window b --purge --until",
                "search find b --modified-since",
                "search find b --modified-before",
                "key set KEY --expires",
                "delivery link b key --expires"
            })
    void aLocalTimeIsSentInUtc(String line) {
        String utc = LocalDateTime.parse("2030-01-31T08:00")
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toString();

        run((line + " 2030-01-31\u00a08:00").split(" "));

        assertThat(requests).isNotEmpty();
        assertThat(requests.getFirst().replace("%3A", ":")).contains(utc);
    }

    @Test
    void aRollbackToAnAgeStartsAtTheMomentOfItsPlan() {
        answers.put("POST /v1/buckets/b/rollback/plan", "{\"bucket\":\"b\",\"exactName\":\"b\",\"missing\":1}");

        requestsOf("bucket rollback b --to 1h --yes --no-wait");

        String moment = requests.getFirst().replaceFirst(".*\"to\":\"([^\"]+Z)\".*", "$1");
        assertThat(out.toString()).contains("as it was at " + moment);
        assertThat(requests.get(1)).startsWith("POST /v1/buckets/b/rollback {").contains(moment);
    }

    @Test
    void aCommandThatIsRepeatedAfterAnApprovalStaysTheSameCall() {
        assertThat(requestsOf("key set KEY --expires 90d").getFirst()).contains("\"90d\"");

        assertThat(requestsOf("bucket window b --purge --yes --until 1h")).isEmpty();
        assertThat(err.toString()).containsPattern("after its approval: give \\S+Z");
    }

    private List<String> requestsOf(String line) {
        requests.clear();
        run(line.split(" "));
        return List.copyOf(requests);
    }
}
