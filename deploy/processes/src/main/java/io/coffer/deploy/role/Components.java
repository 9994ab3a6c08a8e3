package io.coffer.deploy.role;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.seal.Sealer;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.config.AlarmsConfig;
import io.coffer.deploy.config.AuditConfig;
import io.coffer.deploy.config.GatewaySettings;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.config.StorableKeys;
import io.coffer.deploy.observe.ShownSettings;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.federation.DirectorySettings;
import io.coffer.gateway.access.federation.FederationSettings;
import io.coffer.gateway.access.federation.KeystoneSettings;
import io.coffer.gateway.access.federation.ProviderSettings;
import io.coffer.gateway.access.federation.Sources;
import io.coffer.gateway.core.audit.AuditSink;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.audit.SyslogSink;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.feature.acme.AcmeSettings;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.config.Component;
import io.coffer.gateway.feature.config.HostSettings;
import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.feature.config.SettingsException;
import io.coffer.gateway.store.tier.LockSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The parts of a gateway that the cluster's settings can replace. A host that sets one key of a part fixes all its keys, because a neighbouring key could
 * redirect or weaken the host's choice, or send the host's secrets elsewhere. See docs/internals/decisions/0072-cluster-settings.md.
 */
final class Components {
    private static final String ACME = "tls.acme";

    private final GatewaySettings host;
    private final Gateway gateway;
    private final AuditTrail audit;
    private final RoleContext context;

    // The settings in effect. One thread applies settings at a time.
    private volatile AlarmsConfig presentAlarms;
    private volatile AuditConfig presentAudit;

    private interface Binder {
        Component.Candidate bind(Map<String, String> stored) throws ConfigException, StartException, IOException;
    }

    Components(GatewaySettings host, Gateway gateway, AuditTrail audit, RoleContext context) {
        this.host = host;
        this.gateway = gateway;
        this.audit = audit;
        this.context = context;
        this.presentAlarms = host.alarms();
        this.presentAudit = host.audit();
    }

    /** A metaserver runs only the audit log, and the bound on locks for its admin API. */
    HostSettings describe(Sealer sealer) {
        boolean serves = !(host.configuration() instanceof MetaserverConfig);
        String role = host.configuration() instanceof ServerConfig ? "server" : serves ? "gateway" : "metaserver";
        List<Component> components = List.of(
                new Component(
                        "audit",
                        true,
                        gives("audit\\.((syslog|webhook)\\..*|deletions)"),
                        checked(this::audit),
                        List::of),
                new Component(
                        "alarms",
                        serves,
                        gives("alarms\\..*"),
                        checked(this::alarms),
                        () -> gateway.alarmDelivery().job().stream().toList()),
                new Component(
                        "federation",
                        serves,
                        gives("federation\\.(?!account-providers-).*"),
                        checked(this::federation),
                        () -> gateway.federation().job(gateway.share(context.node())).stream()
                                .toList()),
                new Component(
                        ACME,
                        serves,
                        gives("tls\\.acme\\.(?!dns-hook).*"),
                        checked(this::acme),
                        () -> gateway.acme().jobs(context.node())),
                new Component(
                        "locks", true, host.locks().longestRetention().isPresent(), checked(this::locks), List::of));
        return new HostSettings(
                host.clusterSettings(),
                StorableKeys::all,
                components,
                () -> ShownSettings.report(
                        role, host.configuration(), host.given(), value -> NodeSettings.digest(sealer, value)));
    }

    private boolean gives(String keys) {
        return host.given().sources().keySet().stream()
                .anyMatch(Pattern.compile(keys).asMatchPredicate());
    }

    private static Component.Binder checked(Binder binder) {
        return stored -> {
            try {
                return binder.bind(stored);
            } catch (ConfigException | StartException | IOException | IllegalArgumentException e) {
                throw SettingsException.invalid(String.valueOf(e.getMessage()));
            }
        };
    }

    private Component.Candidate audit(Map<String, String> stored) throws ConfigException, IOException {
        AuditConfig config =
                stored.isEmpty() ? host.audit() : ConfigLoader.loadSection(AuditConfig.class, "audit", stored);
        List<AuditSink> sinks = AuditDestinations.servers(config, host.outbound(), host.name(), context.time());
        Map<String, Component.Probe> probes = new HashMap<>();
        for (AuditSink sink : sinks) {
            probes.put("audit." + sink.name(), () -> {
                audit.test(sink);
                return sink instanceof SyslogSink
                        ? "A test record was sent. Syslog confirms nothing, so look for TestAuditDestination there."
                        : "The webhook has accepted a test record.";
            });
        }
        return new Component.Candidate(probes, author -> {
            audit.recordDeletions(config.deletions());
            if (!config.syslog().equals(presentAudit.syslog())
                    || !config.webhook().equals(presentAudit.webhook())) {
                audit.redirect(sinks, author);
            }
            presentAudit = config;
        });
    }

