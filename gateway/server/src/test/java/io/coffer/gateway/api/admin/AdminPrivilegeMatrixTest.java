package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.Session;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.identity.Sessions;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Every kind of caller tries every route, mostly on the account {@code lab} and its user {@code ann}. The metadata refuse all commands meanwhile,
 * so that each call meets the same state.
 */
final class AdminPrivilegeMatrixTest extends TenantsFixture {
    /**
     * The permitted callers of each route: F, O and R are the operators of the cluster; T administers the tenant of
     * lab, and t another; A is lab itself, and L its key with an expiry; P has iam:* in lab; S is ann herself; * is
     * every valid key, and - is everybody else. # marks the routes that take only the requests of a page.
     */
    private static final String TABLE = "/admin-privileges.txt";

    private static final List<String> HIDING = List.of("NoSuchAccount", "NoSuchEntity", "NoSuchAccessKey");

    /** @param key null for a request without a signature */
    private record Who(String name, char letter, @Nullable Key key, String cookie) {
        Who(String name, char letter, @Nullable Key key) {
            this(name, letter, key, "");
        }
    }

    @Test
    void eachCallerMayDoWhatTheTableSaysAndNothingElse() throws Exception {
        List<Who> callers = withBrowsers(callers());
        String target = key("'account':'lab','user':'ann'").id();
        group.given().bucket("lab-data", idOf("lab"));
        call(
                "POST accounts/lab/users/ann/ssh-keys {'publicKey':'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIP2z7Xetty+CSSwqojVxqXcA2LVyhStM8rmObDE4AtQ1'}");
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "frozen"))
                .when(MetadataCall::isCommand));
        Set<String> tried = new HashSet<>();
        List<String> wrong = new ArrayList<>();
        for (String line : table().lines().toList()) {
            String[] row = line.split(" +", 2);
            String request =
                    row[1].replace("KEY", target).replace("TRUST", TRUST).replace("READ", READ);
            for (Who who : callers) {
                if (row[0].equals("#") && !who.cookie().isEmpty()) {
                    continue;
                }
                boolean may = row[0].indexOf(who.letter()) >= 0 || (who.letter() != '-' && row[0].contains("*"));
                events.clear();
                group.forgetCalls();
                FakeExchange exchange = attempt(who, request);
                if (isRefused(exchange) == may || exchange.status() == 500) {
                    wrong.add("%s: %s: %d %s".formatted(who.name(), row[1], exchange.status(), exchange.text()));
                } else if (!may) {
                    assertThat(group.commands()).as("%s: %s", who.name(), line).isEmpty();
                    assertThat(events).as("%s: %s", who.name(), line).hasSize(1);
                    tried.add(events.getFirst().operation());
                }
            }
        }
        assertThat(wrong).isEmpty();
        tried.addAll(List.of("GetOpenApi", "GetSignInMethods", "GetBranding", "GetHostBranding"));
        assertThat(tried)
                .containsExactlyInAnyOrderElementsOf(
                        service.routes().stream().map(Route::name).toList());
    }

    private FakeExchange attempt(Who who, String request) {
        Key key = who.key();
        if (key == null) {
            String[] parts = request.split(" ", 3);
            return unsigned(parts[0], "/v1/" + parts[1]);
        }
        use(key);
        cookie = who.cookie();
        return send(request);
    }

    /** A browser has exactly the rights of the key or user that has signed in. */
    private List<Who> withBrowsers(List<Who> signers) throws RequestException {
        List<Who> all = new ArrayList<>(signers);
        for (Who who : signers) {
            Key key = who.key();
            if (key != null && who.letter() != '-' && key.token().isEmpty()) {
                SignedIn session = browsers.withKey(key.id(), Secret.of(key.secret()));
                all.add(new Who("browser of " + who.name(), who.letter(), key, session.token()));
                Lineage of = session.session().lineage();
                if (!of.entity().isEmpty() && session.identity().standing().isHolder()) {
                    SignedIn login = browsers.begin(
                            new Lineage(of.account(), of.entity(), of.epoch(), "", 0), Session.Terms.NONE);
                    all.add(new Who("login of " + who.name(), who.letter(), key, login.token()));
                }
            }
        }
        return all;
    }

    /** Every entity that the table names exists in the account, so a 404 for one of them is a refusal. */
    private static boolean isRefused(FakeExchange exchange) {
        return exchange.status() == 403
                || (exchange.status() == 404 && HIDING.stream().anyMatch(exchange.text()::contains));
    }

    private List<Who> callers() throws Exception {
        Key ann = user("lab", "ann", "none");
        Key pat = user("lab", "pat", "none");
        grant("lab", "pat", "{'Effect':'Allow','Action':'iam:*','Resource':'*'}");
        call("POST accounts/lab/groups {'name':'staff'}");
        call("POST accounts/lab/roles {'name':'robot','trustPolicy':" + TRUST + "}");
        call("PUT accounts/lab/roles/robot/policies/of-pat");
        for (String holder : List.of("users/ann", "groups/staff", "roles/robot")) {
            call("PUT accounts/lab/" + holder + "/inline-policies/own {'document':" + READ.replace("s3:", "sqs:")
                    + "}");
        }
        user("lab", "dean", "tenant-admin");
        Key chief = user("root", "chief", "full");
        Key disabled = key("'account':'root'");
        call("POST keys/" + disabled.id() + "/disable");
        Key deleted = key("'account':'root'");
        call("DELETE keys/" + deleted.id());
        Key retired = user("root", "retired", "full");
        call("POST accounts/root/users/retired/disable");
        Key mighty = user("root", "mighty", "none");
        grant("root", "mighty", "{'Effect':'Allow','Action':'*','Resource':'*'}");
        Role robot = identities.entities().require(Role.class, idOf("lab"), "robot");
        Session.Terms named = new Session.Terms("job", "", List.of(), Map.of(), Map.of());
        Duration hour = Duration.ofHours(1);
        return List.of(
                new Who("anonymous", '-', null),
                new Who("disabled key", '-', disabled),
                new Who("deleted key", '-', deleted),
                new Who("disabled operator", '-', retired),
                new Who("other account of the tenant", '.', key("'account':'office'")),
                new Who("account of another tenant", '.', key("'account':'shop'")),
                new Who("user without a policy", '.', user("lab", "bob", "none")),
                new Who("user of the root account who is allowed everything", '.', mighty),
                new Who("limited key of the root account", '.', key("'account':'root','policy':" + READ)),
                new Who("expiring key of an operator", '.', key("'account':'root','user':'chief','expires':'1d'")),
                new Who("limited key of a user with iam:*", '.', key("'account':'lab','user':'pat','policy':" + READ)),
                new Who(
                        "session of an operator's key",
                        '.',
                        session(identities.sessions().ofKey(holder(chief), Session.Terms.NONE, hour))),
                new Who("the user herself", 'S', ann),
                new Who("user with iam:*", 'P', pat),
                new Who(
                        "session of a role with iam:*",
                        'P',
                        session(identities
                                .sessions()
                                .ofRole(robot, holder(pat).standing().lineage(), named, hour))),
                new Who("the account", 'A', key("'account':'lab'")),
                new Who("expiring key of the account", 'L', key("'account':'lab','expires':'1d'")),
                new Who("administrator of the tenant", 'T', user("office", "head", "tenant-admin")),
                new Who("administrator of another tenant", 't', user("shop", "keeper", "tenant-admin")),
                new Who("read-only operator", 'R', user("root", "watcher", "read-only")),
                new Who("operations", 'O', user("root", "mechanic", "operations")),
                new Who("full operator", 'F', chief),
                new Who("root", 'F', ROOT_KEY));
    }

    private Identity.Signed holder(Key key) throws RequestException {
        return credentials.find(key.id()).orElseThrow().identity();
    }

    private static Key session(Sessions.Issued issued) {
        return new Key(issued.session().accessKey(), issued.session().secret(), issued.token());
    }

    private static String table() {
        try (InputStream in = AdminPrivilegeMatrixTest.class.getResourceAsStream(TABLE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
