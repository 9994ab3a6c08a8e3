package io.coffer.gateway;

import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.api.admin.account.AccountRoutes;
import io.coffer.gateway.api.admin.backup.RecoveryKeyRoutes;
import io.coffer.gateway.api.admin.cluster.ClusterRoutes;
import io.coffer.gateway.api.admin.config.ConfigRoutes;
import io.coffer.gateway.api.admin.delivery.Callers;
import io.coffer.gateway.api.admin.delivery.DeliveryRoutes;
import io.coffer.gateway.api.admin.domain.DomainRoutes;
import io.coffer.gateway.api.admin.domain.InstalledCertificateRoutes;
import io.coffer.gateway.api.admin.domain.SharedAddressRoutes;
import io.coffer.gateway.api.admin.event.EventRoutes;
import io.coffer.gateway.api.admin.identity.IdentityRoutes;
import io.coffer.gateway.api.admin.inspect.InspectionRoutes;
import io.coffer.gateway.api.admin.inspect.SupportRoutes;
import io.coffer.gateway.api.admin.inventory.InventoryRoutes;
import io.coffer.gateway.api.admin.key.KeyRoutes;
import io.coffer.gateway.api.admin.key.RightsRoutes;
import io.coffer.gateway.api.admin.metadata.SplitRoutes;
import io.coffer.gateway.api.admin.monitoring.BrandingRoutes;
import io.coffer.gateway.api.admin.monitoring.MonitoringRoutes;
import io.coffer.gateway.api.admin.monitoring.ScrapeRoutes;
import io.coffer.gateway.api.admin.pair.PairRoutes;
import io.coffer.gateway.api.admin.price.PriceRoutes;
import io.coffer.gateway.api.admin.profile.ProfileRoutes;
import io.coffer.gateway.api.admin.quota.QuotaRoutes;
import io.coffer.gateway.api.admin.quota.RateLimitRoutes;
import io.coffer.gateway.api.admin.recovery.LossRoutes;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes;
import io.coffer.gateway.api.admin.recovery.TimelineRoutes;
import io.coffer.gateway.api.admin.recovery.WindowRoutes;
import io.coffer.gateway.api.admin.remote.AdoptionRoutes;
import io.coffer.gateway.api.admin.remote.DestinationRoutes;
import io.coffer.gateway.api.admin.remote.RemoteRoutes;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes;
import io.coffer.gateway.api.admin.remote.ResidencyRoutes;
import io.coffer.gateway.api.admin.renewal.ReencryptionRoutes;
import io.coffer.gateway.api.admin.renewal.RenewalRoutes;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.OpenApi;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.safeguard.ApprovalRoutes;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes;
import io.coffer.gateway.api.admin.safeguard.HardeningRoutes;
import io.coffer.gateway.api.admin.safeguard.SafeguardRoutes;
import io.coffer.gateway.api.admin.search.SearchRoutes;
import io.coffer.gateway.api.admin.session.SessionRoutes;
import io.coffer.gateway.api.admin.setup.AuthorityRoutes;
import io.coffer.gateway.api.admin.setup.BackupTargetRoutes;
import io.coffer.gateway.api.admin.setup.KnownTargetRoutes;
import io.coffer.gateway.api.admin.setup.SetupSteps;
import io.coffer.gateway.api.admin.storage.AccessLogRoutes;
import io.coffer.gateway.api.admin.storage.StorageRoutes;
import io.coffer.gateway.api.admin.storage.TierRoutes;
import io.coffer.gateway.api.admin.usage.StatementRoutes;
import io.coffer.gateway.api.admin.usage.UsageRoutes;
import io.coffer.gateway.api.bridge.S3Bridge;
import io.coffer.gateway.core.policy.KnownActions;
import io.coffer.gateway.feature.backuptarget.KnownTargets;
import io.coffer.gateway.feature.delivery.PublicAddresses;
import io.coffer.gateway.feature.exposure.ExposedSecrets;
import io.coffer.gateway.feature.hardening.Hardening;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Lists the admin routes under {@code /v1}, and gives those of each subject the features that they need. */
final class AdminRoutes {
    private AdminRoutes() {}

