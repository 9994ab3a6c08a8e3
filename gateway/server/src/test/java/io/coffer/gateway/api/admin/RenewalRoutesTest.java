package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.language.Translations;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.feature.inspect.Inspection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Host n has the metaserver mn, the dataserver dn and the gateway gn, at 10.0.0.n. The gateway of host 2 serves the calls. */
final class RenewalRoutesTest extends ActsFixture {
    private static final String ALL = "POST secrets/renewal {'trust':['h1','h2','h3']}";

    private final List<Node> nodes = new ArrayList<>();
    private final List<Disk> disks = new ArrayList<>();
    private List<Integer> volumeHosts = List.of(1, 2, 3);

    private static NodeId id(char role, int host) {
        return role == 'g' && host == 2 ? Inspection.Local.ALONE.id() : new NodeId(new UUID(role, host));
    }

    @BeforeEach
    void makeACluster() {
        authority = Optional.of(
                CertificateAuthority.make(new ClusterId(new UUID(1, 1)), clock.instant(), new SecureRandom())
                        .certificate());
        for (int host = 1; host <= 3; host++) {
            add('m', Node.Role.METASERVER, host, "10.0.0." + host);
            add('g', Node.Role.GATEWAY, host, "s3.example.com");
            addDataserver(host);
        }
        storeMap();
        desk = members -> {
            Renewal renewal = new Renewal(
                    UUID.randomUUID(),
                    members.isEmpty() ? Renewal.Scope.SINGLE_NODE : Renewal.Scope.CLUSTER,
                    id('m', 2),
                    "",
                    members,
                    RenewalStep.PREPARED,
                    "",
                    now,
                    now,
                    0);
            store(renewal);
            return new RenewalDesk.Prepared(renewal, "NEWROOT", "new-secret", "new-recovery-key");
        };
    }

    private void add(char letter, Node.Role role, int host, String address) {
        nodes.add(new Node(
                id(letter, host), role, "" + letter + host, "s/r/h" + host, address + ":1", "", Node.State.UP, false));
    }

    private void addDataserver(int host) {
        add('d', Node.Role.DATASERVER, host, "10.0.0." + host);
        disks.add(new Disk(new DiskId(new UUID(1, host)), id('d', host), "/d", Disk.State.HEALTHY, 1L << 40, 1L << 39));
    }

    private void stop(String... names) {
        nodes.replaceAll(node -> List.of(names).contains(node.name()) ? node.withState(Node.State.DOWN) : node);
        storeMap();
    }

    private void storeMap() {
        Volume volume = new Volume(
                new VolumeId(1),
                1,
                "replica-3",
                VolumeKind.parse("replica-3").scheme(),
                Volume.State.OPEN,
                volumeHosts.stream()
                        .map(host -> new Member(id('d', host), new DiskId(new UUID(1, host))))
                        .toList());
        MetadataGroup system = new MetadataGroup(GroupId.SYSTEM, List.of(id('m', 1), id('m', 2), id('m', 3)));
        group.given().map(ClusterMap.of(1, nodes, disks, List.of(volume), List.of(system)));
    }

    private void store(Renewal renewal) {
        group.given().document(ValueNames.RENEWAL, renewal.encode());
    }

    private Renewal stored() throws RequestException {
        return Renewal.stored(metadata).read().value().orElseThrow();
    }

    private void start(String request) {
        call("POST secrets/renewal/confirm {'id':'" + call(request).path("id").asString() + "'}");
    }

    /** The plan and the renewal itself refuse alike. Returns the response of the renewal. */
    private String refusal(int status, String code, String... trust) {
        String query = trust.length == 0
                ? ""
                : "?trust=" + String.join("&trust=", trust).replace("=1", "%3D1");
        refused(send("GET secrets/renewal/plan" + query), status, code);
        FakeExchange answer = send("POST secrets/renewal {'trust':["
                + (trust.length == 0 ? "" : "'" + String.join("','", trust) + "'") + "]}");
        refused(answer, status, code);
        assertThat(call("GET secrets").path("renewal").isNull()).isTrue();
        return answer.text();
    }

    @Test
    void aPlanNamesTheHostsAndChangesNothing() {
        JsonNode plan = call("GET secrets/renewal/plan?trust=h1&trust=h2%3D192.0.2.2");

        assertThat(plan.toString().replace('"', '\''))
                .isEqualTo("{'singleNode':false,'trusted':[{'name':'h1','address':'10.0.0.1','nodes':['d1','g1','m1']},"
                        + "{'name':'h2','address':'192.0.2.2','nodes':['d2','g2','m2']}],"
                        + "'leftOut':[{'name':'h3','address':'10.0.0.3','nodes':['d3','g3','m3']}]}");
        assertThat(call("GET secrets").path("renewal").isNull()).isTrue();
    }

