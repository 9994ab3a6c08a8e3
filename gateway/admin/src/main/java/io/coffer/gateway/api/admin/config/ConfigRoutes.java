package io.coffer.gateway.api.admin.config;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.config.ClusterSettings;
import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.feature.config.SettingKey;
import io.coffer.gateway.feature.config.SettingKeys;
import io.coffer.gateway.feature.config.SettingsChange;
import io.coffer.gateway.feature.config.SettingsException;
import io.coffer.gateway.feature.config.SettingsSurvey;
import io.coffer.gateway.store.tier.LockSettings;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes that show, test and change settings. */
public final class ConfigRoutes {
    /** Its values may be secrets, so the audit log gets only the notes of the operation. */
    private static final Field SET = new Field(
            "set",
            Field.Type.TEXTS,
            false,
            false,
            "Values by their keys, written as in variables: commas separate the items of a list.");

    private static final Field UNSET =
            Field.name("unset", "Keys or whole sections to remove first, separated by commas.");
    private static final Field FORCE =
            Field.flag("force", "Accepts that hosts ignore the values because of their own configuration.");

    private final ClusterSettings settings;

    public record ConfigInEffect(
            @Meaning("A key has one item for each of its values and sources.")
            List<SettingsSurvey.SettingInEffect> items,

            @Meaning("The hosts that cannot apply stored settings.")
            List<SettingsSurvey.SettingsProblem> problems,

            @Meaning("The nodes that have not answered.") List<SettingsSurvey.SilentNode> silent) {}

    record ConfigSection(
            @Meaning("A name that ends in NAME is the pattern for a new item of a list.")
            String name,

            @Meaning("The hosts whose own configuration fixes the section.")
            List<String> fixedOn,

            @Meaning("The hosts that do not allow settings from the cluster.")
            List<String> closedOn,

            List<ConfigField> fields) {}

    record ConfigField(
            String name,
            SettingKey.Kind kind,
            String defaultValue,
            String meaning,
            boolean stored,

            @Meaning("The stored value. A secret is hidden.")
            String value) {}

    private interface Work {
        ClusterSettings.SettingsOutcome run() throws SettingsException, RefusedException, RequestException;
    }

    private ConfigRoutes(ClusterSettings settings) {
        this.settings = settings;
    }

    public static List<Route> of(ClusterSettings settings) {
        ConfigRoutes routes = new ConfigRoutes(settings);
        return List.of(
                route(
                                "GetConfig",
                                "GET config",
                                READ_ONLY,
                                "Shows the settings in effect on all nodes, with their sources.")
                        .answers(ConfigInEffect.class, _ -> routes.inEffect()),
                route(
                                "ListConfigSections",
                                "GET config/sections",
                                READ_ONLY,
                                "Lists the settings that the cluster can store, with their stored values.")
                        .lists(ConfigSection.class, _ -> Page.all(routes.sections())),
                route("ChangeConfig", "POST config", FULL, "Tests settings, and then stores and applies them.")
                        .body(SET, UNSET, FORCE)
                        .takingRevision()
                        .answers(ClusterSettings.SettingsOutcome.class, routes::change),
                route(
                                "TestConfig",
                                "POST config/test",
                                FULL,
                                "Tests a change without storing it, or else the settings in effect.")
                        .body(
                                SET,
                                UNSET,
                                FORCE,
                                Field.name("section", "Without a change, the section to test. Default: all."))
                        .answers(ClusterSettings.SettingsOutcome.class, routes::test),
                route(
                                "CompareConfig",
                                "POST config/compare",
                                FULL,
                                "Checks a change and shows its effect, without calling any server.")
                        .changingNothing()
                        .body(SET, UNSET, FORCE)
                        .answers(ClusterSettings.SettingsOutcome.class, routes::compare));
    }

    private ConfigInEffect inEffect() {
        SettingsSurvey survey = settings.survey();
        return new ConfigInEffect(survey.values(), survey.problems(), survey.silent());
    }

    private List<ConfigSection> sections() throws RequestException {
        SettingsSurvey survey = settings.refresh();
        SettingKeys keys = settings.keys();
        Map<String, String> stored = settings.stored();
        Map<String, List<SettingKey>> sections = keys.all().stream()
                .collect(Collectors.groupingBy(SettingKey::section, TreeMap::new, Collectors.toList()));
        stored.keySet().stream()
                .flatMap(path -> keys.find(path).stream())
                .forEach(key -> sections.computeIfAbsent(key.section(), keys::of));
        return sections.entrySet().stream()
                .map(section -> new ConfigSection(
                        section.getKey(),
                        survey.hostsWhere(section.getKey(), NodeSettings.State::fixed),
                        survey.hostsWhere(section.getKey(), state -> !state.allowed()),
                        section.getValue().stream()
                                .map(key -> new ConfigField(
                                        key.name(),
                                        key.kind(),
                                        key.defaultValue(),
                                        key.meaning(),
                                        stored.containsKey(key.path()),
                                        stored.getOrDefault(key.path(), "")))
                                .toList()))
                .toList();
    }

