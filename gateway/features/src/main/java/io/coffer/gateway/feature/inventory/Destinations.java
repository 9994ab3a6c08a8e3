package io.coffer.gateway.feature.inventory;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.gateway.access.auth.ServiceWrite;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.xml.InventoryConfiguration;
import io.coffer.gateway.store.object.WriteEncryption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides who may configure an inventory, and which bucket takes it. The sender must be allowed to list what the reports will show. The
 * destination follows the rules for access logs: it has the account and the region of the source, its policy does not deny the service, and
 * either the sender may write the reports or the policy invites them. Thread-safe.
 */
final class Destinations {
    private static final String SERVICE = "s3.amazonaws.com";
    private static final String CONFIGURE = "s3:PutInventoryConfiguration";
    private static final String MISSING = "The destination bucket does not exist.";

    private final Inventories.Dependencies dependencies;

    Destinations(Inventories.Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    Inventory.Route accept(Bucket source, InventoryConfiguration asked, Request request) throws RequestException {
        requireListing(source, asked, request);
        InventoryConfiguration.Destination named = asked.destination();
        Bucket target = find(named.bucketName(), request.tenant());
        if (!target.owner().equals(source.owner())) {
            boolean hidden = !target.tenant().isEmpty() && !target.tenant().equals(request.tenant());
            throw refusal(hidden ? MISSING : "The destination bucket must have the same owner as the source bucket.");
        }
        if (named.account() != null
                && !named.account().strip().equals(target.owner().value())) {
            throw refusal("The destination bucket does not belong to the account that AccountId names.");
        }
        if (!target.region().equals(source.region())) {
            throw refusal("The destination bucket must be in the same region as the source bucket.");
        }
        Request write = request.standingFor(List.of(), encryptionHeaders(named))
                .with(dependencies.switches().ofBucket(target));
        Encryption encryption = named.encrypted()
                ? dependencies.encryption().ofWrite(write, target).encryption()
                : null;
        String key = encryption == null ? "" : encryption.key();
        boolean mayWrite = true;
        for (String sample : ReportKeys.of(source, asked).samples(request.nowMillis())) {
            Keys.checkNew(sample, write.switches().get(Switch.KEY_NAMING));
            mayWrite &= dependencies
                            .access()
                            .ask(new AccessQuestion(
                                    write,
                                    Set.of("s3:PutObject"),
                                    new Target.ObjectTarget(target.name(), sample),
                                    target,
                                    null))
                    != null;
        }
        boolean invited = invites(source, asked, key, target);
        if (!mayWrite
                && !(invited
                        && source.owner().equals(request.identity().principal().account()))) {
            throw refusal(
                    "You may not write under the destination prefix yourself (s3:PutObject). Without that, only the bucket's own account can"
                            + " configure an inventory, and the policy of the destination bucket must allow s3:PutObject to the service "
                            + SERVICE + ".");
        }
        Inventory.Route route = new Inventory.Route(
                target.qualifiedName(),
                target.id().value(),
                !mayWrite,
                key,
                Author.of(request, dependencies.metadata()));
        if (named.encrypted()) {
            encryption(asked, route, target);
        }
        return route;
    }

    private void requireListing(Bucket source, InventoryConfiguration asked, Request request) throws RequestException {
        Target bucket = new Target.BucketTarget(source.name());
        List<String> fields =
                asked.fields().stream().map(InventoryConfiguration.Field::label).toList();
        dependencies
                .access()
                .require(new AccessQuestion(
                        request, Set.of(CONFIGURE), bucket, source, null, null, null, fields, Map.of()));
        String action = listAction(asked);
        Request listing = request.standingFor(
                List.of(new QueryParameters.Parameter("prefix", asked.listedPrefix())), Headers.EMPTY);
        if (dependencies.access().ask(new AccessQuestion(listing, Set.of(action), bucket, source, null)) == null) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "An inventory lists keys, so it also needs " + action + " for the prefix of its filter.");
        }
    }

    private static String listAction(InventoryConfiguration configuration) {
        return configuration.allVersions() ? "s3:ListBucketVersions" : "s3:ListBucket";
    }

    private static Headers encryptionHeaders(InventoryConfiguration.Destination named) {
        if (!named.encrypted()) {
            return Headers.EMPTY;
        }
        return named.keyId() == null
                ? Headers.of(EncryptionHeaders.METHOD, "AES256")
                : Headers.of(
                        EncryptionHeaders.METHOD,
                        "aws:kms",
                        EncryptionHeaders.METHOD + "-aws-kms-key-id",
                        named.keyId());
    }

    /** The bucket that takes the reports now, or a {@link WorkStop}. One that was made in the place of the destination takes them only if it invites them. */
    Bucket require(Bucket source, Inventory inventory) throws RequestException {
        Inventory.Route route = inventory.route();
        Bucket target = find(route.bucket(), "");
        if (!target.owner().equals(source.owner())) {
            throw refusal("The destination bucket belongs to another account now.");
        }
        InventoryConfiguration configuration = inventory.configuration();
        if (target.id().value() != route.bucketId() && !invites(source, configuration, route.key(), target)) {
            throw refusal(
                    "The destination bucket was deleted and made again, and the new one does not invite inventories. Set the configuration again.");
        }
        Bucket present = dependencies.metadata().again(source);
        List<Need> needs = new ArrayList<>(List.of(
                new Need.Configuration(present, CONFIGURE),
                new Need.Listing(present, listAction(configuration), configuration.listedPrefix())));
        ServiceWrite write = serviceWrite(source, configuration, route.key());
        for (String sample : ReportKeys.of(source, configuration)
                .samples(dependencies.clock().millis())) {
            needs.add(new Need.Delivery(write, target, sample, false, route.byInvitation()));
        }
        dependencies.rights().require(source.owner(), route.author(), needs);
        return target;
    }

    WriteEncryption encryption(InventoryConfiguration configuration, Inventory.Route route, Bucket target)
            throws RequestException {
        if (!configuration.destination().encrypted()) {
            return dependencies.encryption().ofOwnWrite(target);
        }
        Encryption.Method method = route.key().isEmpty() ? Encryption.Method.STORE_KEY : Encryption.Method.MANAGED_KEY;
        return dependencies
                .encryption()
                .ofOwnWrite(
                        target,
                        new BucketEncryption(method, route.key(), false, BucketEncryption.Blocked.NOTHING_SAID));
    }

    /** Whether the target's policy allows the service to write every kind of object of a report. Refuses if it denies one. */
    private boolean invites(Bucket source, InventoryConfiguration configuration, String key, Bucket target)
            throws RequestException {
        ServiceWrite write = serviceWrite(source, configuration, key);
        long now = dependencies.clock().millis();
        boolean invited = true;
        for (String sample : ReportKeys.of(source, configuration).samples(now)) {
            Verdict verdict = write.verdict(dependencies.facts(), target, sample, now);
            if (verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY) {
                throw refusal("The policy of the destination bucket denies s3:PutObject to the service " + SERVICE
                        + " in " + verdict.statements().getFirst().statement() + ".");
            }
            invited &= verdict.isAllowed();
        }
        return invited;
    }

    private static ServiceWrite serviceWrite(Bucket source, InventoryConfiguration configuration, String key) {
        Map<String, List<String>> given = new HashMap<>();
        if (configuration.destination().encrypted()) {
            given.put("s3:" + EncryptionHeaders.METHOD, List.of(key.isEmpty() ? "AES256" : "aws:kms"));
        }
        if (!key.isEmpty()) {
            given.put("s3:" + EncryptionHeaders.METHOD + "-aws-kms-key-id", List.of(key));
        }
        return new ServiceWrite(SERVICE, source.name(), source.owner(), given);
    }

    private Bucket find(String name, String tenant) throws RequestException {
        return dependencies.metadata().findBucket(name, tenant).orElseThrow(() -> refusal(MISSING));
    }

    private static RequestException refusal(String why) {
        return new RequestException(RequestError.INVALID_DESTINATION_BUCKET, why);
    }
}
