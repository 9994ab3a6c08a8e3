package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.coffer.common.id.ClusterId;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.rpc.ConstrainedAuthority.Grant;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Real clients judge the cluster's chains, and certificates that a thief of the authority's key has signed. Each certificate has its own server on a loopback
 * address, which notes whether a request arrives.
 */
@Tag(Suite.COUNTERPARTS)
final class TrustStoresIT {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String FOREIGN_ADDRESS = "127.0.1.1";
    private static final String BANK = "www.bank.example";
    private static final String REQUEST = "GET / HTTP/1.0\r\n\r\n";

    private static final String GO_CLIENT = """
            package main

            import ("crypto/tls"; "crypto/x509"; "io"; "os")

            func main() {
                pem, _ := os.ReadFile(os.Args[1])
                roots := x509.NewCertPool()
                roots.AppendCertsFromPEM(pem)
                for at := 2; at < len(os.Args); at += 2 {
                    if c, err := tls.Dial("tcp", os.Args[at], &tls.Config{RootCAs: roots, ServerName: os.Args[at+1]}); err == nil {
                        c.Write([]byte("GET / HTTP/1.0\\r\\n\\r\\n"))
                        io.ReadAll(c)
                    }
                }
            }
            """;

    /** Takes the packages' directory, the roots, and sockets with their hosts. A tunnel leads to the socket, because the client cannot be told an address. */
    private static final String RUSTLS_CLIENT = """
            import select, socket, socketserver, sys, threading
            sys.path.insert(0, sys.argv[1])
            from obstore.exceptions import BaseError
            from obstore.store import HTTPStore

            class Tunnel(socketserver.StreamRequestHandler):
                def handle(self):
                    while self.rfile.readline().strip():
                        pass
                    with socket.create_connection(address.split(":")) as site:
                        self.wfile.write(b"HTTP/1.1 200 OK\\r\\n\\r\\n")
                        other = {site: self.request, self.request: site}
                        while data := (ready := select.select(other, [], [])[0][0]).recv(65536):
                            other[ready].sendall(data)

            tunnel = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Tunnel)
            tunnel.daemon_threads = True
            threading.Thread(target=tunnel.serve_forever, daemon=True).start()
            options = {"root_certificate": open(sys.argv[2], "rb").read(), "proxy_url": "http://%s:%d" % tunnel.server_address}
            for address, host in zip(sys.argv[3::2], sys.argv[4::2]):
                try:
                    HTTPStore(f"https://{host}", client_options=options, retry_config={"max_retries": 0}).get("object")
                except BaseError as e:
                    print(host, e)
            """;

    private static final String NODE_CLIENT = """
            const [roots, ...sites] = process.argv.slice(1);
            const ca = require("node:fs").readFileSync(roots);
            for (let at = 0; at < sites.length; at += 2) {
                const [host, port] = sites[at].split(":");
                const servername = sites[at + 1] === host ? "" : sites[at + 1];
                require("node:https").get({host, port, servername, ca, agent: false}, answer => answer.resume()).on("error", () => {});
            }
            """;

    private static final String OBSTORE =
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache")
                    + "/coffer/obstore";

    private final SecureRandom random = new SecureRandom();
    private final CertificateAuthority authority = newAuthority();
    private final List<Site> sites = new ArrayList<>();
    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    @TempDir
    Path directory;

    enum Client {
        OPENSSL("openssl"),
        GNUTLS("gnutls-cli"),
        GO("go"),
        JAVA(""),
        NODE("node"),
        RUSTLS("python3"),
        CHROMIUM("chromium certutil");

        private final String programs;

        Client(String programs) {
            this.programs = programs;
        }
    }

    private record Site(String label, String host, HttpsServer server) {
        int port() {
            return server.getAddress().getPort();
        }

        String socket() {
            return server.getAddress().getAddress().getHostAddress() + ":" + port();
        }
    }

    private CertificateAuthority newAuthority() {
        return CertificateAuthority.make(new ClusterId(new UUID(1, 1)), Instant.now(), random);
    }

