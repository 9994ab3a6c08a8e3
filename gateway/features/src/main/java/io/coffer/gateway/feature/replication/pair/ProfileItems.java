package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.access.settings.Catalog;
import io.coffer.gateway.core.error.RequestException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operator's own profiles, as one item with an empty id. Profiles are retired, but never deleted. */
record ProfileItems(NamedFields values) implements ItemKind {
    static final String KIND = "profiles";

    private static final String VERSION = "version/";
    private static final String RETIRED = "retired/";

    @Override
    public String name() {
        return KIND;
    }

    @Override
    public List<String> ids() {
        return List.of("");
    }

    @Override
    public ItemFields read(String id) throws RequestException {
        ItemFields fields = new ItemFields();
        for (Map.Entry<String, Catalog.Entry> profile :
                Catalog.ofLines(values.read(ValueNames.PROFILES)).entries().entrySet()) {
            fields.flag(RETIRED + profile.getKey(), profile.getValue().retired());
            for (int version = 1; version <= profile.getValue().version(); version++) {
                String name = profile.getKey() + '/' + version;
                fields.set(VERSION + name, values.read(ValueNames.PROFILE + name));
            }
        }
        return fields;
    }

    @Override
    public void write(String id, ItemChange change) throws RefusedException, RequestException {
        Map<String, Integer> newest = new HashMap<>();
        for (Map.Entry<String, String> version : change.wanted().under(VERSION).entrySet()) {
            String name = version.getKey();
            int slash = name.lastIndexOf('/');
            newest.merge(name.substring(0, Math.max(0, slash)), Integer.valueOf(name.substring(slash + 1)), Math::max);
            if (change.touches(VERSION + name)) {
                NamedValue.ofBytes(values.metadata(), ValueNames.PROFILE + name)
                        .rewrite(_ -> ItemFields.document(values.secrets().sealLayer(version.getValue())));
            }
        }
        NamedValue.ofText(values.metadata(), ValueNames.PROFILES).rewrite(lines -> {
            Catalog catalog = Catalog.ofLines(lines);
            for (Map.Entry<String, Integer> profile : newest.entrySet()) {
                String retired = RETIRED + profile.getKey();
                Catalog.Entry known = catalog.entries().getOrDefault(profile.getKey(), new Catalog.Entry(0, false));
                catalog = catalog.with(
                        profile.getKey(),
                        new Catalog.Entry(
                                Math.max(known.version(), profile.getValue()),
                                change.touches(retired) ? change.wanted().has(retired) : known.retired()));
            }
            return catalog.toLines();
        });
    }

    @Override
    public void remove(String id) throws PairException {
        throw new PairException("profiles are never deleted");
    }

    @Override
    public Optional<String> clash(String id, ItemFields theirs, boolean merges) throws RequestException {
        ItemFields ours = read(id);
        return ours.differences(theirs).stream()
                .filter(field -> ours.has(field) && theirs.has(field))
                .findFirst()
                .map(field -> "the profile " + field.substring(VERSION.length()).replace('/', '@'));
    }
}