    private Component.Candidate alarms(Map<String, String> stored) throws ConfigException, StartException {
        AlarmsConfig config =
                stored.isEmpty() ? host.alarms() : ConfigLoader.loadSection(AlarmsConfig.class, "alarms", stored);
        AlarmDelivery.Settings settings = AlarmDestinations.of(config, host.outbound());
        Map<String, Component.Probe> probes = new HashMap<>();
        settings.destinations()
                .forEach(destination -> probes.put("alarms." + destination.name(), () -> {
                    gateway.alarmDelivery().test(destination, settings.store());
                    return "The server has accepted a test message.";
                }));
        return new Component.Candidate(probes, author -> {
            if (!config.email().equals(presentAlarms.email())) {
                gateway.alarmDelivery().announceChange("email", author);
            }
            if (!config.webhook().equals(presentAlarms.webhook())) {
                gateway.alarmDelivery().announceChange("webhook", author);
            }
            gateway.alarmDelivery().configure(settings, !stored.isEmpty());
            presentAlarms = config;
        });
    }

    private Component.Candidate federation(Map<String, String> stored) throws ConfigException, StartException {
        FederationSettings settings = stored.isEmpty()
                ? host.federation()
                : new FederationSettings(
                        ConfigLoader.loadSection(DirectorySettings.class, "federation.ldap", stored),
                        providers(stored),
                        host.federation().certificates(),
                        ConfigLoader.loadSection(KeystoneSettings.class, "federation.keystone", stored),
                        host.federation().accountProvidersCaFile());
        Sources sources = FederationFiles.load(settings, host.tls(), host.s3().listen());
        Map<String, Component.Probe> probes = new HashMap<>();
        if (!settings.ldap().urls().isEmpty()) {
            probes.put("federation.ldap", () -> {
                gateway.federation().testDirectory(sources);
                return "A server of the directory has answered, and a search has found people.";
            });
        }
        for (ProviderSettings provider : settings.openid()) {
            probes.put(StorableKeys.PROVIDERS + '.' + provider.name(), () -> {
                gateway.federation().testProvider(sources, provider);
                return "The provider's keys were fetched. Only a sign-in checks the client's id and secret.";
            });
        }
        if (!settings.keystone().url().isEmpty()) {
            probes.put("federation.keystone", () -> {
                gateway.keystone().test(sources);
                return "The service user has logged in. Its role was not checked.";
            });
        }
        return new Component.Candidate(probes, _ -> {
            gateway.federation().configure(sources);
            gateway.keystone().configure(sources);
        });
    }

    private static List<ProviderSettings> providers(Map<String, String> stored) throws ConfigException {
        String list = StorableKeys.PROVIDERS + '.';
        Set<String> names = new TreeSet<>();
        stored.keySet().stream()
                .filter(key -> key.startsWith(list))
                .forEach(key -> names.add(key.substring(list.length(), key.indexOf('.', list.length()))));
        List<ProviderSettings> providers = new ArrayList<>();
        for (String name : names) {
            Map<String, String> values = new HashMap<>(stored);
            values.put(list + name + ".name", name);
            providers.add(ConfigLoader.loadSection(ProviderSettings.class, list + name, values));
        }
        return providers;
    }

    /** The other keys of the section always come from the host, and none of them affects this bound. */
    private Component.Candidate locks(Map<String, String> stored) throws ConfigException {
        Duration longest = ConfigLoader.loadSection(LockSettings.class, "locks", stored)
                .longestRetention()
                .orElse(null);
        return new Component.Candidate(Map.of(), _ -> gateway.locks().configure(longest));
    }

    /** The DNS hook is a program, so it always comes from the host. */
    private Component.Candidate acme(Map<String, String> stored) throws ConfigException, StartException {
        AcmeSettings own = host.tls().acme();
        Map<String, String> values = new HashMap<>(stored);
        values.put(ACME + ".dns-hook", own.dnsHook());
        values.put(ACME + ".dns-hook-timeout", Durations.print(own.dnsHookTimeout()));
        AcmeSettings settings = stored.isEmpty() ? own : ConfigLoader.loadSection(AcmeSettings.class, ACME, values);
        Trust trust = Certificates.acmeTrust(settings);
        Component.Probe probe = () -> {
            gateway.acme().test(settings, trust);
            return "The authority's directory was read. 'coffer admin certificate list' shows whether the orders succeed.";
        };
        return new Component.Candidate(
                settings.enabled() ? Map.of(ACME, probe) : Map.of(),
                _ -> gateway.acme().configure(settings, trust));
    }
}
