package io.coffer.gateway.access.settings;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Level;
import io.coffer.gateway.core.switches.Profile;
import io.coffer.gateway.core.switches.ProfileName;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Shows and changes what the cluster, a tenant, an account or a bucket says of its switches. The caller decides who may. Thread-safe. */
public final class ProfileChanges {
    private final MetadataService metadata;
    private final Profiles profiles;
    private final StoredLayers stored;
    private final BucketService buckets;
    private final @Nullable ActCheck check;
    private final Precondition precondition;

    /** May refuse a change because of the layer that it would replace. */
    @FunctionalInterface
    public interface Precondition {
        void require(Layer stored) throws RequestException;
    }

    /**
     * The switches of a holder as they are now.
     *
     * @param layer the holder's own settings; for the cluster, they include the configuration
     */
    public record State(Layer layer, Switches switches) {}

    public ProfileChanges(MetadataService metadata, Profiles profiles, BucketService buckets) {
        this(metadata, profiles, buckets, null, _ -> {});
    }

    private ProfileChanges(
            MetadataService metadata,
            Profiles profiles,
            BucketService buckets,
            @Nullable ActCheck check,
            Precondition precondition) {
        this.check = check;
        this.precondition = precondition;
        this.metadata = metadata;
        this.profiles = profiles;
        this.stored = profiles.stored();
        this.buckets = buckets;
    }

    /** The same for one call, in which less protection for new buckets is a protected act. */
    public ProfileChanges checkedBy(ActCheck ofCall) {
        return new ProfileChanges(metadata, profiles, buckets, ofCall, precondition);
    }

    /** The same for changes that are made only while a condition holds. */
    public ProfileChanges onlyIf(Precondition condition) {
        return new ProfileChanges(metadata, profiles, buckets, check, condition);
    }

    public OwnProfiles own() {
        return new OwnProfiles(this, profiles);
    }

    public State show(Holder holder) throws RequestException {
        Resolution now = profiles.now();
        return switch (holder) {
            case Holder.OfCluster() ->
                new State(Layer.over(stored.read(StoredLayers.CLUSTER), profiles.configured()), now.ofCluster());
            case Holder.OfTenant(Tenant tenant) ->
                new State(stored.read(StoredLayers.nameOf(tenant)), now.ofTenant(tenant));
            case Holder.OfAccount(AccountId account) -> new State(stored.ofAccount(account), now.ofAccountNow(account));
            case Holder.OfBucket(Bucket bucket) ->
                new State(Objects.requireNonNullElse(profiles.layerOf(bucket), Layer.EMPTY), profiles.ofBucket(bucket));
        };
    }

    /** The switches of an account as they were a moment ago, for lists in which {@link #show} would cost too much. */
    public Switches ofAccount(AccountId account) throws RequestException {
        return profiles.ofAccount(account);
    }

    /** The switches of an account without the levels that its tenant or the account itself can change. */
    public Switches ofOperators(AccountId account) throws RequestException {
        Tenant tenant = stored.tenantOf(account);
        return tenant == null ? profiles.ofAccount(account) : profiles.now().ofTenant(tenant);
    }

    /** The profiles that a holder and the levels above it have, by their names without versions. */
    Set<String> profilesOf(Holder holder) throws RequestException {
        Set<String> names = new HashSet<>();
        for (Holder level = holder; level != null; level = above(level)) {
            String profile = show(level).layer().profile();
            if (!profile.isEmpty()) {
                names.add(ProfileName.parse(profile).name());
            }
        }
        return names;
    }

    private @Nullable Holder above(Holder holder) throws RequestException {
        return switch (holder) {
            case Holder.OfCluster _ -> null;
            case Holder.OfTenant _ -> Holder.CLUSTER;
            case Holder.OfAccount(AccountId account) -> {
                Tenant tenant = stored.tenantOf(account);
                yield tenant == null ? Holder.CLUSTER : new Holder.OfTenant(tenant);
            }
            case Holder.OfBucket(Bucket bucket) -> new Holder.OfAccount(bucket.owner());
        };
    }

