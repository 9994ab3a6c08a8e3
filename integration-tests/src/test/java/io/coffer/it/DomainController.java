package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import com.unboundid.ldap.sdk.RDN;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Debian's Samba as the controller of the domain {@code example.test}, on a host of a test's network, with the certificate that it makes by default. */
public final class DomainController implements AutoCloseable {
    public static final String REALM = "EXAMPLE.TEST";
    public static final String HOST_NAME = "dc.example.test";
    public static final String BASE = "DC=example,DC=test";

    /** The password of every user, including Administrator. */
    public static final String PASSWORD = "Pass word=123%";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int LDAPS_PORT = 636;

    private final HostNetwork network;
    private final int host;
    private final Path directory;
    private final LDAPConnection administrator;

    /** Skips the test without the packages. */
    public static void assumePossible() {
        for (String file : List.of(
                "/usr/sbin/samba", "/usr/sbin/winbindd", "/usr/sbin/sssd", "/usr/share/samba/setup/provision.ldif")) {
            assumeTrue(Files.exists(Path.of(file)), file + " is missing");
        }
    }

    DomainController(HostNetwork network, int host, Path directory) throws Exception {
        this.network = network;
        this.host = host;
        this.directory = Files.createDirectories(directory);
        List<String> provision = new ArrayList<>(List.of(
                "samba-tool",
                "domain",
                "provision",
                "--configfile=" + Files.writeString(directory.resolve("empty.conf"), ""),
                "--targetdir=" + directory,
                "--realm=" + REALM,
                "--domain=EXAMPLE",
                "--host-name=dc",
                "--host-ip=" + address(),
                "--server-role=dc",
                "--adminpass=" + PASSWORD));
        Stream.of("vfs objects=acl_xattr xattr_tdb", "server services=s3fs rpc ldap cldap kdc winbindd dns")
                .forEach(option -> provision.add("--option=" + option));
        Process making = start(provision);
        try {
            assertThat(making.waitFor(TIMEOUT) && making.exitValue() == 0)
                    .as(log())
                    .isTrue();
            Process samba = start(List.of(
                    "samba",
                    "--interactive",
                    "--model=single",
                    "--configfile=" + directory + "/etc/smb.conf",
                    "--option=dns forwarder="));
            administrator = await().atMost(TIMEOUT)
                    .failFast(() -> assertThat(samba.isAlive()).as(log()).isTrue())
                    .ignoreExceptions()
                    .until(this::connect, Objects::nonNull);
        } catch (Exception | AssertionError e) {
            network.endProcesses(host);
            throw e;
        }
    }

    /** It runs with its own system directories. */
    private Process start(List<String> command) throws IOException {
        String mounts =
                "for d in /run /var/lib/samba /var/log/samba /var/cache/samba; do mount -t tmpfs tmpfs $d; done; mkdir /run/samba; TDB_NO_FSYNC=1 exec \"$@\"";
        return new ProcessBuilder(HostNetwork.join(
                        HostNetwork.join(network.on(host), "sh", "-ec", mounts, "sh"), command.toArray(String[]::new)))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    private LDAPConnection connect() throws IOException, LDAPException {
        return new LDAPConnection(
                Trust.ofFile(authority().toString()).sockets(),
                address(),
                LDAPS_PORT,
                "Administrator@" + REALM,
                PASSWORD);
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
    }

    public String address() {
        return network.address(host);
    }

    /** The PEM file of its certificate's authority. */
    public Path authority() {
        return directory.resolve("private/tls/ca.pem");
    }

    public static String dn(String commonName) {
        return new RDN("CN", commonName) + ",CN=Users," + BASE;
    }

    /** Returns the person's DN. */
    public String addPerson(String login, String commonName) throws LDAPException {
        administrator.add(
                dn(commonName),
                new Attribute("objectClass", "user"),
                new Attribute("sAMAccountName", login),
                new Attribute("unicodePwd", ('"' + PASSWORD + '"').getBytes(StandardCharsets.UTF_16LE)),
                new Attribute("userAccountControl", "512"));
        return dn(commonName);
    }

    /** Returns the group's DN. */
    public String addGroup(String name, String... memberDns) throws LDAPException {
        administrator.add(dn(name), new Attribute("objectClass", "group"), new Attribute("sAMAccountName", name));
        set(dn(name), "member", memberDns);
        return dn(name);
    }

    public void disable(String dn) throws LDAPException {
        set(dn, "userAccountControl", "514");
    }

    public void set(String dn, String attribute, String... values) throws LDAPException {
        administrator.modify(dn, new Modification(ModificationType.REPLACE, attribute, values));
    }

    public boolean hasComputer(String name) throws LDAPException {
        return administrator.getEntry("CN=" + name + ",CN=Computers," + BASE) != null;
    }

    @Override
    public void close() throws IOException {
        administrator.close();
        network.endProcesses(host);
    }
}
