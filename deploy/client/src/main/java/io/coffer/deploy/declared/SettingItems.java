package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.config.ValueOrList;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.config.StorableKeys;
import io.coffer.gateway.feature.config.ClusterSettings.SettingsOutcome;
import io.coffer.gateway.feature.config.SettingKey;
import io.coffer.gateway.feature.config.SettingsChange.ChangedSetting;
import io.coffer.gateway.feature.config.SettingsException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * The items of the cluster's settings. Each section is one item, because its keys are valid only together.
 *
 * @param atStart whether a refusal is only logged, because an unreachable server or a host's own settings must not keep a gateway from starting
 */
record SettingItems(Secrets secrets, boolean atStart) {
    private static final Set<Integer> REFUSALS = Set.of(400, 409);

    void add(Items items, List<Declaration.Setting> settings) {
        Map<String, Map<String, String>> sections = new TreeMap<>();
        for (Declaration.Setting setting : settings) {
            checkArgument(
                    setting.value().filter(ValueOrList::isList).isEmpty() || StorableKeys.isList(keyOf(setting.key())),
                    "the setting %s is one value; put it in quotes if it begins with '['",
                    setting.key());
            String value = secrets.read(setting.value().map(ValueOrList::text), setting.variable(), setting.file())
                    .orElseThrow();
            String earlier = sections.computeIfAbsent(keyOf(setting.key()).section(), _ -> new TreeMap<>())
                    .put(setting.key(), value);
            checkArgument(earlier == null, "the setting %s is declared twice", setting.key());
        }
        sections.forEach((section, values) -> items.add(new Item(
                "settings " + section,
                JsonMapper.shared().writeValueAsString(values),
                Item.Secrecy.PARTLY,
                List.of(),
                store -> compare(store, Map.of("set", values)))));
    }

    private static SettingKey keyOf(String key) {
        try {
            return StorableKeys.all().require(key);
        } catch (SettingsException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private Finding compare(Store store, Map<String, ?> change) throws IOException {
        StoreClient.Answer answer = store.post("config/compare", change);
        if (REFUSALS.contains(answer.status())) {
            return atStart ? Finding.skip(answer.message()) : Finding.conflict(answer.message());
        }
        List<ChangedSetting> changes = store.read(SettingsOutcome.class, answer).changes();
        if (changes.isEmpty()) {
            return Finding.SAME;
        }
        return Finding.set(describe(changes, ChangedSetting::from), describe(changes, ChangedSetting::to), () -> {
            StoreClient.Answer result = store.post("config", change);
            // A conflict with another gateway that starts is resolved by a further comparison.
            if (atStart && REFUSALS.contains(result.status()) && !result.code().equals("Conflict")) {
                throw new Finding.PostponedException(result.message());
            }
            Store.require(result);
        });
    }

    private static String describe(List<ChangedSetting> changes, Function<ChangedSetting, String> side) {
        return changes.stream()
                .filter(one -> !side.apply(one).isEmpty())
                .map(one -> one.key().replaceFirst(".*\\.", "") + '=' + side.apply(one))
                .collect(Collectors.joining(", "));
    }
}