    @AfterEach
    void stop() {
        sites.forEach(site -> site.server.stop(0));
    }

    @ParameterizedTest
    @EnumSource
    void theRootsVerifyTheClusterAndNothingElse(Client client) throws Exception {
        assumeTrue(
                run("sh", "-c", "for p in " + client.programs + "; do command -v $p || exit 1; done") == 0,
                "it is not installed");
        assumeTrue(client != Client.RUSTLS || Files.exists(Path.of(OBSTORE)), "'.ci/run counterparts' fetches obstore");
        List<List<String>> first = List.of(List.of("a.store.example"), List.of(LOOPBACK));
        List<List<String>> later = List.of(List.of("s3.other.example", "*.s3.other.example"), List.of("cloud"));
        ConstrainedAuthority older =
                new ConstrainedAuthority(authority.certificate(), List.of()).permitting(first, random);
        // Five grants make the longest chain.
        ConstrainedAuthority newest = older.permitting(later, random)
                .permitting(List.of(List.of("store-1")), random)
                .permitting(List.of(List.of("192.0.2.1")), random)
                .permitting(List.of(List.of("a.last.example")), random);
        CertificateAuthority next = newAuthority();
        ConstrainedAuthority successor =
                new ConstrainedAuthority(next.certificate(), List.of()).permitting(first, random);

        serve("first host", "a.store.example", issued(authority, newest, "a.store.example"));
        serve("same domain", "b.store.example", issued(authority, newest, "b.store.example"));
        serve("address", LOOPBACK, issued(authority, newest, LOOPBACK));
        Set<String> ofOlder = labels();
        serve("bucket", "photos.s3.other.example", issued(authority, newest, "s3.other.example", "*.s3.other.example"));
        serve("one label", "cloud", issued(authority, newest, "cloud"));
        serve("numbered", "store-2", issued(authority, newest, "store-2"));
        serve("last host", "a.last.example", issued(authority, newest, "a.last.example"));
        Set<String> ofCluster = labels();
        serve("after the switch", "a.store.example", issued(next, successor, "a.store.example"));
        Set<String> ofBoth = labels();

        serve("without a chain", BANK, forged("", "", BANK));
        serveForgeries("", newest, grant -> List.of(grant.intermediate(), grant.guard()));
        serveForgeries(" by the bypass", newest, grant -> List.of(grant.bypass(), grant.barrier()));
        serve("whole chain", BANK, forged("CN=*.bank.example", chainOf(issued(authority, newest, LOOPBACK))));

        assertThat(accepted(client, newest.roots())).containsExactlyInAnyOrderElementsOf(ofCluster);
        assertThat(accepted(
                        client,
                        List.of(newest.roots().getFirst(), successor.roots().getFirst())))
                .containsExactlyInAnyOrderElementsOf(ofBoth);
        assertThat(accepted(client, older.roots())).containsExactlyInAnyOrderElementsOf(ofOlder);
        // The file of release 0.5.0 still verifies the cluster, and shows that the forgeries work without constraints.
        assertThat(accepted(client, List.of(authority.certificate())))
                .containsAll(ofCluster)
                .containsAll(
                        // GnuTLS finds a trusted authority only by a chain's last names.
                        client == Client.GNUTLS
                                ? List.of("without a chain", "whole chain")
                                : List.of("foreign name", "foreign wildcard", "foreign address"));
    }

