package io.coffer.it.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.gateway.feature.address.LocalNetwork;
import io.coffer.it.HostNetwork;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * In a redundant cluster, a stock client with its own defaults reports no error for any single failure, restart or burst. Four hosts from
 * {@code coffer setup} share an address, at which the {@link SteadyClients} work. The longest call of each event is printed.
 */
@OwnCluster
@Tag(Suite.CLUSTER)
class StockSdksIT {
    private static final int HOSTS = 4;
    private static final int BURST = Integer.getInteger("coffer.burst", 2000);
    private static final Duration SOON = Duration.ofMinutes(3);

    /** Longer than the ten seconds after which a drive counts as hanging, and than the deadline of a call to the metadata. */
    private static final Duration FAULT = Duration.ofSeconds(12);

    private final List<PackagedHost> hosts = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private String shared = "";

    @Test
    void noSdkReportsAnError(@TempDir Path temp) throws Exception {
        HostNetwork.assumePossible();
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        assumeTrue(LocalNetwork.SYSTEM.hasKeepalived(), "keepalived is not installed");
        assumeTrue(Files.exists(Path.of("/usr/sbin/nft")), "nftables is not installed");
        SteadyClients.assumeInstalled();
        Path goProgram = SteadyClients.compileGo(temp);
        try (LoopFileSystem below = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, 6000);
                LoopFileSystem drive = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, below.root(), 5000);
                HostNetwork network = HostNetwork.make(HOSTS)) {
            try {
                setUp(network, drive, temp);
                Path authority = Files.copy(hosts.getFirst().file("/etc/coffer/ca.pem"), temp.resolve("ca.pem"));
                try (SteadyClients clients = new SteadyClients(
                        "https://" + shared + ":9000",
                        authority,
                        hosts.getFirst().rootKey(),
                        goProgram)) {
                    events(clients, below);
                }
                assertThat(errors).isEmpty();
            } catch (Exception | AssertionError e) {
                for (PackagedHost host : hosts) {
                    System.err.println("The log of " + host.name + ":\n" + host.log());
                }
                throw e;
            } finally {
                hosts.forEach(PackagedHost::close);
            }
        }
    }

    private void setUp(HostNetwork network, LoopFileSystem drive, Path temp) throws IOException {
        shared = network.address(100);
        for (int number = 1; number <= HOSTS; number++) {
            hosts.add(new PackagedHost(network, number, temp).atFullSpeed());
        }
        hosts.getFirst().sh("mount --bind %s /run/disk".formatted(drive.root()));
        String join = hosts.getFirst()
                .enter("coffer setup --hosts %d --shared-name s3.example.test --shared-address %s"
                        .formatted(HOSTS, shared))
                .join()
                .lines()
                .filter(line -> line.startsWith("coffer join "))
                .findFirst()
                .orElseThrow();
        List<CompletableFuture<String>> joins = new ArrayList<>();
        for (PackagedHost host : hosts.subList(1, HOSTS)) {
            joins.add(host.enter(join));
        }
        joins.forEach(CompletableFuture::join);
        awaitWhole();
    }

    private void events(SteadyClients clients, LoopFileSystem belowDrive) throws Exception {
        clients.start();
        judge("the start", false, clients.awaitProgress());

        if (isChosen("hang")) {
            boolean holds = hosts.getFirst().holds(shared);
            try (AutoCloseable _ = belowDrive.freeze()) {
                Thread.sleep(FAULT);
            }
            recover("a hanging drive at " + (holds ? "the holder" : "another host"), false, clients);
        }
        if (isChosen("kill")) {
            kills(clients);
        }
        if (isChosen("freeze")) {
            freezes(clients);
        }
        if (isChosen("restart")) {
            restarts(clients);
        }
        if (isChosen("burst")) {
            clients.burst(BURST);
            recover("a burst of " + BURST, false, clients);
        }
        judge("the end", false, clients.finish());
    }

    private static boolean isChosen(String event) {
        return System.getProperty("coffer.events", event).contains(event);
    }

    private void kills(SteadyClients clients) throws IOException {
        PackagedHost holder = holder();
        holder.crash();
        awaitSuccessorOf(holder);
        holder.start();
        recover("a killed holder", true, clients);

        PackagedHost leader = otherLeader();
        leader.crash();
        leader.start();
        recover("a killed leader", false, clients);
    }

    private void freezes(SteadyClients clients) throws Exception {
        try (AutoCloseable _ = otherLeader().freeze()) {
            Thread.sleep(FAULT);
        }
        recover("a frozen leader", false, clients);

        PackagedHost holder = holder();
        try (AutoCloseable _ = holder.freeze()) {
            Thread.sleep(FAULT);
            awaitSuccessorOf(holder);
        }
        recover("a frozen holder", true, clients);
    }

    private void restarts(SteadyClients clients) throws IOException {
        for (PackagedHost host : hosts) {
            boolean holds = host.holds(shared);
            host.terminate().join();
            host.start();
            recover("a restart of " + (holds ? "the holder" : "another host"), holds, clients);
        }
    }

    private void recover(String event, boolean addressMoves, SteadyClients clients) {
        awaitWhole();
        judge(event, addressMoves, clients.awaitProgress());
    }

    /** No server can save a download whose connection breaks in the body, as it must when the address moves. */
    private void judge(String event, boolean addressMoves, List<SteadyClients.Call> calls) {
        Map<String, Long> longest = new TreeMap<>();
        int before = errors.size();
        int cut = 0;
        for (SteadyClients.Call call : calls) {
            boolean isCut = call.outcome().equals("cut");
            cut += isCut ? 1 : 0;
            if (call.failed() || isCut && !addressMoves) {
                errors.add(event + ": " + call);
            } else {
                longest.merge(call.sdk(), Long.parseLong(call.detail()), Math::max);
            }
        }
        errors.stream().skip(before).limit(5).forEach(System.out::println);
        System.out.printf(
                "%tT %s: %d calls, %d errors, %d cut downloads, the longest in milliseconds: %s%n",
                System.currentTimeMillis(), event, calls.size(), errors.size() - before, cut, longest);
    }

    /** Waits until the cluster can take the next failure: every host serves, has caught up and runs keepalived. */
    private void awaitWhole() {
        for (PackagedHost host : hosts) {
            await().atMost(SOON).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
                assertThat(host.file("/run/coffer-gateway/addresses")).exists();
                assertThat(host.file("/run/coffer-address/vrrp.pid")).exists();
                JsonNode status = ask(host, "status");
                assertThat(status.path("ready").asBoolean(false)
                                && status.path("redundancy").asString("").equals("WHOLE")
                                && status.path("nodesDown").asInt(1) == 0
                                && status.path("healthyDisks").asInt(0) == HOSTS)
                        .as("%s is whole: %s", host.name, status)
                        .isTrue();
            });
        }
    }

    private PackagedHost holder() {
        return await().until(this::holders, found -> found.size() == 1).getFirst();
    }

    private void awaitSuccessorOf(PackagedHost former) {
        await().until(this::holders, found -> found.size() == 1 && !found.contains(former));
    }

    private List<PackagedHost> holders() throws IOException {
        List<PackagedHost> holders = new ArrayList<>();
        for (PackagedHost host : hosts) {
            if (host.holds(shared)) {
                holders.add(host);
            }
        }
        return holders;
    }

    /** A host without the address, and if possible one that leads a metadata group. */
    private PackagedHost otherLeader() throws IOException {
        PackagedHost holder = holder();
        String leaders = ask(holder, "metaservers").findValues("leader").toString();
        List<PackagedHost> others =
                hosts.stream().filter(host -> !host.equals(holder)).toList();
        PackagedHost chosen = others.stream()
                .filter(host -> leaders.contains(host.name))
                .findFirst()
                .orElse(others.getFirst());
        System.out.println(holder.name + " holds the address, " + leaders + " lead, and " + chosen.name + " fails");
        return chosen;
    }

    private JsonNode ask(PackagedHost host, String route) throws IOException {
        PackagedHost.Key root = hosts.getFirst().rootKey();
        String answer = host.attempt(
                        "curl -fsS --max-time 10 --cacert /etc/coffer/ca.pem https://%s:9001/v1/%s -H x-amz-content-sha256:UNSIGNED-PAYLOAD --aws-sigv4 aws:amz:us-east-1:coffer-admin -u %s:%s"
                                .formatted(host.address, route, root.accessKey(), root.secretKey()))
                .output();
        return JsonMapper.shared().readTree(answer.startsWith("{") || answer.startsWith("[") ? answer : "{}");
    }
}