    /** Gives a new bucket the switches of another, including the guards that only an operator can loosen. */
    public void copy(Bucket from, Bucket to) throws RequestException {
        String guards = stored.texts()
                .read(OperatorGuards.nameOf(new Holder.OfBucket(from)))
                .value();
        if (!guards.isEmpty()) {
            stored.texts().change(OperatorGuards.nameOf(new Holder.OfBucket(to)), _ -> guards);
        }
        Layer layer = profiles.layerOf(from);
        if (layer != null) {
            buckets.put(to, DocumentKind.SWITCHES, StandardCharsets.UTF_8.encode(layer.toLines()));
        }
    }

    /** Changes the switches of a bucket, and returns those that hold then. */
    public Switches changeBucket(Bucket bucket, UnaryOperator<Layer> change) throws RequestException {
        return change(new Holder.OfBucket(bucket), change).switches();
    }

    /**
     * Changes what a holder says, as it is stored by then. ValidationError if the level cannot set a switch, would loosen a guard, or names
     * a profile that is not offered.
     *
     * @param change may throw an {@link IllegalArgumentException}, which becomes a ValidationError too
     */
    public State change(Holder holder, UnaryOperator<Layer> change) throws RequestException {
        return change(holder, change, false);
    }

    /** The same for an operator, whose guards on an account or a bucket only an operator can loosen again. */
    public State changeAsOperator(Holder holder, UnaryOperator<Layer> change) throws RequestException {
        return change(holder, change, true);
    }

    private State change(Holder holder, UnaryOperator<Layer> change, boolean byOperator) throws RequestException {
        Resolution now = profiles.now();
        switch (holder) {
            case Holder.OfCluster() ->
                changeNamed(
                        StoredLayers.CLUSTER, before -> checked(holder, Switches.DEFAULT, before, change, byOperator));
            case Holder.OfTenant(Tenant tenant) ->
                changeNamed(
                        StoredLayers.nameOf(tenant),
                        before -> checked(holder, now.ofCluster(), before, change, byOperator));
            case Holder.OfAccount(AccountId account) ->
                changeAccount(account, now.ofTenant(stored.tenantOf(account)), change, byOperator);
            case Holder.OfBucket(Bucket bucket) -> {
                Switches above = now.ofAccount(bucket.owner());
                Bucket changed = buckets.change(bucket, DocumentKind.SWITCHES, bytes -> {
                    Layer after = checked(
                            holder,
                            above,
                            Layer.ofLines(bytes == null ? "" : NamedTexts.text(bytes)),
                            change,
                            byOperator);
                    return after.isEmpty() ? null : StandardCharsets.UTF_8.encode(after.toLines());
                });
                if (byOperator && now.revision() != 0) {
                    // The operator's guards may have changed although the bucket's document has not.
                    profiles.announce();
                }
                return show(new Holder.OfBucket(changed));
            }
        }
        profiles.announce();
        return show(holder);
    }

    @FunctionalInterface
    private interface LayerChange {
        Layer of(Layer before) throws RequestException;
    }

    private void changeNamed(String name, LayerChange change) throws RequestException {
        stored.texts().change(name, before -> {
            Layer after = change.of(Layer.ofLines(before));
            if (profiles.now().revision() == 0) {
                // Gateways read no layer while there is no catalog, so it must be there before the first one is.
                stored.announce();
            }
            return after.toLines();
        });
    }

    private void changeAccount(AccountId account, Switches above, UnaryOperator<Layer> change, boolean byOperator)
            throws RequestException {
        changeNamed(StoredLayers.nameOf(account), kept -> {
            Layer before = stored.withOwnership(kept, account);
            Layer after = checked(new Holder.OfAccount(account), above, before, change, byOperator);
            ObjectOwnership ownership = after.find(Switch.OWNERSHIP);
            if (ownership != before.find(Switch.OWNERSHIP)) {
                stored.texts()
                        .change(StoredLayers.nameOfOwnership(account), _ -> ownership == null ? "" : ownership.text());
            }
            return after.without(Switch.OWNERSHIP);
        });
    }

