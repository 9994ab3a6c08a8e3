package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.Permissions;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change at one gateway takes effect at another, whether that one watches the changes or has to ask. */
final class ChangesReachGatewaysTest extends IdentityFixture {
    private boolean watches = true;

    /** Lets a gateway learn of changes, by its watch or by what it knows growing old. */
    private void settle() {
        if (watches) {
            there.credentials().watch();
        } else {
            now += 1500;
        }
    }

    private void warm(AccessKeys.Issued key) throws RequestException {
        for (int i = 0; i < 2; i++) {
            sign(there, key);
            settle();
        }
    }

    @Test
    void aKnownKeyIsNeverAskedForWhileTheWatchRuns() throws Exception {
        AccessKeys.Issued key = key(user(lab, "ann", "readonly"));
        warm(key);
        Sessions.Issued session = there.sessions().ofKey(sign(there, key), Session.Terms.NONE, Duration.ofHours(1));
        for (int i = 0; i < 20; i++) {
            key(user(lab, "other" + i));
            settle();
            now += 1400;
            group.forgetCalls();
            sign(there, key);
            sign(there, session);
            assertThat(group.calls()).isEmpty();
        }
    }

    @Test
    void aGatewayThatHearsNothingStopsBelieving() throws Exception {
        AccessKeys.Issued key = key(user(lab, "ann"));
        warm(key);
        group.intercept(Interceptor.unavailable());
        now += 1500;
        settle();
        assertRefused(RequestError.SERVICE_UNAVAILABLE, () -> sign(there, key));
    }

    @Test
    void aGatewayThatMissedMoreThanTheLogHoldsForgetsEverything() throws Exception {
        AccessKeys.Issued key = key(user(lab, "ann"));
        warm(key);
        here.keys().delete(OPERATOR, key.key());
        for (int i = 0; i < 10_000; i++) {
            group.execute(new AccountCommand.SetAccountEnabled(root.id(), true));
        }
        settle();
        assertRefused(RequestError.INVALID_ACCESS_KEY_ID, () -> sign(there, key));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rightsFollowPoliciesAndGroups(boolean watching) throws Exception {
        watches = watching;
        Entities entities = here.entities();
        ManagedPolicy policy =
                entities.create(OPERATOR, new ManagedPolicy(entities.newInfo(EntityKind.POLICY, lab.id(), "p"), READ));
        Group team = entities.create(
                OPERATOR,
                new Group(entities.newInfo(EntityKind.GROUP, lab.id(), "team"))
                        .withPermissions(Permissions.NONE.attach(policy.id())));
        User ann = user(lab, "ann");
        AccessKeys.Issued key = key(ann);
        warm(key);
        assertThat(may(sign(there, key), "s3:GetObject")).isFalse();
        entities.change(OPERATOR, ann, user -> user.join(team.id()));
        settle();
        assertThat(may(sign(there, key), "s3:GetObject")).isTrue();
        entities.change(OPERATOR, policy, stored -> stored.withDocument(READ.replace("Get", "Put"), now));
        settle();
        assertThat(may(sign(there, key), "s3:GetObject")).isFalse();
        assertThat(may(sign(there, key), "s3:PutObject")).isTrue();
        entities.change(OPERATOR, team, stored -> stored.withEnabled(false));
        settle();
        assertThat(may(sign(there, key), "s3:PutObject")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletedUserTakesItsKeysAndSessionsAlongAndLeavesNothingToItsName(boolean watching) throws Exception {
        watches = watching;
        User ann = user(lab, "ann", "readwrite");
        AccessKeys.Issued key = key(ann);
        warm(key);
        List<Sessions.Issued> sessions = List.of(
                there.sessions().ofKey(sign(there, key), Session.Terms.NONE, Duration.ofHours(1)),
                there.sessions().ofLogin(ann, Session.Terms.NONE, Duration.ofHours(1), SessionTokens.Use.SIGNED),
                there.sessions()
                        .ofRole(
                                role("reader"),
                                sign(there, key).standing().lineage(),
                                Session.Terms.NONE,
                                Duration.ofHours(1)));
        here.entities().deleteWithAll(OPERATOR, ann);
        user(lab, "ann");
        settle();
        assertRefused(RequestError.INVALID_ACCESS_KEY_ID, () -> sign(there, key));
        sessions.forEach(session -> assertRefused(RequestError.INVALID_TOKEN, () -> sign(there, session)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDisabledTenantShutsOutItsAccounts(boolean watching) throws Exception {
        watches = watching;
        AccessKeys.Issued key = rootKey(lab);
        warm(key);
        here.tenants().setEnabled("campus", false);
        settle();
        assertRefused(RequestError.ACCOUNT_PROBLEM, () -> sign(there, key));
        here.tenants().setEnabled("campus", true);
        settle();
        assertThat(sign(there, key).account().name()).isEqualTo("lab");
    }
}
