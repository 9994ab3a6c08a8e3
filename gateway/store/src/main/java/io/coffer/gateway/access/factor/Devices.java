package io.coffer.gateway.access.factor;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.seal.Hmacs;
import io.coffer.common.seal.Sealer;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.safeguard.JsonValue;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores devices and checks their codes, without asking for permissions. A {@code holder} is the id of a user, or that of an account for its root. Thread-safe; blocks.
 */
public final class Devices {
    private static final Pattern SIX_DIGITS = Pattern.compile("[0-9]{6}");
    private static final int RECOVERY_CODES = 10;
    private static final int MAX_DRIFT_STEPS = 20;

    private final MetadataService metadata;
    private final Sealer sealer;
    private final Pauses pauses;
    private final InstantSource clock;
    private final SecureRandom random;
    private final LongAdder wrongCodes = new LongAdder();

    /** The places of a holder's devices. There are two for new ones, so that a thief of the password cannot displace that of the owner. */
    public enum Slot {
        ACTIVE,
        PENDING,
        PENDING_AFTER_CODE
    }

    record Held(SortedMap<Slot, Device> devices) {
        Held with(Slot slot, Device device) {
            SortedMap<Slot, Device> next = new TreeMap<>(devices);
            next.put(slot, device);
            return new Held(next);
        }
    }

    /** Learns that wrong codes have paused a device. */
    @FunctionalInterface
    public interface Pauses {
        void note(String holder, String serial) throws RequestException;
    }

    public Devices(MetadataService metadata, Sealer sealer, Pauses pauses, InstantSource clock, SecureRandom random) {
        this.pauses = pauses;
        this.metadata = metadata;
        this.sealer = sealer;
        this.clock = clock;
        this.random = random;
    }

    /** @param user an id, or empty for the account's root */
    public static String holder(AccountId account, String user) {
        return user.isEmpty() ? account.value() : user;
    }

    public long wrongCodes() {
        return wrongCodes.sum();
    }

    public Optional<Device> active(String holder) throws RequestException {
        return find(holder, Slot.ACTIVE);
    }

    public Optional<Device> find(String holder, Slot slot) throws RequestException {
        return Optional.ofNullable(value(holder).read().devices.get(slot));
    }

    /** Makes a device, but does not store it. */
    public Device create(String serial) throws RequestException {
        return create(serial, TotpSecret.random(random));
    }

    public Device create(String serial, TotpSecret seed) throws RequestException {
        ByteBuffer sealed = sealer.seal(serial, seed.base32().getBytes(StandardCharsets.US_ASCII));
        return new Device(
                serial,
                hash(seed.base32()),
                StandardCharsets.US_ASCII
                        .decode(Base64.getEncoder().encode(sealed))
                        .toString(),
                0,
                List.of(),
                Device.Use.NONE);
    }

