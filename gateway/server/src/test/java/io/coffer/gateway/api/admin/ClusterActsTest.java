package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.core.tls.TestCertificate;
import io.coffer.gateway.feature.config.ClusterSettings;
import io.coffer.gateway.feature.config.Component;
import io.coffer.gateway.feature.config.HostSettings;
import io.coffer.gateway.feature.config.SettingKey;
import io.coffer.gateway.feature.config.SettingKeys;
import io.coffer.gateway.feature.replication.adopt.TestAdoptions;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.tier.TestClasses;
import io.coffer.gateway.store.tier.TierState;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The protected acts on hardware, keys, backups, settings and other stores. */
final class ClusterActsTest extends ActsFixture {

    @BeforeEach
    void harden() throws Exception {
        authority = Optional.of(new TestAuthority().authority().certificate());
        requireApprovals();
    }

    private Node node(Node.Role role, String name, String host, Node.State state) {
        Node node = new Node(
                new NodeId(new UUID(1, random.nextLong())),
                role,
                name,
                "s/r/" + host,
                host + ":1",
                "h:2",
                state,
                false);
        group.given().node(node);
        return node;
    }

    @Test
    void everyWayToTheClusterKeyIsProtected() {
        node(Node.Role.METASERVER, "m1", "h1", Node.State.UP);
        node(Node.Role.GATEWAY, "g2", "h2", Node.State.DOWN);
        refused(send("POST tokens {'role':'king'}"), 400, "InvalidArgument");
        needsApproval(Act.CREATE_JOIN_TOKEN, "POST tokens {'role':'gateway'}");
        needsApproval(Act.CREATE_JOIN_TOKEN, "POST tokens {'role':'host'}");
        needsApproval(Act.CREATE_JOIN_TOKEN, "POST hosts/h2/replace");

        String schedule = "PUT backup/schedule {'location':'/backup','every':'1h','last':3}";
        needsApproval(Act.CHANGE_BACKUPS, schedule);
        now += 1000;
        group.forgetCalls();
        call(schedule);
        assertThat(group.commands()).isEmpty();
        call("POST backup/schedule/run");
        needsApproval(Act.CHANGE_BACKUPS, "DELETE backup/schedule");
        call("DELETE backup/schedule");
        now += 600_000;
        assertThat(needsApproval(
                                Act.CHANGE_BACKUPS,
                                "POST backup {'location':'s3://b/p','endpoint':'https://far.test','key':'YSBsZW5ndGh5IHNlY3JldA=='}")
                        .toString())
                .contains("s3://b/p", "far.test")
                .doesNotContain("YSBsZW5ndGh5IHNlY3JldA==");
    }

    @Test
    void onlyEndpointsInUseAreProtected() {
        for (int host = 1; host <= 4; host++) {
            node(Node.Role.GATEWAY, "g" + host, "h" + host, host == 4 ? Node.State.DOWN : Node.State.UP);
        }
        call("DELETE nodes/g4");
        needsApproval(Act.CHANGE_ENDPOINT, "DELETE nodes/g3");
        needsApproval(Act.CHANGE_ENDPOINT, "POST hosts/h2/remove");
        group.given()
                .document(
                        ValueNames.SHARED_ADDRESSES,
                        SharedAddresses.NONE
                                .with("192.0.2.100", Optional.empty(), 0)
                                .encode());
        call("PUT shared-addresses/192.0.2.100");
        needsApproval(Act.CHANGE_ENDPOINT, "PUT shared-addresses/192.0.2.100 {'routerId':7}");
        needsApproval(Act.CHANGE_ENDPOINT, "DELETE shared-addresses/192.0.2.100");
        call("PUT shared-name {'name':'s3.example.test'}");
        needsApproval(Act.CHANGE_ENDPOINT, "PUT shared-name {}");
    }

    @Test
    void anInstalledCertificateIsAnEndpoint() {
        TestCertificate own = TestCertificate.of(clock.instant(), "s3.example.test");
        String body = JsonMapper.shared().writeValueAsString(Map.of("certificate", own.chain(), "key", own.key()));

        JsonNode approval = needsApproval(Act.CHANGE_ENDPOINT, () -> run("POST", "/v1/certificates/installed", body));

        assertThat(approval.toString()).contains("sha256").doesNotContain("PRIVATE KEY");
        needsApproval(Act.CHANGE_ENDPOINT, "DELETE certificates/installed/s3.example.test");
    }

