package io.coffer.gateway.feature.website;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.delivery.Audience;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.ObjectServer;
import io.coffer.gateway.feature.delivery.Terms;
import io.coffer.gateway.feature.delivery.Visit;
import io.coffer.gateway.feature.delivery.VisitorRights;
import org.jspecify.annotations.Nullable;

/** Lets visitors read what S3 would let a request without a signature read, with the same address, referrer and user agent. Thread-safe. */
public final class AnonymousVisitors {

    private final AccessCheck access;

    private final DeliveryAccess openness;

    /** @param access for a host, decides with the facts of {@link #asServed} */
    public AnonymousVisitors(AccessCheck access, DeliveryAccess openness) {
        this.access = access;

        this.openness = openness;
    }

    /** The same facts, but with the versions that are served, which a cache may know. So a decision is about the very version that is sent. */
    public static ResourceFacts asServed(ResourceFacts stored, ObjectServer objects) {
        return new ServedFacts(stored, objects);
    }

    Visitor of(Visit visit, Bucket bucket, Switches switches) {
        return new Anonymous(visit, bucket, switches);
    }

    /** A visitor of a bucket whose delivery policy is public. */
    Visitor ofPublic(Visit visit, Bucket bucket, Switches switches) {
        VisitorRights rights = VisitorRights.anonymous(access, visit, bucket, switches, true);
        return new Audience(bucket, switches, openness, null, rights, visit.nowMillis())::mayRead;
    }

    /** Why a key may not be read, for the bucket's owner; empty if it may. */
    String whyNot(Visit visit, Bucket bucket, Switches switches, String key) throws RequestException {
        try {
            access.require(new Anonymous(visit, bucket, switches).rights.reading(key));
            return "";
        } catch (RequestException e) {
            if (e.error() != RequestError.ACCESS_DENIED) {
                throw e;
            }
            return e.why();
        }
    }

    private final class Anonymous implements Visitor {
        private final VisitorRights rights;
        private final Bucket bucket;
        private final Switches switches;

        Anonymous(Visit visit, Bucket bucket, Switches switches) {
            this.rights = VisitorRights.anonymous(access, visit, bucket, switches, false);
            this.bucket = bucket;
            this.switches = switches;
        }

        @Override
        public Terms.@Nullable Check mayRead(String key) throws RequestException {
            Terms.Check byPolicies = rights.mayRead(key);
            if (byPolicies == null) {
                return null;
            }
            return version -> {
                byPolicies.require(version);
                openness.requirePublicKey(version.attributes().encryption());
            };
        }

        @Override
        public boolean takesMissingForPrivate() throws RequestException {
            return AccessLists.aclsApply(bucket, switches) && !access.mayKnowWhatIsMissing(rights.reading(""));
        }
    }

    private record ServedFacts(ResourceFacts stored, ObjectServer objects) implements ResourceFacts {
        @Override
        public Switches switches(Bucket bucket) throws RequestException {
            return stored.switches(bucket);
        }

        @Override
        public @Nullable BucketPolicy policy(Bucket bucket) throws RequestException {
            return stored.policy(bucket);
        }

        @Override
        public @Nullable AccessControlList acl(Bucket bucket) throws RequestException {
            return stored.acl(bucket);
        }

        @Override
        public @Nullable PublicAccessBlock accountBlock(AccountId owner) throws RequestException {
            return stored.accountBlock(owner);
        }

        @Override
        public boolean isSuspended(AccountId owner) throws RequestException {
            return stored.isSuspended(owner);
        }

        @Override
        public @Nullable ObjectVersion version(Bucket bucket, String key, @Nullable String versionId)
                throws RequestException {
            return objects.find(bucket, key);
        }

        @Override
        public @Nullable AccountId initiator(Bucket bucket, String key, String uploadId) {
            return null;
        }
    }
}
