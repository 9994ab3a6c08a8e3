package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SplitCommandsTest extends AdminCommandFixture {
    private static final String SHOW = "GET /v1/buckets/data/partitions";
    private static final String ORDER = "POST /v1/buckets/data/split";

    private void givenPartition(String startKey, String nextCut, String obstacle) {
        answers.put(SHOW, """
                {"bucket":"data","keptWhole":false,"partitions":[{"startKey":"%s","endKey":"","groupId":"100",
                "rows":null,"bytes":2048,"requestsPerSecond":7,"nextCut":"%s","obstacle":"%s"}]}""".formatted(startKey, nextCut, obstacle));
    }

    private void refuseOrders(String code, String message) {
        answers.put(ORDER, "!{\"error\":{\"code\":\"%s\",\"message\":\"%s\"}}".formatted(code, message));
    }

    @Test
    void controlCharactersOfKeysDoNotReachTheTerminal() {
        givenPartition("a\\u001bb", "", "");

        assertThat(run("bucket", "partitions", "data")).isZero();

        assertThat(out.toString()).containsPattern("a\\?b +- +100 +- +2.00 KiB +7");
    }

    @Test
    void wrongUsageShowsTheHelpOfTheCommandItself() {
        assertThat(run("bucket", "split", "data", "m/", "--wait", "soon")).isEqualTo(2);

        assertThat(err.toString()).contains("--wait: ", "Usage: admin bucket split");
    }

    @Test
    void anExistingCutIsNotOrderedAgain() {
        givenPartition("m/", "", "");

        assertThat(run("bucket", "split", "data", "m/")).isZero();

        assertThat(requests).containsOnly(SHOW);
    }

    @Test
    void aCutThatDoesNotHappenInTimeNamesItsObstacle() {
        givenPartition("", "m/", "a member is moving");

        assertThat(run("bucket", "split", "data", "m/", "z", "--wait", "0s")).isOne();

        assertThat(err.toString()).contains("not cut at 'm/' yet: a member is moving", "stays ordered");
        assertThat(requests).containsOnly(SHOW);
    }

    @Test
    void anOrderIsRepeatedWhileTheGroupPreparesAnotherCut() {
        givenPartition("", "c", "");
        refuseOrders("CutUnderWay", "another cut");

        assertThat(run("bucket", "split", "data", "m/", "--wait", "1s")).isOne();

        assertThat(err.toString()).endsWith("yet: another cut");
    }

    @Test
    void anOrderSaysThatRenamesLoseTheirAtomicity() {
        givenPartition("", "", "");

        run("bucket", "split", "data", "m/", "--wait", "0s");

        assertThat(out.toString()).containsOnlyOnce("will not be atomic");
    }

    @Test
    void anyOtherRefusalEndsTheCommand() {
        givenPartition("", "", "");
        refuseOrders("OneProcess", "never splits");

        assertThat(run("bucket", "split", "data", "--", "-m")).isOne();

        assertThat(err.toString()).isEqualTo("never splits");
        assertThat(requests).containsExactly(SHOW, ORDER + " {\"key\":\"-m\"}");
    }

    @Test
    void aBucketIsKeptWholeAndReleased() {
        assertThat(run("bucket", "keep-whole", "data")).isZero();
        assertThat(run("bucket", "keep-whole", "data", "--off")).isZero();

        assertThat(requests).containsExactly("PUT /v1/buckets/data/keep-whole", "DELETE /v1/buckets/data/keep-whole");
    }
}