    @Test
    void repairIsFreeUnlessItGivesUpData() {
        Node node = new Node(new NodeId(new UUID(1, 1)), "s/r/h", "");
        Disk last = new Disk(new DiskId(new UUID(2, 1)), node.id(), "/last", Disk.State.HEALTHY, 100, 40);
        Disk spare = new Disk(new DiskId(new UUID(2, 2)), node.id(), "/spare", Disk.State.HEALTHY, 100, 40);
        group.given().map(ClusterMap.of(1, List.of(node), List.of(last, spare), List.of(onlyCopyOn(last))));
        group.given()
                .document(
                        ValueNames.HELD_ORPHANS,
                        new HeldOrphans(
                                        5,
                                        List.of(new HeldOrphans.Item(
                                                last.id(), HeldOrphans.Reason.MANY, 3, 3000, false)))
                                .encode());
        needsApproval(Act.GIVE_UP_DATA, "DELETE orphans/" + last.id());

        group.execute(new NodeCommand.SetNodeState(node.id(), Node.State.DOWN));
        call("POST nodes/" + node.id() + "/lost");
        call("POST disks/" + spare.id() + "/replace");
        needsApproval(Act.GIVE_UP_DATA, "POST disks/" + last.id() + "/replace");
        refused(send("POST volumes/1/give-up"), 409, "ObjectsNotListed");
        String after = "";
        do {
            after = call("POST lost-volumes/objects {'after':'" + after + "'}")
                    .path("next")
                    .asString();
        } while (!after.isEmpty());
        needsApproval(Act.GIVE_UP_DATA, "POST volumes/1/give-up");
    }

    @Test
    void anEmptyDiskIsNotFreeToReplaceIfTheLastCopyWasAtItsPath() {
        Node node = new Node(new NodeId(new UUID(1, 1)), "s/r/h", "");
        Disk last = new Disk(new DiskId(new UUID(2, 1)), node.id(), "/disk", Disk.State.FAILED, 100, 40);
        Disk empty = new Disk(new DiskId(new UUID(2, 2)), node.id(), "/disk", Disk.State.HEALTHY, 100, 100);
        group.given().map(ClusterMap.of(1, List.of(node), List.of(last, empty), List.of(onlyCopyOn(last))));
        group.execute(new NodeCommand.SetNodeState(node.id(), Node.State.DOWN));

        needsApproval(Act.GIVE_UP_DATA, "POST disks/" + empty.id() + "/replace");

        assertThat(group.map().disks().values()).map(Disk::path).containsExactly("", "");
    }

    private static Volume onlyCopyOn(Disk disk) {
        return new Volume(
                new VolumeId(1),
                1,
                "replica-1",
                VolumeKind.parse("replica-1").scheme(),
                Volume.State.OPEN,
                List.of(new Member(disk.node(), disk.id())));
    }

    @Test
    void aMasterKeyGainsUsersFreely() throws Exception {
        SecureRandom secrets = new SecureRandom();
        RootKeys roots =
                new RootKeys(List.of(new LocalRootKey(ClusterKey.make(secrets), secrets)), RootKeys.Origin.OPERATOR);
        String key = "POST kms/keys/"
                + new KeyStore(metadata, roots, "eu-central-1", clock, secrets)
                        .create(ROOT, "", "")
                        .id();
        call(key + "/share {'users':'lab'}");
        justBefore(ClusterCommand.SetDocument.class, () -> call(key + "/share {'users':'every-account'}"));
        refused(send(key + "/share {'users':'lab,shop'}"), 409, "ConcurrentModification");
        needsApproval(Act.DISABLE_MASTER_KEY, key + "/share {'users':'shop'}");
        call(key + "/share {'users':'every-account'}");
        needsApproval(Act.DISABLE_MASTER_KEY, key + "/share {'users':'shop'}");
        needsApproval(Act.DISABLE_MASTER_KEY, key + "/disable");
        call(key + "/disable");
        call(key + "/enable");
    }

    @ParameterizedTest
    @CsvSource({
        "alarms.webhook,CHANGE_DESTINATION",
        "audit.syslog,CHANGE_DESTINATION",
        "federation.ldap,CHANGE_IDENTITY_PROVIDER",
        "tls.acme,CHANGE_ENDPOINT"
    })
    void aRequestNamesEachChangedSetting(String section, Act act) {
        SettingKeys keys = new SettingKeys(List.of(
                new SettingKey(section, "url", SettingKey.Kind.TEXT, true, "", ""),
                new SettingKey(section, "token", SettingKey.Kind.SECRET, false, "", "")));
        AtomicInteger probes = new AtomicInteger();
        Component component = new Component(
                section,
                true,
                false,
                _ -> new Component.Candidate(Map.of(section, () -> "Test " + probes.incrementAndGet()), _ -> {}),
                List::of);
        Wiring.find(gateway, ClusterSettings.class)
                .watch()
                .load(new HostSettings(Optional.of(true), () -> keys, List.of(component), HostSettings.NONE.report()));
        String change = "POST config {'set':{'%1$s.url':'elsewhere','%1$s.token':'hush'}}".formatted(section);

        assertThat(needsApproval(act, change).toString()).contains("elsewhere").doesNotContain("hush");
        assertThat(probes).hasValue(1);
        call(change);
        assertThat(needsApproval(act, "POST config {'unset':'" + section + "'}").toString())
                .contains(section + ".url", section + ".token");
    }

