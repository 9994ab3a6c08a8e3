package io.coffer.gateway;

import static io.coffer.gateway.core.http.FrontEnd.firstOf;
import static io.coffer.gateway.core.http.FrontEnd.under;
import static io.coffer.gateway.core.http.FrontEnd.when;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.Authorizer;
import io.coffer.gateway.access.auth.PublicAccess;
import io.coffer.gateway.access.identity.KeyUses;
import io.coffer.gateway.access.identity.MfaDelete;
import io.coffer.gateway.access.meter.Metering;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.admin.AdminService;
import io.coffer.gateway.api.admin.HealthService;
import io.coffer.gateway.api.admin.ScrapeService;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.api.console.ConsoleFiles;
import io.coffer.gateway.api.console.SessionS3;
import io.coffer.gateway.api.iam.IamActions;
import io.coffer.gateway.api.iam.OwnBucketPolicies;
import io.coffer.gateway.api.iam.query.QueryApi;
import io.coffer.gateway.api.iam.query.QueryService;
import io.coffer.gateway.api.iam.sts.StsActions;
import io.coffer.gateway.api.keystone.KeystoneService;
import io.coffer.gateway.api.minio.MinioAdmin;
import io.coffer.gateway.api.minio.MinioRequests;
import io.coffer.gateway.api.minio.ServerInfo;
import io.coffer.gateway.api.pair.PairService;
import io.coffer.gateway.api.s3.HttpsOnly;
import io.coffer.gateway.api.s3.S3Service;
import io.coffer.gateway.api.s3.operation.NewObjectClasses;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.SystemFiles;
import io.coffer.gateway.api.sftp.SftpLogins;
import io.coffer.gateway.api.sftp.SftpServer;
import io.coffer.gateway.api.swift.SwiftDependencies;
import io.coffer.gateway.api.swift.SwiftService;
import io.coffer.gateway.api.web.AcmeChallenges;
import io.coffer.gateway.api.web.CrossOrigin;
import io.coffer.gateway.api.web.DeliveryHost;
import io.coffer.gateway.api.web.LinksAtS3;
import io.coffer.gateway.api.web.Serving;
import io.coffer.gateway.api.web.Visits;
import io.coffer.gateway.api.web.Websites;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.BucketHost;
import io.coffer.gateway.core.host.HostRouter;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.FrontEnd;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.switches.SigV2;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.ObjectServer;
import io.coffer.gateway.feature.delivery.link.LinkPath;
import io.coffer.gateway.feature.exposure.ExposedSecrets;
import io.coffer.gateway.feature.health.PublicMetrics;
import io.coffer.gateway.feature.inspect.RecentRequests;
import io.coffer.gateway.feature.replication.link.ReplicaReceiver;
import io.coffer.gateway.feature.replication.pair.PairedReplicas;
import io.coffer.gateway.feature.website.AnonymousVisitors;
import io.coffer.gateway.feature.website.SiteRules;
import io.coffer.gateway.store.placement.UsableSpace;
import java.util.List;

/** Wires the layer {@code api}. The constructor lists the front ends of each address in the order in which they see a request. */
final class ApiLayer {
    private final Gateway.Settings settings;
    private final Gateway.Dependencies dependencies;
    private final StoreLayer store;
    private final AccessLayer access;
    private final FeatureLayer features;
    private final RequestObserver observers;
    private final Metering metering;
    private final List<Operation> operations;
    private final List<QueryApi> queryApis;

    final RequestIds ids;
    final S3Service s3;
    final S3Bridge bridge;
    final SwiftService swift;
    final ExposedSecrets exposed;
    final SftpServer.Dependencies sftp;
    final Serving serving;
    final HealthService health;
    private final AdminService admin;
    final ExchangeHandler s3Address;
    final ExchangeHandler sitesAddress;
    final ExchangeHandler adminAddress;

