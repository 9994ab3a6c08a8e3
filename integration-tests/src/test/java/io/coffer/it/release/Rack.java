package io.coffer.it.release;

import io.coffer.it.HostNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The machines of the manual's pages: up to four hosts from {@code store-1} on, their shared name {@code s3.example.com}, and the client {@code office}. */
final class Rack implements AutoCloseable {
    static final int HOSTS = 4;
    static final int OFFICE = 5;

    private static final int SHARED = 100;

    /** debootstrap does not find the last one, which {@code aws} needs under a virtual name. */
    private static final String[] OFFICE_PACKAGES = {"restic", "prometheus", "awscli", "python3-cffi-backend"};

    final HostNetwork network;
    final SystemdHost office;

    private final Path directory;
    private final Map<Integer, RackHost> hosts = new TreeMap<>();
    private Map<String, Path> mounts = Map.of();
    private String clockOption = "";

    /** Whether the hosts get settings that spare the processors and the memory, which they share. */
    private boolean isSmall = true;

    private Rack(Path directory, HostNetwork network, SystemdHost office) {
        this.directory = directory;
        this.network = network;
        this.office = office;
    }

    /** Has only the office at first. Skips the test, and says why, where it cannot be built or there is no package. */
    static Rack build(Path directory) throws IOException, InterruptedException {
        SystemdHost.assumePossible();
        HostNetwork.assumePossible();
        Release.assumeDeb();
        HostNetwork network = HostNetwork.make(OFFICE);
        try {
            Rack rack = new Rack(
                    directory,
                    network,
                    SystemdHost.boot(directory, "office", network, OFFICE, Map.of(), OFFICE_PACKAGES));
            rack.name(rack.office);
            return rack;
        } catch (IOException | InterruptedException | RuntimeException e) {
            network.close();
            throw e;
        }
    }

    String sharedAddress() {
        return network.address(SHARED);
    }

    /** Gives the hosts that boot from now on the clock in a file. */
    void useClock(Path file) {
        mounts = Map.of("/opt/clock", file);
        clockOption = "-Dcoffer.clock-error-file=/opt/clock";
    }

    /** The prefix of a command that must have the hosts' clock. */
    String withClock() {
        return clockOption.isEmpty() ? "" : "export COFFER_JAVA_OPTS=" + clockOption + "; ";
    }

    /** The hosts that boot from now on get no settings. */
    void keepDefaults() {
        isSmall = false;
    }

    /** Runs {@code coffer admin} on the first host. */
    String admin(String words) throws IOException, InterruptedException {
        return host(1).sh(withClock() + "coffer admin " + words);
    }

    /** Boots a fresh system without the package, whose blank drives are not plugged in. It takes the place of any host that had the number. */
    RackHost boot(int number, String... serials) throws IOException, InterruptedException {
        return boot(directory, number, serials);
    }

    /** The same with the system's files in this directory. */
    RackHost boot(Path systemDisk, int number, String... serials) throws IOException, InterruptedException {
        RackHost host = new RackHost(directory, systemDisk, "store-" + number, network, number, mounts, serials);
        hosts.put(number, host);
        name(host.system);
        if (isSmall || !clockOption.isEmpty()) {
            host.system.sh("mkdir -p /etc/coffer; cat > /etc/coffer/node.env <<< 'COFFER_JAVA_OPTS=%s%s'"
                    .formatted(clockOption, isSmall ? " -XX:TieredStopAtLevel=1\nCOFFER_MEMORY=2GiB" : ""));
        }
        return host;
    }

    private void name(SystemdHost host) throws IOException, InterruptedException {
        StringBuilder names = new StringBuilder(sharedAddress() + " s3.example.com");
        for (int number = 1; number <= HOSTS; number++) {
            names.append("\n%s store-%d".formatted(network.address(number), number));
        }
        host.sh("cat >> /etc/hosts <<< '" + names + "'");
    }

    List<Integer> numbers() {
        return List.copyOf(hosts.keySet());
    }

    RackHost drives(int number) {
        return Objects.requireNonNull(hosts.get(number));
    }

    SystemdHost host(int number) {
        return drives(number).system;
    }

    /** The machine with this host name. */
    SystemdHost host(String name) {
        return name.equals("office") ? office : host(Integer.parseInt(name.substring("store-".length())));
    }

    /** Cuts the power of some hosts at once. Their cables stay pulled, because a dead host is silent, whereas this machine's kernel would refuse connections. */
    void destroy(int... numbers) throws IOException, InterruptedException {
        for (int number : numbers) {
            network.cut(number);
        }
        for (int number : numbers) {
            kill(number);
            drives(number).close();
        }
    }

    /** Cuts the power of a host until {@link #start}. */
    void kill(int number) throws IOException, InterruptedException {
        network.cut(number);
        host(number).kill();
        // The kernel of a real host takes its addresses with it.
        Release.run(
                directory, Map.of(), "ip", "-n", network.namespace(number), "address", "flush", "to", sharedAddress());
    }

    void start(int number) throws IOException, InterruptedException {
        network.heal(number);
        host(number).start();
    }

    /** Takes a host out of the rack. */
    void discard(int number) throws IOException, InterruptedException {
        destroy(number);
        hosts.remove(number);
    }

    /** Gives the fresh systems of destroyed hosts the drives with these serial numbers, whose first digit is their first host. */
    void reinstall(Map<Integer, List<String>> drives) throws IOException, InterruptedException {
        Map<Integer, RackHost> former = Map.copyOf(hosts);
        for (Map.Entry<Integer, List<String>> one : new TreeMap<>(drives).entrySet()) {
            network.heal(one.getKey());
            RackHost host = boot(one.getKey());
            for (String serial : one.getValue()) {
                host.take(Objects.requireNonNull(former.get(serial.charAt(0) - '0')), serial);
                host.plug(serial);
            }
        }
    }

    /** The access key in a file among the keys of a host's metaserver. */
    TargetKey keyIn(int number, String file) throws IOException, InterruptedException {
        List<String> pair = host(number)
                .sh("awk '{print $2}' /var/lib/coffer/metaserver/keys/" + file)
                .lines()
                .toList();
        return new TargetKey(pair.get(0), pair.get(1));
    }

    /** The hosts that have the shared address. */
    List<Integer> holders() throws IOException, InterruptedException {
        List<Integer> holders = new ArrayList<>();
        for (int number : numbers()) {
            if (!host(number).sh("ip -o address show to " + sharedAddress()).isEmpty()) {
                holders.add(number);
            }
        }
        return holders;
    }

    void printJournals() throws IOException, InterruptedException {
        for (int number : numbers()) {
            note(host(number)
                    .attempt(
                            "hostname; coffer admin health || true; journalctl --no-pager --lines=300 --unit='coffer*'")
                    .output());
        }
    }

    static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    static void await(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(assertion);
    }

    static void note(String text) {
        System.out.println("%tT".formatted(LocalTime.now(ZoneOffset.UTC)) + " " + text.stripTrailing());
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (network;
                office) {
            for (RackHost host : hosts.values()) {
                host.close();
            }
        }
    }
}
