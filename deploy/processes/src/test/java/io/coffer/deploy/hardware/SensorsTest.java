package io.coffer.deploy.hardware;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.io.Tool;
import io.coffer.deploy.config.HardwareConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Redfish mock on loopback, and a script in place of ipmitool. All samples are hand-made in the formats of the two. */
final class SensorsTest {
    private static final String HANGS = "hangs";

    private final Map<String, String> resources = new ConcurrentHashMap<>();
    private HttpServer bmc;
    private FakeHost host;

    @BeforeEach
    void startMock(@TempDir Path root) throws IOException {
        host = new FakeHost(root);
        host.write("password", "\uFEFFs3cret pass\r\n");
        bmc = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        bmc.createContext("/", this::answer);
        bmc.start();
        put("", "{'Members':[{'@odata.id':'~/1'}]}");
        put("/1", "{'Power':{'@odata.id':'~/1/Power'},'Thermal':{'@odata.id':'~/1/Thermal'}}");
        put("/1/Power", """
                {'PowerSupplies':[{'MemberId':'0','Name':'PSU','Status':{'State':'Enabled','Health':'OK'}},
                  {'MemberId':'1','Name':'PSU','Status':{'State':'UnavailableOffline','Health':'Critical'}},
                  {'MemberId':'2','Name':'PSU','Status':{'State':'Absent'}}]}""");
        put("/1/Thermal", """
                {'Fans':[{'Name':'Fan 1','Reading':2100,'ReadingUnits':'RPM','Status':{'State':'Enabled','Health':'OK'}}],
                 'Temperatures':[{'Name':'Inlet','ReadingCelsius':41.2,'Status':{'State':'Enabled','Health':'Warning'}},
                  {'Name':'CPU 2','ReadingCelsius':null,'Status':{'State':'Disabled','Health':null}}]}""");
    }

    @AfterEach
    void stopMock() {
        bmc.stop(0);
    }

