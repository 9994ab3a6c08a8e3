package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.JoinedCluster;
import io.coffer.it.LoopbackHosts;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.WriteOnceLoad;
import io.coffer.it.history.ClusterHistory;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.SortedMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The walk of docs/operate/upgrade.md under load: this release takes the place of the previous one, process by process, then that one comes back,
 * and then this one again, and the upgrade is finished. Stock clients behind a load balancer never have to repeat a request.
 */
@OwnCluster
@Tag(Suite.UPGRADE)
class RollingUpgradeIT {
    /** With {@code -Dcoffer.processes=true} each is a process of the system, which takes several times as long. */
    private static final boolean SEPARATE = Boolean.getBoolean("coffer.processes");

    private static final String DIFFERS = "coffer_metadata_differs";
    private static final Duration SOON = Duration.ofMinutes(2);

    private static final Map<String, String> OF_GATEWAYS = Map.of(
            "COFFER_ENCRYPTION_CUSTOMER_KEYS",
            "always",
            "COFFER_ENCRYPTION_ROOT_KEY",
            Base64.getEncoder().encodeToString(new byte[32]));

    private static final List<DataKind> KINDS = List.of(
            DataKind.VERSION_5,
            DataKind.VERSION_6,
            DataKind.SPLIT,
            DataKind.VERSION_7,
            DataKind.VERSION_8,
            DataKind.DISK_BACKUP);

    private final List<Store> stores = new ArrayList<>();
    private final Map<OneOfEach, SortedMap<String, String>> written = new LinkedHashMap<>();

    /** The number of metadata groups. A cluster begins with the system group and three for buckets, and a split adds one. */
    private int groups = 4;

