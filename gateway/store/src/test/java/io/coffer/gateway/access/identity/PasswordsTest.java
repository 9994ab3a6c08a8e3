package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.core.error.RequestError;
import java.security.SecureRandom;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PasswordsTest extends IdentityFixture {
    @Test
    void triesAreCountedOverAllGatewaysAndComeBackWithTime() throws Exception {
        User ann = here.passwords().set(OPERATOR, user(lab, "ann"), "caf\u00e9 au lait", false);
        assertThat(ann.toMessage().toString()).contains("sealed:").doesNotContain("argon2id", "au lait");
        for (int i = 0; i < Passwords.FREE_TRIES; i++) {
            Identities gateway = i % 2 == 0 ? here : there;
            assertRefused(RequestError.ACCESS_DENIED, () -> gateway.passwords().verify(Party.of(lab), ann, "wrong"));
        }
        assertRefused(
                RequestError.ACCESS_DENIED, () -> there.passwords().verify(Party.of(lab), ann, "caf\u00e9 au lait"));
        now += Passwords.PAUSE.toMillis();
        assertThat(there.passwords()
                        .verify(Party.of(lab), ann, "cafe\u0301 au lait")
                        .password())
                .extracting(Password::tries, Password::lastUsedMillis)
                .containsExactly(0, now);
    }

    @Test
    void aNewPasswordEndsTheLoginsOfTheOldOne() throws Exception {
        User ann = here.passwords().set(OPERATOR, user(lab, "ann"), "the first", false);
        String token = here.sessions()
                .ofLogin(ann, Session.Terms.NONE, Duration.ofHours(1), SessionTokens.Use.BEARER)
                .token();
        assertRefused(
                RequestError.PASSWORD_POLICY_VIOLATION, () -> here.passwords().set(OPERATOR, ann, "short", false));
        assertThat(here.sessions().bearer(token)).isPresent();
        here.passwords().set(OPERATOR, ann, "the second", false);
        assertThat(here.sessions().bearer(token)).isEmpty();
        assertRefused(RequestError.ACCESS_DENIED, () -> here.passwords().verify(Party.of(lab), ann, "the first"));
    }

    @Test
    void whiteSpaceAroundAPasswordDoesNotCount() throws Exception {
        User ann = here.passwords().set(OPERATOR, user(lab, "ann"), " the first\r\n", false);

        for (String given : new String[] {"the first", "\u00a0the first\n"}) {
            assertThat(here.passwords().verify(Party.of(lab), ann, given).id()).isEqualTo(ann.id());
        }
        assertRefused(RequestError.ACCESS_DENIED, () -> here.passwords().verify(Party.of(lab), ann, "thefirst"));
        assertRefused(
                RequestError.PASSWORD_POLICY_VIOLATION, () -> here.passwords().set(OPERATOR, ann, "short    ", false));
    }

    @Test
    void aPasswordThatWasStoredWithWhiteSpaceStillWorks() throws Exception {
        Password stored = new Password(PasswordHash.of("the first ", new SecureRandom()), now, false, 0, 0, 0);
        User ann = here.entities().change(OPERATOR, user(lab, "ann"), user -> user.withPassword(stored));

        assertThat(here.passwords().verify(Party.of(lab), ann, "the first ").id())
                .isEqualTo(ann.id());
    }

    /** The hash is from Argon2's reference implementation. */
    @Test
    void aHashOfAnotherProgramIsUnderstood() {
        assertThat(PasswordHash.matches(
                        "$argon2id$v=19$m=256,t=2,p=1$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4",
                        "password"))
                .isTrue();
    }
}
