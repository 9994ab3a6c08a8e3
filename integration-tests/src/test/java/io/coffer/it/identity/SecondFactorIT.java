package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.sftp.SftpStore;
import io.coffer.it.store.Store;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator enrols and uses a device with {@code aws}, {@code zbarimg} and {@code oathtool}. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class SecondFactorIT {
    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>(
            Map.of("PATH", "/usr/bin:/bin", "AWS_DEFAULT_REGION", "us-east-1", "AWS_EC2_METADATA_DISABLED", "true"));

    @Test
    void aProfileWithASerialNumberWritesWhereTheKeyOnlyReads() throws Exception {
        assumeTrue(
                Stream.of("aws", "oathtool", "zbarimg", "sftp")
                        .allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "needs awscli, oathtool, zbar-tools and openssh-client");
        try (StoreProcess server = StoreProcess.start(List.of(directory.resolve("store")), SftpStore.ON);
                Store root = new Store(server.s3(), server.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            environment.putAll(Map.of(
                    "HOME",
                    directory.toString(),
                    "S3",
                    server.s3().toString(),
                    "https_proxy",
                    server.s3().toString(),
                    "ADMIN",
                    server.admin().toString(),
                    "BUCKET",
                    root.newBucket(),
                    "SFTP",
                    Integer.toString(SftpStore.portOf(server)),
                    "KEY",
                    root.accessKey(),
                    "SECRET",
                    root.secretKey()));
            shell("""
    # Versions before 2.13 have no setting for the endpoint at which a profile assumes its role.
    mkdir -p .aws/models/sts/2011-06-15
    printf '{"version":"1.0","parameters":{},"rules":[{"conditions":[],"type":"endpoint","endpoint":{"url":"%s"}}]}' $S3 > .aws/models/sts/2011-06-15/endpoint-rule-set-1.json
    printf '[default]\\naws_access_key_id=%s\\naws_secret_access_key=%s\\n' $KEY $SECRET > .aws/credentials
    serial=$(aws iam create-virtual-mfa-device --virtual-mfa-device-name phone --bootstrap-method QRCodePNG --outfile qr.png --query VirtualMFADevice.SerialNumber)
    role=$(aws iam create-role --role-name admin --query Role.Arn --assume-role-policy-document \\
      '{"Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"AWS":"*"},"Condition":{"Bool":{"aws:MultiFactorAuthPresent":"true"}}}}')
    aws iam attach-role-policy --role-name admin --policy-arn arn:aws:iam::aws:policy/AmazonS3FullAccess
    printf '[profile admin]\\nsource_profile=default\\nrole_arn=%s\\nmfa_serial=%s\\n' $role $serial > .aws/config
    zbarimg -q --nodbus --raw qr.png | sed -n 's|^otpauth://totp/.*secret=\\([A-Z2-7]*\\).*|\\1|p' > seed
    codes=($(oathtool --totp -b -w 1 -N '-60 seconds' $(cat seed)))
    aws iam enable-mfa-device --user-name root --serial-number $serial --authentication-code1 ${codes[0]} --authentication-code2 ${codes[1]}
    read -r id secret token < <(aws sts get-session-token --serial-number $serial --token-code $(oathtool --totp -b $(cat seed)) --query 'Credentials.[AccessKeyId,SecretAccessKey,SessionToken]')
    curl -sS --fail-with-body --aws-sigv4 aws:amz:us-east-1:coffer-admin -u $id:$secret -H "x-amz-security-token: $token" \\
      -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' -X PATCH --json '{"secondFactor":true}' $ADMIN/v1/safeguards
    """);
            assertThat(shell("! aws s3 cp qr.png s3://$BUCKET/by-key")).contains("SecondFactorRequired");
            shell(
                    "oathtool --totp -b -N '+30 seconds' $(cat seed) | aws --profile admin s3 cp qr.png s3://$BUCKET/by-code");
            assertThat(shell("""
    printf '#!/bin/sh\\necho $SECRET\\n' > ask && chmod +x ask
    printf '%s\\n' "get $BUCKET/by-code fetched" "rm $BUCKET/by-code" "put qr.png $BUCKET/by-sftp" |
      SSH_ASKPASS=./ask SSH_ASKPASS_REQUIRE=force sftp -F none -P $SFTP -o PubkeyAuthentication=no -o UserKnownHostsFile=known -o StrictHostKeyChecking=accept-new $KEY@127.0.0.1
    cmp fetched qr.png
    """)).contains("Permission denied");
            assertThat(shell("aws s3api list-objects-v2 --bucket $BUCKET --query 'Contents[].Key'")
                            .strip())
                    .isEqualTo("by-code");
        }
    }

    /** Without a terminal, {@code aws} reads the code from its input. */
    private String shell(String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        "setsid",
                        "-w",
                        "timeout",
                        "300",
                        "bash",
                        "-ec",
                        "aws() { command aws --endpoint-url $S3 --output text \"$@\"; }\n" + script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
