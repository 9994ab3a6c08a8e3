package io.coffer.gateway.access.factor;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.gateway.access.safeguard.JsonValue;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The devices that were made through IAM, where they belong to an account before they get a holder. Thread-safe; blocks. */
public record VirtualDevices(MetadataService metadata, Devices devices) {
    private static final int MAX_DEVICES = 500;

    /** @param holder the last one to which it was assigned, or empty. Only that holder's own value says whether it still is */
    public record Entry(Device device, String holder) {}

    record Stored(SortedMap<String, Entry> bySerial) {}

    public static String serial(AccountId account, String path, String name) {
        return "arn:aws:iam::" + account.value() + ":mfa" + path + name;
    }

    public Collection<Entry> list(AccountId account) throws RequestException {
        return value(account).read().bySerial.values();
    }

    public boolean isAssigned(Entry entry) throws RequestException {
        return !entry.holder.isEmpty()
                && devices.active(entry.holder)
                        .filter(active -> active.id().equals(entry.device.id()))
                        .isPresent();
    }

    public Device create(AccountId account, String serial) throws RequestException {
        Device device = devices.create(serial);
        value(account).update(stored -> {
            SortedMap<String, Entry> next = new TreeMap<>(stored.bySerial);
            if (next.put(serial, new Entry(device, "")) != null) {
                throw new RequestException(
                        RequestError.ENTITY_ALREADY_EXISTS, "A device with this path and name exists already.");
            }
            if (next.size() > MAX_DEVICES) {
                throw new RequestException(
                        RequestError.LIMIT_EXCEEDED,
                        "An account has at most " + MAX_DEVICES + " devices that were made through IAM.");
            }
            return new Stored(next);
        });
        return device;
    }

    public Entry requireUnassigned(AccountId account, String serial, RequestError ifAssigned) throws RequestException {
        Entry entry = value(account).read().bySerial.get(serial);
        if (entry == null) {
            throw new RequestException(
                    RequestError.NO_SUCH_ENTITY, "No device with this serial number was made through IAM.");
        }
        if (isAssigned(entry)) {
            throw new RequestException(ifAssigned, "The device is in use. Deactivate it first.");
        }
        return entry;
    }

    public void assign(AccountId account, Entry entry, String holder) throws RequestException {
        replace(account, entry, holder);
    }

    public void delete(AccountId account, String serial) throws RequestException {
        replace(account, requireUnassigned(account, serial, RequestError.DELETE_CONFLICT), null);
    }

    public void reseal(Resealer resealer) throws RequestException {
        resealer.forEachId(
                ValueNames.VIRTUAL_DEVICES,
                account -> value(new AccountId(account)).update(stored -> {
                    SortedMap<String, Entry> next = new TreeMap<>(stored.bySerial);
                    next.replaceAll((_, entry) -> new Entry(entry.device.resealed(resealer), entry.holder));
                    return new Stored(next);
                }));
    }

    /** @param holder null to delete the device */
    private void replace(AccountId account, Entry before, @Nullable String holder) throws RequestException {
        value(account).update(stored -> {
            SortedMap<String, Entry> next = new TreeMap<>(stored.bySerial);
            Entry now = next.remove(before.device.serial());
            if (now == null || !now.device.id().equals(before.device.id()) || !now.holder.equals(before.holder)) {
                throw new RequestException(RequestError.CONCURRENT_MODIFICATION);
            }
            if (holder != null) {
                next.put(before.device.serial(), new Entry(now.device, holder));
            }
            return new Stored(next);
        });
    }

    private JsonValue<Stored> value(AccountId account) {
        return new JsonValue<>(
                metadata, ValueNames.VIRTUAL_DEVICES + account.value(), Stored.class, new Stored(new TreeMap<>()));
    }
}
