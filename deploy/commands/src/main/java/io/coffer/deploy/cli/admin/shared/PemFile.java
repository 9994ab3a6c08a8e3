package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SavedText;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;

/** Reads certificates and keys for a request. */
public final class PemFile {
    /** A chain and its key must fit into one request. */
    private static final int MAX_PEM_BYTES = 30 * 1024;

    /** The tag and the length of a sequence in DER, in hexadecimal digits. */
    private static final String SEQUENCE = "30(?:[0-7].|80|81..|82....)";

    private PemFile() {}

    /** The text of a file; empty if none is named. */
    public static String read(String name) throws AdminFailure {
        if (name.isEmpty()) {
            return "";
        }

        String text;
        try {
            text = SavedText.decodeLeniently(GivenFile.read(name, MAX_PEM_BYTES))
                    .strip();
        } catch (IOException e) {
            throw new AdminFailure("can't read " + name + ": " + e.getMessage());
        }
        if (text.isEmpty()) {
            throw new AdminFailure(name + " is empty");
        }
        return text;
    }

    /** Like {@link #read}, but a file in DER becomes PEM with this label. */
    public static String readOrConvert(String name, String label) throws AdminFailure {
        String text = read(name);
        if (text.isEmpty() || text.contains("-----BEGIN ")) {
            return text;
        }
        byte[] der;
        try {
            der = GivenFile.read(name, MAX_PEM_BYTES);
        } catch (IOException e) {
            throw new AdminFailure("can't read " + name + ": " + e.getMessage());
        }
        String hex = HexFormat.of().formatHex(der);
        if (hex.matches(SEQUENCE + "020103.*")) {
            throw new AdminFailure(name + " is a PKCS #12 archive: convert it with 'openssl pkcs12 -noenc -in " + name
                    + " -out all.pem', and give that file as the certificate");
        }
        if (!hex.matches(SEQUENCE + ".*")) {
            throw new AdminFailure(name + " is neither PEM nor DER: it has no line that begins with -----BEGIN");
        }
        // The first members tell the formats of keys apart: a version, and then an algorithm or the numbers of the key.
        String exact = !label.equals("PRIVATE KEY")
                ? label
                : hex.matches(SEQUENCE + "02010002.*")
                        ? "RSA " + label
                        : hex.matches(SEQUENCE + "02010104.*")
                                ? "EC " + label
                                : hex.matches(SEQUENCE + SEQUENCE + "06.*") ? "ENCRYPTED " + label : label;
        return "-----BEGIN " + exact + "-----\n" + Base64.getEncoder().encodeToString(der) + "\n-----END " + exact
                + "-----";
    }
}