    @Test
    void allNodesOfTheTrustedHostsAreMembersAndTheNearestMetaserverIsTheFirst() throws RequestException {
        JsonNode keys = call("POST secrets/renewal {'trust':['h1','h2=[fd00::2]']}");

        assertThat(stored().members())
                .startsWith(Renewal.Member.trusted(id('m', 2), "fd00::2"))
                .contains(Renewal.Member.trusted(id('g', 1), "10.0.0.1"))
                .hasSize(6);
        assertThat(keys.path("rootSecretKey").asString()).isEqualTo("new-secret");
        assertThat(keys.path("recoveryKey").asString()).isEqualTo("new-recovery-key");
        assertThat(events.toString() + call("GET secrets")).doesNotContain("new-secret", "new-recovery-key");
    }

    @Test
    void aConfirmationStartsOnlyTheLastRenewalAndOnlyOnce() throws RequestException {
        String first = call(ALL).path("id").asString();
        String second = call(ALL).path("id").asString();

        refused(send("POST secrets/renewal/confirm {'id':'" + first + "'}"), 409, "RenewalReplaced");
        refused(send("POST secrets/renewal/confirm {'id':'none'}"), 400, "InvalidArgument");
        assertThat(stored().step()).isEqualTo(RenewalStep.PREPARED);

        call("POST secrets/renewal/confirm {'id':'" + second + "'}");
        call("POST secrets/renewal/confirm {'id':'" + second + "'}");
        assertThat(stored().step()).isEqualTo(RenewalStep.TRUST);
    }

    @Test
    void theStatusSpeaksOfHosts() throws RequestException {
        start("POST secrets/renewal {'trust':['h1','h2']}");
        store(stored().with(
                        stored().members().stream()
                                .map(one -> new Renewal.Member(
                                        one.node(),
                                        one.from(),
                                        "ab12",
                                        one.node().equals(id('d', 1))))
                                .toList(),
                        "a disk is full"));
        assertThat(call("GET secrets").at("/renewal/driverDown").asBoolean()).isFalse();
        stop("m2");

        assertThat(call("GET secrets").toString().replace('"', '\''))
                .contains(
                        "'renewed':''",
                        "'step':'TRUST','stepNumber':1,",
                        "{'name':'m2','fingerprint':'ab12'}",
                        "'leftOut':['h3'],'awaited':['h1'],'driver':'m2','driverDown':true",
                        "'problem':'a disk is full'");
    }

    private List<String> alarms() {
        return call("GET status")
                .path("alarms")
                .valueStream()
                .filter(alarm -> alarm.path("kind").asString().equals("RENEWAL_STUCK"))
                .map(alarm -> alarm.path("problem").asString())
                .toList();
    }

    @Test
    void aLongStepOrAProblemRaisesAnAlarm() throws RequestException {
        call(ALL);
        now += Duration.ofHours(1).toMillis();
        assertThat(alarms()).isEmpty();

        start(ALL);
        store(stored().with(List.of(new Renewal.Member(id('d', 1), "10.0.0.1", "", true)), ""));
        now += Duration.ofMinutes(5).toMillis();
        assertThat(alarms()).isEmpty();
        now++;
        assertThat(alarms()).singleElement().asString().contains("at step 1 of", "waits for these hosts: h1.");
        Translations.check(call("GET status"));

        store(stored().advanced(now));
        assertThat(alarms()).isEmpty();
        store(stored().with(stored().members(), "ENOSPC"));
        stop("m2");
        assertThat(alarms()).singleElement().asString().contains("ENOSPC. The node m2 leads it, and is down.");
        Translations.check(call("GET status"));
    }

    @Test
    void theWaitForSlowUploadsRaisesNoAlarm() throws RequestException {
        start(ALL);
        store(stored().advanced(now).advanced(now));
        assertThat(stored().step()).isEqualTo(RenewalStep.RECONNECT);

        now += Duration.ofMinutes(15).toMillis();
        assertThat(alarms()).isEmpty();
        now++;
        assertThat(alarms()).hasSize(1);
    }