    private ClusterSettings.SettingsOutcome change(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        SettingsChange change = read(request);
        if (isEmpty(change)) {
            throw AdminException.invalid("give 'set' or 'unset'");
        }
        return run(() ->
                settings.change(change, request.caller().identity().principal().arn(), changes -> {
                    // The change fails if any setting changes from here on.
                    request.expectedRevision().require(revisionOfSections(change));
                    protect(request, changes);
                }));
    }

    /** It is none unless a section in which the change sets a value has stored values already. */
    private String revisionOfSections(SettingsChange change) throws RequestException {
        List<String> sections = change.set().keySet().stream()
                .flatMap(path -> settings.keys().find(path).stream())
                .map(SettingKey::section)
                .toList();
        return Revisions.of(settings.stored().keySet().stream()
                .filter(path -> sections.stream().anyMatch(section -> SettingKeys.isWithin(path, section)))
                .toList());
    }

    /**
     * Every stored setting decides who can sign in, how operators reach the store, who learns of an attack, or which locks are possible. Even a tighter bound
     * on locks can do harm, because a backup program then cannot renew its own.
     */
    private static void protect(AdminRequest request, List<SettingsChange.ChangedSetting> changes)
            throws RequestException {
        if (changes.size() == 1 && tightensLocks(changes.getFirst())) {
            request.check().protectUnlessOnHost(Act.CHANGE_SAFEGUARDS, "settings " + LockSettings.LONGEST_RETENTION);
            return;
        }
        Map<Act, List<String>> keys = new EnumMap<>(Act.class);
        for (SettingsChange.ChangedSetting one : changes) {
            keys.computeIfAbsent(actOf(one.key()), _ -> new ArrayList<>()).add(one.key());
        }
        for (Map.Entry<Act, List<String>> one : keys.entrySet()) {
            request.protect(one.getKey(), "settings " + String.join(", ", one.getValue()));
        }
    }

    private static Act actOf(String key) {
        return switch (key.substring(0, key.indexOf('.'))) {
            case "federation" -> Act.CHANGE_IDENTITY_PROVIDER;
            case "tls" -> Act.CHANGE_ENDPOINT;
            case "locks" -> Act.CHANGE_SAFEGUARDS;
            default -> Act.CHANGE_DESTINATION;
        };
    }

    /** Both values have passed the check of their component. */
    private static boolean tightensLocks(SettingsChange.ChangedSetting change) {
        return change.key().equals(LockSettings.LONGEST_RETENTION)
                && !change.to().isEmpty()
                && (change.from().isEmpty()
                        || Durations.parse(change.to()).compareTo(Durations.parse(change.from())) <= 0);
    }

    private ClusterSettings.SettingsOutcome test(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        SettingsChange change = read(request);
        String section = request.optional("section");
        if (!isEmpty(change) && !section.isEmpty()) {
            throw AdminException.invalid("give a change or a section, not both");
        }
        return run(() -> isEmpty(change) ? settings.testInEffect(section) : settings.test(change));
    }

    private ClusterSettings.SettingsOutcome compare(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        SettingsChange change = read(request);
        return run(() -> settings.compare(change));
    }

    private static boolean isEmpty(SettingsChange change) {
        return change.set().isEmpty() && change.unset().isEmpty();
    }

    private SettingsChange read(AdminRequest request) throws AdminException {
        Map<String, String> set = request.texts("set");
        for (Map.Entry<String, String> given : set.entrySet()) {
            try {
                String shown = settings.keys().require(given.getKey()).shown(given.getValue());
                request.note(given.getKey(), shown.isEmpty() ? "(empty)" : shown);
            } catch (SettingsException e) {
                throw refusal(e);
            }
        }
        List<String> unset = Stream.of(request.optional("unset").split(",", -1))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .toList();
        return new SettingsChange(set, unset, request.flag("force"));
    }

    private static ClusterSettings.SettingsOutcome run(Work work)
            throws AdminException, RefusedException, RequestException {
        try {
            return work.run();
        } catch (SettingsException e) {
            throw refusal(e);
        }
    }

    private static AdminException refusal(SettingsException cause) {
        String message = String.valueOf(cause.getMessage());
        return switch (cause.reason()) {
            case INVALID -> AdminException.invalid(message);
            case NOT_ALLOWED -> new AdminException(409, "ClusterSettingsNotAllowed", message);
            case FIXED -> new AdminException(409, "SettingFixed", message);
            case TEST_FAILED -> new AdminException(409, "ConnectionTestFailed", message);
        };
    }
}