    ApiLayer(
            Gateway.Settings settings,
            Gateway.Dependencies dependencies,
            StoreLayer store,
            AccessLayer access,
            FeatureLayer features) {
        this.settings = settings;
        this.dependencies = dependencies;
        this.store = store;
        this.access = access;
        this.features = features;
        RequestObserver traffic = features.history.observer();
        observers = request -> {
            dependencies.observer().answered(request);
            traffic.answered(request);
            features.load.answered(request);
        };
        ids = new RequestIds(dependencies.clock(), dependencies.random());
        metering = new Metering(
                features.usage,
                features.rateShares,
                access.overload,
                access.transfers,
                store.buckets::tenantOf,
                Metering.PATIENCE);
        operations = operations();
        queryApis = List.of(
                IamActions.of(access.identities, new OwnBucketPolicies(store.buckets, access.facts)),
                StsActions.api(access.identities, access.federation));
        s3 = s3();
        bridge = new S3Bridge(s3);
        swift = swift();
        exposed = new SecretSources(dependencies, store, access, features, swift).exposed();
        sftp = new SftpServer.Dependencies(
                bridge,
                new SftpLogins(access.identities, access.federation, dependencies.clock()),
                store.objects,
                store.bucketService,
                store.metadata.allowances(),
                access.encryption,
                ids,
                access.audit,
                dependencies.clock());
        serving = serving();
        health = new HealthService(
                store.readiness,
                settings.console().metricsFrom().isEmpty()
                        ? () -> PublicMetrics.of(dependencies.metrics().get())
                        : dependencies.metrics());
        admin = admin();
        DeliveryHost delivery = delivery();
        HostRouter sites = sites(delivery);
        MinioRequests minio = minio();
        FrontEnd keystone =
                new KeystoneService(ids, access.identities, swift::urlOf, access.audit, dependencies.clock());
        FrontEnd sessionS3 = new SessionS3(s3, access.browsers);

        FrontEnd challenges = under(AcmeChallenges.PREFIX, new AcmeChallenges(features.acme));
        FrontEnd iamAndSts = when(RequestHead::isAtRoot, iamAndSts());
        // A request that meets none of these conditions goes to S3 without entering a front end.
        FrontEnd besideS3 = firstOf(
                challenges,
                when(_ -> hasSites(), sites),
                when(head -> LinkPath.AtS3.isMeant(head.target()), new LinksAtS3(access.hosts, delivery)),
                under(MinioRequests.HEALTH_PREFIX, minio::answerHealth),
                httpsOnly(
                        under(MinioAdmin.PREFIX, minio::answerAdmin),
                        under(PairService.PREFIX, pair(false)),
                        iamAndSts));
        s3Address = besideS3.before(s3);
        sitesAddress = challenges.before(sites.withoutS3());
        adminAddress = firstOf(
                        challenges,
                        under(PairService.PREFIX, pair(true)),
                        iamAndSts,
                        new ConsoleFiles("/console"),
                        sessionS3,
                        keystone)
                .before(admin);
    }

    /** Any gateway can add a host template or a custom domain at any time, so every request asks. */
    private boolean hasSites() {
        return access.hosts.names().hasSites()
                || !features.domains.watch().hosts().isEmpty();
    }

    private FrontEnd httpsOnly(FrontEnd... protocols) {
        return new HttpsOnly(access.profiles, firstOf(protocols));
    }

    private S3Service s3() {
        KeyUses uses = access.identities.uses();
        RecentRequests recent = features.inspection.requests();
        RequestObserver observer = request -> {
            observers.answered(request);
            long now = dependencies.clock().millis();
            uses.note(request.identity(), request.remote(), "s3", now);
            recent.note(request, now);
        };
        return new S3Service(
                settings.s3(),
                new S3Service.Dependencies(
                        ids,
                        new Authenticator(
                                settings.auth().withSigV2(SigV2.TRUE),
                                access.cloud.behind(access.signers),
                                access.profiles),
                        access.authorizer,
                        store.buckets,
                        store.documents,
                        access.profiles,
                        access.hosts,
                        observer,
                        access.audit,
                        features.accessLogs,
                        access.shares,
                        metering,
                        systemFiles()::around),
                operations);
    }

    private List<Operation> operations() {
        OperationCatalog catalog = new OperationCatalog(new OperationCatalog.Dependencies(
                store.metadata,
                store.objects,
                store.bucketService,
                store.documents,
                access.authorizer,
                access.profiles,
                new PublicAccess(access.facts),
                access.newBuckets,
                store.protections,
                store.tiers.classes(),
                access.encryption,
                features.inventories,
                features.accessLogs.configurations(),
                features.events.notifications(),
                features.events.watches(),
                features.replications,
                new ReplicaReceiver(features.replications.site(), false),
                features.searches,
                new S3Acts(access.safeguards),
                new MfaDelete(access.identities.factors()),
                dependencies.random()));
        return catalog.operations();
    }

