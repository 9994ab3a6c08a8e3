package io.coffer.gateway.feature.config;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Checks, tests and stores changes of the cluster's settings, and asks all nodes for theirs. Thread-safe. */
public final class ClusterSettings {
    private static final int MAX_FAILURE = 500;

    private final Supplier<ClusterMap> map;
    private final Sealer sealer;
    private final Resealer resealer;
    private final Peers peers;
    private final NamedValue<StoredSettings, RequestException> stored;
    private final SettingsWatch watch;
    private final Peers.Topic<NodeSettings.Question, NodeSettings> topic;

    /** May refuse a valid change before any server is called. */
    @FunctionalInterface
    public interface Consent {
        void require(List<SettingsChange.ChangedSetting> changes) throws RequestException;
    }

    /** A connection that has worked, and a sentence that says what was checked. */
    public record PassedTest(String section, String result) {}

    /**
     * The effect of a change.
     *
     * @param problems the hosts that do not use the changed settings
     * @param silent the nodes that have not confirmed them
     */
    public record SettingsOutcome(
            List<SettingsChange.ChangedSetting> changes,
            List<PassedTest> tests,
            List<SettingsSurvey.SettingsProblem> problems,
            List<SettingsSurvey.SilentNode> silent) {}

    /** The stored settings before and after a valid change, and the tests of the sections that it names. */
    private record Draft(StoredSettings before, StoredSettings after, Map<String, Component.Probe> probes) {}

    /** @param map gives the names of the hosts */
    public ClusterSettings(MetadataService metadata, Supplier<ClusterMap> map, Sealer sealer, Peers peers) {
        this.map = map;
        this.sealer = sealer;
        this.resealer = new Resealer(metadata, sealer);
        this.peers = peers;
        this.stored = StoredSettings.in(metadata);
        this.watch = new SettingsWatch(metadata, sealer);
        this.topic = peers.serve(NodeSettings.topic(watch::answer));
    }

    public SettingsWatch watch() {
        return watch;
    }

    public SettingKeys keys() {
        return watch.host().keys().get();
    }

    /** The values in effect on all nodes. It needs no metadata. */
    public SettingsSurvey survey() {
        return ask(Set.of(Node.Role.values()), false);
    }

    /** The answers of the nodes themselves. */
    public Map<NodeId, NodeSettings> ofNodes() {
        Map<NodeId, NodeSettings> answers = new HashMap<>();
        peers.ask(topic, peers.of(Set.of(Node.Role.values())), _ -> new NodeSettings.Question(false))
                .given()
                .forEach((peer, answer) -> answers.put(peer.id(), answer));
        return answers;
    }

    /** Lets all nodes apply the newest settings, and returns the states of their components. */
    public SettingsSurvey refresh() throws RequestException {
        watch.readMark();
        watch.follow();
        return ask(Set.of(Node.Role.GATEWAY, Node.Role.METASERVER), true);
    }

    /** Passes the key and the text of each stored secret that opens. */
    public void forEachSecret(BiConsumer<String, String> action) throws RequestException {
        stored.read()
                .value()
                .values()
                .forEach((key, value) -> value.open(key, sealer)
                        .filter(_ -> value.sealed())
                        .ifPresent(text -> action.accept(key, text)));
    }

    private SettingsSurvey ask(Set<Node.Role> roles, boolean refresh) {
        return SettingsSurvey.of(peers.ask(topic, peers.of(roles), _ -> new NodeSettings.Question(refresh)), map.get());
    }

    /** The stored values by their keys, with the secrets hidden. */
    public Map<String, String> stored() throws RequestException {
        StoredSettings now = stored.read().value();
        Map<String, String> texts = new TreeMap<>();
        now.values().forEach((key, value) -> texts.put(key, value.sealed() ? shown(now, key) : value.text()));
        return texts;
    }

    /** Checks a change without calling any server, and returns its effect. */
    public SettingsOutcome compare(SettingsChange change) throws SettingsException, RequestException {
        return new SettingsOutcome(differences(draft(change, "")), List.of(), List.of(), List.of());
    }

    /** Tests the sections that a change names, and stores nothing. */
    public SettingsOutcome test(SettingsChange change) throws SettingsException, RequestException {
        Draft draft = draft(change, "");
        return new SettingsOutcome(differences(draft), run(draft.probes()), List.of(), List.of());
    }

    /**
     * Tests the settings that this process uses now, from whichever source.
     *
     * @param prefix the section; empty for all
     */
    public SettingsOutcome testInEffect(String prefix) throws SettingsException, RequestException {
        if (!prefix.isEmpty()) {
            keys().requirePrefix(prefix);
        }
        watch.follow();
        Map<String, Component.Probe> probes = new TreeMap<>();
        for (Component component : watch.host().components()) {
            probes.putAll(probes(component, watch.appliedTo(component)));
        }
        probes.keySet().removeIf(section -> !prefix.isEmpty() && !SettingKeys.isWithin(section, prefix));
        if (probes.isEmpty()) {
            throw SettingsException.invalid("the settings of this node name no server to test"
                    + (prefix.isEmpty() ? "" : " in " + prefix) + ". A metaserver has only those of the audit log");
        }
        return new SettingsOutcome(List.of(), run(probes), List.of(), List.of());
    }