    /** Only what changes is checked, so that a level that has become stricter does not block other changes below it. */
    private Layer checked(Holder holder, Switches above, Layer before, UnaryOperator<Layer> change, boolean byOperator)
            throws RequestException {
        precondition.require(before);
        try {
            Layer after = change.apply(before);
            Layer changed = after.changedFrom(before);
            above.checkBelow(holder.level(), changed);
            if (!changed.profile().isEmpty()) {
                own().requireOffered(ProfileName.parse(changed.profile()));
            }
            if (check != null && holder.level() != Level.BUCKET) {
                String subject = switch (holder) {
                    case Holder.OfTenant(Tenant tenant) -> "tenant " + tenant.name();
                    case Holder.OfAccount(AccountId account) -> "account " + account.value();
                    default -> "the cluster";
                };
                protectDefaults(subject, resolve(above, holder, before), resolve(above, holder, after));
                // A lower level with a profile of its own inherits only the individual settings.
                protectDefaults(
                        subject,
                        resolve(above, holder, before.withProfile("")),
                        resolve(above, holder, after.withProfile("")));
            }
            if (holder.level() == Level.CLUSTER) {
                requireUnconfigured(changed);
                Layer whole = Layer.over(after, profiles.configured());
                requireHostNames(whole, whole.profile().isEmpty() ? null : own().get(whole.profile()));
            } else if (holder.level() != Level.TENANT) {
                OperatorGuards guards = new OperatorGuards(stored.texts(), own());
                if (byOperator) {
                    return guards.record(holder, change, after);
                }
                guards.requireKept(holder, above, before, after);
            }
            return after;
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    private Switches resolve(Switches above, Holder holder, Layer layer) throws RequestException {
        return above.below(holder.level(), layer, layer.profile().isEmpty() ? null : own().get(layer.profile()));
    }

    /** The levels that follow a profile are unknown, so its versions are compared below the weakest and the strongest defaults. */
    void protectDefaults(Profile before, Layer after) throws RequestException {
        Layer strongest = Layer.EMPTY.with(Switch.LOCK_NEW_BUCKETS, true).with(Switch.WINDOW_DAYS, (int)
                RecoveryWindow.LONGEST.toDays());
        for (Layer above : List.of(Layer.EMPTY, strongest)) {
            protectDefaults(
                    "profile " + before.name(),
                    resolve(Switches.DEFAULT, Holder.CLUSTER, Layer.over(above, before.values())),
                    resolve(Switches.DEFAULT, Holder.CLUSTER, Layer.over(above, after)));
        }
    }

    private void protectDefaults(String subject, Switches before, Switches after) throws RequestException {
        if (check != null && after.get(Switch.WINDOW_DAYS) < before.get(Switch.WINDOW_DAYS)) {
            check.protect(Act.SHORTEN_WINDOW, "the new buckets of " + subject);
        }
        if (check != null && before.get(Switch.LOCK_NEW_BUCKETS) && !after.get(Switch.LOCK_NEW_BUCKETS)) {
            check.protect(Act.WEAKEN_DEFAULT_RETENTION, "the new buckets of " + subject);
        }
    }

    private static void requireHostNames(Layer ofCluster, @Nullable Profile profile) {
        HostNames.check(Switches.DEFAULT.below(Level.CLUSTER, ofCluster, profile));
    }

    /** Refuses the next version of a profile if the cluster would follow it to host names or regions that cannot be. */
    void requireFitForCluster(Profile next) throws RequestException {
        Layer ofCluster = show(Holder.CLUSTER).layer();
        try {
            if (ofCluster.profile().equals(next.name())) {
                requireHostNames(ofCluster, next);
            }
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    private void requireUnconfigured(Layer changed) {
        Layer overruled = Layer.over(changed, profiles.configured()).changedFrom(changed);
        if (!changed.profile().isEmpty() && !overruled.profile().isEmpty()) {
            throw configured(Layer.PROFILE_KEY, overruled.profile());
        }
        overruled.switches().forEach((name, value) -> {
            if (changed.switches().containsKey(name)) {
                throw configured(name, value);
            }
        });
    }

    private static IllegalArgumentException configured(String name, String value) {
        return new IllegalArgumentException(
                name + " is " + value + " in this server's configuration, which has the last word for the cluster");
    }

    static RequestException invalid(IllegalArgumentException cause) {
        return new RequestException(RequestError.VALIDATION_ERROR, cause.getMessage() + ".");
    }
}
