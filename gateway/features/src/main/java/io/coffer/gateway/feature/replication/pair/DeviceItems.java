package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.gateway.access.factor.Device;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The active devices of the second factor, by their holders. The fields of the last step and of the recovery codes have the device's id in their names,
 * so no merge gives them to another device.
 */
record DeviceItems(MetadataService metadata, Devices devices) implements ItemKind {
    static final String KIND = "device";
    private static final String STEP = "step/";
    private static final String RECOVERY = "recovery/";

    record Enrolled(String serial, TotpSecret seed, long enabledMillis) {}

    record LastStep(long step, long drift) {}

    @Override
    public String name() {
        return KIND;
    }

    static boolean isOfUser(String holder) {
        return holder.startsWith(EntityKind.USER.idPrefix());
    }

    /** Whether the change does nothing but use codes up. */
    static boolean onlyUses(@Nullable ItemFields before, @Nullable ItemFields wanted) {
        return before != null
                && wanted != null
                && before.differences(wanted).stream()
                        .allMatch(
                                field -> field.startsWith(STEP) || (field.startsWith(RECOVERY) && !wanted.has(field)));
    }

    @Override
    public List<String> ids() throws RefusedException, RequestException {
        List<String> ids = new ArrayList<>();
        for (Account account : AccountItems.all(metadata)) {
            List<String> holders = new ArrayList<>(EntityItems.list(metadata, account.id(), EntityKind.USER, ""));
            holders.add(account.id().value());
            for (String holder : holders) {
                devices.active(holder).ifPresent(_ -> ids.add(holder));
            }
        }
        return ids;
    }

    @Override
    public @Nullable ItemFields read(String id) throws PairException, RequestException {
        Device device = devices.active(id).orElse(null);
        try {
            return device == null
                    ? null
                    : new ItemFields()
                            .put(
                                    KIND,
                                    ItemFields.json(new Enrolled(
                                            device.serial(), devices.seed(device), device.enabledMillis())))
                            .put(
                                    STEP + device.id(),
                                    ItemFields.json(new LastStep(
                                            device.use().step(), device.use().drift())))
                            .flags(RECOVERY + device.id(), device.recovery());
        } catch (IllegalStateException e) {
            throw new PairException("its seed was sealed with another cluster key");
        }
    }

    @Override
    public @Nullable String combine(String field, String ours, String theirs) {
        return !field.startsWith(STEP)
                ? null
                : Collections.max(
                        List.of(ours, theirs),
                        Comparator.comparingLong((String one) ->
                                        ItemFields.fromJson(one, LastStep.class).step())
                                .thenComparing(one -> one));
    }

    @Override
    public void write(String id, ItemChange change) throws PairException, RefusedException, RequestException {
        if (!isOfUser(id)) {
            metadata.query(new AccountQuery.GetAccount(new AccountId(id)));
        } else if (metadata.query(new IdentityQuery.GetEntities(List.of(id)))
                .entities()
                .isEmpty()) {
            throw new PairException("its user is missing");
        }
        Device stored = devices.active(id).orElse(null);
        ItemFields wanted = change.over(read(id));
        Enrolled enrolled = wanted.parse(KIND, Enrolled.class);
        Device made = devices.create(enrolled.serial(), enrolled.seed());
        LastStep last =
                wanted.has(STEP + made.id()) ? wanted.parse(STEP + made.id(), LastStep.class) : new LastStep(0, 0);
        // A code that was used here stays used. A later one, which was right there, ends a pause here too.
        Device.Use use =
                stored != null && stored.id().equals(made.id()) && stored.use().step() >= last.step()
                        ? stored.use()
                        : new Device.Use(last.step(), last.drift(), 0, 0);
        devices.adopt(
                id,
                stored,
                new Device(
                        made.serial(),
                        made.id(),
                        made.sealedSeed(),
                        enrolled.enabledMillis(),
                        wanted.flagsUnder(RECOVERY + made.id()),
                        use));
    }

    @Override
    public void remove(String id) throws RequestException {
        devices.replace(id, devices.active(id).orElse(null), null);
    }

    @Override
    public Optional<String> clash(String id, ItemFields theirs, boolean merges) {
        return Optional.empty();
    }
}
