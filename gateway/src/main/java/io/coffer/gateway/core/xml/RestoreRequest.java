package io.coffer.gateway.core.xml;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.util.Set;

/** The document of RestoreObject. All retrieval tiers are equally fast. */
public final class RestoreRequest {

    private static final int MAX_DAYS = 30_000;
    private static final String DAYS = "Days";
    private static final String TIER = "Tier";
    private static final String JOB = "GlacierJobParameters";
    private static final Set<String> TIERS = Set.of("Standard", "Bulk", "Expedited");

    private RestoreRequest() {}

    public static int parseDays(ByteBuffer document) throws RequestException {
        XmlElement root = XmlElement.parse(document, "RestoreRequest");
        if (root.has("Type") || root.has("SelectParameters") || root.has("OutputLocation")) {
            throw new RequestException(
                    RequestError.NOT_IMPLEMENTED, "A restore cannot run a query or write to another place.");
        }
        XmlElement job = root.only(Set.of(DAYS, JOB, TIER, "Description")).child(JOB);
        XmlElement speed = job == null ? root : job.only(Set.of(TIER));
        if (speed.has(TIER) && !TIERS.contains(speed.requiredWordOf(TIER))) {
            throw XmlElement.malformed();
        }
        long days = LifecycleRuleReader.integer(root.requiredWordOf(DAYS));
        if (days < 1 || days > MAX_DAYS) {
            throw RequestException.invalidArgument(
                    "'Days' must be between 1 and " + MAX_DAYS, DAYS, Long.toString(days));
        }
        return (int) days;
    }
}
