package io.coffer.gateway.admin;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.client.Protections;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.plan.ProtectionPlan;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The plan of a protection policy in the admin interface. It changes nothing. Thread-safe. */
final class PlanOperations {
    /** A model is not more exact than two digits. */
    private static final MathContext MODEL_DIGITS = new MathContext(2);

    private final Protections protections;

    PlanOperations(Protections protections) {
        this.protections = protections;
    }

    Object ofName(AdminRequest request) throws AdminException, RequestException {
        ClusterMap map = protections.currentMap();
        return document(map, ProtectionOperations.find(map, request.path().get(2)));
    }

    Object ofDefinition(AdminRequest request) throws AdminException, RequestException {
        return document(protections.currentMap(), PolicyDefinition.read(request, "planned", protections.configured()));
    }

    private Map<String, Object> document(ClusterMap map, ProtectionPolicy policy) {
        ProtectionPlan plan = ProtectionPlan.of(map, policy, protections.configured());
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("large", policy.large().toString());
        document.put("small", policy.small().toString());
        document.put("smallBelow", DataSize.ofBytes(policy.smallBelow()).toString());
        document.put("across", Objects.toString(policy.across(), ""));
        document.put("satisfied", plan.lacks().isEmpty());
        document.put("lacks", plan.lacks());
        plan.outlook().ifPresent(outlook -> {
            document.put("rule", outlook.rule());
            document.put("diskBytes", outlook.diskBytes());
            document.put("usableBytes", outlook.space().total());
            document.put("freeBytes", outlook.space().free());
            document.put("metadataMembers", outlook.metadataMembers());
            document.put("rebuildSeconds", outlook.rebuildSeconds());
            document.put("annualLoss", new BigDecimal(outlook.annualLoss(), MODEL_DIGITS).doubleValue());
            document.put("nines", (int) -Math.log10(outlook.annualLoss()));
            document.put("leastDurable", outlook.leastDurable());
            document.put("losses", outlook.losses());
            document.put("notes", outlook.notes());
        });
        return document;
    }
}