    /** Stores a change if its tests pass, and has all nodes apply it. */
    public SettingsOutcome change(SettingsChange change, String author, Consent consent)
            throws SettingsException, RefusedException, RequestException {
        Draft draft = draft(change, author);
        List<PassedTest> tests = List.of();
        if (!draft.after().equals(draft.before())) {
            consent.require(differences(draft));
            tests = run(draft.probes());
            stored.update(now -> {
                if (!now.opened(sealer).equals(draft.before().opened(sealer))) {
                    throw new RefusedException(Refusal.STALE_EPOCH, "the settings were changed during the test");
                }
                return draft.after().resealed(resealer);
            });
        }
        SettingsSurvey survey = refresh();
        List<SettingsSurvey.SettingsProblem> problems = new ArrayList<>(survey.problems());
        for (Component component : componentsOf(change)) {
            survey.hostsWhere(component.name(), state -> state.fixed() || !state.allowed())
                    .forEach(host -> problems.add(new SettingsSurvey.SettingsProblem(
                            host, "its own configuration keeps it from using the cluster's " + component.name())));
        }
        return new SettingsOutcome(differences(draft), tests, problems, survey.silent());
    }

    public void reseal() throws RefusedException, RequestException {
        stored.update(now -> now.resealed(resealer));
    }

    private Draft draft(SettingsChange change, String author) throws SettingsException, RequestException {
        requireOpen(change);
        NamedValue.Stored<StoredSettings> present = stored.read();
        StoredSettings next = change.applyTo(present.value(), keys(), sealer, author);
        Map<String, Component.Probe> probes = new TreeMap<>();
        for (Component component : componentsOf(change)) {
            Map<String, String> values = next.open(component.name(), sealer);
            if (!values.isEmpty()) {
                probes.putAll(probes(component, values));
            }
        }
        probes.keySet()
                .removeIf(section -> change.paths().stream().noneMatch(path -> SettingKeys.isWithin(path, section)));
        return new Draft(present.value(), next, probes);
    }

    private List<Component> componentsOf(SettingsChange change) {
        return watch.host().components().stream()
                .filter(one -> change.paths().stream()
                        .anyMatch(path ->
                                SettingKeys.isWithin(path, one.name()) || SettingKeys.isWithin(one.name(), path)))
                .toList();
    }

    /** This only spares operators a change without effect. Each node obeys its own host, whatever is stored. */
    private void requireOpen(SettingsChange change) throws SettingsException, RequestException {
        SettingsSurvey survey = refresh();
        for (Component component : componentsOf(change)) {
            List<String> closed = survey.hostsWhere(component.name(), state -> !state.allowed());
            if (!watch.isAllowed() || (!closed.isEmpty() && !change.force())) {
                throw new SettingsException(
                        SettingsException.Reason.NOT_ALLOWED,
                        "settings from the cluster are not allowed on "
                                + (closed.isEmpty() ? "this host" : String.join(", ", closed))
                                + ": add 'cluster-settings: true' to the configuration there, and restart");
            }
            List<String> fixed = survey.hostsWhere(component.name(), NodeSettings.State::fixed);
            if (!fixed.isEmpty() && !change.force()) {
                throw new SettingsException(
                        SettingsException.Reason.FIXED,
                        "the settings of " + component.name() + " are fixed by the file or variables of "
                                + String.join(", ", fixed)
                                + ": change them there, or use --force to store values for the time after their removal");
            }
        }
    }

    /** A server may repeat a secret in its refusal, so the tests hide them. */
    private Map<String, Component.Probe> probes(Component component, Map<String, String> values)
            throws SettingsException {
        Map<String, Component.Probe> probes = new TreeMap<>();
        component
                .binder()
                .bind(values)
                .probes()
                .forEach((section, probe) -> probes.put(section, () -> {
                    try {
                        return probe.run();
                    } catch (IOException e) {
                        String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
                        for (SettingKey key : keys().of(section)) {
                            String secret = key.isSecret() ? values.get(key.path()) : null;
                            reason = secret == null ? reason : reason.replace(secret, Redaction.HIDDEN);
                        }
                        throw new IOException(Redaction.forLog(reason, MAX_FAILURE));
                    }
                }));
        return probes;
    }

    private static List<PassedTest> run(Map<String, Component.Probe> probes) throws SettingsException {
        List<PassedTest> passed = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        probes.forEach((section, probe) -> {
            try {
                passed.add(new PassedTest(section, probe.run()));
            } catch (IOException e) {
                failures.add("the test of " + section + " has failed: " + e.getMessage());
            }
        });
        if (!failures.isEmpty()) {
            throw new SettingsException(SettingsException.Reason.TEST_FAILED, String.join("; ", failures));
        }
        return passed;
    }

    private List<SettingsChange.ChangedSetting> differences(Draft draft) {
        return SettingsChange.changedKeys(draft.before(), draft.after()).stream()
                .map(key ->
                        new SettingsChange.ChangedSetting(key, shown(draft.before(), key), shown(draft.after(), key)))
                .toList();
    }

    private String shown(StoredSettings settings, String path) {
        StoredSettings.Value value = settings.values().get(path);
        return value == null
                ? ""
                : keys().find(path)
                        .flatMap(key -> value.open(path, sealer).map(key::shown))
                        .orElse(Redaction.HIDDEN);
    }
}
