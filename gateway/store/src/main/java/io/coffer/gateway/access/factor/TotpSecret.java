package io.coffer.gateway.access.factor;

import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.core.header.UriEncoding;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.bouncycastle.util.encoders.Base32;

/** The secret of a device, from which RFC 6238 derives six digits for every 30 seconds. */
public record TotpSecret(String base32) {
    public static final long STEP_MILLIS = 30_000;
    private static final int BYTES = 20;

    static TotpSecret random(SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return new TotpSecret(Base32.toBase32String(bytes));
    }

    /** @param step the number of steps since 1970 */
    public String code(long step) {
        byte[] hash = Hmacs.sign(
                Hmacs.SHA_1,
                Base32.decode(base32),
                ByteBuffer.allocate(Long.BYTES).putLong(step).array());
        int number = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }

    /** The latest step in a closed range at which these consecutive codes end. */
    OptionalLong find(List<String> codes, long first, long last) {
        byte[] given = String.join(" ", codes).getBytes(StandardCharsets.UTF_8);
        return LongStream.rangeClosed(first, last)
                .filter(step -> MessageDigest.isEqual(
                        given,
                        LongStream.rangeClosed(step - codes.size() + 1, step)
                                .mapToObj(this::code)
                                .collect(Collectors.joining(" "))
                                .getBytes(StandardCharsets.UTF_8)))
                .max();
    }

    /** The address that authenticator apps read. */
    public String address(String label) {
        return "otpauth://totp/Coffer:" + UriEncoding.component(label) + "?secret=" + base32 + "&issuer=Coffer";
    }

    /** The address as a QR code, in a PNG file in Base64. */
    public String picture(String label) {
        return Base64.getEncoder().encodeToString(QrCode.png(address(label)));
    }

    @Override
    public String toString() {
        return "TotpSecret[hidden]";
    }
}
