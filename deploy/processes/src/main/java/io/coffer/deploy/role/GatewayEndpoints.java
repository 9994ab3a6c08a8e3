package io.coffer.deploy.role;

import io.coffer.common.config.HostPort;
import io.coffer.common.io.SmallFiles;
import io.coffer.common.net.EventLoops;
import io.coffer.deploy.config.AdminConfig;
import io.coffer.deploy.config.S3Config;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.config.TlsConfig;
import io.coffer.deploy.config.TrustedRanges;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.api.swift.SwiftSettings;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.server.HttpLimits;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TlsSource;
import io.coffer.gateway.feature.acme.AcmeWatch;
import io.coffer.gateway.feature.domain.DomainWatch;
import io.coffer.gateway.feature.domain.InstalledCertificates;
import io.coffer.gateway.feature.health.KnownCertificate;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The listeners of a gateway: the admin API, one or more ports for S3, and the ports that serve only sites. The S3 ports share one connection limit. The
 * site ports have a separate limit of the same size, so that visitors cannot crowd out S3 clients. So has the port of Swift's API.
 */
public final class GatewayEndpoints {
    private final HttpServer admin;
    private final HttpServer s3;
    private final Optional<HttpServer> sites;
    private final Optional<HttpServer> swift;
    private final Optional<HostPort> sftp;

    /** An address as it is configured. */
    private record Listener(String key, HostPort address, boolean secure) {}

    /**
     * The dependencies of the endpoints.
     *
     * @param keys the directory for a self-signed certificate
     * @param sftp the address at which SFTP is already served
     * @param isNodeName whether the node's certificate has a name
     */
    record Dependencies(
            Gateway gateway,
            SmallFiles keys,
            RoleContext context,
            Optional<HostPort> sftp,
            Predicate<String> isNodeName) {}

    GatewayEndpoints(
            S3Config config,
            AdminConfig adminConfig,
            TlsConfig tls,
            SwiftSettings swiftConfig,
            Dependencies dependencies)
            throws IOException, StartException {
        Gateway gateway = dependencies.gateway();
        this.sftp = dependencies.sftp();
        List<Listener> ofS3 = ofS3(config, tls);
        List<Listener> ofSites = ofSites(config);
        List<Listener> ofSwift = ofSwift(swiftConfig, tls.enabled());
        Certificates files = new Certificates(
                tls,
                dependencies.keys(),
                Stream.of(ofS3, ofSites, ofSwift)
                        .flatMap(List::stream)
                        .map(listener -> listener.address.host())
                        .toList(),
                gateway.hostNames().forCertificates(),
                gateway.sharedAddresses().certificates());
        if (hasHttps(config, tls)) {
            Certificates.requireReadable(tls);
            files.warnOfMissingNames();
        }
        InstalledCertificates installed = gateway.domains().installed();
        Predicate<String> ownNames = dependencies
                .isNodeName()
                .or(name -> Stream.of(
                                "localhost",
                                config.address().host(),
                                adminConfig.address().host())
                        .anyMatch(name::equalsIgnoreCase));
        AcmeWatch acme = gateway.acme().watch();
        Optional<DomainWatch> domains = Optional.of(gateway.domains());
        this.admin = Endpoints.listenAdmin(
                dependencies.context(),
                adminConfig.address(),
                tls.enabled()
                        ? Optional.of(new PresentedCertificates(
                                files,
                                installed,
                                ownNames,
                                acme,
                                gateway.sharedAddresses(),
                                Optional.empty(),
                                List.of()))
                        : Optional.empty(),
                config.maxConnections(),
                config.forwarded().before(gateway.admin()));
        gateway.scrapeTargets().servedAt(admin.ports().getFirst());
        this.s3 = listen(
                "s3",
                ofS3,
                new PresentedCertificates(
                        files,
                        installed,
                        ownNames,
                        acme,
                        gateway.sharedAddresses(),
                        domains,
                        gateway.clientAuthorities()),
                gateway.s3(),
                config,
                dependencies);
        gateway.addresses().servesS3At(s3.ports().getFirst());
        gateway.addresses().presents(s3::certificateFor);
        gateway.sharedAddresses().servesS3At(s3.ports().getFirst().address().getAddress());
        // Visitors are not asked for certificates, which browsers would answer with a dialogue.
        this.sites = ofSites.isEmpty()
                ? Optional.empty()
                : Optional.of(listen(
                        "sites",
                        ofSites,
                        new PresentedCertificates(
                                files, installed, ownNames, acme, gateway.sharedAddresses(), domains, List.of()),
                        gateway.sites(),
                        config,
                        dependencies));
        this.swift = ofSwift.isEmpty()
                ? Optional.empty()
                : Optional.of(listen(
                        "swift",
                        ofSwift,
                        new PresentedCertificates(
                                files,
                                installed,
                                ownNames,
                                acme,
                                gateway.sharedAddresses(),
                                Optional.empty(),
                                List.of()),
                        gateway.swift(),
                        config,
                        dependencies));
        swift.ifPresent(
                server -> gateway.addresses().servesSwiftAt(server.ports().getFirst(), swiftConfig.url()));
        Stream.concat(Stream.of(admin, s3), sites.stream())
                .forEach(server -> gateway.certificates().include(() -> certificatesOf(server, gateway.domains())));
        dependencies.context().resources().<AutoCloseable>add(gateway::endWatches);
    }

