package io.coffer.it.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.gateway.feature.address.LocalNetwork;
import io.coffer.it.HostNetwork;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Three hosts from {@code coffer setup} and {@code coffer join} with the real keepalived, and restic on a fourth. */
@OwnCluster
@Tag(Suite.CLUSTER)
class SharedAddressIT {
    private static final String NAME = "s3.example.test";
    private static final int SETTLED_PRIORITY = 150;

    /** Twice the time in which keepalived takes an address from a lower priority. */
    private static final Duration TAKEOVER = Duration.ofSeconds(8);

    private final List<PackagedHost> all = new ArrayList<>();
    private final AtomicInteger backups = new AtomicInteger();
    private final AtomicBoolean backingUp = new AtomicBoolean(true);
    private CompletableFuture<?> restic = CompletableFuture.completedFuture(true);
    private String shared = "";

    @Test
    void theAddressSurvivesItsHosts(@TempDir Path temp) throws Exception {
        HostNetwork.assumePossible();
        assumeTrue(LocalNetwork.SYSTEM.hasKeepalived(), "keepalived is not installed");
        assumeTrue(Files.exists(Path.of("/usr/bin/restic")), "restic is not installed");
        try (HostNetwork network = HostNetwork.make(4)) {
            try {
                shared = network.address(100);
                for (int number = 1; number <= 4; number++) {
                    all.add(new PackagedHost(network, number, temp));
                }
                theRootServiceTakesNoConfigurationText();
                setUp();
                String certificate = certificate(NAME);
                beginBackups();
                aStoppingHolderHandsOverForGood(certificate);
                aHolderWithoutMetaserversYields();
                aPartitionEndsWithOneHolder(network);
                moreAddressesThanHostsSpread(network);
                PackagedHost killed = aKilledHolderIsSucceeded();
                backingUp.set(false);
                restic.join();
                someHostHoldsItWithoutAMajority(killed);
            } catch (Exception | AssertionError e) {
                for (PackagedHost host : hosts()) {
                    System.err.println("The log of " + host.name + ":\n" + host.log() + host.threads());
                }
                throw e;
            } finally {
                backingUp.set(false);
                all.forEach(PackagedHost::close);
            }
        }
    }

    private void theRootServiceTakesNoConfigurationText() throws IOException {
        Path signal = client().file("/run/coffer-gateway/addresses");
        Files.writeString(signal, "1\n%s eth0 100 50 %s }\n".formatted(shared, client().address));
        await().until(() -> client().log().contains("is malformed"));
        assertThat(client().file("/run/coffer-address/keepalived.conf")).doesNotExist();
        Files.delete(signal);
    }

    private void setUp() throws IOException {
        String setup = "coffer setup --shared-name " + NAME + " --shared-address ";
        assertThat(host(1).attempt(setup + client().address + " --yes --disk /run/disk --address " + host(1).address)
                        .output())
                .contains(client().address + " is in use");
        String line = host(1).enter(setup + shared)
                .join()
                .lines()
                .filter(text -> text.startsWith("coffer join "))
                .findFirst()
                .orElseThrow();
        awaitHolder(host(1));

        host(2).sh("mount --bind /dev/null /usr/sbin/keepalived");
        assertThat(host(2).attempt(line + " --yes --disk /run/disk --address " + host(2).address)
                        .output())
                .contains("apt install keepalived");
        host(2).sh("test ! -e /etc/coffer && umount /usr/sbin/keepalived");
        List.of(host(2).enter(line), host(3).enter(line)).forEach(CompletableFuture::join);

        Files.copy(host(1).file("/etc/coffer/ca.pem"), client().file("/run/ca.pem"));
        client().sh("echo %s %s photos.%s >> /etc/hosts".formatted(shared, NAME, NAME));
        hosts().forEach(host -> awaitCheck(host, "servingz", 200));
        await().until(() -> listed(host(2)).path("candidates").size() == 3);
        PackagedHost holder = awaitHolder(host(1), host(2), host(3));
        await().until(() -> listed(host(2)).path("holders").toString().equals("[\"" + holder.name + "\"]"));
        assertThat(host(1).sh("coffer admin address list"))
                .contains(NAME)
                .containsPattern(shared + " +" + holder.name + " +store-1,store-.,store-. +100");
        assertThat(client().sh(curl(holder.address + ":9001/metrics")))
                .contains("coffer_shared_address_held{address=\"" + shared + "\"} 1");

        client().sh(signed("s3", NAME + ":9000/photos") + " -X PUT");
        client().sh(signed("s3", "photos." + NAME + ":9000/cat") + " -X PUT -d purr");
        assertThat(client().sh(signed("s3", shared + ":9000/photos/cat"))).isEqualTo("purr");
        assertThat(List.of(certificate(shared), certificate(NAME), certificate(host(1).address)))
                .doesNotHaveDuplicates();
    }