    private SystemFiles systemFiles() {
        return new SystemFiles(store.metadata, store.bucketService, access.profileChanges::ofOperators, this::spaceOf);
    }

    /** The space on the disks that get a bucket's uploads, which its default storage class may choose. */
    private UsableSpace spaceOf(Bucket bucket) throws RequestException {
        String policy = new NewObjectClasses(store.tiers.classes(), store.documents).usualPolicy(bucket);
        return features.spaces.of(store.maps.get(), store.writer.policyOf(bucket.withPolicy(policy)));
    }

    private SwiftService swift() {
        return new SwiftService(new SwiftDependencies(
                ids,
                bridge,
                access.identities,
                access.cloud,
                access.addresses,
                access.authorizer,
                access.facts,
                store.metadata,
                store.buckets,
                store.documents,
                store.bucketService,
                store.objects,
                dependencies.sealer().sealer(),
                access.audit,
                dependencies.clock()));
    }

    private Serving serving() {
        return new Serving(
                new Visits(
                        new Visits.Dependencies(
                                ids, observers, features.accessLogs, access.audit, metering, dependencies.clock()),
                        settings.s3().maxInFlight(),
                        access.shares,
                        store.buckets::tenantOf),
                new CrossOrigin(store.documents),
                new ObjectServer(features.cache));
    }

    private DeliveryHost delivery() {
        return new DeliveryHost(new DeliveryHost.Dependencies(
                serving,
                store.buckets,
                store.documents,
                access.profiles,
                features.deliveryAccess,
                ofVisitors(),
                access.issuers,
                store.objects.list(),
                dependencies.sealer().sealer(),
                features.archives,
                features.branding,
                dependencies.clock()));
    }

    private Authorizer ofVisitors() {
        return new Authorizer(AnonymousVisitors.asServed(access.facts, serving.objects()), access.shares);
    }

    private HostRouter sites(BucketHost delivery) {
        DeliveryAccess allowed = features.deliveryAccess;
        SiteRules rules = new SiteRules(store.documents, allowed, new AnonymousVisitors(ofVisitors(), allowed));
        BucketHost websites = new Websites(
                new Websites.Dependencies(serving, store.buckets, store.objects.list(), access.profiles, rules));
        return new HostRouter(access.hosts, features.domains.watch()::hosts, delivery, websites);
    }

    private MinioRequests minio() {
        ServerInfo info = new ServerInfo(
                store.metadata, store.bucketService, store.protections, settings.version(), dependencies.clock());
        MinioAdmin admin = new MinioAdmin(new MinioAdmin.Dependencies(
                ids,
                settings.auth(),
                access.identities,
                store.metadata,
                info,
                features.quotas,
                access.facts,
                access.audit,
                dependencies.clock(),
                dependencies.secrets()));
        return new MinioRequests(admin, admin::isOfNoBucket, access.hosts, store.readiness);
    }

    private PairService pair(boolean atAdminAddress) {
        Authenticator authenticator = new Authenticator(settings.auth().ofAdmin(List.of("s3")), access.credentials);
        return new PairService(
                ids,
                authenticator,
                access.identities,
                features.pairs.answers(),
                new PairedReplicas(features.pairs, features.replications.site(), store.buckets),
                access.shares.documents(),
                access.audit,
                dependencies.clock(),
                atAdminAddress);
    }

    private QueryService iamAndSts() {
        Authenticator authenticator =
                new Authenticator(settings.auth().ofAdmin(QueryService.SIGNING_SERVICES), access.credentials);
        return new QueryService(
                new QueryService.Dependencies(ids, authenticator, access.audit, dependencies.clock(), access.shares),
                queryApis);
    }

    private AdminService admin() {
        Authenticator authenticator =
                new Authenticator(settings.auth().ofAdmin(AdminService.SIGNING_SERVICES), access.signers);
        return new AdminService(
                new AdminService.Dependencies(
                        ids,
                        authenticator,
                        access.hosts,
                        access.browsers,
                        access.identities,
                        access.audit,
                        metering,
                        health,
                        new ScrapeService(features.scrapes),
                        features.health::outage,
                        dependencies.clock()),
                AdminRoutes.of(
                        settings,
                        dependencies,
                        store,
                        access,
                        features,
                        authenticator,
                        bridge,
                        exposed,
                        new ActionCatalog(operations, queryApis)));
    }
}
