package io.coffer.gateway.s3.operation;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.request.Identity;

/** What a request wants of a key of the key store, beside what it wants of the bucket: each needs a permission of its own. */
enum KeyUse {
    ENCRYPT("kms:GenerateDataKey"),
    DECRYPT("kms:Decrypt");

    private final String action;

    KeyUse(String action) {
        this.action = action;
    }

    /** AccessDenied for an account that the key doesn't serve, and InvalidArgument, as at Amazon, for who hasn't signed. */
    void require(Identity identity, MasterKey key) throws RequestException {
        AccountId account = identity instanceof Identity.Signed signed ? signed.accountId() : null;
        if (key.serves(account)) {
            return;
        }
        if (account == null) {
            throw RequestException.invalidArgument(
                    "Requests specifying Server Side Encryption with AWS KMS managed keys require AWS Signature"
                            + " Version 4.",
                    "Authorization",
                    "null");
        }
        throw new RequestException(
                RequestError.ACCESS_DENIED,
                "User: arn:aws:iam::" + account + ":root is not authorized to perform: " + action + " on resource: "
                        + key.arn() + " because no resource-based policy allows the " + action + " action");
    }
}