    private void beginBackups() throws IOException {
        PackagedHost.Key root = host(1).rootKey();
        String command =
                "AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s RESTIC_PASSWORD=secret restic --no-cache --cacert /run/ca.pem -r s3:https://%s:9000/backups "
                        .formatted(root.accessKey(), root.secretKey(), NAME);
        client().sh(command + "init");
        restic = CompletableFuture.runAsync(
                () -> {
                    while (backingUp.get()) {
                        client().sh("head -c 1000000 /dev/urandom > /run/data; " + command
                                + "backup --limit-upload 250 /run/data");
                        backups.incrementAndGet();
                    }
                },
                Thread::startVirtualThread);
        awaitBackup();
    }

    private void aStoppingHolderHandsOverForGood(String certificate) throws IOException {
        CompletableFuture<Process> ended = host(1).terminate();
        await().until(() -> !host(1).holds(shared));
        assertThat(host(1).file("/run/coffer-gateway/addresses"))
                .as("the gateway has asked for the move")
                .doesNotExist();
        PackagedHost successor = awaitHolder(host(2), host(3));
        assertThat(certificate(NAME)).isEqualTo(certificate);
        ended.join();
        awaitBackup();

        host(1).start();
        await().atMost(Duration.ofMinutes(3)).until(() -> Files.exists(host(1).file("/run/coffer-gateway/addresses")));
        client().sh("echo > /dev/tcp/%s/9000".formatted(host(1).address));
        await().until(() -> priority(host(1)) <= SETTLED_PRIORITY);
        await().atMost(Duration.ofMinutes(3)).until(() -> priority(host(1)) > SETTLED_PRIORITY);
        await().during(TAKEOVER).until(() -> holders(shared).equals(List.of(successor)));
        awaitBackup();
    }

    private void aHolderWithoutMetaserversYields() {
        PackagedHost holder = awaitHolder(host(1), host(2), host(3));
        for (PackagedHost other : except(holder)) {
            holder.sh("iptables -A INPUT -p tcp -s %s -j DROP".formatted(other.address));
        }
        awaitHolder(except(holder));
        awaitCheck(holder, "servingz", 503);
        awaitBackup();
        holder.sh("iptables -F");
        awaitCheck(holder, "servingz", 200);
    }

    private void aPartitionEndsWithOneHolder(HostNetwork network) throws IOException {
        PackagedHost holder = awaitHolder(host(1), host(2), host(3));
        for (PackagedHost other : except(holder)) {
            holder.sh("iptables -A INPUT -s %1$s -j DROP; iptables -A OUTPUT -d %1$s -j DROP".formatted(other.address));
        }
        await().until(() -> holders(shared).size() == 2);
        awaitBackup();
        network.heal(all.indexOf(holder) + 1);
        await().until(() -> holders(shared).size() == 1);
        awaitBackup();
    }

    private void moreAddressesThanHostsSpread(HostNetwork network) throws IOException {
        List<String> addresses =
                IntStream.range(100, 104).mapToObj(network::address).toList();
        for (String address : addresses.subList(1, 4)) {
            client().sh(signed("coffer-admin", host(2).address + ":9001/v1/shared-addresses/" + address) + " -X PUT");
        }
        await().untilAsserted(() -> {
            List<PackagedHost> holders = new ArrayList<>();
            for (String address : addresses) {
                assertThat(holders(address)).hasSize(1);
                holders.addAll(holders(address));
            }
            assertThat(holders).containsAll(hosts());
            // The addresses of the test network are not private, so each new one changes the root.
            Files.write(client().file("/run/next.pem"), Files.readAllBytes(host(1).file("/etc/coffer/ca.pem")));
            client().sh("mv /run/next.pem /run/ca.pem");
            assertThat(client().sh(signed("s3", addresses.getLast() + ":9000/photos/cat")))
                    .isEqualTo("purr");
        });
        host(2).sh("coffer admin address remove " + addresses.getLast());
        await().until(() -> holders(addresses.getLast()).isEmpty());
    }

