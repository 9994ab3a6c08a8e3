package io.coffer.gateway.feature.delivery;

import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.acl.AclMode;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.delivery.link.Pass;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The access of one visitor of a delivery host to a bucket.
 *
 * @param pass null where the bucket is public and the visitor has no link
 */
public record Audience(
        Bucket bucket,
        Switches switches,
        DeliveryAccess openness,
        @Nullable Pass pass,
        VisitorRights rights,
        long nowMillis) {
    public boolean covers(String key) {
        return pass == null || pass.covers(key);
    }

    /** The check that the version at a key still has to pass; null if the visitor may not read the key, whether there is an object or not. */
    public Terms.@Nullable Check mayRead(String key) throws RequestException {
        Terms.Check byPolicies = covers(key) ? rights.mayRead(key) : null;
        if (byPolicies == null) {
            return null;
        }
        return version -> {
            byPolicies.require(version);
            require(version);
        };
    }

    /** AccessDenied if the visitor may not read the key. */
    public Terms terms(String key) throws RequestException {
        Terms.Check check = mayRead(key);
        if (check == null) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    pass == null
                            ? "The bucket's policy denies this request."
                            : "The link's creator may not read this file now, or not from here.");
        }
        String otherwise = switches.get(Switch.DELIVERY_CACHE_CONTROL);
        Caching caching = pass == null
                ? new Caching.AsStored(otherwise)
                : new Caching.Until(
                        otherwise, TimeUnit.MILLISECONDS.toSeconds(pass.expiresMillis() - nowMillis), pass.shared());
        return new Terms(Terms.OK, caching, check);
    }

    private void require(ObjectVersion version) throws RequestException {
        if (!version.owner().equals(bucket.owner()) && !ownerMayRead(version)) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "The object belongs to another account, which does not let the bucket's owner read it.");
        }
        Encryption encryption = version.attributes().encryption();
        if (pass == null) {
            openness.requirePublicKey(encryption);
        } else if (encryption != null
                && encryption.method() == Encryption.Method.MANAGED_KEY
                && !(pass.managedKeys() && rights.mayDecrypt(openness.keyOf(encryption)))) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "The object is encrypted with SSE-KMS, and the link's creator lacks kms:Decrypt, or lacked it at the creation.");
        }
    }

    /** A bucket's owner cannot publish what it could not read through S3. */
    private boolean ownerMayRead(ObjectVersion version) throws RequestException {
        if (bucket.settings().ownership() == ObjectOwnership.BUCKET_OWNER_ENFORCED
                || switches.get(Switch.ACL_MODE) != AclMode.FULL) {
            return true;
        }
        AccessControlList acl = version.attributes().acl();
        Set<AccessControlList.Grantee> owner = Set.of(
                new AccessControlList.Grantee.User(openness.ownerOf(bucket).canonicalId()),
                new AccessControlList.Grantee.AuthenticatedUsers(),
                new AccessControlList.Grantee.AllUsers());
        return acl != null
                && acl.grants().stream()
                        .anyMatch(grant -> owner.contains(grant.grantee())
                                && grant.permission().includes(AccessControlList.Permission.READ));
    }
}
