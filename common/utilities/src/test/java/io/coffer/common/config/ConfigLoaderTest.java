package io.coffer.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.unit.DataSize;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigLoaderTest {
    enum Durability {
        FSYNC,
        PAGE_CACHE
    }

    record Tls(String certificate, Optional<String> clientAuthority) {}

    record S3(
            HostPort listen, DataSize maxHeadBytes, Duration idleTimeout, List<String> baseDomains, Optional<Tls> tls) {
        S3() {
            this(
                    new HostPort("127.0.0.1", 9000),
                    DataSize.ofKiB(16),
                    Duration.ofMinutes(1),
                    List.of("s3.local"),
                    Optional.empty());
        }

        S3 {
            if (maxHeadBytes.bytes() < 1024) {
                throw new IllegalArgumentException("max-head-bytes must be at least 1 KiB");
            }
        }
    }

    record Disk(String path, int weight) {
        Disk() {
            this("", 100);
        }
    }

    record Server(S3 s3, Durability durability, List<Disk> disks, boolean quiet, long epoch, double ratio) {
        Server() {
            this(new S3(), Durability.FSYNC, List.of(), false, 7, 0.5);
        }
    }

    private static Server load(String yaml, Map<String, String> environment) throws ConfigException {
        return ConfigLoader.load(Server.class, new ConfigSource("c.yaml", yaml, environment, Set.of("COFFER_ADMIN")));
    }

    private static Server load(String yaml) throws ConfigException {
        return load(yaml, Map.of());
    }

    record Tracked(S3 s3, List<Disk> disks, GivenKeys given) {}

    @Test
    void theSourcesOfTheGivenKeysAreKnownButAreNoKey() throws ConfigException {
        String yaml = "s3: {listen: 'a:1', idle-timeout: 1m}\ndisks: [{path: a}]";
        GivenKeys given = ConfigLoader.load(
                        Tracked.class, new ConfigSource("c.yaml", yaml, Map.of("COFFER_S3_LISTEN", "b:2"), Set.of()))
                .given();
        assertThat(List.of("s3.listen", "s3.idle-timeout", "disks[0].path", "disks[0].weight"))
                .map(key -> given.sourceOf(key).name())
                .containsExactly("VARIABLE", "FILE", "FILE", "DEFAULT");
        assertThatThrownBy(() ->
                        ConfigLoader.load(Tracked.class, new ConfigSource("c.yaml", "given: {}", Map.of(), Set.of())))
                .hasMessageContaining("unknown key given");
    }

    @Test
    void aSectionIsLoadedFromTextsWithTheSameChecks() throws ConfigException {
        S3 s3 = ConfigLoader.loadSection(
                S3.class, "s3", Map.of("s3.base-domains", "a, b", "s3.tls.certificate", "c", "quiet", "x"));
        assertThat(s3.baseDomains()).containsExactly("a", "b");
        assertThat(s3.tls()).contains(new Tls("c", Optional.empty()));
        assertThatThrownBy(() -> ConfigLoader.loadSection(S3.class, "s3", Map.of("s3.max-head-bytes", "1 B")))
                .hasMessage("s3: max-head-bytes must be at least 1 KiB");
    }

    @Test
    void nothingGivenIsTheDefaults() throws ConfigException {
        assertThat(load("")).isEqualTo(new Server());
        assertThat(load("# only a comment\n")).isEqualTo(new Server());
        assertThat(load("s3:\ndisks: []\n")).isEqualTo(new Server());
    }

    @Test
    void everyKeyMapsToItsComponent() throws ConfigException {
        Server server = load("""
                s3:
                  listen: "[::1]:80"
                  max-head-bytes: 32 KiB
                  idle-timeout: 90 s
                  base-domains:
                    - a.example
                    - b.example
                  tls:
                    certificate: cert.pem
                    client-authority: ca.pem
                durability: page-cache
                disks:
                  - path: /data/1
                  - path: /data/2
                    weight: 50
                quiet: true
                epoch: 9000000000
                ratio: 0.25
                """);
        assertThat(server)
                .isEqualTo(new Server(
                        new S3(
                                new HostPort("::1", 80),
                                DataSize.ofKiB(32),
                                Duration.ofSeconds(90),
                                List.of("a.example", "b.example"),
                                Optional.of(new Tls("cert.pem", Optional.of("ca.pem")))),
                        Durability.PAGE_CACHE,
                        List.of(new Disk("/data/1", 100), new Disk("/data/2", 50)),
                        true,
                        9_000_000_000L,
                        0.25));
    }

    @Test
    void variablesOverrideTheFile() throws ConfigException {
        Server server = load(
                "s3: {listen: '127.0.0.1:1', max-head-bytes: 2 KiB}",
                Map.of(
                        "COFFER_S3_LISTEN", "127.0.0.1:2",
                        "COFFER_S3_BASE_DOMAINS", "x, y",
                        "COFFER_DURABILITY", "page-cache",
                        "COFFER_S3_TLS_CERTIFICATE", "c",
                        "COFFER_ADMIN", "not ours",
                        "PATH", "/bin"));
        assertThat(server.s3().listen()).isEqualTo(new HostPort("127.0.0.1", 2));
        assertThat(server.s3().maxHeadBytes()).isEqualTo(DataSize.ofKiB(2));
        assertThat(server.s3().baseDomains()).containsExactly("x", "y");
        assertThat(server.s3().tls()).contains(new Tls("c", Optional.empty()));
        assertThat(server.durability()).isEqualTo(Durability.PAGE_CACHE);
        assertThat(load("", Map.of("COFFER_S3_BASE_DOMAINS", "")).s3().baseDomains())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    's3: {lisen: x}'                  | c.yaml:1: unknown key s3.lisen; the nearest known is s3.listen
                    'durabilty: fsync'                | c.yaml:1: unknown key durabilty; the nearest known is durability
                    'disks: [{pth: x}]'               | c.yaml:1: unknown key disks[].pth; the nearest known is disks[].path
                    's3: {maxHeadBytes: 1}'           | c.yaml:1: unknown key s3.maxHeadBytes; the nearest known is s3.max-head-bytes
                    's3: {max-head-bytes: 5 bananas}' | c.yaml:1: s3.max-head-bytes: '5 bananas' is not a size such as 64 MiB
                    's3: {max-head-bytes: 10}'        | c.yaml:1: s3: max-head-bytes must be at least 1 KiB
                    's3: {idle-timeout: 30}'          | c.yaml:1: s3.idle-timeout: '30' is not a duration such as 250 ms, 30 s or 1 h
                    's3: {listen: 9000}'              | c.yaml:1: s3.listen: '9000' is not HOST:PORT
                    'durability: maybe'               | c.yaml:1: durability: 'maybe' is none of fsync, page-cache
                    'quiet: yes please'               | c.yaml:1: quiet: 'yes please' is neither true nor false
                    'epoch: 1x'                       | c.yaml:1: epoch: '1x' is not a number, or too large
                    'epoch:'                          | c.yaml:1: epoch has no value
                    'epoch: [1]'                      | c.yaml:1: epoch is one value
                    's3: 5'                           | c.yaml:1: s3 is a section of keys, not one value
                    's3: [5]'                         | c.yaml:1: s3 is a section of keys, not a list
                    's3: {base-domains: x}'           | c.yaml:1: s3.base-domains is a list: write [a, b], or each item on a line of its own behind '- '
                    's3: {base-domains: [::1]}'       | c.yaml:1: not YAML: a value that begins with ':', such as the address ::1, needs quotes
                    's3: {base-domains: [fd00::]}'    | c.yaml:1: s3.base-domains is a list of single values; one with brackets or a final ':' needs quotes
                    's3: {base-domains: [[fd00::1]]}' | c.yaml:1: s3.base-domains is a list of single values; one with brackets or a final ':' needs quotes
                    's3: {tls: {}}'                   | c.yaml: s3.tls.certificate is missing (or the variable COFFER_S3_TLS_CERTIFICATE)
                    '- a'                             | c.yaml:1: not a list of 'key: value' lines
                    'quiet: true\nquiet: false'       | c.yaml:2: 'quiet' is there twice
                    's3: {listen: a}\ns3.listen: b'   | c.yaml:2: 's3.listen' is there twice
                    's3: {listen: a}\ns3: {tls: b}'   | c.yaml:2: 's3' is there twice
                    's3.lisen: x'                     | c.yaml:1: unknown key s3.lisen; the nearest known is s3.listen
                    'disks: [{path: ~}]'              | c.yaml:1: disks[].path has no value
                    'disks: [{path: ~/data}]'         | c.yaml:1: disks[].path: '~' is not expanded here; write the full path
                    'disks: [{path: &a x}, {path: *a}]' | c.yaml:1: YAML aliases are not supported; write the value itself, in quotes if it begins with '*'
                    'disks: [&a {path: x}, {<<: *a}]' | c.yaml:1: YAML aliases are not supported; write the value itself, in quotes if it begins with '*'
                    'disks: [{path: !env DATA}]'      | c.yaml:1: YAML tags are not supported; write the value itself, in quotes if it begins with '!'
                    """)
    void mistakesAreNamedInOneLine(String yaml, String message) {
        assertThatThrownBy(() -> load(yaml.replace("\\n", "\n")))
                .isInstanceOf(ConfigException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource({"True,true", "TRUE,true", "yes,true", "On,true", "False,false", "no,false", "OFF,false"})
    void truthValuesHaveYamlsSpellings(String word, boolean meant) throws ConfigException {
        assertThat(load("quiet: " + word).quiet()).isEqualTo(meant);
        assertThat(load("", Map.of("COFFER_QUIET", word)).quiet()).isEqualTo(meant);
    }

    @ParameterizedTest
    @CsvSource({"no", "0123", "1e3", "0x10", "1_000", "1:30", "2030-01-31"})
    void aTextIsKeptAsItIsWritten(String text) throws ConfigException {
        assertThat(load("disks: [{path: " + text + "}]").disks()).containsExactly(new Disk(text, 100));
    }

    @Test
    void aVariableFillsAnEmptySectionButHidesNoWrongOne() throws ConfigException {
        Map<String, String> variables = Map.of("COFFER_S3_LISTEN", "a:1");
        assertThat(load("s3:", variables).s3().listen()).isEqualTo(new HostPort("a", 1));
        assertThatThrownBy(() -> load("s3: 5", variables))
                .hasMessage("c.yaml:1: s3 is a section of keys, not one value");
    }

    @Test
    void keysWithDotsAreNestedSections() throws ConfigException {
        assertThat(load("""
                        s3.tls.certificate: !!str c
                        s3:
                          idle-timeout: 5s
                          tls.client-authority: "*a"
                        s3.max-head-bytes: 2 KiB
                        """))
                .isEqualTo(
                        load(
                                "s3: {idle-timeout: 5s, max-head-bytes: 2 KiB, tls: {certificate: c, client-authority: '*a'}}"));
        assertThat(load("s3: ~")).isEqualTo(new Server());
    }

    @Test
    void variablesOfKubernetesServicesAreNoSettings() throws ConfigException {
        Map<String, String> pod = new HashMap<>();
        for (String service : List.of("COFFER", "COFFER_S3_TLS")) {
            pod.put(service + "_SERVICE_HOST", "127.0.0.1");
            pod.put(service + "_SERVICE_PORT", "9000");
            pod.put(service + "_SERVICE_PORT_ADMIN_PORT", "9000");
            pod.put(service + "_PORT", "tcp://127.0.0.1:9000");
            pod.put(service + "_PORT_9000_TCP", "tcp://127.0.0.1:9000");
            pod.put(service + "_PORT_9000_TCP_PROTO", "tcp");
            pod.put(service + "_PORT_9000_TCP_PORT", "9000");
            pod.put(service + "_PORT_9000_TCP_ADDR", "127.0.0.1");
        }
        assertThat(load("", pod)).isEqualTo(new Server());
        for (String mistake : List.of("COFFER_PORT", "COFFER_S3_PORT", "COFFER_S3_SERVICE_PORT", "COFFER_QUITE")) {
            Map<String, String> mistaken = new HashMap<>(pod);
            mistaken.put(mistake, "9000");
            assertThatThrownBy(() -> load("", mistaken)).hasMessageStartingWith("unknown variable " + mistake + ";");
        }
    }

    @Test
    void brokenYamlNamesItsLine() {
        assertThatThrownBy(() -> load("quiet: true\ns3: {listen\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageMatching("c\\.yaml:[23]: not YAML: [^\\n]+");
        assertThatThrownBy(() -> load("quiet: true\n---\nquiet: false\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("more than one document");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    s3:;  a: [b];   c: d;e: f | 3: not YAML: the indentation of this line fits none of the lines above
                    s3:;    a: b;   c: d;e: f | 3: not YAML: the indentation of this line fits none of the lines above
                    s3:;  a: b;   c: d;e: f   | 3: not YAML: this line is indented too far, or a value with ': ' lacks quotes
                    s3:;  a: [b;  c: d;e: f   | 2: not YAML: a '[' of this line is not closed, or its items lack a comma
                    s3:;  a: {b: c;e: f       | 2: not YAML: a '{' of this line is not closed, or its items lack a comma
                    s3:;  a: "b;  c: d;e: f   | 2: not YAML: a quotation mark of this line is not closed
                    s3:;  a: b;  c;e: f       | 3: not YAML: could not find expected ':'
                    s3:;  a: "b" c;e: f       | 2: not YAML: expected <block end>, but found '<scalar>'
                    """)
    void aSyntaxErrorHasItsCauseAndOneLineNumber(String yaml, String message) {
        assertThatThrownBy(() -> load(yaml.replace(';', '\n'))).hasMessage("c.yaml:" + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    's3:\n\tlisten: x'                | c.yaml:2: not YAML: a tab indents this line; YAML takes spaces only
                    's3:\n  listen:\u00a0x\n  idle-timeout: 1s' | c.yaml:2: not YAML: column 10 has U+00A0 NO-BREAK SPACE
                    '```yaml'                          | c.yaml:1: not YAML: found character '`' that cannot start any token. (Do not use ` for indentation)
                    'quiet: \u201ctrue\u201d'         | c.yaml:1: '\u201ctrue\u201d' has U+201C LEFT DOUBLE QUOTATION MARK; type it again
                    'quiet: \u00a0true'               | c.yaml:1: '\u00a0true' has U+00A0 NO-BREAK SPACE; type it again
                    '\u00a0quiet: true'               | c.yaml:1: '\u00a0quiet' has U+00A0 NO-BREAK SPACE; type it again
                    'durability: gr\ufffd\ufffde'       | c.yaml:1: 'gr\ufffd\ufffde' isn't in UTF-8; save the file in this encoding
                    """)
    void whatPeopleDontSeeIsNamed(String yaml, String message) {
        assertThatThrownBy(() -> load(yaml.replace("\\n", "\n").replace("\\t", "\t")))
                .isInstanceOf(ConfigException.class)
                .hasMessage(message);
    }

    @Test
    void filesOfWindowsEditorsAreRead(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("coffer.yaml");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(file, "\ufeffepoch: 12\r\nquiet: true\r\n".getBytes(charset));
            Server server = ConfigLoader.load(Server.class, ConfigSource.ofFile(file.toString(), Map.of(), Set.of()));
            assertThat(server.epoch()).isEqualTo(12);
            assertThat(server.quiet()).isTrue();
        }
    }

    @Test
    void wrongVariablesAreNamed() {
        assertThatThrownBy(() -> load("", Map.of("COFFER_S3_LISTN", "x")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("unknown variable COFFER_S3_LISTN; the nearest known is COFFER_S3_LISTEN");
        assertThatThrownBy(() -> load("", Map.of("COFFER_EPOCH", "x")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("variable COFFER_EPOCH: 'x' is not a number, or too large");
        assertThatThrownBy(() -> load("", Map.of("COFFER_S3_MAX_HEAD_BYTES", "1")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("variable COFFER_S3_MAX_HEAD_BYTES: max-head-bytes must be at least 1 KiB");
    }

    @Test
    void whatARecordSaysOfAValueHasTheLineOfThatValue() {
        assertThatThrownBy(() -> load("quiet: true\ns3:\n  listen: 127.0.0.1:1\n  max-head-bytes: 10\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessage("c.yaml:4: s3: max-head-bytes must be at least 1 KiB");
    }

    @Test
    void theSchemaListsEveryKeyWithItsVariableAndDefault() {
        assertThat(ConfigSchema.of(Server.class).keys())
                .containsExactly(
                        new ConfigKey("s3.listen", "COFFER_S3_LISTEN", "127.0.0.1:9000", false),
                        new ConfigKey("s3.max-head-bytes", "COFFER_S3_MAX_HEAD_BYTES", "16 KiB", false),
                        new ConfigKey("s3.idle-timeout", "COFFER_S3_IDLE_TIMEOUT", "1 min", false),
                        new ConfigKey("s3.base-domains", "COFFER_S3_BASE_DOMAINS", "s3.local", true),
                        new ConfigKey("s3.tls.certificate", "COFFER_S3_TLS_CERTIFICATE", "", false),
                        new ConfigKey("s3.tls.client-authority", "COFFER_S3_TLS_CLIENT_AUTHORITY", "", false),
                        new ConfigKey("durability", "COFFER_DURABILITY", "fsync", false),
                        new ConfigKey("disks[].path", "", "", false),
                        new ConfigKey("disks[].weight", "", "100", false),
                        new ConfigKey("quiet", "COFFER_QUIET", "false", false),
                        new ConfigKey("epoch", "COFFER_EPOCH", "7", false),
                        new ConfigKey("ratio", "COFFER_RATIO", "0.5", false));
    }

    record Inner(String c) {}

    record Ambiguous(Inner aB, Section a) {
        record Section(String bC) {}
    }

    @Test
    void keysThatWouldShareAVariableAreABug() {
        assertThatThrownBy(() -> ConfigSchema.of(Ambiguous.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("COFFER_A_B_C");
    }

    @Test
    void filesAreReadAndMissingOnesNamed(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("coffer.yaml"), "epoch: 12\n");
        ConfigSource source = ConfigSource.ofFile(file.toString(), Map.of(), Set.of());
        assertThat(ConfigLoader.load(Server.class, source).epoch()).isEqualTo(12);
        assertThatThrownBy(() -> ConfigSource.ofFile(directory + "/none", Map.of(), Set.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessage("no configuration file " + directory + "/none");
        assertThatThrownBy(() -> ConfigSource.ofFile(directory.toString(), Map.of(), Set.of()))
                .isInstanceOf(ConfigException.class);
        assertThat(ConfigLoader.load(Server.class, ConfigSource.ofEnvironment(Map.of("COFFER_EPOCH", "3"), Set.of()))
                        .epoch())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"localhost:80,localhost,80", "10.0.0.1:0,10.0.0.1,0", "'[2001:db8::1]:65535',2001:db8::1,65535"})
    void hostsAndPortsRoundTrip(String text, String host, int port) {
        HostPort parsed = HostPort.parse(text);
        assertThat(parsed).isEqualTo(new HostPort(host, port)).hasToString(text);
    }

    @ParameterizedTest
    @CsvSource({"localhost", ":80", "::1:80", "host:x", "host:65536", "host:-1", "'[]:80'"})
    void otherHostsAndPortsAreRefused(String text) {
        assertThatThrownBy(() -> HostPort.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
