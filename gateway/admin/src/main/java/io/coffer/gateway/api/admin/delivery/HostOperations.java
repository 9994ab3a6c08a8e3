package io.coffer.gateway.api.admin.delivery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.PublicAddresses;
import io.coffer.gateway.feature.delivery.PurgeOrders;
import io.coffer.gateway.feature.delivery.link.LinkPath;
import io.coffer.gateway.feature.domain.Domain;
import io.coffer.gateway.feature.domain.Domains;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The policy, the address and the cache of a bucket's delivery host. Thread-safe. */
public final class HostOperations {
    private static final Pattern HOST = Pattern.compile("(?i)https?://([^/:]+)");

    private final AdminDependencies dependencies;
    private final Domains domains;
    private final DeliveryDependencies delivery;
    private final Callers callers;
    private final PurgeOrders purges;
    private final PurgeHook hook;

    /** A bucket's delivery host. */
    public record Delivery(
            String bucket,

            @Meaning("The profile setting delivery.policy: off, signed or public.")
            String policy,

            @Meaning("The policy in effect, which another setting may make stricter.")
            String effectivePolicy,

            @Meaning("Which setting makes the two differ; empty if they do not.")
            String why,

            @Meaning("Where visitors reach it; empty if no address is configured.")
            String address) {}

    /** Where visitors find an object. */
    record ObjectAddress(
            String url,

            @Meaning("Whether it opens without a signed link.")
            boolean isPublic) {}

    HostOperations(AdminDependencies dependencies, Callers callers, Domains domains, DeliveryDependencies delivery) {
        this.dependencies = dependencies;
        this.domains = domains;
        this.delivery = delivery;
        this.callers = callers;
        this.purges = new PurgeOrders(dependencies.metadata());
        this.hook = new PurgeHook(delivery.outbound());
    }

    Delivery show(AdminRequest request) throws AdminException, RequestException {
        Callers.Call call = callers.of(request).managing();
        return describe(call.bucket(), call.switches());
    }

    Delivery setPolicy(AdminRequest request) throws AdminException, RequestException {
        Callers.Call call = callers.of(request).managing();
        Choices.DeliveryPolicy policy = switch (request.path("policy").strip().toLowerCase(Locale.ROOT)) {
            case "public" -> Choices.DeliveryPolicy.PUBLIC;
            case "signed", "authenticated" -> Choices.DeliveryPolicy.SIGNED;
            case "off" -> Choices.DeliveryPolicy.OFF;
            default -> throw AdminException.invalid("the policy is public, signed or off");
        };
        if (policy != Choices.DeliveryPolicy.OFF) {
            call.switches().require(Switch.DELIVERY);
        }
        return describe(
                call.bucket(),
                dependencies
                        .profiles()
                        .changeBucket(call.bucket(), layer -> layer.with(Switch.DELIVERY_POLICY, policy)));
    }

    private Delivery describe(Bucket bucket, Switches switches) throws RequestException {
        Choices.DeliveryPolicy policy = switches.get(Switch.DELIVERY_POLICY);
        DeliveryAccess.State state = delivery.openness().of(bucket, switches);
        return new Delivery(
                bucket.name(),
                Switch.DELIVERY_POLICY.print(policy),
                Switch.DELIVERY_POLICY.print(state.policy()),
                state.policy() == policy ? "" : state.why(),
                delivery.addresses().of(bucket, switches).orElse(""));
    }

    ObjectAddress address(AdminRequest request) throws AdminException, RequestException {
        String key = reachable("key", request.parameter("key"));
        Callers.Call call = callers.ofReader(request, key, null);
        if (!call.manages("s3:GetBucketPolicy") && call.reads(key, null) == null) {
            throw Callers.lacking("s3:GetObject on the object");
        }
        return new ObjectAddress(
                addressOf(call) + '/' + UriEncoding.path(key), stateOf(call).policy() == Choices.DeliveryPolicy.PUBLIC);
    }

    void purge(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Callers.Call call = callers.of(request).managing();
        String prefix = request.optional("prefix");
        Keys.check(prefix);
        purges.add(call.bucket(), prefix);
        hook.send(call.switches(), new PurgeHook.Notice(call.bucket().qualifiedName(), prefix, trustedAddress(call)));
    }

    /** A bucket's owner can set any address, even another tenant's. So that address counts only if it is at one of the bucket's own domains. */
    private String trustedAddress(Callers.Call call) throws RefusedException, RequestException {
        Bucket bucket = call.bucket();
        PublicAddresses addresses = delivery.addresses();
        String asked = addresses.of(bucket, call.switches()).orElse("");
        String given = addresses
                .of(bucket, dependencies.profiles().ofOperators(bucket.owner()))
                .orElse("");
        Matcher host = HOST.matcher(asked);
        if (asked.equals(given) || !host.lookingAt()) {
            return given;
        }
        Domain domain = domains.all().get(HostNames.normalize(host.group(1)));
        return domain != null && domain.bucketId().equals(bucket.id()) ? asked : given;
    }

    DeliveryAccess.State stateOf(Callers.Call call) throws RequestException {
        return delivery.openness().of(call.bucket(), call.switches());
    }

    String addressOf(Callers.Call call) throws AdminException {
        return delivery.addresses()
                .of(call.bucket(), call.switches())
                .orElseThrow(
                        () -> new AdminException(
                                409,
                                "NoDeliveryAddress",
                                "the bucket has no delivery host: an operator configures delivery.hosts with s3.domains, or delivery.address"));
    }

    /** A key or a prefix that a browser can ask for. */
    static String reachable(String field, String key) throws AdminException, RequestException {
        Keys.check(key);
        if (key.isEmpty()) {
            throw AdminException.invalid("'" + field + "' is missing");
        }
        if (LinkPath.hasDotSegment(key) || !StandardCharsets.UTF_8.newEncoder().canEncode(key)) {
            throw AdminException.invalid(
                    "'" + field + "' has a segment . or .., or a broken character, which no address can have");
        }
        return key;
    }
}