    static List<Route> of(
            Gateway.Settings settings,
            Gateway.Dependencies dependencies,
            StoreLayer store,
            AccessLayer access,
            FeatureLayer features,
            Authenticator authenticator,
            S3Bridge bridge,
            ExposedSecrets exposed,
            ActionCatalog actions) {
        AdminDependencies admin = new AdminDependencies(
                store.metadata,
                store.bucketService,
                store.protections,
                store::disksOf,
                access.identities,
                access.accounts,
                access.facts,
                access.profiles,
                access.profileChanges,
                dependencies.clock(),
                dependencies.secrets());
        DeliveryDependencies delivery = new DeliveryDependencies(
                features.stored,
                features.archives,
                features.deliveryAccess,
                new PublicAddresses(settings.s3().baseDomains()),
                store.documents,
                access.authorizer,
                access.issuers,
                dependencies.outbound(),
                dependencies.sealer().sealer());
        ClusterRoutes.OwnProcess own = new ClusterRoutes.OwnProcess(
                settings.version(), store.readiness, dependencies.copied(), dependencies.authority(), authenticator);
        AdminScopeCheck reach = new AdminScopeCheck(admin);
        Callers callers = new Callers(admin, reach, store.keys, access.authorizer);

        List<Route> routes = new ArrayList<>();
        Supplier<KnownActions> known = () -> actions.with(routes);
        routes.addAll(RightsRoutes.of(admin, reach, known));
        routes.addAll(AccountRoutes.of(
                admin, reach, access.federation, access.newBuckets, features.quotas, features.usageReports));
        routes.addAll(IdentityRoutes.of(admin, reach, access.federation, access.browsers, known));
        routes.addAll(KeyRoutes.of(admin, reach));
        routes.addAll(SessionRoutes.of(
                admin, routes, access.federation, access.browsers, access.addresses, features.branding));
        routes.addAll(StorageRoutes.of(
                admin,
                reach,
                store.objects,
                store.keys,
                features.rewraps,
                delivery,
                store.tiers,
                features.health,
                routes));
        routes.addAll(ProfileRoutes.of(admin, reach));
        routes.addAll(RateLimitRoutes.of(admin, reach, features.rateLimits, features.rateShares));
        routes.addAll(QuotaRoutes.of(admin, reach, features.quotas));
        routes.addAll(UsageRoutes.of(admin, reach, features.usageReports));
        routes.addAll(InventoryRoutes.of(admin, reach, features.inventories));
        routes.addAll(AccessLogRoutes.of(admin, reach, features.accessLogs.configurations()));
        routes.addAll(SearchRoutes.of(admin, reach, features.searches, callers));
        routes.addAll(DomainRoutes.of(admin, features.domains));
        routes.addAll(InstalledCertificateRoutes.of(features.domains.watch().installed()));
        routes.addAll(SharedAddressRoutes.of(
                admin,
                features.sharedAddresses,
                features.domains,
                () -> dependencies.authority().get().isPresent()));
        routes.addAll(EventRoutes.of(admin, reach, features.events));
        routes.addAll(RemoteRoutes.of(admin, reach, store.remotes, features.adoptions, store.tiers));
        routes.addAll(DestinationRoutes.of(reach, store.remotes, features.replications));
        routes.addAll(ResidencyRoutes.of(
                admin, store.remotes, features.replications.site().residency()));
        routes.addAll(ReplicationRoutes.of(admin, reach, features.replications));
        routes.addAll(AdoptionRoutes.of(admin, reach, store.remotes, features.adoptions));
        routes.addAll(TierRoutes.of(admin, reach, store.remotes, features.replications, store.tiers));
        routes.addAll(PairRoutes.of(store.remotes, features.pairs));
        routes.addAll(InspectionRoutes.of(admin, reach, features.inspection, features.load));
        routes.addAll(SupportRoutes.of(admin, routes, features.inspection, settings.version()));
        routes.addAll(ClusterRoutes.of(
                admin, own, features.verifier, features.backups, features.inspection.peers(), features.health));
        routes.addAll(new RecoveryKeyRoutes(
                        admin,
                        features.diskBackups,
                        () -> dependencies.authority().get().isPresent())
                .routes());
        routes.addAll(new RenewalRoutes(
                        admin,
                        dependencies.renewals(),
                        dependencies.local().id(),
                        dependencies.sealer().sealer(),
                        () -> dependencies.authority().get().isPresent())
                .routes());
        routes.addAll(new ReencryptionRoutes(
                        store.rewrites.reencryption(),
                        features.health.secrecy(),
                        features.backups,
                        features.diskBackups)
                .routes());
        routes.addAll(SplitRoutes.of(admin, reach));
        List<Route> rollbacks = RollbackRoutes.of(
                admin,
                reach,
                features.rollbacks,
                access.authorizer,
                access.newBuckets,
                features.deliveryAccess,
                dependencies.sealer().sealer());
        routes.addAll(WindowRoutes.of(admin, reach, store.objects, rollbacks));
        KnownTargets targets = new KnownTargets(
                store.metadata,
                store.bucketService,
                store.protections,
                features.spaces,
                dependencies.clock(),
                features.targets,
                features.quotas,
                store.objects.locks());
        routes.addAll(new KnownTargetRoutes(admin, reach, targets).routes());
        routes.addAll(new BackupTargetRoutes(
                        admin,
                        new SetupSteps(routes, bridge, access.audit),
                        targets,
                        access.newBuckets,
                        access.addresses,
                        dependencies.authority(),
                        settings.locks().longestWindow())
                .routes());
        routes.addAll(new AuthorityRoutes(
                        admin,
                        dependencies.sealer().sealer(),
                        () -> dependencies.authority().get().isPresent())
                .routes());
        routes.addAll(MonitoringRoutes.of(admin, features.alarmDelivery, features.health, features.history));
        routes.addAll(TimelineRoutes.of(admin, reach, features.windowWatch.incidents()));
        routes.addAll(new LossRoutes(admin, features.windowWatch.incidents(), targets).routes());
        routes.addAll(BrandingRoutes.of(reach, features.branding));
        routes.addAll(ScrapeRoutes.of(
                admin,
                features.scrapes,
                dependencies.authority(),
                !settings.console().metricsFrom().isEmpty()));
        routes.addAll(ConfigRoutes.of(features.clusterSettings));
        routes.addAll(SafeguardRoutes.of(admin));
        routes.addAll(ApprovalRoutes.of(admin));
        routes.addAll(HardeningRoutes.of(new Hardening(
                store.metadata,
                store.bucketService,
                access.identities,
                access.profiles,
                dependencies.clock(),
                features.clusterSettings,
                features.alarmDelivery,
                features.backups,
                features.health,
                features.pairs,
                targets)));
        routes.addAll(new ExposureRoutes(exposed).routes());
        routes.addAll(PriceRoutes.of(admin));
        routes.addAll(StatementRoutes.of(admin, reach, features.usageReports));
        routes.addAll(DeliveryRoutes.of(admin, callers, access.addresses, features.domains, delivery));
        routes.add(OpenApi.route(routes, settings.version()));
        return routes;
    }
}