    @Test
    void noOtherStoreIsCalledOrChangedWithoutApproval() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        HttpServer refusing = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        refusing.createContext("/", exchange -> {
            calls.incrementAndGet();
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        refusing.start();
        try {
            String endpoint = "http://127.0.0.1:" + refusing.getAddress().getPort();
            for (String name : List.of("west", "unused")) {
                remotes.put(
                        remotes.sealed(new Remote(name, endpoint, "eu-1", false, "", List.of("*"), 0, "KEY", ""), "s"));
            }
            StorageClass cold = new StorageClass(
                    VolumeId.ofTier(1),
                    "COLD",
                    "",
                    new StorageClass.Tier("west", "cold", "", "", false),
                    StorageClass.State.RECALLING);
            TestClasses.set(tiers, cold);
            Bucket bucket = group.given().bucket("new", ROOT);
            Map.of(
                            "PUT remotes/east {'endpoint':'" + endpoint + "','accessKey':'K','secretKey':'s'}",
                            Act.CHANGE_REMOTE,
                            "PUT buckets/new/adoption {'source':'west/old'}",
                            Act.CHANGE_REMOTE,
                            "PUT tiers/FAR {'place':'west/far'}",
                            Act.CHANGE_TIER,
                            "POST tiers/COLD/take-over",
                            Act.CHANGE_TIER)
                    .forEach((request, act) -> {
                        calls.set(0);
                        String id = approved(act, () -> send(request));
                        assertThat(calls).hasValue(0);
                        assertThat(send(request).text()).containsAnyOf("RemoteFailed", "may not write");
                        assertThat(calls).hasPositiveValue();
                        assertThat(stateOf(id)).isEqualTo("APPROVED");
                    });

            for (String change : List.of(
                    "PUT remotes/west {'bytesPerSecond':65536}", "PUT remotes/west/buckets/copy {'accounts':'lab'}")) {
                needsApproval(Act.CHANGE_REMOTE, change);
                group.forgetCalls();
                call(change);
                assertThat(group.commands()).isEmpty();
            }
            needsApproval(Act.CHANGE_REMOTE, "DELETE remotes/unused");
            tiers.change(cold, state -> state.with(new TierState.Claim("token", 1, false)));
            call("POST tiers/COLD/sweep");
            needsApproval(Act.GIVE_UP_DATA, "POST tiers/COLD/sweep {'deleteHeld':true}");
            needsApproval(Act.CHANGE_TIER, "DELETE tiers/COLD?force=true");
            replications.site().subscriptions().change(bucket, _ -> List.of(TestAdoptions.running("west", "old")));
            needsApproval(Act.GIVE_UP_DATA, "POST buckets/new/adoption/abort {'force':true}");
        } finally {
            refusing.stop(0);
        }
    }

    @Test
    void oneApprovalCoversAScheduleAndItsTrial() {
        node(Node.Role.METASERVER, "m1", "h1", Node.State.UP);
        String body = " {'location':'/backup','key':'YSBsZW5ndGh5IHNlY3JldA==','every':'1h','last':3}";
        String id = approved(Act.CHANGE_BACKUPS, () -> send("POST backup" + body));
        assertThat(call("GET approvals/" + id).toString()).contains("PutBackupSchedule", "1h");
        ask("POST backup" + body.replace("YSBsZW5ndGh5IHNlY3JldA==", "b3RoZXJz"));
        call("POST backup" + body);
        ask("PUT backup/schedule" + body.replace(":3", ":1"));
        call("PUT backup/schedule" + body);
        assertThat(stateOf(id)).isEqualTo("EXECUTED");

        now += 600_000;
        ask("POST backup" + body.replace("}", ",'takeOver':true}"));
        call("POST backup" + body);
    }

    @ParameterizedTest
    @CsvSource({
        "https://thief.test#@far.test, https://thief.test#@far.test",
        "https://thief.test?@far.test, https://thief.test?@far.test",
        "https://name:secret@far.test, https://[hidden]@far.test"
    })
    void approversSeeTheRealHost(String given, String shown) {
        node(Node.Role.METASERVER, "m1", "h1", Node.State.UP);
        String id = ask("POST backup {'location':'s3://b/p','endpoint':'" + given + "'}");

        assertThat(call("GET approvals/" + id).at("/arguments/endpoint").asString())
                .isEqualTo(shown);
    }

    @Test
    void approversSeeAValueThatIsCleared() {
        String id =
                ask("PUT remotes/east {'endpoint':'http://127.0.0.1:1','accessKey':'K','secretKey':'s','accounts':''}");

        assertThat(call("GET approvals/" + id).at("/arguments/accounts").asString())
                .isEqualTo("(empty)");
    }

    @Test
    void theAlarmOfAHalfDeletedAccountStays() throws Exception {
        user("lab", "dean", "none");
        approve(bob, ask("DELETE accounts/lab?force=true"));
        AccountId lab = group.accounts().stream()
                .filter(one -> one.name().equals("lab"))
                .findFirst()
                .orElseThrow()
                .id();
        justBefore(IdentityCommand.DeleteEntity.class, () -> group.given().bucket("late", lab));

        assertThat(send("DELETE accounts/lab?force=true").status()).isEqualTo(409);

        assertThat(identities.safeguards().weakenings().all()).anyMatch(one -> one.act() == Act.FORCE_DELETE_ACCOUNT);
    }
}
