package io.coffer.deploy.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.config.S3Config;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.SwitchNotes;
import io.coffer.gateway.core.switches.Switches;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StartNotesTest {
    private static StartNotes notes(String profile, Map<String, String> switches, boolean tls) {
        return new StartNotes(Switches.of(new Layer(profile, switches)), new S3Config(), tls);
    }

    @Test
    void withoutAProfileNothingIsSaid() {
        StartNotes notes = notes("", Map.of(), false);

        assertThat(SwitchNotes.refusals(notes.switches())).isEmpty();
        assertThat(notes.hints()).isEmpty();
        assertThat(notes.refusesAll()).isFalse();
    }

    @Test
    void aProfileThatNeedsHttpsIsWarnedOfOnlyWithoutTls() {
        assertThat(notes("nhn", Map.of(), false).refusesAll()).isTrue();
        assertThat(notes("nhn", Map.of(), true).refusesAll()).isFalse();
    }

    @Test
    void hostsWithoutADomainAndLinksThatLeadElsewhereAreNamed() {
        String hosts = "{bucket}.cdn.localhost";

        assertThat(notes("kontenum", Map.of(), false).hints())
                .singleElement()
                .asString()
                .contains("s3.domains");
        assertThat(notes("", Map.of("delivery.hosts", hosts), true).hints())
                .singleElement()
                .asString()
                .contains("delivery.address");
        assertThat(notes("", Map.of("delivery.hosts", hosts, "delivery.address", "http://" + hosts), false)
                        .hints())
                .isEmpty();
    }
}
