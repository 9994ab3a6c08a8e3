package io.coffer.gateway;

import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.iam.query.QueryApi;
import io.coffer.gateway.api.minio.MinioAdmin;
import io.coffer.gateway.api.pair.PairService;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.core.policy.KnownActions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gathers the actions of policies from the tables of the front ends that ask for them. */
record ActionCatalog(List<Operation> operations, List<QueryApi> queryApis) {
    KnownActions with(List<Route> routes) {
        Map<String, Set<String>> needed = new HashMap<>();
        operations.forEach(operation ->
                needed.putIfAbsent(operation.spec().name(), operation.spec().actions()));
        List<String> others = new ArrayList<>(MinioAdmin.ACTIONS);
        others.add(PairService.ACTION);
        for (QueryApi api : queryApis) {
            api.actions().keySet().forEach(name -> others.add(api.name() + ':' + name));
        }
        for (Route route : routes) {
            others.add("admin:" + route.name());
            if (!route.access().action().isEmpty()) {
                others.add(route.access().action());
            }
        }
        return new KnownActions(needed, others);
    }
}