    private PackagedHost aKilledHolderIsSucceeded() {
        PackagedHost holder = awaitHolder(host(1), host(2), host(3));
        holder.kill();
        PackagedHost successor = awaitHolder(except(holder));
        awaitBackup();
        await().until(() -> listed(successor).path("holders").toString().equals("[\"" + successor.name + "\"]"));
        assertThat(successor.sh("coffer admin status")).containsPattern(shared + ".*" + successor.name);
        return holder;
    }

    private void someHostHoldsItWithoutAMajority(PackagedHost killed) {
        except(killed)[0].kill();
        PackagedHost last = except(killed)[1];
        awaitCheck(last, "servingz", 503);
        awaitCheck(last, "readyz", 200);
        awaitHolder(last);

        last.kill();
        await().until(() -> holders(shared).isEmpty());
    }

    private PackagedHost[] except(PackagedHost one) {
        return hosts().stream().filter(host -> !host.equals(one)).toArray(PackagedHost[]::new);
    }

    private PackagedHost host(int number) {
        return all.get(number - 1);
    }

    private List<PackagedHost> hosts() {
        return all.stream().limit(3).toList();
    }

    private PackagedHost client() {
        return host(4);
    }

    private List<PackagedHost> holders(String address) throws IOException {
        List<PackagedHost> holders = new ArrayList<>();
        for (PackagedHost host : hosts()) {
            if (host.holds(address)) {
                holders.add(host);
            }
        }
        return holders;
    }

    private PackagedHost awaitHolder(PackagedHost... allowed) {
        PackagedHost holder = await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> holders(shared),
                        found -> found.size() == 1 && List.of(allowed).containsAll(found))
                .getFirst();
        System.out.println(Instant.now() + " " + holder.name + " holds the address after " + backups + " backups");
        return holder;
    }

    /** Waits for the end of the running backup. */
    private void awaitBackup() {
        int before = backups.get();
        await().atMost(Duration.ofMinutes(3)).until(() -> restic.isDone() || backups.get() > before);
        if (restic.isDone()) {
            restic.join();
        }
    }

    private void awaitCheck(PackagedHost host, String path, int status) {
        await().pollInterval(Duration.ofSeconds(1))
                .until(() -> client().attempt(curl(host.address + ":9001/" + path) + " -w ' %{http_code} '")
                        .output()
                        .contains(" " + status + " "));
    }

    private static int priority(PackagedHost host) {
        return Integer.parseInt(host.sh("awk '/^  priority/ {print $2}' /run/coffer-address/keepalived.conf")
                .strip());
    }

    private JsonNode listed(PackagedHost at) throws IOException {
        String answer = client().attempt(signed("coffer-admin", at.address + ":9001/v1/shared-addresses"))
                .output();
        return JsonMapper.shared()
                .readTree(answer.startsWith("{") ? answer : "{}")
                .path("addresses")
                .path(0);
    }

    private String certificate(String host) {
        String chain = client().sh(curl(host + ":9001/healthz") + " -w '%{certs}'");
        return chain.substring(chain.indexOf("-----BEGIN"), chain.indexOf("-----END"));
    }

    private static String curl(String target) {
        return "curl -fsS --max-time 30 --cacert /run/ca.pem https://" + target;
    }

    private String signed(String service, String target) throws IOException {
        PackagedHost.Key root = host(1).rootKey();
        return curl(target)
                + " -H x-amz-content-sha256:UNSIGNED-PAYLOAD --aws-sigv4 aws:amz:us-east-1:%s -u %s:%s"
                        .formatted(service, root.accessKey(), root.secretKey());
    }
}