    /**
     * The previous release runs in this JVM, and its watch of the cluster map may throw while a process stops. Awaitility would take that for the
     * failure of whichever test is waiting at that moment.
     */
    @BeforeAll
    static void letThreadsFailAlone() {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    @AfterAll
    static void catchFailuresOfThreadsAgain() {
        Awaitility.catchUncaughtExceptionsByDefault();
    }

    @Test
    void eachReleaseTakesThePlaceOfTheOther(@TempDir Path directory) throws Exception {
        JoinedCluster.Launcher earlier = launcher(EarlierRelease.program());
        JoinedCluster.Launcher current = launcher(CofferCommand.program());
        Map<String, Map<String, String>> variables = Map.of("gateway-1", OF_GATEWAYS, "gateway-2", OF_GATEWAYS);
        try (JoinedCluster cluster = JoinedCluster.start(directory, new LoopbackHosts(), earlier, variables, 3, 3, 2)) {
            for (int i = 0; i < cluster.gateways().size(); i++) {
                try (Store store = new Store(
                        cluster.gateways().get(i),
                        cluster.adminInterfaces().get(i),
                        StoreProcess.ACCESS_KEY,
                        StoreProcess.SECRET_KEY)) {
                    stores.add(store.repeating());
                }
            }
            awaitWhole(cluster);
            Properties facts = new Properties();
            for (DataKind kind : KINDS) {
                kind.write(stores.getFirst(), facts);
            }
            groups++;
            ClusterHistory history = ClusterHistory.startLight("RollingUpgradeIT", cluster.gateways());
            try (LoadBalancer balancer = new LoadBalancer(cluster.gateways(), cluster.adminInterfaces())) {
                Awaitility.await().atMost(SOON).until(balancer::usesAllGateways);
                try (WriteOnceLoad load = new WriteOnceLoad(balancer.address(), "write-once", new Random())) {
                    Walk walk = new Walk(cluster, balancer, history, load);
                    walk.thereAndBackAndThere(earlier, current);
                    written.forEach(
                            (made, expected) -> assertThat(made.read(stores)).isEqualTo(expected));
                    walk.finish();
                    history.stop();
                    load.stop();
                    load.readBack();
                    history.say(load.answered() + " requests behind the load balancer, the longest took "
                            + load.longest().toMillis() + " ms");
                    walk.requireNoHarm();
                }
            } finally {
                history.stop();
            }
            history.judge(() -> cluster.adminStatus(0));
            written.forEach(this::requireAnswers);
            for (DataKind kind : KINDS) {
                kind.check(stores.getLast(), facts);
            }

            cluster.stop();
            // Each member has applied other parts of the logs with the rules of the earlier release.
            for (String name : cluster.names("metaserver")) {
                assertThat(ReplayedLogs.requireSameRows(directory.resolve(name + "/data/meta/raft"), directory))
                        .contains(
                                "RegisterDisk",
                                "MarkBehind",
                                "MemberCaughtUp",
                                "PutObject",
                                "ChangeVersion",
                                "RaiseClusterVersion");
            }
        } finally {
            stores.forEach(Store::close);
        }
    }

    private static JoinedCluster.Launcher launcher(Path program) throws IOException {
        return SEPARATE ? JoinedCluster.Launcher.of(program) : new LoadedRelease(program);
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(SOON)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    /** Every group of metadata has three members that follow, and every volume its copies. */
    private void awaitWhole(JoinedCluster cluster) {
        eventually(() -> {
            assertThat(cluster.adminStatus(0).path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(cluster.adminList(0, "metaservers")).hasSize(groups).allSatisfy(group -> {
                assertThat(group.path("members")).hasSize(3);
                assertThat(group.path("behind")).isEmpty();
            });
        });
    }

    private final class Walk {

        private final JoinedCluster cluster;
        private final LoadBalancer balancer;
        private final ClusterHistory history;
        private final WriteOnceLoad load;

        Walk(JoinedCluster cluster, LoadBalancer balancer, ClusterHistory history, WriteOnceLoad load) {

            this.cluster = cluster;
            this.balancer = balancer;
            this.history = history;
            this.load = load;
        }

        /** One process of each role at a time. The first metaserver leads the system group: it comes last twice, and then first. */
        void thereAndBackAndThere(JoinedCluster.Launcher earlier, JoinedCluster.Launcher current) throws Exception {
            replace(current, "metaserver-3", "dataserver-1", "gateway-1");
            writeWhileAllLead("one new metaserver, and a gateway of each release");
            replace(current, "metaserver-2", "dataserver-2", "gateway-2");
            replace(current, "metaserver-1", "dataserver-3");
            eventually(() -> assertThat(
                            cluster.admin(0, "status").path("redundancy").asString())
                    .isEqualTo("WHOLE"));

            replace(earlier, "metaserver-3", "dataserver-1", "gateway-1");
            replace(earlier, "metaserver-2", "dataserver-2", "gateway-2");
            writeWhileAllLead("one new metaserver, and old gateways");
            replace(earlier, "metaserver-1", "dataserver-3");

            replace(current, "metaserver-1", "dataserver-1");
            replace(current, "metaserver-2", "dataserver-2", "gateway-1");
            writeWhileAllLead("one old metaserver, and a gateway of each release");
            replace(current, "metaserver-3", "dataserver-3", "gateway-2");
        }

        /** A leader that has just taken over refuses to finish until it has heard every node, so the commands may be repeated. */
        void finish() throws Exception {
            assertThat(cluster.admin(0, "upgrade", "status").path("version").asInt())
                    .isEqualTo(EarlierRelease.CLUSTER_VERSION);
            eventually(() -> assertThat(cluster.admin(0, "upgrade", "finish")
                            .path("finished")
                            .asBoolean())
                    .isTrue());
            eventually(() -> assertThat(
                            cluster.admin(1, "upgrade", "check").path("ready").asBoolean())
                    .isTrue());
            for (String name : cluster.names("metaserver")) {
                eventually(() -> assertThat(cluster.metric(name, "coffer_metadata_version"))
                        .hasSize(groups)
                        .containsOnly((double) KnownVersions.OWN.newest()));
                assertThat(cluster.metric(name, DIFFERS)).hasSize(groups);
            }
            history.say("finished");
        }

        void requireNoHarm() throws IOException {
            assertThat(load.failures()).isEmpty();
            assertThat(load.retries())
                    .as("requests that were repeated behind the load balancer")
                    .isZero();
            for (String name : cluster.names("metaserver")) {
                assertThat(cluster.metric(name, DIFFERS))
                        .as("whether %s differs from a leader", name)
                        .doesNotContain(1.0);
            }
        }

        private void replace(JoinedCluster.Launcher release, String... names) throws Exception {
            // Before the restart, which clears a metaserver's alarm.
            requireNoHarm();
            cluster.replace(release, List.of(names));
            awaitWhole(cluster);
            Awaitility.await().atMost(SOON).until(balancer::usesAllGateways);
            history.say("replaced " + List.of(names));
        }

        /** Writes one of each kind, once both releases lead a group. */
        private void writeWhileAllLead(String what) {
            for (String name : cluster.names("metaserver")) {
                eventually(() -> assertThat(cluster.metric(name, "coffer_metadata_leads"))
                        .contains(1.0));
            }

            OneOfEach made = OneOfEach.write(stores, "stage-" + written.size());
            written.put(made, made.read(stores));
            history.say("written with " + what);
        }
    }

    /** The end of the upgrade starts the encryption of all objects, which may or may not have reached each one. */
    private void requireAnswers(OneOfEach made, Map<String, String> before) {
        Map<String, String> now = made.read(stores);
        assertThat(now.keySet()).isEqualTo(before.keySet());
        before.forEach((subject, answer) ->
                assertThat(now.get(subject)).as(subject).isIn(answer, OneOfEach.encrypted(answer)));
    }
}
