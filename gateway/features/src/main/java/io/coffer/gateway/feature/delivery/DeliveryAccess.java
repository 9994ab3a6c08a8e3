package io.coffer.gateway.feature.delivery;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.access.auth.PublicAccess;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Level;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.kms.KeyStore;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Tells to whom a bucket's delivery host is open, from its switches and from the state of its owner. Thread-safe. */
public final class DeliveryAccess {

    private static final String DISABLED = "The account that owns this bucket, or its tenant, is disabled.";

    private final Recent<AccountId, Owner> owners;
    private final Accounts accounts;
    private final KeyStore keys;

    /**
     * The relevant properties of the account that owns a bucket.
     *
     * @param enabled false too if its tenant is disabled
     * @param blocksPublic whether its own public-access block is against public policies
     */
    public record Owner(String canonicalId, boolean enabled, boolean blocksPublic) {}

    /** Reads the state of an account as it is now. */
    @FunctionalInterface
    public interface Accounts {
        Owner find(AccountId account) throws RequestException;
    }

    /**
     * The policy that is in force.
     *
     * @param why a sentence that names the setting which keeps it from being public; empty if it is
     */
    public record State(Choices.DeliveryPolicy policy, String why) {
        private static final State PUBLIC = new State(Choices.DeliveryPolicy.PUBLIC, "");
        private static final State SIGNED =
                new State(Choices.DeliveryPolicy.SIGNED, "The bucket's delivery.policy is signed.");

        private static State blockedBy(String holder) {
            return new State(
                    Choices.DeliveryPolicy.SIGNED,
                    "The public-access block of " + holder + " makes its delivery.policy public act as signed.");
        }

        private static State off(String why) {
            return new State(Choices.DeliveryPolicy.OFF, why);
        }
    }

    public DeliveryAccess(Accounts accounts, KeyStore keys, InstantSource clock) {
        this.keys = keys;
        this.accounts = accounts;
        this.owners = new Recent<>(clock);
    }

    Owner ownerOf(Bucket bucket) throws RequestException {
        return owners.get(bucket.owner(), () -> accounts.find(bucket.owner()));
    }

    /** AccessDenied if the account that owns the bucket, or its tenant, is disabled. */
    public void requireEnabled(Bucket bucket) throws RequestException {
        if (!ownerOf(bucket).enabled()) {
            throw new RequestException(RequestError.ACCESS_DENIED, DISABLED);
        }
    }

    /** AccessDenied for an object under SSE-KMS whose key is not for everybody. Publishing a bucket gives nobody the use of a key. */
    public void requirePublicKey(@Nullable Encryption encryption) throws RequestException {
        if (encryption != null
                && encryption.method() == Encryption.Method.MANAGED_KEY
                && !keyOf(encryption).serves(null)) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "The object is encrypted with a key that does not serve anonymous requests.");
        }
    }

    MasterKey keyOf(Encryption encryption) throws RequestException {
        return keys.kept(encryption.key());
    }

    /** Whether S3 or the delivery host opens the bucket to everybody. A website serves only what one of these has opened. */
    public boolean isPublicAnywhere(Bucket bucket, ResourceFacts resources) throws RequestException {
        return new PublicAccess(resources).isPublic(bucket)
                || of(bucket, resources.switches(bucket)).policy() == Choices.DeliveryPolicy.PUBLIC;
    }

    public State of(Bucket bucket, Switches switches) throws RequestException {
        if (!switches.get(Switch.DELIVERY)) {
            return State.off("Delivery is not offered: " + switches.explain(Switch.DELIVERY) + ".");
        }
        if (switches.get(Switch.ACCESS_MODE) == Choices.AccessMode.WRITE_ONLY) {
            return State.off("Nothing is delivered from this bucket: " + switches.explain(Switch.ACCESS_MODE) + ".");
        }
        Choices.DeliveryPolicy policy = switches.get(Switch.DELIVERY_POLICY);
        if (policy == Choices.DeliveryPolicy.OFF) {
            return State.off(
                    "The bucket's delivery.policy is off. Its owner sets it to signed or public with 'coffer admin delivery policy'.");
        }
        Owner owner = ownerOf(bucket);
        if (!owner.enabled()) {
            return State.off(DISABLED);
        }
        if (policy == Choices.DeliveryPolicy.SIGNED) {
            return State.SIGNED;
        }
        if (owner.blocksPublic()) {
            return State.blockedBy("the bucket's account");
        }
        Switches.Position<?> denial = switches.deliveryDenial();
        if (denial != null) {
            return new State(
                    Choices.DeliveryPolicy.SIGNED,
                    "The bucket's delivery.policy public acts as signed, because s3.public-access is deny, set by "
                            + denial.source() + ".");
        }
        return hasOwnBlock(bucket, switches) ? State.blockedBy("the bucket") : State.PUBLIC;
    }

    /** Where the profile of a higher level denies public access through S3, every bucket is given a block, which then says nothing of its owner's will. */
    private static boolean hasOwnBlock(Bucket bucket, Switches switches) {
        boolean imposed = PublicBlocks.isDenied(switches)
                && switches.position(Switch.PUBLIC_ACCESS).level() != Level.BUCKET;
        return !imposed && isAgainstPolicies(bucket.settings().publicAccessBlock());
    }

    static boolean isAgainstPolicies(@Nullable PublicAccessBlock block) {
        return block != null && (block.blockPublicPolicy() || block.restrictPublicBuckets());
    }
}
