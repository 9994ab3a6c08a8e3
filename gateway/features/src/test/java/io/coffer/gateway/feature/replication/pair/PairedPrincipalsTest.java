package io.coffer.gateway.feature.replication.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.identity.FreedNames;
import io.coffer.metaserver.memory.Interceptor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One site grants something to ann, while the other gives her name to a newcomer. */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class PairedPrincipalsTest {
    private static final String FIRST = "1".repeat(32);
    private static final String SECOND = "2".repeat(32);
    private static final String PLAIN = "arn:aws:iam::" + PairSite.ACME + ":user/ann";
    private static final String PINNED = PLAIN + "#AIDA" + FIRST;

    @AutoClose
    private final PairSite a = new PairSite(1);

    @AutoClose
    private final PairSite b = new PairSite(2);

    @BeforeEach
    void pair() throws Exception {
        a.addAccount();
        addAnn(FIRST);
        a.addBucket(PairSite.ACME, "photos");
        a.put(new Role(a.info(PairSite.ACME, EntityKind.ROLE, "R", "backup"), "{}"));
        a.pairWith(b, "first");
        a.settle();
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void theGrantStaysWithHerWhicheverArrivesFirst(boolean renamed, boolean policyFirst) throws Exception {
        grant(b);
        replaceAnn(renamed);

        (policyFirst ? b : a).send();
        assertThat(policies(policyFirst ? a : b)).isEqualTo(policiesFor(PINNED));

        a.settle();
        assertBothName(PINNED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGrantStaysWithHerIfItsOfferIsLost(boolean otherChangeArrives) throws Exception {
        b.send();
        grant(b);
        b.losesQuestion = () -> true;
        b.send();
        if (otherChangeArrives) {
            a.put("photos", DocumentKind.TAGGING, "<Tagging/>");
            a.put(role(a).withMaxSessionSeconds(7200));
            a.send();
        }
        replaceAnn(false);
        a.send();
        assertThat(policies(b)).isEqualTo(policiesFor(PINNED));

        b.losesQuestion = () -> false;
        a.settle();
        assertBothName(PINNED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGrantThatWasRepeatedForTheNewcomerStays(boolean firstByOther) throws Exception {
        grant(firstByOther ? b : a);
        a.settle();
        replaceAnn(false);
        grant(a);
        a.settle();
        assertBothName(PLAIN);
    }

    @Test
    void aGrantThatArrivesWithItsNewcomerStays() throws Exception {
        replaceAnn(false);
        grant(a);
        a.settle();
        assertBothName(PLAIN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewcomerDoesNotOvertakeTheRewrittenPolicies(boolean byRename) throws Exception {
        if (byRename) {
            a.put(new User(a.info(PairSite.ACME, EntityKind.USER, SECOND, "bob")));
        }
        grant(a);
        a.settle();
        a.put("photos", DocumentKind.POLICY, policiesFor(PINNED).getFirst());
        a.put(role(a).withTrustPolicy(policiesFor(PINNED).getLast()));
        if (byRename) {
            a.execute(new IdentityCommand.DeleteEntity(
                    a.user(FIRST).id(), a.user(FIRST).info().revision(), true));
            User bob = a.user(SECOND);
            a.put(bob.withInfo(bob.info().withName("ann")).withoutSessions());
        } else {
            replaceAnn(false);
        }
        a.restart();
        List<String> seen = new ArrayList<>();
        b.group.intercept(Interceptor.before(_ -> seen.add("name"))
                .when(call -> call.message() instanceof IdentityCommand.PutEntity(User user)
                        && user.id().endsWith(SECOND)
                        && user.name().equals("ann"))
                .andThen(Interceptor.before(_ -> seen.add("policy"))
                        .when(call -> call.message() instanceof BucketCommand.SetBucketDocument)));
        a.settle();

        assertThat(seen).containsExactly("policy", "name");
        assertBothName(PINNED);
    }

    @Test
    void aFreeNameInAnArrivingBucketPolicyCountsAsFreed() throws Exception {
        FreedNames freed = b.principals.freed();
        a.put(
                "photos",
                DocumentKind.POLICY,
                policiesFor(PLAIN.replace("ann", "gone")).getFirst());
        assertThat(freed.mayContain(PairSite.ACME, "gone")).isFalse();
        a.send();
        assertThat(freed.mayContain(PairSite.ACME, "gone")).isTrue();
    }

    @Test
    void aRevocationDoesNotWaitWithARename() throws Exception {
        User bob = a.addUser(PairSite.ACME, "bob");
        a.settle();
        a.execute(new IdentityCommand.DeleteEntity(
                a.user(FIRST).id(), a.user(FIRST).info().revision(), true));
        a.put(bob.withInfo(bob.info().withName("ann")).withoutSessions());
        grant(a);
        a.send();
        assertThat(b.user("bob").name()).isEqualTo("bob");
        assertThat(b.user("bob").sessionEpoch()).isEqualTo(a.user("bob").sessionEpoch());
        a.settle();
        assertThat(b.user("bob").name()).isEqualTo("ann");
    }

    private void addAnn(String id) {
        a.put(new User(a.info(PairSite.ACME, EntityKind.USER, id, "ann")));
    }

    private void replaceAnn(boolean renamed) {
        User ann = a.user(FIRST);
        a.execute(
                renamed
                        ? new IdentityCommand.PutEntity(ann.withInfo(ann.info().withName("anne")))
                        : new IdentityCommand.DeleteEntity(ann.id(), ann.info().revision(), true));
        addAnn(SECOND);
    }

    private static void grant(PairSite site) throws Exception {
        site.put("photos", DocumentKind.POLICY, policiesFor(PLAIN).getFirst());
        site.put(role(site).withTrustPolicy(policiesFor(PLAIN).getLast()));
    }

    private static Role role(PairSite site) {
        return (Role) site.entity("AROAR");
    }

    private static List<String> policies(PairSite site) throws Exception {
        return List.of(site.document("photos", DocumentKind.POLICY), role(site).trustPolicy());
    }

    /** The bucket's policy and the role's trust policy. */
    private static List<String> policiesFor(String principal) {
        String form = "{'Statement':{'Effect':'Allow','Principal':{'AWS':'%s'},%s}}";
        return List.of(
                form.formatted(principal, "'Action':'s3:GetObject','Resource':'arn:aws:s3:::photos/ü*'")
                        .replace('\'', '"'),
                form.formatted(principal, "'Action':'sts:AssumeRole'").replace('\'', '"'));
    }

    private void assertBothName(String principal) throws Exception {
        assertThat(List.of(policies(a), policies(b))).containsOnly(policiesFor(principal));
        assertThat(a.differences()).isEmpty();
    }
}
