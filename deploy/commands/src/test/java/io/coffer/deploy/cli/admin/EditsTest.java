package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A command that reads a document and writes it back keeps a change that has come in between. */
final class EditsTest extends AdminCommandFixture {
    private static final String STALE = "!{\"error\":{\"code\":\"PreconditionFailed\",\"message\":\"changed\"}}";

    private void changesOnce(String read, String before, String after, String write) {
        answers.put(read, before.replace('\'', '"'));
        laterAnswers.put(read, after.replace('\'', '"'));
        answers.put(write, STALE);
        laterAnswers.put(write, "");
    }

    @Test
    void theBrandingIsChangedAgainAsItIsStoredNow() {
        changesOnce(
                "GET /v1/branding",
                "{'name':'Old','revision':'first'}",
                "{'name':'Theirs','revision':'second'}",
                "PUT /v1/branding");
        assertThat(run("branding", "set", "--accent", "#0b7285")).isZero();
        assertThat(revisions).containsExactly("first", "second");
        assertThat(requests.getLast()).contains("Theirs", "#0b7285");
    }

    @Test
    void aPriceListThatHasAppearedMeanwhileKeepsItsOtherPrices() {
        changesOnce(
                "GET /v1/prices",
                "{'items':[{'from':'2030-01','currency':'EUR','writes':'1','revision':'earlier'}]}",
                "{'items':[{'from':'2030-02','currency':'EUR','writes':'7','revision':'theirs'}]}",
                "PUT /v1/prices/2030-02");
        assertThat(run("price", "set", "--from=2030-02", "--reads=3")).isZero();
        assertThat(revisions).containsExactly("none", "theirs");
        assertThat(requests.getLast())
                .contains("\"writes\":\"7\"", "\"reads\":\"3\"")
                .doesNotContain("revision");
    }

    @Test
    void aCommandThatIsAlwaysOvertakenSaysSo() {
        answers.put("GET /v1/branding", "{\"revision\":\"first\"}");
        answers.put("PUT /v1/branding", STALE);
        assertThat(run("branding", "set", "--name", "Mine")).isOne();
        assertThat(err.toString()).contains("nothing was saved", "run the command again");
    }
}
