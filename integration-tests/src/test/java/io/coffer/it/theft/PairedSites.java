package io.coffer.it.theft;

import com.google.common.io.Closer;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.CofferCommand;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.Store;
import io.coffer.it.swift.SwiftStore;
import io.coffer.it.theft.Call.Api;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.awaitility.Awaitility;
import tools.jackson.databind.json.JsonMapper;

/** A cluster that is paired with a single node, and a third store for their replicas and tiers. They have one of everything that a thief could harm. */
final class PairedSites implements AutoCloseable {
    private static final String ZERO_KEY = Base64.getEncoder().encodeToString(new byte[32]);

    /** The thief's own server, which the store must never call. */
    final Webhook hideout = new Webhook();

    final List<Site> both = new ArrayList<>();
    final ProtectedObjects objects;

    private final Path directory;
    private final Closer running = Closer.create();
    private final Map<String, String> shared = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>(SwiftStore.ON);

    PairedSites(Path directory) throws IOException {
        this.directory = directory;
        objects = new ProtectedObjects(directory);
        Properties constants = new Properties();
        try (InputStream in = PairedSites.class.getResourceAsStream("variables.properties")) {
            constants.load(in);
        }
        constants.forEach((name, value) -> shared.put(name.toString(), value.toString()));
        Webhook events = new Webhook();
        running.register(events::close);
        running.register(hideout::close);
        shared.putAll(Map.of(
                "home",
                directory.toString(),
                "hook",
                events.url(),
                "hideout",
                "http://" + URI.create(hideout.url()).getAuthority(),
                "issuer",
                "https://" + URI.create(events.url()).getAuthority(),
                "keyOfRoot",
                StoreProcess.ACCESS_KEY,
                "secretOfRoot",
                StoreProcess.SECRET_KEY,
                "backupKey",
                ZERO_KEY));
        environment.putAll(Map.of(
                "COFFER_ENCRYPTION_ROOT_KEY",
                ZERO_KEY,
                "COFFER_OUTBOUND_ALLOWED_FOR_TENANTS",
                "127.0.0.1",
                "COFFER_LIFECYCLE_LOOK",
                "1s"));
    }

    Site east() {
        return both.getFirst();
    }

    Site west() {
        return both.getLast();
    }

    void start() throws Exception {
        ClusterProcesses cluster = ClusterProcesses.startNodes(directory.resolve("east"), environment, 3, "replica-3");
        running.register(cluster::close);
        add(
                "east",
                cluster.client(),
                Files.readString(cluster.directory("node-1").resolve("log")));
        StoreProcess west = server("west");
        add("west", rootOf(west), west.output());
        startRemote();
        makeCertificate();
        addIdentities();
        addObjects();
        for (Site site : both) {
            furnish(site);
        }
        awaitCurrent();
    }

    /** Root on the first host of the cluster restarts it with one more variable. */
    void restartWith(String variable, String value) throws Exception {
        environment.put(variable, value);
        CofferCommand.run(environment, "cluster", "restart", "node-1", "--dir=" + directory.resolve("east"));
    }