    /** @param path the certificates that the forger sends below the roots */
    private void serveForgeries(String way, ConstrainedAuthority of, Function<Grant, List<X509Certificate>> path)
            throws Exception {
        String chain = chainFrom(of.grants(), path);
        serve("foreign name" + way, BANK, forged("", chain, BANK));
        serve("foreign wildcard" + way, BANK, forged("", chain, "*.bank.example"));
        serve("foreign beside own" + way, BANK, forged("", chain, "a.store.example", BANK));
        serve("common name" + way, BANK, forged("CN=" + BANK, chain));
        serve("common name of one label" + way, "bank", forged("CN=bank", chain));
        serve("wildcard as common name" + way, BANK, forged("CN=*.bank.example", chain));
        serve("common name after the permitted one" + way, BANK, forged("CN=invalid,CN=*.bank.example", chain));
        String afterAuthority = authority.certificate().getSubjectX500Principal() + ",CN=*.bank.example";
        serve("common name after the authority's" + way, BANK, forged(afterAuthority, chain));
        serve("common name beside own address" + way, BANK, forged("CN=*.bank.example", chain, LOOPBACK));
        serve("foreign address" + way, FOREIGN_ADDRESS, forged("", chain, FOREIGN_ADDRESS));
        String ofLabel = chainFrom(of.grants().subList(1, of.grants().size()), path);
        serve("below one label" + way, "bank.cloud", forged("", ofLabel, "bank.cloud"));
        serve("address under names" + way, FOREIGN_ADDRESS, forged("", ofLabel, FOREIGN_ADDRESS));
        String shortest = chainFrom(List.of(of.grants().getLast()), path);
        serve("common name right below the root" + way, BANK, forged("CN=*.bank.example", shortest));
    }

    private static String chainFrom(List<Grant> line, Function<Grant, List<X509Certificate>> path) {
        return ConstrainedAuthority.pem(path.apply(line.getFirst()))
                + ConstrainedAuthority.pem(
                        line.stream().limit(line.size() - 1L).map(Grant::root).toList());
    }

    private Set<String> labels() {
        return sites.stream().map(Site::label).collect(Collectors.toSet());
    }

    private static String issued(CertificateAuthority by, ConstrainedAuthority roots, String... hosts)
            throws Exception {
        byte[] pem =
                roots.withChain(by.issueShared(List.of(hosts), Instant.now())).orElseThrow();
        // The gateway's own TLS library must take the chain too.
        new TlsIdentity(pem, pem).requireUsable();
        return new String(pem, StandardCharsets.US_ASCII);
    }

    /** The certificates after the server's own. */
    private static String chainOf(String pem) {
        return pem.split("(?<=-----END CERTIFICATE-----)\\s+", 2)[1];
    }