    private void put(String path, String json) {
        resources.put("/redfish/v1/Chassis" + path, json.replace('\'', '"').replace("~", "/redfish/v1/Chassis"));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = resources.getOrDefault(exchange.getRequestURI().toString(), "");
        if (body.equals(HANGS)) {
            return;
        }
        String expected =
                "Basic " + Base64.getEncoder().encodeToString("reader:s3cret pass".getBytes(StandardCharsets.UTF_8));
        try (exchange) {
            boolean known = expected.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(!known ? 401 : body.isEmpty() ? 404 : 200, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private HardwareConfig.Redfish settings() {
        return new HardwareConfig.Redfish(
                "http://127.0.0.1:" + bmc.getAddress().getPort(), "reader", host.root + "/password", "");
    }

    private List<String> redfish(Duration limit) throws IOException {
        try (Redfish redfish = new Redfish(settings(), limit)) {
            return lines(redfish.read());
        }
    }

    private List<String> redfish() throws IOException {
        return redfish(Duration.ofMinutes(1));
    }

    private static List<String> lines(List<Sensor> sensors) {
        return sensors.stream()
                .map(one -> one.kind() + "|" + one.name() + "|" + one.condition() + "|" + one.reading())
                .toList();
    }

    @Test
    void redfishIsReadFromPowerAndThermal() throws IOException {
        assertThat(redfish())
                .containsExactly(
                        "POWER_SUPPLY|PSU 0|GOOD|Enabled",
                        "POWER_SUPPLY|PSU 1|FAILING|UnavailableOffline",
                        "FAN|Fan 1|GOOD|2100 RPM",
                        "TEMPERATURE|Inlet|WARNING|41 °C",
                        "TEMPERATURE|CPU 2|UNKNOWN|Disabled");
    }

    @Test
    void redfishIsReadFromTheNewerSubsystems() throws IOException {
        put(
                "/1",
                "{'PowerSubsystem':{'@odata.id':'~/p'},'ThermalSubsystem':{'@odata.id':'~/t'},'Sensors':{'@odata.id':'~/s'}}");
        put("/p", "{'PowerSupplies':{'@odata.id':'~/p/all'}}");
        put("/p/all", "{'Members':[{'@odata.id':'~/p/1'}]}");
        put("/p/1", "{'Name':'Bay 1','Status':{'State':'Enabled','Health':'Warning'}}");
        put("/t", "{'Fans':{'@odata.id':'~/t/all'}}");
        put("/t/all", "{'Members':[{'@odata.id':'~/t/1'}]}");
        put("/t/1", "{'Name':'Fan','SpeedPercent':{'Reading':45},'Status':{'State':'Enabled','Health':'OK'}}");
        put("/s", "{'Members':[{'@odata.id':'~/s/1'},{'@odata.id':'~/s/2'}]}");
        put(
                "/s/1",
                "{'Name':'CPU','ReadingType':'Temperature','Reading':44,'ReadingUnits':'Cel','Status':{'Health':'OK'}}");
        put("/s/2", "{'Name':'12 V','ReadingType':'Voltage','Reading':12.1,'Status':{'Health':'OK'}}");
        assertThat(redfish())
                .containsExactly(
                        "POWER_SUPPLY|Bay 1|WARNING|Enabled", "FAN|Fan|GOOD|45 %", "TEMPERATURE|CPU|GOOD|44 °C");
    }

    @Test
    void everyPageOfACollectionIsRead() throws IOException {
        put("", "{'Members':[{'@odata.id':'~/0'}],'@odata.nextLink':'~?$skip=1'}");
        put("?$skip=1", "{'Members':[{'@odata.id':'~/1'}],'Members@odata.nextLink':null}");
        put("/0", "{}");
        put("/1", "{'Sensors':{'@odata.id':'~/s'}}");
        put(
                "/s",
                "{'Members':[{'@odata.id':'~/s/1'}],'Members@odata.nextLink':'"
                        + settings().address() + "~/s?$skip=1&$top=2'}");
        put(
                "/s?$skip=1&$top=2",
                "{'Members':[{'@odata.id':'~/s/1'},{'@odata.id':'~/s/2'}],'Members@odata.nextLink':'~/s?$skip=3'}");
        put("/s?$skip=3", "{'Members':[],'Members@odata.nextLink':'~/s?$skip=4'}");
        put("/s/1", "{'Name':'Bay 1','ReadingType':'Temperature','Reading':35,'Status':{'Health':'OK'}}");
        put("/s/2", "{'Name':'Bay 2','ReadingType':'Temperature','Reading':81,'Status':{'Health':'Critical'}}");
        assertThat(redfish()).containsExactly("TEMPERATURE|Bay 1|GOOD|35 °C", "TEMPERATURE|Bay 2|FAILING|81 °C");

        put("", "{'Members':[" + "{},".repeat(200) + "{}],'Members@odata.nextLink':'~'}");
        assertThatThrownBy(this::redfish).hasMessage("a Redfish collection has more than 500 members");
    }

    /** Both links lead to the mock under another name, so following them would succeed. */
    @Test
    void thePasswordFollowsNoLinkToAnotherHost() {
        String other = "//localhost:" + bmc.getAddress().getPort() + "~/1";
        for (String link : List.of(other, "http:" + other)) {
            for (String collection :
                    List.of("{'Members':[{'@odata.id':'%s'}]}", "{'Members':[{}],'Members@odata.nextLink':'%s'}")) {
                put("", collection.formatted(link));
                assertThatThrownBy(this::redfish).hasMessageEndingWith("links to a resource outside its /redfish");
            }
        }
    }

    @Test
    void failuresNameTheirCauseAndNeverThePassword() throws IOException {
        put("/1/Power", "<html>");
        assertThatThrownBy(this::redfish).hasMessageEndingWith("/Power is not JSON");
        put("/1/Power", " ".repeat(2 << 20));
        assertThatThrownBy(this::redfish).hasMessageContaining("/Power cannot be read");
        host.write("password", "wrong-secret");
        assertThatThrownBy(this::redfish).hasMessage(settings().address() + " refuses the Redfish user or password");
        put("", HANGS);
        assertThatThrownBy(() -> redfish(Duration.ofMillis(200))).hasMessageContaining("Timeout");
    }

    @Test
    void anAddressThatWouldExposeThePasswordIsRefused() {
        for (String address : List.of("http://bmc.invalid", "https://reader:secret@bmc.invalid", "bmc.invalid")) {
            assertThatThrownBy(() -> new HardwareConfig.Redfish(address, "reader", "password", ""))
                    .hasMessage("address must be https://HOST or https://HOST:PORT");
        }
    }

    @Test
    void theLastReadingsCountUntilThreeRequestsHaveFailed() throws Exception {
        AgentFiles files = new AgentFiles(host.root);
        try (HardwareAgent agent = new HardwareAgent(host.config("", settings()), files, InstantSource.system())) {
            agent.readSensors();
            put("", "");
            agent.readSensors();
            agent.readSensors();
            assertThat(files.read().sensors()).hasSize(5);
            assertThat(files.read().problem()).isEmpty();
            agent.readSensors();
            HardwareReport report = files.read();
            assertThat(report.sensors()).isEmpty();
            assertThat(report.problem())
                    .startsWith("the sensors cannot be read")
                    .endsWith("answers with status 404");
        }
    }

    @Test
    void ipmitoolIsJudgedByItsStatusAndItsWords() throws Exception {
        host.write("Power Supply", """
                Status           | 62h | ok  | 10.1 | Presence detected
                Status           | 63h | ok  | 10.2 | Presence detected, Power Supply AC lost
                PS Redundancy    | 77h | ok  |  7.1 | Redundancy Lost
                """);
        host.write("Fan", """
                FAN1             | 41h | ok  | 29.1 | 5400 RPM
                FAN2             | 42h | lcr | 29.2 | 300 RPM
                FAN3             | 43h | ns  | 29.3 | No Reading
                """);
        host.write("Temperature", "Inlet Temp       | 04h | unc |  7.1 | 43 degrees C\n");
        Ipmitool ipmitool = new Ipmitool(new Tool(host.tool("ipmitool", "cat \"$3\""), Duration.ofMinutes(1)));
        assertThat(lines(ipmitool.read()))
                .containsExactly(
                        "POWER_SUPPLY|Status 10.1|GOOD|Presence detected",
                        "POWER_SUPPLY|Status 10.2|FAILING|Presence detected, Power Supply AC lost",
                        "POWER_SUPPLY|PS Redundancy|WARNING|Redundancy Lost",
                        "FAN|FAN1|GOOD|5400 RPM",
                        "FAN|FAN2|FAILING|300 RPM",
                        "TEMPERATURE|Inlet Temp|WARNING|43 °C");

        host.tool("ipmitool", "echo 'Could not open device' >&2; exit 1");
        assertThatThrownBy(ipmitool::read).hasMessageEndingWith("ended with code 1: Could not open device");
    }
}
