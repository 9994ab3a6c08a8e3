package io.coffer.gateway.feature.replication.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.suite.Suite;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two sites have stopped their pair, and the first one starts it again. */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class RemovedRightsTest {
    @AutoClose
    private final PairSite a = new PairSite(1);

    @AutoClose
    private final PairSite b = new PairSite(2);

    @BeforeEach
    void pairAndStop() throws Exception {
        a.addAccount();
        a.addKey(a.addUser(PairSite.ACME, "ann"), "KEY", "secret");
        a.put(a.addUser(PairSite.ACME, "bob").withPermissions(new Permissions(Map.of("all", "{}"), List.of(), "")));
        a.addBucket(PairSite.ACME, "photos");
        a.put("photos", DocumentKind.POLICY, "{}");
        a.pairWith(b, "first");
        a.settle();
        a.pairs.setup.leave();
        b.pairs.setup.leave();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rightsThatOneSiteHasRemovedDoNotReturn(boolean atTheFirst) throws Exception {
        removeRights(atTheFirst ? a : b);
        assertThatThrownBy(this::pairAgain)
                .hasMessageContainingAll(
                        "only one cluster has removed",
                        "user:AIDAann (ann)",
                        "key:KEY",
                        "inline/all of user:AIDAbob (bob)",
                        "policy of bucket:" + PairSite.ACME + ":photos");

        removeRights(atTheFirst ? b : a);
        pairAgain();
        assertThat(a.differences()).isEmpty();
    }

    @Test
    void aDisabledUserReturnsDisabledAndNewUsersAreCopied() throws Exception {
        delete(a, "bob");
        b.put(b.user("bob").withEnabled(false));
        b.addUser(PairSite.ACME, "eve");
        pairAgain();
        assertThat(a.user("bob").enabled()).isFalse();
        assertThat(a.user("eve").enabled()).isTrue();
    }

    private static void removeRights(PairSite site) throws Exception {
        delete(site, "ann");
        site.put(site.user("bob").withPermissions(new Permissions(Map.of(), List.of(), "")));
        site.buckets.put(site.bucket("photos"), DocumentKind.POLICY, null);
    }

    private static void delete(PairSite site, String name) {
        User user = site.user(name);
        site.execute(new IdentityCommand.DeleteEntity(user.id(), user.info().revision(), true));
    }

    private void pairAgain() throws Exception {
        a.pairs.comparison.requireNoClashes(a.line(), a.pairs.site.self(), true);
        a.pairWith(b, "second");
        a.settle();
    }
}
