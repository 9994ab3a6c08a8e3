package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.PolicyNames;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Sites;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.metadata.Protections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The region and the protection policy that a CreateBucket request asks for. Its LocationConstraint is a region, {@code region:policy} or
 * {@code :policy} as in Ceph, or a policy's name alone. The header {@code x-coffer-protection} takes precedence over the constraint's policy.
 * Where the request names no region, that of its host name holds, and where it names no policy, that of the region.
 *
 * @param policy empty if the request names none
 */
record BucketLocation(String region, String policy) {
    static final String HEADER = "x-coffer-protection";
    static final String OLDEST_REGION = "us-east-1";

    private static final Pattern REGION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]{0,62}");

    /** The region of a bucket whose creator names none. */
    static String unnamedRegion(HostMatch host, Regions regions) {
        return host.region() == null ? regions.standard() : host.region();
    }

    /**
     * The constraint that the sender means. Given none, the first SDK for Java sends the label behind {@code s3} in the endpoint, which at Amazon is
     * the region. In {@code us-west.s3.example.com} that is {@code example}, and it counts as no constraint.
     */
    static String meant(String constraint, Headers headers, HostMatch host, Regions regions) {
        boolean guessed = host.region() != null
                && !regions.named().contains(constraint)
                && headers.all("host").stream().anyMatch(name -> name.contains(".s3." + constraint + "."));
        return guessed ? "" : constraint;
    }

    /** @param constraint empty if the request has none */
    static BucketLocation of(
            Headers headers, String constraint, HostMatch host, Regions regions, Protections protections)
            throws RequestException {
        BucketLocation located = ofConstraint(constraint, host, regions, protections);
        List<String> named = headers.all(HEADER);
        if (named.isEmpty()) {
            return located;
        }
        String typed = String.join(",", named);
        return new BucketLocation(
                located.region(),
                choose(typed, protections, why -> RequestException.invalidArgument(why, HEADER, typed)));
    }

    private static BucketLocation ofConstraint(
            String constraint, HostMatch host, Regions regions, Protections protections) throws RequestException {
        int colon = constraint.indexOf(':');
        boolean isPolicy = colon < 0 && isPolicy(constraint, regions, protections);
        String region = isPolicy
                ? ""
                : colon < 0 ? constraint : constraint.substring(0, colon).strip();
        if (region.isEmpty()) {
            region = unnamedRegion(host, regions);
        }
        if (!region.equals(regions.standard()) && !(REGION.matcher(region).matches() && regions.accepts(region))) {
            throw new RequestException(RequestError.INVALID_LOCATION_CONSTRAINT).with("LocationConstraint", constraint);
        }
        if ((colon < 0 && !isPolicy) || constraint.substring(colon + 1).isBlank()) {
            return new BucketLocation(region, "");
        }
        return new BucketLocation(
                region,
                choose(
                        constraint.substring(colon + 1),
                        protections,
                        why -> new RequestException(RequestError.INVALID_LOCATION_CONSTRAINT, why)
                                .with("LocationConstraint", constraint)));
    }

    /** Whether a word without a colon means a policy. A region that the configuration names stays a region, and a misspelt policy is refused. */
    private static boolean isPolicy(String word, Regions regions, Protections protections) throws RequestException {
        if (word.isEmpty() || word.equals(OLDEST_REGION) || regions.named().contains(word)) {
            return false;
        }
        if (PolicyNames.isLikeScheme(word)) {
            return true;
        }
        ClusterMap map = protections.currentMap();
        if (map.policy(PolicyNames.normalize(word)).isPresent()) {
            return true;
        }
        for (String name : map.policies().keySet()) {
            if (PolicyNames.isMisspelling(word, name)) {
                throw new RequestException(
                                RequestError.INVALID_LOCATION_CONSTRAINT,
                                "There is no protection policy '%s', but there is '%s'. If you mean a region, write '%s:'."
                                        .formatted(word, name, word))
                        .with("LocationConstraint", word);
            }
        }
        return false;
    }

    /**
     * Refuses a scheme that survives fewer losses than the configured one, unless the operator has it in use. It is asked for all accounts but
     * the root account.
     */
    void requireOffered(Protections protections) throws RequestException {
        Optional<String> reason = protections.reservedForRoot(policy);
        if (reason.isPresent()) {
            throw new RequestException(RequestError.ACCESS_DENIED, reason.get());
        }
    }

    /** The policy that the bucket gets: the request's, which must stay in the region's sites, or else the region's. Empty leaves it to the defaults of the account and the cluster. */
    String policyIn(Regions regions, Protections protections) throws RequestException {
        String ofRegion = regions.policyOf(region);
        if (ofRegion.isEmpty()) {
            return policy;
        }
        String standard = choose(
                ofRegion,
                protections,
                why -> new RequestException(
                        RequestError.INVALID_LOCATION_CONSTRAINT,
                        why + " The operator has given it to the region " + region + "."));
        if (policy.isEmpty()) {
            return standard;
        }
        ClusterMap map = protections.currentMap();
        Sites sites = sitesOf(standard, map);
        if (!sites.include(sitesOf(policy, map))) {
            throw new RequestException(
                    RequestError.INVALID_LOCATION_CONSTRAINT,
                    "The region %s keeps its data in %s, and the protection policy '%s' does not."
                            .formatted(region, sites.inWords(), policy));
        }
        return policy;
    }

    private static Sites sitesOf(String policy, ClusterMap map) {
        return map.policy(policy).map(ProtectionPolicy::sites).orElse(Sites.ANY);
    }

    /** @param unknown makes the error for a text that names no policy */
    private static String choose(String typed, Protections protections, Function<String, RequestException> unknown)
            throws RequestException {
        String name;
        try {
            name = PolicyNames.normalize(typed);
        } catch (IllegalArgumentException e) {
            throw unknown.apply(e.getMessage() + ".");
        }
        ClusterMap map = protections.currentMap();
        ProtectionPolicy policy =
                map.policy(name).orElseThrow(() -> unknown.apply("There is no protection policy '" + name + "'."));
        Optional<String> obstacle = protections.obstacle(map, policy);
        if (obstacle.isPresent()) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "The cluster is too small: " + obstacle.get() + ".");
        }
        return name;
    }
}
