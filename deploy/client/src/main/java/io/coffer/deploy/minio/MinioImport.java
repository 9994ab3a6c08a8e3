package io.coffer.deploy.minio;

import io.coffer.deploy.client.StoreClient;
import java.io.IOException;
import java.util.List;

/** Imports exports of MinIO into the account of a key. Every step may be repeated, so an import that broke off is simply run again. */
public final class MinioImport {
    private MinioImport() {}

    /**
     * @param target the S3 address, and a key with all rights of the account
     * @param minioRoot the name of MinIO's root user, whose service accounts become keys of the account itself; empty to leave them out
     * @param report is filled as the import proceeds, so that it also shows how far an interrupted import got
     * @throws IOException if the store cannot be reached or fails
     */
    public static void run(List<MinioExport> exports, StoreClient.Target target, String minioRoot, ImportReport report)
            throws IOException {
        try (StoreClient store = new StoreClient(target)) {
            for (MinioExport export : exports) {
                export.unknown().forEach(name -> report.left("file", name, "It is not known what this file means."));
                new BucketImport(store, report).run(export);
                new IdentityImport(store, export, minioRoot, report).run();
            }
        }
    }
}
