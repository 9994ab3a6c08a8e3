package io.coffer.deploy.cli.admin.shared;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.declared.Store;
import java.io.IOException;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that works through S3 as well as through the admin API. */
public final class S3Options {
    @Option(
            names = "--s3",
            paramLabel = "URL",
            description = "The store's S3 address. Default: port 9000, if the admin API is at port 9001")
    private @Nullable URI s3;

    @Option(
            names = "--region",
            paramLabel = "REGION",
            defaultValue = "us-east-1",
            description = "The store's region. Default: us-east-1")
    private String region = "";

    public Store open(Invocation admin) throws AdminFailure, IOException {
        return new Store(admin.target(region), admin.connection().s3Address(s3));
    }
}
