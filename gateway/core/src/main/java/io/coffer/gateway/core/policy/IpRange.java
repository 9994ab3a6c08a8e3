package io.coffer.gateway.core.policy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Addresses with a common prefix, {@code 192.0.2.0/24} or {@code 2001:db8::/32}. An IPv4 address that IPv6 wraps is that address. */
public final class IpRange {
    private static final Pattern FORM = Pattern.compile("[0-9a-fA-F:.]{2,45}");
    private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(?:\\.[0-9]{1,3}){3}");
    private static final int IPV4_BYTES = 4;

    /** Shorter prefixes than these are no limit, says Amazon; private addresses can't come from everywhere. */
    private static final int NARROW_IPV4_BITS = 8;

    private static final int NARROW_IPV6_BITS = 32;

    /** The only private range that is wider than those limits. */
    private static final IpRange PRIVATE_IPV6 =
            new IpRange(new byte[] {(byte) 0xfc, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0}, 7);

    private final byte[] prefix;
    private final int bits;

    private IpRange(byte[] prefix, int bits) {
        this.prefix = prefix;
        this.bits = bits;
    }

    /** Empty for what is neither an address nor a range. */
    public static Optional<IpRange> parse(String text) {
        int slash = text.indexOf('/');
        String start = slash < 0 ? text : text.substring(0, slash);
        byte[] address = address(start);
        if (address == null) {
            return Optional.empty();
        }
        int bits = address.length * Byte.SIZE;
        if (slash >= 0) {
            String length = text.substring(slash + 1);
            if (length.isEmpty() || length.length() > 3 || !length.chars().allMatch(c -> c >= '0' && c <= '9')) {
                return Optional.empty();
            }
            bits = Integer.parseInt(length);
            if (address.length == IPV4_BYTES && start.indexOf(':') >= 0) {
                bits -= (16 - IPV4_BYTES) * Byte.SIZE;
            }
            if (bits < 0 || bits > address.length * Byte.SIZE) {
                return Optional.empty();
            }
        }
        return Optional.of(new IpRange(address, bits));
    }

    /**
     * Parses the value of a setting.
     *
     * @throws IllegalArgumentException if it is neither an address nor a range
     */
    public static IpRange ofSetting(String key, String text) {
        return parse(text.strip())
                .orElseThrow(() -> new IllegalArgumentException(
                        key + " takes addresses such as 10.0.0.5 and ranges such as 10.1.0.0/16, not '" + text + "'"));
    }

    /** The same for a setting that trusts the addresses. It also refuses a range that is wider than any one network, such as a mistyped {@code /2}. */
    public static IpRange trusted(String key, String text) {
        IpRange range = ofSetting(key, text);
        if (!range.isNarrow()) {
            throw new IllegalArgumentException(
                    "%s would trust much of the internet with '%s': name your own networks, with a prefix of at least /%d, or /%d for IPv6"
                            .formatted(key, text, NARROW_IPV4_BITS, NARROW_IPV6_BITS));
        }
        return range;
    }

    /** Never looks a name up. */
    private static byte @Nullable [] address(String text) {
        boolean possible = FORM.matcher(text).matches()
                && (text.indexOf(':') >= 0 || IPV4.matcher(text).matches());
        if (!possible) {
            return null;
        }
        try {
            return InetAddress.ofLiteral(text).getAddress();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    boolean isOneAddress() {
        return bits == prefix.length * Byte.SIZE;
    }

    InetAddress first() {
        return toAddress(end(false));
    }

    /** The first address, and the one behind the last. Behind the last of all addresses comes the first of all. */
    List<InetAddress> borders() {
        byte[] behind = end(true);
        for (int i = behind.length - 1; i >= 0; i--) {
            behind[i]++;
            if (behind[i] != 0) {
                break;
            }
        }
        return List.of(first(), toAddress(behind));
    }

    private byte[] end(boolean highest) {
        byte[] end = prefix.clone();
        for (int bit = bits; bit < prefix.length * Byte.SIZE; bit++) {
            int mask = 0x80 >>> (bit % Byte.SIZE);
            end[bit / Byte.SIZE] = (byte) (highest ? end[bit / Byte.SIZE] | mask : end[bit / Byte.SIZE] & ~mask);
        }
        return end;
    }

    private static InetAddress toAddress(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("a range has addresses of 4 or 16 bytes", e);
        }
    }

    public boolean contains(InetAddress address) {
        return contains(address.getAddress());
    }

    boolean contains(String text) {
        byte[] address = address(text);
        return address != null && contains(address);
    }

    private boolean contains(byte[] address) {
        if (address.length != prefix.length) {
            return false;
        }
        int whole = bits / Byte.SIZE;
        for (int i = 0; i < whole; i++) {
            if (address[i] != prefix[i]) {
                return false;
            }
        }
        int rest = bits % Byte.SIZE;
        return rest == 0 || ((address[whole] ^ prefix[whole]) & 0xff) >>> (Byte.SIZE - rest) == 0;
    }

    /** Whether who may come from anywhere in it is still a limited circle. */
    public boolean isNarrow() {
        return bits >= (prefix.length == IPV4_BYTES ? NARROW_IPV4_BITS : NARROW_IPV6_BITS)
                || (bits >= PRIVATE_IPV6.bits && PRIVATE_IPV6.contains(prefix));
    }
}
