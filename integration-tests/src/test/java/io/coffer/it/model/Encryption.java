package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The encryption that a client asks for. */
enum Encryption {
    /** No header, which gives the key of the store. */
    DEFAULT,
    STORE_KEY,
    NAMED_KEY,
    CUSTOMER_KEY;

    static final String ALIAS = "model";
    private static final byte[] KEY = "the key of a customer: 32 bytes.".getBytes(StandardCharsets.US_ASCII);

    /** The headers of a request that creates an object. */
    List<String> toCreate() {
        return switch (this) {
            case DEFAULT -> List.of();
            case STORE_KEY -> List.of("x-amz-server-side-encryption", "AES256");
            case NAMED_KEY ->
                List.of(
                        "x-amz-server-side-encryption",
                        "aws:kms",
                        "x-amz-server-side-encryption-aws-kms-key-id",
                        "alias/" + ALIAS);
            case CUSTOMER_KEY -> toUse();
        };
    }

    /** The headers of a request that reads an object or uploads a part. */
    List<String> toUse() {
        return customerKey("x-amz-");
    }

    /** The headers of a request that copies from an object. */
    List<String> toCopy() {
        return customerKey("x-amz-copy-source-");
    }

    private List<String> customerKey(String start) {
        String prefix = start + "server-side-encryption-customer-";
        return this != CUSTOMER_KEY
                ? List.of()
                : List.of(
                        prefix + "algorithm",
                        "AES256",
                        prefix + "key",
                        Base64.getEncoder().encodeToString(KEY),
                        prefix + "key-MD5",
                        Site.md5(KEY));
    }

    /** Whether the headers of a GET show this encryption. */
    boolean isShownBy(RawResponse answer, boolean mayBePlaintext) {
        String shown = answer.header("x-amz-server-side-encryption");
        boolean hasCustomerKey = answer.header("x-amz-server-side-encryption-customer-algorithm") != null;
        return switch (this) {
            case DEFAULT -> "AES256".equals(shown) || (mayBePlaintext && shown == null && !hasCustomerKey);
            case STORE_KEY -> "AES256".equals(shown);
            case NAMED_KEY -> "aws:kms".equals(shown);
            case CUSTOMER_KEY -> hasCustomerKey;
        };
    }
}
