package io.coffer.deploy.cli.admin.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import org.junit.jupiter.api.Test;

final class PairCommandTest extends AdminCommandFixture {
    @Test
    void aComparisonNamesTheBytesThatItHasNotRead() {
        answers.put("POST /v1/pair/verify", "{\"items\":3,\"different\":0,\"differences\":[]}");
        answers.put("GET /v1/replication", "{\"items\":[{\"bucket\":\"films\",\"destination\":\"pair/films\"}]}");
        answers.put("POST /v1/buckets/films/replication/verify", """
                {"equal":5,"findings":[{"finding":"archived"},{"finding":"archived"}],"next":""}""");

        assertThat(run("pair", "verify", "--content")).isZero();

        assertThat(out.toString())
                .contains("5 versions with their bytes. The bytes of the 2 in remote archives were not compared.");
    }
}