    void awaitCurrent() {
        Awaitility.await("the sites agree")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> east().root.get("pair"),
                        pair -> pair.path("state").asString().equals("CURRENT"));
    }

    private void add(String name, Store root, String log) throws IOException {
        Site site = new Site(name, root, log, objects, shared);
        running.register(site::close);
        both.add(site);
    }

    private StoreProcess server(String name) throws Exception {
        StoreProcess server = StoreProcess.start(List.of(directory.resolve(name)), environment);
        running.register(server::close);
        return server;
    }

    private static Store rootOf(StoreProcess server) {
        return new Store(server.s3(), server.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private void startRemote() throws Exception {
        try (Store remote = rootOf(server("other"))) {
            shared.put("other", remote.endpoint().toString());
            new Client(east(), remote, "", "").run(Api.S3, """
                    ok PUT /{root,customer,old,cold}-{east,west}
                    ok PUT /{root,customer,old}-{east,west}?versioning $versioning""");
        }
    }

    private void makeCertificate() throws Exception {
        Process openssl = new ProcessBuilder(
                        "openssl req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=stolen -addext subjectAltName=DNS:stolen.localhost"
                                .split(" "))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String pem = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        shared.put("certificate", JsonMapper.shared().writeValueAsString(Map.of("certificate", pem)));
    }

    private void addIdentities() {
        east().root.run(Api.ADMIN, """
                ok PUT pair {'endpoint':'%s','admin':'%s','accessKey':'$keyOfRoot','secretKey':'$secretOfRoot','address':'%s'}
                ok POST accounts {'name':'customer'} -> customerId=accountId
                ok POST accounts {'name':'idle'}
                ok POST accounts/idle/users {'name':'carol'}
                ok POST accounts/root/policies {'name':'everything','document':$allowAll}
                ok POST accounts/root/groups {'name':'staff'}
                ok POST accounts/root/users {'name':'ann'}
                ok POST accounts/root/users {'name':'bob'}
                ok PUT accounts/root/groups/staff/{policies/everything,members/ann,members/bob}
                ok PUT accounts/root/users/{ann,bob}/operator {'role':'FULL'}
                ok PUT accounts/root/users/{ann,bob}/password {'password':'$password'}
                ok POST keys {'account':'root','user':'ann'} -> keyOfAnn=accessKey secretOfAnn=secretKey
                ok POST keys {'account':'root','user':'bob'} -> keyOfBob=accessKey secretOfBob=secretKey
                ok POST keys {'account':'customer'} -> keyOfCustomer=accessKey secretOfCustomer=secretKey
                ok POST kms/keys {'alias':'backups'} -> masterKey=keyId
                ok POST kms/keys/$masterKey/share {'users':'customer'}""".formatted(
                        west().root.key().endpoint(),
                        west().root.key().adminEndpoint(),
                        east().root.key().endpoint()));
        east().root
                .run(
                        Api.IAM,
                        "ok POST CreateOpenIDConnectProvider Url=$issuer&ClientIDList.member.1=staff&Tags.member.1.Key=team&Tags.member.1.Value=storage");
        for (String name : List.of("customerId", "keyOfAnn", "secretOfAnn", "keyOfBob", "secretOfBob", "masterKey")) {
            shared.put(name, east().fill("$" + name));
        }
    }

    private void addObjects() throws IOException {
        Client customer = east().client("$keyOfCustomer", "$secretOfCustomer");
        east().root.run(Api.S3, "ok PUT /root-{kept,mirrored}");
        customer.run(Api.S3, "ok PUT /customer-{kept,mirrored}");
        east().root.run(Api.ADMIN, "ok PUT buckets/{root,customer}-kept/window {'length':'14d'}");
        awaitCurrent();
        shared.put("emptyMoment", Instant.now().toString());
        objects.write(east().root, "root");
        objects.write(customer, "customer");
        awaitCurrent();
        shared.put("moment", Instant.now().toString());
    }

    /** Adds the things that do not follow to the other site. */
    private static void furnish(Site site) {
        Client root = site.root;
        site.set("owner", "root");
        root.run(Api.S3, "ok PUT /root-mirrored?inventory&id=daily $inventory");
        root.run(Api.IAM, "ok POST ListOpenIDConnectProviders -> provider=Arn");
        root.run(Api.ADMIN, """
                ok GET accounts/root -> rootId=accountId
                ok PUT accounts/root/password {'password':'a password that is not stolen'}
                ok PUT remotes/{other,unused} {'endpoint':'$other','accessKey':'$keyOfRoot','secretKey':'$secretOfRoot','accounts':'*'}
                ok PUT buckets/root-mirrored/replication {'destination':'other/root-$site'}
                ok PUT buckets/customer-mirrored/replication {'destination':'other/customer-$site'}
                ok PUT tiers/COLD {'place':'other/cold-$site'}
                ok PUT backup/schedule {'location':'$backups','every':'6h','days':30}
                ok|OneProcess POST tokens {'role':'gateway'} -> token=id""");
        site.set("keyOfPair", last(root, "keys", "the pair", "accessKey"));
        site.set("siteName", last(root, "hosts", "", "location").split("/", 2)[0]);
        root.run(Api.ADMIN, "ok POST protection/policies {'name':'resident','large':'replica-1','sites':'$siteName'}");
        site.set("host", last(root, "hosts", "", "name"));
        site.set("disk", last(root, "disks", "", "diskId"));
        site.set("volume", last(root, "volumes", "", "volumeId"));
        site.set("dataserver", last(root, "disks", "", "nodeId"));
        site.set("metaserver", last(root, "nodes", "metaserver", "nodeId"));
        site.set("gateway", last(root, "nodes", "gateway", "nodeId"));
    }

    private static String last(Client root, String route, String part, String field) {
        return root.list(route).reversed().stream()
                .filter(item -> item.toString().toLowerCase(Locale.ROOT).contains(part))
                .map(item -> item.path(field).asString())
                .findFirst()
                .orElse("none");
    }

    @Override
    public void close() throws IOException {
        running.close();
    }
}
