package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.StoredSecrets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** All kinds of items, in an order in which each needs only earlier ones. Thread-safe. */
final class Items {
    private final Map<String, ItemKind> kinds = new LinkedHashMap<>();
    private final List<String> order;

    final BucketItems buckets;
    final RuleItems rules;

    /** A step on one item. */
    @FunctionalInterface
    interface Work<T extends @Nullable Object> {
        T on(ItemKind kind, String id) throws PairException, RefusedException, RequestException;
    }

    Items(Pairs.Dependencies dependencies) {
        StoredSecrets secrets =
                new StoredSecrets(dependencies.metadata(), dependencies.sealer().sealer());
        NamedFields values = new NamedFields(dependencies.metadata(), secrets);
        buckets = new BucketItems(dependencies, values);
        rules = new RuleItems(dependencies.metadata(), dependencies.safeguards());
        List<ItemKind> all = new ArrayList<>(List.of(
                rules,
                new ProfileItems(values),
                new TenantItems(dependencies.metadata(), values),
                new AccountItems(dependencies.metadata(), values)));
        Stream.of(EntityKind.POLICY, EntityKind.PROVIDER, EntityKind.GROUP, EntityKind.ROLE, EntityKind.USER)
                .forEach(
                        kind -> all.add(new EntityItems(kind, dependencies.metadata(), secrets, dependencies.clock())));
        all.addAll(List.of(
                new DeviceItems(dependencies.metadata(), dependencies.devices()),
                new KeyItems(dependencies.metadata(), dependencies.sealer()),
                new MasterKeyItems(dependencies.masterKeys()),
                buckets));
        all.forEach(kind -> kinds.put(kind.name(), kind));
        order = List.copyOf(kinds.keySet());
    }

    /** These items cannot clash in a new pairing. */
    static boolean isOfSafeguards(String name) {
        return name.equals(RuleItems.NAME) || name.startsWith(DeviceItems.KIND + ':');
    }

    int rank(String name) {
        return order.indexOf(name.substring(0, Math.max(0, name.indexOf(':'))));
    }

    /** The names of the items that exist. */
    List<String> names() throws RefusedException, RequestException {
        List<String> names = new ArrayList<>();
        for (ItemKind kind : kinds.values()) {
            names.addAll(namesOf(kind));
        }
        return names;
    }

    PairCalls.Claim claim(boolean withOperators) throws PairException, RefusedException, RequestException {
        SafeguardRule rule = rules.vouched().read().value();
        return new PairCalls.Claim(rule, withOperators && PairGuard.binds(rule) ? operators() : List.of());
    }

    PairCalls.Protection protection(boolean unpaired) throws PairException, RefusedException, RequestException {
        return new PairCalls.Protection(
                rules.safeguards().rule(),
                unpaired
                        && !(operators().isEmpty()
                                && Objects.requireNonNull(kinds.get(EntityKind.PROVIDER.word()))
                                        .ids()
                                        .isEmpty()));
    }

    private List<Item> operators() throws PairException, RefusedException, RequestException {
        return new OperatorItems(
                        rules.metadata(), this, LocalSite.root(rules.metadata()).id())
                .all().entrySet().stream()
                        .map(one -> Item.of(one.getKey(), one.getValue()))
                        .toList();
    }

    private static List<String> namesOf(ItemKind kind) throws RefusedException, RequestException {
        return kind.ids().stream().map(id -> kind.name() + ':' + id).toList();
    }

    /** The items that a subject in the log of identity changes stands for. */
    List<String> namesOf(String subject) throws RefusedException, RequestException {
        String id = subject.substring(1);
        boolean ofRoot = subject.charAt(0) == Subjects.ACCOUNT;
        if (ofRoot || (subject.charAt(0) == Subjects.ENTITY && DeviceItems.isOfUser(id))) {
            return List.of(
                    (ofRoot ? AccountItems.KIND : EntityKind.USER.word()) + ':' + id, DeviceItems.KIND + ':' + id);
        }
        return switch (subject.charAt(0)) {
            case Subjects.KEY -> List.of(KeyItems.KIND + ':' + id);
            case Subjects.TENANT -> List.of(TenantItems.KIND + ':' + id);
            case Subjects.NAMED_BUCKET -> List.of(BucketItems.KIND + ':' + id);
            case Subjects.SAFEGUARDS -> List.of(RuleItems.NAME);
            case Subjects.PROFILES -> List.of(ProfileItems.KIND + ':');
            case Subjects.MASTER_KEYS -> namesOf(Objects.requireNonNull(kinds.get(MasterKeyItems.KIND)));
            case Subjects.ENTITY ->
                Stream.of(EntityKind.values())
                        .filter(kind -> id.startsWith(kind.idPrefix()))
                        .map(kind -> kind.word() + ':' + id)
                        .toList();
            default -> List.of();
        };
    }

    @Nullable
    ItemFields read(String name) throws PairException, RequestException {
        return this.<@Nullable ItemFields>with(name, ItemKind::read);
    }

    /**
     * @throws PairException if the failure concerns this item alone
     * @throws RequestException if the metadata do not answer
     */
    <T extends @Nullable Object> T with(String name, Work<T> work) throws PairException, RequestException {
        int colon = name.indexOf(':');
        ItemKind kind = colon < 0 ? null : kinds.get(name.substring(0, colon));
        if (kind == null) {
            throw new PairException("its kind is unknown");
        }
        try {
            return work.on(kind, name.substring(colon + 1));
        } catch (RefusedException e) {
            throw PairException.of(e);
        } catch (RequestException e) {
            if (e.error() == RequestError.SERVICE_UNAVAILABLE || e.error() == RequestError.SLOW_DOWN) {
                throw e;
            }
            throw new PairException(e.error().code() + ": " + e.getMessage());
        } catch (IllegalArgumentException | JacksonException e) {
            // The message may quote a secret.
            throw new PairException("it is malformed (" + e.getClass().getSimpleName() + ")");
        }
    }
}
