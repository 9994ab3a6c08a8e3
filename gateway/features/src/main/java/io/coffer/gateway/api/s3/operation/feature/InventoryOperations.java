package io.coffer.gateway.api.s3.operation.feature;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.api.s3.operation.bucket.ConfigurationOperation;
import io.coffer.gateway.api.s3.operation.bucket.ConfigurationTable.Row;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.InventoryConfiguration;
import io.coffer.gateway.feature.inventory.Inventories;
import io.coffer.gateway.feature.inventory.Inventory;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The operations on the inventories of a bucket, which are told apart by their ids. */
public final class InventoryOperations {
    private static final String READING = "s3:GetInventoryConfiguration";
    private static final String CHANGING = "s3:PutInventoryConfiguration";
    private static final String ID = "id";
    private static final int OK = 200;
    private static final int NO_CONTENT = 204;

    private final Inventories inventories;

    private InventoryOperations(Inventories inventories) {
        this.inventories = inventories;
    }

    public static List<Row> all(Buckets buckets, Inventories inventories) {
        InventoryOperations work = new InventoryOperations(inventories);
        OperationSpec list =
                new OperationSpec("ListBucketInventoryConfigurations", route("GET"), Set.of(READING), BodyPolicy.NONE);
        OperationSpec get = new OperationSpec(
                "GetBucketInventoryConfiguration", route("GET").withQuery(ID, ""), Set.of(READING), BodyPolicy.NONE);
        OperationSpec put = new OperationSpec(
                "PutBucketInventoryConfiguration",
                route("PUT"),
                Set.of(CHANGING),
                BodyPolicy.document(S3Limits.MAX_SETTING_BYTES));
        OperationSpec delete = new OperationSpec(
                "DeleteBucketInventoryConfiguration",
                route("DELETE").withQuery(ID, ""),
                Set.of(CHANGING),
                BodyPolicy.NONE);
        return List.of(
                new Row(new ConfigurationOperation(list, buckets, work::list), ""),
                new Row(new ConfigurationOperation(get, buckets, work::get), ""),
                new Row(
                        new ConfigurationOperation(put, buckets, work::put),
                        "[CSV only](../use/inventory.md), into a bucket of the same account, and at most 100 for a bucket"),
                new Row(new ConfigurationOperation(delete, buckets, work::delete), ""));
    }

    private static Route route(String method) {
        return Route.of(method, Route.Kind.BUCKET, "inventory");
    }

    /** All inventories of a bucket fit on one page. */
    private S3Response list(Bucket bucket, Request request) throws RequestException {
        List<Inventory> all = inventories.of(bucket);
        return S3Response.xml(
                OK,
                Headers.of(Revisions.HEADER, Inventories.revisionOf(all)),
                InventoryConfiguration.toXml(
                        all.stream().map(Inventory::configuration).toList()));
    }

    private S3Response get(Bucket bucket, Request request) throws RequestException {
        return S3Response.xml(
                OK,
                Headers.EMPTY,
                inventories.require(bucket, id(request)).configuration().toXml());
    }

    private S3Response put(Bucket bucket, Request request) throws RequestException, IOException {
        InventoryConfiguration asked = InventoryConfiguration.parse(Documents.readRequired(request), id(request));
        return S3Response.empty(NO_CONTENT, Headers.of(Revisions.HEADER, inventories.put(bucket, asked, request)));
    }

    private S3Response delete(Bucket bucket, Request request) throws RequestException {
        String revision = inventories.remove(bucket, id(request), ExpectedRevision.of(request.headers()));
        return S3Response.empty(NO_CONTENT, Headers.of(Revisions.HEADER, revision));
    }

    private static String id(Request request) {
        return Objects.requireNonNullElse(request.query().first(ID), "");
    }
}