    public TotpSecret seed(Device device) {
        try {
            ByteBuffer sealed = ByteBuffer.wrap(Base64.getDecoder().decode(device.sealedSeed()));
            return new TotpSecret(new String(sealer.open(device.serial(), sealed), StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(device.serial() + " was sealed with another cluster key", e);
        }
    }

    public void propose(String holder, Slot slot, Device device) throws RequestException {
        value(holder).update(held -> held.with(slot, device));
    }

    /**
     * Sets or removes the active device, and drops the pending ones. If the seed stays the same, only the recovery codes change.
     *
     * @param before the device on which the caller has based its decision. ConcurrentModification if another one is active
     */
    public void replace(String holder, @Nullable Device before, @Nullable Device after) throws RequestException {
        value(holder).update(held -> {
            Device now = held.devices.get(Slot.ACTIVE);
            if (!idOf(now).equals(idOf(before))) {
                throw new RequestException(RequestError.CONCURRENT_MODIFICATION);
            }
            Held none = new Held(new TreeMap<>());
            return after == null
                    ? none
                    : none.with(
                            Slot.ACTIVE,
                            now != null && now.id().equals(after.id())
                                    ? now.withRecovery(after.recovery())
                                    : after.resealed(new Resealer(metadata, sealer)));
        });
    }

    /** Takes over the active device of a pair's other site. ConcurrentModification unless the stored one is exactly {@code before}. */
    public void adopt(String holder, @Nullable Device before, Device after) throws RequestException {
        value(holder).update(held -> {
            if (!Objects.equals(held.devices.get(Slot.ACTIVE), before)) {
                throw new RequestException(RequestError.CONCURRENT_MODIFICATION);
            }
            return (idOf(before).equals(after.id()) ? held : new Held(new TreeMap<>())).with(Slot.ACTIVE, after);
        });
    }

    public void reseal(Resealer resealer) throws RequestException {
        resealer.forEachId(
                ValueNames.SECOND_FACTOR,
                holder -> value(holder).update(held -> {
                    SortedMap<Slot, Device> next = new TreeMap<>(held.devices);
                    next.replaceAll((_, device) -> device.resealed(resealer));
                    return new Held(next);
                }));
    }

    public static String idOf(@Nullable Device device) {
        return device == null ? "" : device.id();
    }

    /** Each has 100 random bits, so it needs neither a slow hash nor a limit on tries. */
    public List<String> newRecoveryCodes() {
        return Stream.generate(() -> TotpSecret.random(random)
                        .base32()
                        .toLowerCase(Locale.ROOT)
                        .replaceFirst("(.{5})(.{5})(.{5})(.{5}).*", "$1-$2-$3-$4"))
                .limit(RECOVERY_CODES)
                .toList();
    }

    public static String hash(String code) {
        return HexFormat.of()
                .formatHex(
                        Hmacs.sign(
                                Hmacs.SHA_256,
                                "second factor".getBytes(StandardCharsets.US_ASCII),
                                plain(code).getBytes(StandardCharsets.UTF_8)),
                        0,
                        16);
    }

    public void forEachActive(Consumer<Device> action) throws RequestException {
        new Resealer(metadata, sealer)
                .forEachId(ValueNames.SECOND_FACTOR, holder -> active(holder).ifPresent(action));
    }

    private static String plain(String code) {
        return SecretText.strip(code).replace(" ", "").replace("-", "").toUpperCase(Locale.ROOT);
    }

    /** Whether this is an unused recovery code. It stays unused. */
    public boolean isRecoveryCode(String holder, String code) throws RequestException {
        return !code.isEmpty()
                && active(holder)
                        .filter(device -> device.recovery().contains(hash(code)))
                        .isPresent();
    }

    /** Uses up a one-time code or a recovery code of the active device. InvalidAuthenticationCode or TooManyTries. */
    public void consume(String holder, String code) throws RequestException {
        if (SIX_DIGITS.matcher(plain(code)).matches()) {
            attempt(holder, Slot.ACTIVE, device -> match(device, List.of(plain(code))));
            return;
        }
        value(holder).update(held -> {
            Device device = require(held, Slot.ACTIVE);
            List<String> left = new ArrayList<>(device.recovery());
            if (!left.remove(hash(code))) {
                throw wrong();
            }
            return held.with(
                    Slot.ACTIVE,
                    device.withRecovery(left)
                            .accepted(device.use().step(), device.use().drift()));
        });
    }

    /** Checks the code of a pending device. The code counts as used only in the result, so a call that waits for approval can be repeated at once. */
    public Device confirm(String holder, Slot slot, String code) throws RequestException {
        List<String> codes = List.of(plain(code));
        return confirm(attempt(holder, slot, device -> match(device, codes).map(_ -> device.accepted(0, 0))), codes);
    }

    /** The same without a count of tries, which two consecutive codes do not need. */
    public Device confirm(Device device, List<String> codes) throws RequestException {
        return match(device, codes).orElseThrow(this::wrong).enabledAt(clock.millis());
    }

    /** Learns from two consecutive codes how far the device's clock is off. */
    public void resync(String holder, List<String> codes) throws RequestException {
        long now = clock.millis() / TotpSecret.STEP_MILLIS;
        attempt(
                holder,
                Slot.ACTIVE,
                device -> seed(device)
                        .find(
                                codes,
                                Math.max(now - MAX_DRIFT_STEPS, device.use().step() + 1),
                                now + MAX_DRIFT_STEPS)
                        .stream()
                        .mapToObj(step -> device.accepted(step, Math.abs(step - now) > 1 ? step - now : 0))
                        .findAny());
    }

    private Optional<Device> match(Device device, List<String> codes) {
        Device.Use use = device.use();
        long now = clock.millis() / TotpSecret.STEP_MILLIS + use.drift();
        return seed(device).find(codes, Math.max(now - codes.size(), use.step() + 1), now + 1).stream()
                .mapToObj(step -> device.accepted(step, use.drift()))
                .findAny();
    }

    /** One compare-and-set either uses the code up or counts it as wrong. The sender learns nothing about a try that was not stored. */
    private Device attempt(String holder, Slot slot, Function<Device, Optional<Device>> check) throws RequestException {
        Held after = value(holder).rewrite(held -> {
            Device device = require(held, slot);
            long pause = device.pauseLeftMillis(clock.millis());
            if (pause > 0) {
                throw new RequestException(
                        RequestError.TOO_MANY_TRIES,
                        "Too many wrong codes were tried. Use a recovery code, or try again in "
                                + Math.ceilDiv(pause, 60_000) + " min.");
            }
            return held.with(slot, check.apply(device).orElseGet(() -> device.refused(clock.millis())));
        });
        Device device = require(after, slot);
        if (slot == Slot.ACTIVE && device.use().wrong() >= Device.FREE_TRIES) {
            pauses.note(holder, device.serial());
        }
        if (device.use().wrong() > 0) {
            throw wrong();
        }
        return device;
    }

    private static Device require(Held held, Slot slot) throws RequestException {
        Device device = held.devices.get(slot);
        if (device == null) {
            throw new RequestException(
                    RequestError.INVALID_AUTHENTICATION_CODE, "There is no device for this code. Set one up first.");
        }
        return device;
    }

    private RequestException wrong() {
        wrongCodes.increment();
        return new RequestException(RequestError.INVALID_AUTHENTICATION_CODE);
    }

    private JsonValue<Held> value(String holder) {
        return new JsonValue<>(metadata, ValueNames.SECOND_FACTOR + holder, Held.class, new Held(new TreeMap<>()));
    }
}
