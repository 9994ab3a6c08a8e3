package io.coffer.it.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import io.coffer.rules.Checkout;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** OpenTofu with the real AWS provider, configured by the block of {@code docs/reference/iam.md}. */
@Tag(Suite.COUNTERPARTS)
@ExtendWith(StoreExtension.class)
class TerraformIT {
    private static final String RESOURCES = """
            terraform {
              required_providers {
                aws = { source = "registry.terraform.io/hashicorp/aws" }
              }
            }
            variable "name" { type = string }
            variable "tags" { type = map(string) }
            resource "aws_s3_bucket" "b" {
              bucket        = var.name
              force_destroy = true
              tags          = var.tags
            }
            resource "aws_s3_bucket_versioning" "b" {
              bucket = aws_s3_bucket.b.id
              versioning_configuration { status = "Enabled" }
            }
            resource "aws_iam_user" "u" { name = "reader" }
            resource "aws_s3_bucket_policy" "b" {
              bucket = aws_s3_bucket.b.id
              policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Principal = { AWS = aws_iam_user.u.arn },
                Action = "s3:GetObject", Resource = "${aws_s3_bucket.b.arn}/*" },
                { Effect = "Deny", Principal = "*", Action = "%s", Resource = aws_s3_bucket.b.arn }] })
            }
            """;

    @AutoClose
    private final Store account;

    private final String bucket;
    private Path tofu = Path.of("tofu");
    private Path plugins = Path.of("plugins");

    @TempDir
    private Path directory;

    TerraformIT(Store store) {
        account = store.newAccount();
        bucket = account.freshName();
    }

    @BeforeEach
    void findPrograms() throws IOException {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "tofu"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent(), "OpenTofu is not installed");
        tofu = found.orElseThrow();
        plugins = tofu.toRealPath().resolveSibling("../plugins").normalize();
        assumeTrue(Files.isDirectory(plugins), "the AWS provider is not installed");
    }

    /** The proxy is a closed port, and is used for every host but the loopback address. So the block must do without any host name. */
    @Test
    void theDocumentedBlockMakesChangesAndDestroysABucket() throws Exception {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            manage(documentedBlock(), "http://127.0.0.1:" + closed.getLocalPort(), "s3:UntagResource");
        }
    }

    /** The store serves as its own proxy, in place of a name server that knows the account's host name. */
    @Test
    void aProviderThatKnowsItsAccountTagsThroughS3Control() throws Exception {
        String block = documentedBlock().replaceAll(" *skip_(credentials_validation|requesting_account_id).*\n", "");
        manage(block, account.endpoint().toString(), "s3:PutBucketTagging");
    }

    private String documentedBlock() throws IOException {
        String page = Files.readString(Checkout.directory().resolve("docs/reference/iam.md"));
        int start = page.indexOf("    provider \"aws\" {");
        return page.substring(start, page.indexOf("\n\n", start) + 1)
                .replace("http://127.0.0.1:9000", account.endpoint().toString());
    }

    /** @param denied the action of the other way to change tags, which the provider must not fall back on */
    private void manage(String provider, String proxy, String denied) throws Exception {
        Files.writeString(directory.resolve("main.tf"), provider + RESOURCES.formatted(denied));
        run(proxy, "{}", "init", "-plugin-dir=" + plugins);
        run(proxy, "{team=\"a\",old=\"x\",older=\"y\"}", "apply", "-auto-approve");
        String changed = "{team=\"b\",new=\"z\"}";
        run(proxy, changed, "apply", "-auto-approve");
        assertThat(account.s3().getBucketTagging(get -> get.bucket(bucket)).tagSet())
                .extracting("key", "value")
                .containsExactlyInAnyOrder(tuple("team", "b"), tuple("new", "z"));
        run(proxy, changed, "plan", "-detailed-exitcode");
        run(proxy, changed, "destroy", "-auto-approve");
        assertThat(account.s3().listBuckets().buckets()).isEmpty();
    }

    private void run(String proxy, String tags, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(tofu.toString()));
        command.addAll(List.of(arguments));
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> variables = builder.environment();
        variables.clear();
        variables.putAll(Map.of(
                "HOME", directory.toString(),
                "CHECKPOINT_DISABLE", "1",
                "TF_CLI_ARGS", "-no-color",
                "TF_VAR_name", bucket,
                "TF_VAR_tags", tags,
                "HTTP_PROXY", proxy,
                "HTTPS_PROXY", proxy));
        variables.putAll(Map.of(
                "AWS_ACCESS_KEY_ID",
                account.accessKey(),
                "AWS_SECRET_ACCESS_KEY",
                account.secretKey(),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_MAX_ATTEMPTS",
                "1"));
        Process process = builder.start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        assertThat(process.waitFor())
                .as("%s:%n%s", command, Files.readString(output))
                .isZero();
    }
}