    @Test
    void theStatusAndTheMetricsFollowARenewal() throws RequestException {
        start(ALL);
        assertThat(call("GET status").at("/renewal/step").asString()).isEqualTo("TRUST");
        assertThat(health.metrics().value("coffer.renewal.running")).isEqualTo(1);
        assertThat(health.metrics().value("coffer.renewal.last.timestamp.seconds"))
                .isZero();

        while (stored().isRunning()) {
            store(stored().advanced(now));
        }

        assertThat(call("GET status").path("renewal").isNull()).isTrue();
        assertThat(health.metrics().value("coffer.renewal.running")).isZero();
        assertThat(health.metrics().value("coffer.renewal.last.timestamp.seconds"))
                .isEqualTo(now / 1000);
    }

    @Test
    void theOperatorMustNameKnownHostsThatRun() {
        stop("d3");

        assertThat(refusal(400, "NoTrustedHosts")).contains("h3 (10.0.0.3, down)", "secrets renew --trust h1,h2'");
        assertThat(refusal(404, "NoSuchHost", "h1", "h9")).contains("host list");
        assertThat(refusal(400, "InvalidArgument", "h1", "m1")).contains("h1 is named twice");
        assertThat(refusal(400, "InvalidArgument", "h1=10.0.0.1:9100", "h2")).contains("without a port");
        assertThat(refusal(409, "TooFewTrustedHosts", "h1", "h2", "h3")).contains("(d3)", "leave the host out");
    }

    @Test
    void aNodeAtAnotherAddressIsNotTrustedWithItsHost() throws RequestException {
        add('x', Node.Role.DATASERVER, 1, "192.0.2.66");
        storeMap();

        assertThat(refusal(400, "InvalidArgument", "h1", "h2")).contains("10.0.0.1, 192.0.2.66", "h1=ADDRESS");

        call("POST secrets/renewal {'trust':['h1=10.0.0.1','h2']}");
        assertThat(stored().members()).noneMatch(member -> member.from().equals("192.0.2.66"));
    }

    @Test
    void theTrustedHostsNeedAMajorityAndAGateway() {
        stop("m1", "m3");
        assertThat(refusal(409, "TooFewTrustedHosts", "h2")).contains("needs 2 of its metaservers (m1, m2, m3)");

        nodes.replaceAll(node -> node.withState(Node.State.UP));
        nodes.replaceAll(node -> node.name().matches("g[12]") ? node.renamed(node.name(), "s/r/h3") : node);
        storeMap();
        assertThat(refusal(409, "TooFewTrustedHosts", "h1", "h2")).contains("no trusted host runs a gateway");
    }

    @Test
    void hostsThatClientsNeedCanBeLeftOutOnlyIfTheyAreDownAlready() {
        addDataserver(4);
        addDataserver(5);
        volumeHosts = List.of(3, 4, 5);
        storeMap();

        assertThat(refusal(409, "TooFewTrustedHosts", "h1", "h2")).contains("without h3, h4, h5", "unreadable");

        stop("d3", "d4", "d5");
        assertThat(call("GET secrets/renewal/plan?trust=h1&trust=h2").path("leftOut"))
                .hasSize(3);
    }

    @Test
    void theNewKeysCrossTheNetworkOnlyWithTls() {
        InetSocketAddress remote = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.7"), 1);

        client = new ClientInfo(remote, null);
        assertThat(refusal(403, "AccessDenied", "h1", "h2")).contains("HTTPS");

        client = new ClientInfo(remote, "1.3");
        assertThat(call(ALL).path("rootAccessKey").asString()).isEqualTo("NEWROOT");
    }

    @Test
    void aSingleNodeTakesNoNames() throws RequestException {
        authority = Optional.empty();

        refusal(409, "OneProcess", "h1");
        start("POST secrets/renewal {}");

        assertThat(stored().step()).isEqualTo(RenewalStep.USE_KEY);
        assertThat(call("GET secrets").at("/renewal/leftOut")).isEmpty();
    }

    @Test
    void aFailureOfTheDeskReachesTheOperator() {
        desk = _ -> {
            throw new IOException("no metaserver answers");
        };

        FakeExchange answer = send(ALL);

        refused(answer, 503, "ServiceUnavailable");
        assertThat(answer.text()).contains("no metaserver answers");
    }

    @Test
    void itIsAProtectedAct() throws RequestException {
        requireApprovals();

        approved(Act.RENEW_SECRETS, () -> send(ALL));
        assertThat(call("GET secrets").path("renewal").isNull()).isTrue();

        start(ALL);
        assertThat(stored().isRunning()).isTrue();
    }
}
