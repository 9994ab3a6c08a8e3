package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.SessionTokens;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The links of a sign-in last as long as its lineage, so an SSH key must not take them with it. */
final class SshSessionsTest extends IdentityFixture {
    private static final SshKey DESK = new SshKey("APKA1", "ssh-ed25519 AAAA1", "", true, 1);
    private static final SshKey LAPTOP = new SshKey("APKA2", "ssh-ed25519 AAAA2", "", true, 1);
    private static final Duration LIFE = Duration.ofHours(1);

    @Override
    int clusterVersion() {
        return KnownVersions.RELEASE_0_6 - 1;
    }

    @Test
    void aWithdrawnKeyEndsOnlyTheSessionsThatItHasBegun() throws Exception {
        group.upgraded();
        User ann = ann();
        String ofDesk = here.sessions().ofSshKey(ann, DESK, LIFE).token();
        String ofLaptop = here.sessions().ofSshKey(ann, LAPTOP, LIFE).token();
        String ofPassword = logIn(ann);

        here.entities().change(OPERATOR, ann, user -> SshKeys.remove(user, DESK.id()));
        assertThat(here.sessions().bearer(ofDesk)).isEmpty();
        assertThat(here.sessions().bearer(ofLaptop)).isPresent();

        here.entities().change(OPERATOR, ann, user -> SshKeys.setEnabled(user, LAPTOP.id(), false));
        assertThat(here.sessions().bearer(ofLaptop)).isEmpty();
        assertThat(here.sessions().bearer(ofPassword)).isPresent();
    }

    @Test
    void beforeTheUpgradeIsFinishedItEndsAllSessions() throws Exception {
        User ann = ann();
        String token = logIn(ann);
        here.entities().change(OPERATOR, ann, user -> SshKeys.remove(user, DESK.id()));
        assertThat(here.sessions().bearer(token)).isEmpty();
    }

    private User ann() throws Exception {
        return here.entities().change(OPERATOR, user(lab, "ann"), user -> user.withSshKeys(List.of(DESK, LAPTOP)));
    }

    private String logIn(User user) throws Exception {
        return here.sessions()
                .ofLogin(user, Session.Terms.NONE, LIFE, SessionTokens.Use.BEARER)
                .token();
    }
}
