package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rule of the safeguards, as one item with an empty id and one field. */
record RuleItems(MetadataService metadata, Safeguards safeguards) implements ItemKind {
    static final String NAME = "safeguards:";
    static final String FIELD = "rule";

    @Override
    public String name() {
        return "safeguards";
    }

    /** The rule under which this site has made all changes that the other one still lacks; see {@link Vouching}. */
    NamedValue<SafeguardRule, RequestException> vouched() {
        return new NamedValue<>(
                metadata,
                ValueNames.PAIR_SAFEGUARDS,
                SafeguardRule.OFF,
                bytes -> parse(ItemFields.text(bytes)),
                rule -> ItemFields.document(ItemFields.json(rule)));
    }

    void vouchAtMost(SafeguardRule rule) throws RefusedException, RequestException {
        vouched().update(known -> rule.isWeakerThan(known) ? known.sharedWith(rule) : known);
    }

    static SafeguardRule parse(@Nullable String field) {
        return field == null ? SafeguardRule.OFF : ItemFields.fromJson(field, SafeguardRule.class);
    }

    static SafeguardRule of(@Nullable ItemFields fields) {
        return parse(fields == null ? null : fields.find(FIELD));
    }

    static @Nullable String print(SafeguardRule rule) {
        return rule.equals(SafeguardRule.OFF) ? null : ItemFields.json(rule);
    }

    @Override
    public List<String> ids() throws RequestException {
        return read("").has(FIELD) ? List.of("") : List.of();
    }

    @Override
    public ItemFields read(String id) throws RequestException {
        return new ItemFields().set(FIELD, print(safeguards.rule()));
    }

    @Override
    public @Nullable String combine(String field, String ours, String theirs) {
        return print(parse(ours).strictest(parse(theirs)));
    }

    @Override
    public void write(String id, ItemChange change) throws RefusedException, RequestException {
        vouchAtMost(of(change.wanted()));
        safeguards.replace(of(change.before()), of(change.wanted()), AccessKey.PAIR_KEY);
    }

    @Override
    public void remove(String id) throws PairException {
        throw new PairException("the safeguards are never deleted");
    }

    @Override
    public Optional<String> clash(String id, ItemFields theirs, boolean merges) {
        return Optional.empty();
    }
}