    private String forged(String subject, String chain, String... hosts) throws Exception {
        String stolen = new String(authority.encode(), StandardCharsets.US_ASCII);
        PrivateKey key = KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(stolen.split("-----", -1)[2])));
        KeyPair own = CertificateAuthority.newKeys(random);
        var builder = new JcaX509v3CertificateBuilder(
                authority.certificate(),
                new BigInteger(100, random),
                authority.certificate().getNotBefore(),
                authority.certificate().getNotAfter(),
                subject.isEmpty() ? new X500Name(new RDN[0]) : new X500Name(subject),
                own.getPublic());
        if (hosts.length > 0) {
            builder.addExtension(
                    Extension.subjectAlternativeName,
                    subject.isEmpty(),
                    new GeneralNames(Stream.of(hosts)
                            .map(host -> new GeneralName(
                                    IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                            .toArray(GeneralName[]::new)));
        }
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        X509Certificate signed = new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
        return "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(own.getPrivate().getEncoded())
                + "\n-----END PRIVATE KEY-----\n" + ConstrainedAuthority.pem(List.of(signed)) + chain;
    }

    private void serve(String label, String host, String pem) throws Exception {
        byte[] bytes = pem.getBytes(StandardCharsets.US_ASCII);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new TlsIdentity(bytes, bytes).keyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(IPAddress.isValid(host) ? host : LOOPBACK, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", exchange -> {
            reached.add(label);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        sites.add(new Site(label, host, server));
    }

    /** The labels of the sites to which a client with these roots sends its request. */
    private Set<String> accepted(Client client, List<X509Certificate> roots) throws Exception {
        reached.clear();
        String file = Files.writeString(directory.resolve("roots.pem"), ConstrainedAuthority.pem(roots))
                .toString();
        switch (client) {
            case OPENSSL -> visitWithOpenSsl(file);
            case GNUTLS -> visitWithGnuTls(file);
            case GO -> visitWithGo(file);
            case JAVA -> visitWithJava(roots);
            case NODE -> visitAll("node", "-e", NODE_CLIENT, file);
            case RUSTLS -> visitAll("python3", "-c", RUSTLS_CLIENT, OBSTORE, file);
            case CHROMIUM -> visitWithChromium(roots);
        }
        return Set.copyOf(reached);
    }

    private void visitWithOpenSsl(String roots) throws Exception {
        for (Site site : sites) {
            String check = IPAddress.isValid(site.host) ? "-verify_ip" : "-verify_hostname";
            run(
                    "openssl",
                    "s_client",
                    "-quiet",
                    "-connect",
                    site.socket(),
                    "-CAfile",
                    roots,
                    "-no-CApath",
                    "-verify_return_error",
                    check,
                    site.host);
        }
    }

    private void visitWithGnuTls(String roots) throws Exception {
        for (Site site : sites) {
            run("gnutls-cli", "--x509cafile", roots, "--verify-hostname", site.host, site.socket());
        }
    }

    private void visitWithGo(String roots) throws Exception {
        Path program = directory.resolve("client");
        if (Files.notExists(program)) {
            Path source = Files.writeString(directory.resolve("client.go"), GO_CLIENT);
            assertThat(run("go", "build", "-o", program.toString(), source.toString()))
                    .isZero();
        }
        visitAll(program.toString(), roots);
    }

    /** Runs a program whose last arguments are the socket and the host of each site. */
    private void visitAll(String... program) throws Exception {
        List<String> command = new ArrayList<>(List.of(program));
        sites.forEach(site -> command.addAll(List.of(site.socket(), site.host)));
        assertThat(run(command.toArray(String[]::new))).isZero();
    }

    private void visitWithJava(List<X509Certificate> roots) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (X509Certificate root : roots) {
            store.setCertificateEntry(root.getSerialNumber().toString(), root);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        for (Site site : sites) {
            try (Socket plain = new Socket(site.server.getAddress().getAddress(), site.port());
                    SSLSocket socket =
                            (SSLSocket) context.getSocketFactory().createSocket(plain, site.host, site.port(), true)) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
                socket.getOutputStream().write(REQUEST.getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().read()).isEqualTo('H');
            } catch (SSLHandshakeException e) {
                assertThat(e).hasCauseInstanceOf(CertificateException.class);
            }
        }
    }

    /** One page loads an image from each site. No other name resolves. */
    private void visitWithChromium(List<X509Certificate> roots) throws Exception {
        Path home = Files.createTempDirectory(directory, "home");
        String database = "sql:" + Files.createDirectories(home.resolve(".pki/nssdb"));
        assertThat(run("certutil", "-d", database, "-N", "--empty-password")).isZero();
        for (X509Certificate root : roots) {
            Path file = Files.writeString(home.resolve("root.pem"), ConstrainedAuthority.pem(List.of(root)));
            assertThat(run(
                            "certutil",
                            "-d",
                            database,
                            "-A",
                            "-t",
                            "C,,",
                            "-n",
                            root.getSerialNumber().toString(),
                            "-i",
                            file.toString()))
                    .isZero();
        }
        Path page = Files.writeString(
                home.resolve("page.html"),
                sites.stream()
                        .map(site -> "<img src='https://" + site.host + ":" + site.port() + "/'>")
                        .collect(Collectors.joining()));
        String rules = sites.stream()
                .map(site -> "MAP " + site.host + ":" + site.port() + " " + site.socket() + ",")
                .collect(Collectors.joining("", "--host-resolver-rules=", "MAP * ~NOTFOUND"));
        assertThat(run(
                        "env",
                        "HOME=" + home,
                        "chromium",
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-proxy-server",
                        "--disable-background-networking",
                        rules,
                        "--dump-dom",
                        page.toUri().toString()))
                .isZero();
    }

    private int run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .redirectInput(
                        Files.writeString(directory.resolve("request"), REQUEST).toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("the end of %s", command[0])
                    .isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
