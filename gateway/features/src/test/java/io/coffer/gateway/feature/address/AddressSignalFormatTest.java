package io.coffer.gateway.feature.address;

import static io.coffer.common.cluster.Node.State.UP;
import static io.coffer.gateway.feature.address.Gateways.SHARED;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.time.ManualTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored addresses, and the file that a gateway derives from them for the root service. */
class AddressSignalFormatTest {
    private static final String STORED = """
            s3.example.test
            192.0.2.100\t100\t0\t00000000-0000-0000-0000-000000000001 192.0.2.1 true\t00000000-0000-0000-0000-000000000002 192.0.2.2 false
            """;

    private final ManualTime time = new ManualTime(0);
    private final FakeNetwork network = new FakeNetwork();
    private final FileSystem runtime = new CrashableFileSystem();
    private final ClusterMap map = Gateways.map(UP, UP);
    private boolean serving = true;

    private AddressSignal start() {
        return new AddressSignal(Gateways.id(1), runtime, network, time);
    }

    /** Sends every second for some time, and returns the last file without its counter. */
    private String after(Duration duration, AddressSignal signal) throws IOException {
        signal.send();
        for (int second = 0; second < duration.toSeconds(); second++) {
            time.advance(Duration.ofSeconds(1));
            signal.send();
        }
        return runtime.exists(AddressSignal.SIGNAL_FILE)
                ? new String(runtime.readSmall(AddressSignal.SIGNAL_FILE, 1000), StandardCharsets.US_ASCII)
                        .replaceFirst("^\\d+\n", "")
                : "";
    }

    private static String line(int priority) {
        return "192.0.2.100 eth0 100 " + priority + " 192.0.2.1 192.0.2.2\n";
    }

    @Test
    void theStoredValueKeepsItsBytes() {
        SharedAddresses shared =
                Gateways.report(Gateways.sharing(map, SHARED), 1, true, map, 0).named("S3.example.test.");
        assertThat(StandardCharsets.UTF_8.decode(shared.encode()).toString()).isEqualTo(STORED);
        assertThat(SharedAddresses.decode(StandardCharsets.UTF_8.encode(STORED)))
                .isEqualTo(shared);
    }

    @Test
    void thePriorityFollowsTheFitnessOfTheGateway() throws IOException {
        AddressSignal signal = start();
        signal.listens(() -> serving);
        signal.follow(Gateways.sharing(map, SHARED));
        assertThat(after(Duration.ofSeconds(1), signal))
                .as("before the others know this host")
                .isEmpty();
        assertThat(after(AddressSignal.INTRODUCTION, signal)).isEqualTo(line(132));
        assertThat(after(AddressSignal.SETTLING, signal)).isEqualTo(line(182));
        serving = false;
        assertThat(after(Duration.ZERO, signal)).isEqualTo(line(82));
        serving = true;
        assertThat(after(Duration.ofSeconds(1), signal)).isEqualTo(line(132));
        signal.standAsideWhile(() -> !serving);
        serving = false;
        assertThat(after(Duration.ZERO, signal)).as("a host that was left out").isEmpty();
        serving = true;
        assertThat(after(Duration.ofSeconds(1), signal)).isEqualTo(line(132));
        signal.close();
        assertThat(after(Duration.ofSeconds(1), signal)).isEmpty();
    }

    @Test
    void aHostTakesNoAddressBeforeItsPortsAreOpen() throws IOException {
        AddressSignal signal = start();
        signal.follow(Gateways.sharing(map, SHARED));
        assertThat(after(Duration.ofMinutes(1), signal)).isEmpty();
        signal.listens(() -> serving);
        assertThat(after(Duration.ZERO, signal)).isEqualTo(line(132));
        signal.follow(SharedAddresses.NONE);
        assertThat(after(Duration.ZERO, signal)).isEmpty();
    }

    @Test
    void aHolderKeepsOneAddressAgainstEveryHostThatServesNoBetter() throws IOException {
        AddressSignal signal = start();
        signal.listens(() -> serving);
        signal.follow(Gateways.sharing(map, SHARED, "192.0.2.101"));
        network.held = List.of("192.0.2.101");
        assertThat(priorities(after(AddressSignal.INTRODUCTION, signal))).containsExactly("132", "183");
        network.held = List.of("192.0.2.101", SHARED);
        assertThat(priorities(after(AddressSignal.SETTLING, signal))).containsExactly("183", "181");
        serving = false;
        assertThat(priorities(after(Duration.ZERO, signal))).containsExactly("83", "81");
    }

    private static List<String> priorities(String lines) {
        return lines.lines().map(line -> line.split(" ", -1)[3]).toList();
    }

    @Test
    void eachAddressPrefersAnotherHostAndARemovedOneIsNoPeer() throws IOException {
        SharedAddresses three = Gateways.sharing(map, SHARED, "192.0.2.101", "192.0.2.102");
        AddressSignal signal = start();
        signal.listens(() -> serving);
        signal.follow(three);
        assertThat(priorities(after(AddressSignal.SETTLING, signal))).containsExactly("182", "181", "182");
        signal.follow(Gateways.report(three, 1, false, Gateways.map(UP), 0));
        assertThat(after(Duration.ZERO, signal)).startsWith("192.0.2.100 eth0 100 182 192.0.2.1\n");
    }
}
