package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.Session;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.identity.Sessions;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.api.s3.FakeExchange;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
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
    private static final String TABLE = """
            -*        GET openapi.json
            *         GET whoami
            *         GET session
            #         POST session {}
            #         POST session/openid {}
            -*        GET session/methods
            *         POST session/renew
            *         DELETE session
            *         PUT password {}
            *         POST session/second-factor {}
            FORTALPS  GET second-factor?account=lab&user=ann
            FTALPS    POST second-factor?account=lab&user=ann
            FTA       POST second-factor?account=lab
            F         POST second-factor?account=root&user=retired
            FTALPS    POST second-factor/enable?account=lab&user=ann {}
            FTALPS    POST second-factor/recovery-codes?account=lab&user=ann {'oneTimeCode':1}
            FTALPS    DELETE second-factor?account=lab&user=ann
            FTA       PUT accounts/lab/password {'password':'short'}
            FTA       DELETE accounts/lab/password
            F         PUT accounts/root/password {'password':'short'}
            FORTALPS  POST explain {'action':'s3:GetObject','resource':'b/k','account':'lab','user':'ann'}
            FORTt     GET tenants
            F         POST tenants {'name':'new'}
            FORT      GET tenants/campus
            F         POST tenants/campus/disable
            F         POST tenants/campus/enable
            F         DELETE tenants/campus
            FORTt     GET accounts
            FORT      GET accounts?tenant=campus
            FT        POST accounts {'name':'new','tenant':'campus'}
            FORT      GET accounts/lab
            FOR       GET accounts/root
            FT        POST accounts/lab/disable
            FT        POST accounts/lab/enable
            F         PUT accounts/lab/tenant {'tenant':'mall'}
            FT        DELETE accounts/lab?force=true
            FORT      GET accounts/lab/public-access-block
            FT        PUT accounts/lab/public-access-block {}
            FT        DELETE accounts/lab/public-access-block
            FORT      GET accounts/lab/ownership
            FT        PUT accounts/lab/ownership {'ownership':'ObjectWriter'}
            FORTALP   GET accounts/lab/users
            FTALP     POST accounts/lab/users {'name':'new'}
            FORTALPS  GET accounts/lab/users/ann
            FTALP     POST accounts/lab/users/ann/disable
            FTALP     POST accounts/lab/users/ann/enable
            FTALP     DELETE accounts/lab/users/ann?force=true
            FTALP     PUT accounts/lab/users/ann/password {'password':'short'}
            FTALP     DELETE accounts/lab/users/ann/password
            FORTALPS  GET accounts/lab/users/ann/ssh-keys
            FTALP     POST accounts/lab/users/ann/ssh-keys {'publicKey':'none'}
            FTALP     DELETE accounts/lab/users/ann/ssh-keys/APKA400A72E24155314C
            FT        PUT accounts/lab/users/ann/operator {'role':'tenant-admin'}
            FTALPS    POST accounts/lab/users/ann/revoke-sessions
            F         POST directory/rebind {'all':true}
            FORTALP   GET accounts/lab/groups
            FTALP     POST accounts/lab/groups {'name':'new'}
            FORTALP   GET accounts/lab/groups/staff
            FTALP     DELETE accounts/lab/groups/staff
            FORTALP   GET accounts/lab/groups/staff/members
            FTALP     PUT accounts/lab/groups/staff/members/ann
            FTALP     DELETE accounts/lab/groups/staff/members/ann
            FORTALP   GET accounts/lab/roles
            FTALP     POST accounts/lab/roles {'name':'new','trustPolicy':TRUST}
            FORTALP   GET accounts/lab/roles/robot
            FTALP     POST accounts/lab/roles/robot/revoke-sessions
            FTALP     DELETE accounts/lab/roles/robot
            FORTALP   GET accounts/lab/policies
            FTALP     POST accounts/lab/policies {'name':'new','document':READ}
            FORTALP   GET accounts/lab/policies/of-pat
            FTALP     PUT accounts/lab/policies/of-pat {'document':READ}
            FTALP     DELETE accounts/lab/policies/of-pat
            FTALP     PUT accounts/lab/users/ann/policies/of-pat
            FTALP     DELETE accounts/lab/users/ann/policies/of-pat
            FTALP     PUT accounts/lab/groups/staff/policies/of-pat
            FTALP     DELETE accounts/lab/groups/staff/policies/of-pat
            FTALP     PUT accounts/lab/roles/robot/policies/of-pat
            FTALP     DELETE accounts/lab/roles/robot/policies/of-pat
            FORTALP   GET accounts/lab/users/ann/inline-policies/own
            FTALP     PUT accounts/lab/users/ann/inline-policies/own {'document':READ}
            FTALP     DELETE accounts/lab/users/ann/inline-policies/own
            FTALP     PUT accounts/lab/users/ann/boundary/of-pat
            FTALP     DELETE accounts/lab/users/ann/boundary
            FORTALP   GET accounts/lab/groups/staff/inline-policies/own
            FTALP     PUT accounts/lab/groups/staff/inline-policies/own {'document':READ}
            FTALP     DELETE accounts/lab/groups/staff/inline-policies/own
            FORTALP   GET accounts/lab/roles/robot/inline-policies/own
            FTALP     PUT accounts/lab/roles/robot/inline-policies/own {'document':READ}
            FTALP     DELETE accounts/lab/roles/robot/inline-policies/own
            FTALP     PUT accounts/lab/roles/robot/boundary/of-pat
            FTALP     DELETE accounts/lab/roles/robot/boundary
            FTALP     PUT accounts/lab/roles/robot/trust-policy {'trustPolicy':TRUST}
            *         POST policies/check {'document':READ}
            FORTt     GET users?prefix=a
            FORT      GET users?tenant=campus
            FORTALPS  GET keys?account=lab&user=ann
            FORTALP   GET keys?account=lab&users=true
            FTALPS    POST keys {'account':'lab','user':'ann'}
            FTA       POST keys {'account':'lab'}
            FT        POST keys {'account':'lab','user':'dean'}
            F         POST keys {'account':'root'}
            F         POST keys {'account':'root','user':'chief'}
            FORTALPS  GET keys/KEY
            FTALPS    PATCH keys/KEY {'name':'new'}
            FTALPS    POST keys/KEY/rotate
            FTALPS    POST keys/KEY/disable
            FTALPS    POST keys/KEY/enable
            FTALPS    DELETE keys/KEY
            FORTALP   GET key-report?account=lab
            FORTt     GET buckets
            FORT      GET buckets?account=lab
            FORTt     GET usage
            *         GET own-buckets?usage=true
            *         GET own-permissions
            *         GET bucket-options
            *         GET backup-target-options
            FTA       POST backup-targets {'account':'lab','bucket':'vault','program':'veeam'}
            FORT      GET usage?tenant=campus
            FORTALP   GET usage/report?tenant=campus&account=lab
            FORTALP   GET usage/series?tenant=campus&account=lab
            FORTALP   GET usage/report.csv?tenant=campus&account=lab
            FORTALP   GET usage/series.csv?tenant=campus&account=lab
            FT        DELETE buckets/lab-data?force=true
            FORTt     GET purges
            FORTAL    GET buckets/lab-data/delivery
            FTAL      PUT buckets/lab-data/policy/public
            FORTAL    GET buckets/lab-data/delivery/address?key=k
            FOTAL     POST buckets/lab-data/delivery/purge {}
            FAL       GET buckets/lab-data/object?key=k
            FAL       GET buckets/lab-data/archive
            FAL       POST buckets/lab-data/delivery/links {'key':'k'}
            FAL       POST buckets/lab-data/delivery/links {'prefix':'p/'}
            FORTAL    GET buckets/lab-data/delivery/links
            FTAL      POST buckets/lab-data/delivery/links/l/reveal
            FTAL      DELETE buckets/lab-data/delivery/links/l
            FAL       POST buckets/lab-data/delivery/keys
            FORTAL    GET buckets/lab-data/delivery/keys
            FTAL      DELETE buckets/lab-data/delivery/keys/k
            *         GET switches
            FORTt     GET profiles
            FORTt     GET profiles/nhn
            F         PUT profiles/new {}
            F         DELETE profiles/nhn
            FOR       GET profile
            F         PUT profile {}
            FORTt     GET rate-limits
            FORT      GET tenants/campus/rate-limit
            F         PUT tenants/campus/rate-limit {'reads':1}
            F         PATCH tenants/campus/rate-limit {'reads':1}
            F         DELETE tenants/campus/rate-limit
            FORTALP   GET accounts/lab/rate-limit
            FT        PUT accounts/lab/rate-limit {'reads':1}
            FT        PATCH accounts/lab/rate-limit {'reads':1}
            FT        DELETE accounts/lab/rate-limit
            FORTALP   GET accounts/lab/users/ann/rate-limit
            FTAL      PUT accounts/lab/users/ann/rate-limit {'reads':1}
            FTAL      PATCH accounts/lab/users/ann/rate-limit {'reads':1}
            FTAL      DELETE accounts/lab/users/ann/rate-limit
            FORTAL    GET buckets/lab-data/window
            FTAL      PUT buckets/lab-data/window {'length':'1d'}
            F         POST buckets/lab-data/window/purge
            FTAL      POST buckets/lab-data/views {'name':'then','at':'2020-01-01T00:00:00Z'}
            FORTAL    GET buckets/lab-data/views
            *         GET views
            *         DELETE views/none
            *         GET deleted-buckets
            FTAL      POST buckets/lab-data/rollback/plan {'to':'2020-01-01T00:00:00Z'}
            FTAL      POST buckets/lab-data/rollback {'to':'2020-01-01T00:00:00Z'}
            FORTAL    GET buckets/lab-data/rollback
            FTAL      DELETE buckets/lab-data/rollback
            FTAL      POST buckets/lab-data/undelete
            FORTAL    GET buckets/lab-data/rate-limit
            FTAL      PUT buckets/lab-data/rate-limit {'reads':1}
            FTAL      PATCH buckets/lab-data/rate-limit {'reads':1}
            FTAL      DELETE buckets/lab-data/rate-limit
            F         PATCH profile {}
            FORTt     GET quotas
            FORT      GET tenants/campus/quota
            F         PUT tenants/campus/quota {'bytes':1}
            F         PATCH tenants/campus/quota {'bytes':1}
            F         DELETE tenants/campus/quota
            FORTALP   GET accounts/lab/quota
            FT        PUT accounts/lab/quota {'bytes':1}
            FT        PATCH accounts/lab/quota {'bytes':1}
            FT        DELETE accounts/lab/quota
            FORTAL    GET buckets/lab-data/quota
            FTAL      PUT buckets/lab-data/quota {'bytes':1}
            FTAL      PATCH buckets/lab-data/quota {'bytes':1}
            FTAL      DELETE buckets/lab-data/quota
            FORT      GET tenants/campus/profile
            F         PUT tenants/campus/profile {}
            F         PATCH tenants/campus/profile {}
            FORTALP   GET accounts/lab/profile
            FT        PUT accounts/lab/profile {}
            FT        PATCH accounts/lab/profile {}
            FORTAL    GET buckets/lab-data/profile
            FTAL      PUT buckets/lab-data/profile {}
            FTAL      PATCH buckets/lab-data/profile {}
            FTAL      GET buckets/lab-data/website
            FTAL      GET buckets/lab-data/website/types
            FTAL      POST buckets/lab-data/website/types
            FOR       GET protection/policies
            FO        POST protection/policies {'name':'new'}
            FOR       GET protection/policies/replica-3
            FO        DELETE protection/policies/replica-2
            FOR       GET protection/policies/replica-3/plan
            FOR       POST protection/plan {}
            FO        POST buckets/lab-data/convert {'policy':'replica-3'}
            FOR       GET protection/conversions
            FOR       GET protection/default
            FO        PUT protection/default {'policy':'replica-3','account':'lab'}
            FO        DELETE protection/default?account=lab
            FOR       GET regions
            FOR       GET domains
            F         POST domains {'name':'www.example.org','bucket':'lab-data'}
            FOR       GET domains/www.example.org
            F         DELETE domains/www.example.org
            F         PUT domains/www.example.org/certificate {'certificate':'c'}
            F         DELETE domains/www.example.org/certificate
            FORTt     GET audit
            FOR       GET requests
            FOR       GET kms/keys
            F         POST kms/keys {}
            F         POST kms/keys/k/rotate
            F         POST kms/keys/k/share {}
            F         POST kms/keys/k/enable
            F         POST kms/keys/k/disable
            F         POST kms/keys/k/rewrap
            FOR       GET kms/rewraps
            F         POST kms/rewrap
            FOR       GET status
            FOR       GET health
            FOR       GET hardening
            *         POST second-factor/session {}
            FOR       GET history
            FOR       GET certificates
            F         POST certificates/renew {'name':'s3.example.org'}
            FOR       GET alarm-destinations
            FO        POST alarm-destinations/test
            FO        POST buckets/lab-data/acknowledge
            FO        POST safeguards/acknowledge
            FORTAL    GET buckets/lab-data/timeline
            FO        POST scrape-config {}
            FOR       POST trace
            FOR       GET trace?after=0
            FOR       GET log-levels
            FO        POST log-levels {'level':'debug'}
            FO        DELETE log-levels
            FO        GET support-bundle?node=none
            -*        GET branding
            F         PUT branding {}
            -*        GET branding/host
            FORT      GET tenants/campus/branding
            FT        PUT tenants/campus/branding {}
            F         PUT tenants/campus/branding/hosts {'hosts':'console.campus.example'}
            FOR       GET inventories
            FORTAL    GET buckets/lab-data/inventories
            FOTAL     POST buckets/lab-data/inventories/i/run
            FORTAL    GET buckets/lab-data/access-log
            FORTAL    GET buckets/lab-data/size
            AL        GET buckets/lab-data/uploads
            FAL       GET buckets/lab-data/search?tag=a
            FORTAL    GET buckets/lab-data/search-index
            FOTAL     PUT buckets/lab-data/search-index
            FOTAL     POST buckets/lab-data/search-index/rebuild
            FOTAL     DELETE buckets/lab-data/search-index
            FOR       GET event-targets
            F         PUT event-targets/t {'url':'kafka://broker/topic'}
            F         POST event-targets/t/compare {'url':'kafka://broker/topic'}
            F         DELETE event-targets/t
            FO        POST event-targets/t/test
            F         GET event-targets/t/set-aside
            FO        POST event-targets/t/resend {}
            F         DELETE event-targets/t/set-aside
            FORTAL    GET accounts/lab/event-targets
            FTAL      PUT accounts/lab/event-targets/t {'url':'https://hooks.example.org/'}
            FTAL      DELETE accounts/lab/event-targets/t
            FTAL      POST accounts/lab/event-targets/t/test
            FTAL      GET accounts/lab/event-targets/t/set-aside
            FTAL      POST accounts/lab/event-targets/t/resend {}
            FTAL      DELETE accounts/lab/event-targets/t/set-aside
            FOR       GET residency
            F         POST residency/allow {'destination':'r/b','bucket':'lab-data'}
            F         POST residency/revoke {'destination':'r/b','bucket':'lab-data'}
            FOR       GET replication
            FORTAL    GET buckets/lab-data/replication
            F         PUT buckets/lab-data/replication {'destination':'r/b'}
            FTAL      POST buckets/lab-data/replication/stop {}
            FOTAL     POST buckets/lab-data/replication/resync {}
            FOTAL     POST buckets/lab-data/replication/verify {}
            FOR       GET adoptions
            FOR       GET buckets/lab-data/adoption
            F         PUT buckets/lab-data/adoption {'source':'r/old'}
            FO        POST buckets/lab-data/adoption/prove
            F         POST buckets/lab-data/adoption/finish
            F         POST buckets/lab-data/adoption/abort {}
            FOR       GET tiers
            FOR       GET tier-backlog
            F         PUT tiers/T {}
            FO        POST tiers/T/recall
            FO        POST tiers/T/resume
            F         POST tiers/T/take-over
            F         POST tiers/T/sweep {}
            F         DELETE tiers/T
            FOR       GET remotes
            F         PUT remotes/r {}
            F         DELETE remotes/r
            FO        POST remotes/r/test
            FOR       GET remote-buckets
            F         PUT remotes/r/buckets/copy {}
            F         DELETE remotes/r/buckets/copy
            FOR       GET pair
            F         PUT pair {}
            FO        POST pair/verify
            F         DELETE pair
            FOR       GET events
            F         PUT events {'maxBytes':1}
            FORTAL    GET buckets/lab-data/events
            FOR       GET shared-addresses
            F         PUT shared-addresses/192.0.2.10 {}
            F         DELETE shared-addresses/192.0.2.10
            F         PUT shared-name {'name':'s3.example.test'}
            FOR       GET config
            FOR       GET config/sections
            F         POST config {'unset':'alarms'}
            F         POST config/test {'unset':'alarms'}
            F         POST config/compare {}
            FOR       GET safeguards
            F         PATCH safeguards {}
            *         GET approvals
            *         GET approvals/1
            F         POST approvals/1/approve
            *         POST approvals/1/veto
            FOR       GET prices
            F         PUT prices/2030-01 {'currency':'EUR'}
            F         DELETE prices/2030-01
            FORT      GET statements?tenant=campus
            FORT      GET statements.csv?tenant=campus
            FOR       GET volumes
            FOR       GET repair
            FOR       GET rebalance
            FOR       POST rebalance/plan {}
            FO        PUT rebalance {"prefer":"spread"}
            FO        POST verify {}
            FO        POST verification {}
            FO        GET verification
            FO        DELETE verification
            FOR       GET lost-volumes
            FO        POST lost-volumes/objects {}
            F         POST volumes/7/give-up {}
            FOR       GET hosts
            FOR       GET hosts/h
            FO        POST hosts/h/maintain
            FO        POST hosts/h/resume
            FO        POST hosts/h/drain
            FO        POST hosts/h/undrain
            F         POST hosts/h/replace
            FO        POST hosts/h/remove
            FOR       GET nodes
            FO        POST nodes/n/drain
            FO        POST nodes/n/undrain
            FO        POST nodes/n/maintain
            FO        POST nodes/n/resume
            FOR       GET drains
            FO        POST disks/d/drain
            FO        PUT disks/d/class
            FO        POST disks/d/undrain
            FO        POST nodes/n/lost
            FO        DELETE nodes/n
            FOR       GET metaservers
            FORTAL    GET buckets/lab-data/partitions
            FO        POST buckets/lab-data/split {'key':'m'}
            FOTAL     PUT buckets/lab-data/keep-whole
            FOTAL     DELETE buckets/lab-data/keep-whole
            FO        POST metaservers/n
            FO        DELETE metaservers/n
            FOR       GET tokens
            F         POST tokens {'role':'gateway'}
            FO        DELETE tokens/t
            FOR       GET disks
            FOR       GET drives
            FOR       GET sensors
            FO        PUT disks/d/locate
            FO        DELETE disks/d/locate
            FO        POST disks/d/replace
            FO        POST disks/d/adopt
            FO        DELETE disks/d
            FOR       GET orphans
            FO        DELETE orphans/d
            FOR       GET backup
            F         POST backup {'location':'/backups'}
            FOR       GET backup/schedule
            F         PUT backup/schedule {'location':'/backups','every':'6h'}
            F         POST backup/schedule/run
            FOR       GET backups
            FO        POST backups/none/verify
            F         DELETE backup/schedule
            FOR       GET jobs
            FOR       GET jobs/lifecycle
            FO        POST jobs/lifecycle/pause
            FO        POST jobs/lifecycle/resume
            FOR       GET upgrade
            FOR       GET upgrade/check
            FOR       GET upgrade/restarts
            FO        POST upgrade/finish
            """;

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
        group.tell(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3));
        call(
                "POST accounts/lab/users/ann/ssh-keys {'publicKey':'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIP2z7Xetty+CSSwqojVxqXcA2LVyhStM8rmObDE4AtQ1'}");
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "frozen"))
                .when(MetadataCall::isCommand));
        Set<String> tried = new HashSet<>();
        List<String> wrong = new ArrayList<>();
        for (String line : TABLE.lines().toList()) {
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
}