    /** The certificates from files that a server presents now. Installed ones, those of domains and those from ACME belong to the cluster, which lists them once. */
    private static List<KnownCertificate> certificatesOf(HttpServer server, DomainWatch domains) {
        Map<String, Instant> expiries = new HashMap<>(server.hostCertificatesExpire());
        domains.certificates().forEach(domain -> expiries.remove(domain.label()));
        expiries.keySet().removeIf(label -> label.startsWith(AcmeWatch.LABEL) || HostCertificate.isInstalled(label));
        // The shared certificates expire with the authority, which is listed already.
        expiries.keySet().removeIf(HostCertificate::isShared);
        server.certificateExpires().ifPresent(end -> expiries.put("default certificate", end));
        return expiries.entrySet().stream()
                .map(one -> new KnownCertificate(KnownCertificate.Kind.TLS, one.getKey(), one.getValue()))
                .toList();
    }

    private static boolean hasHttps(S3Config config, TlsConfig tls) {
        return tls.enabled() || config.listen().hasHttps();
    }

    private static List<Listener> ofS3(S3Config config, TlsConfig tls) {
        List<Listener> all = new ArrayList<>(List.of(new Listener("s3.address", config.address(), tls.enabled())));
        all.addAll(furtherOfS3(config));
        return all;
    }

    private static List<Listener> furtherOfS3(S3Config config) {
        List<Listener> all = new ArrayList<>();
        config.listen().http().ifPresent(address -> all.add(new Listener("s3.listen.http", address, false)));
        config.listen().https().ifPresent(address -> all.add(new Listener("s3.listen.https", address, true)));
        return all;
    }

    private static List<Listener> ofSites(S3Config config) {
        List<Listener> all = new ArrayList<>();
        config.listen().sitesHttp().ifPresent(address -> all.add(new Listener("s3.listen.sites-http", address, false)));
        config.listen()
                .sitesHttps()
                .ifPresent(address -> all.add(new Listener("s3.listen.sites-https", address, true)));
        return all;
    }

    private static List<Listener> ofSwift(SwiftSettings config, boolean secure) {
        return config.address().map(address -> new Listener("swift.address", address, secure)).stream()
                .toList();
    }

    /** Fails unless the certificates can be read and all ports can be opened at the same time. */
    public static void requirePossible(S3Config config, AdminConfig admin, TlsConfig tls, SwiftSettings swift)
            throws StartException {
        if (hasHttps(config, tls)) {
            Certificates.requireReadable(tls);
        }
        Certificates.acmeTrust(tls.acme());
        Ports.requireFree(ports(config, "--s3", admin, "--admin", swift));
    }

    /** All listening addresses. The two main ones are named by an option or by a setting, depending on the command. */
    public static List<Ports.Setting> ports(
            S3Config config, String s3Key, AdminConfig admin, String adminKey, SwiftSettings swift) {
        List<Ports.Setting> all = new ArrayList<>(List.of(new Ports.Setting(s3Key, config.address())));
        Stream.of(furtherOfS3(config), ofSites(config), ofSwift(swift, false))
                .flatMap(List::stream)
                .forEach(listener -> all.add(new Ports.Setting(listener.key, listener.address)));
        all.add(new Ports.Setting(adminKey, admin.address()));
        return all;
    }

    private static HttpServer listen(
            String name,
            List<Listener> listeners,
            TlsSource certificates,
            ExchangeHandler handler,
            S3Config config,
            Dependencies dependencies)
            throws IOException {
        HttpServer server = new HttpServer(
                new HttpServer.Settings(
                        name,
                        listeners.stream()
                                .map(one -> new HttpServer.Port(one.address.resolve(), one.secure))
                                .toList(),
                        listeners.stream().anyMatch(Listener::secure) ? Optional.of(certificates) : Optional.empty(),
                        HttpLimits.DEFAULT.withMaxConnections(config.maxConnections()),
                        TrustedRanges.of("proxies", config.proxies()),
                        dependencies.gateway()::isShortForDownloads),
                config.forwarded().before(handler),
                dependencies.gateway().protocolErrors(),
                dependencies.context().time(),
                EventLoops.CLIENTS);
        return Endpoints.register(dependencies.context(), name, server);
    }

    /** Where a client on this host reaches {@code s3.address}. */
    public URI s3() {
        return Endpoints.uri(s3);
    }

    public URI admin() {
        return Endpoints.uri(admin);
    }

    /** All addresses, for the line that says that the process is ready. Scripts read its first two. */
    public String describe() {
        StringBuilder line = new StringBuilder("S3 on " + s3() + " admin on " + admin());
        s3.ports().stream().skip(1).forEach(port -> line.append(" also on ").append(Endpoints.uri(port)));
        swift.ifPresent(server -> line.append(" Swift on ").append(Endpoints.uri(server)));
        sites.ifPresent(server ->
                server.ports().forEach(port -> line.append(" sites on ").append(Endpoints.uri(port))));
        sftp.ifPresent(address -> line.append(" SFTP on sftp://").append(address));
        return line.toString();
    }

    /** Makes every connection of clients and visitors close after its next response. */
    public void retire() {
        s3.retire();
        sites.ifPresent(HttpServer::retire);
        swift.ifPresent(HttpServer::retire);
    }
}
