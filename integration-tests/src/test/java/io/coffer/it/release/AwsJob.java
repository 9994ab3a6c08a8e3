package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Backups with Debian's {@code aws} and its defaults, from the machine {@code office} into the bucket {@code files}. Each run adds files that repeat a mark. */
final class AwsJob {
    private static final String CLIENT = """
            export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s
            export AWS_DEFAULT_REGION=us-east-1 AWS_CA_BUNDLE=/root/ca.pem AWS_EC2_METADATA_DISABLED=true
            aws() { command aws --endpoint-url https://s3.example.com:9000 "$@"; }
            """;

    private static final String RUN = """
            mkdir -p files
            for size in %s; do
              { head -c 32 /dev/urandom; head -c $size < <(yes '%s'); } > files/%d-$size
            done
            aws s3 sync --only-show-errors files s3://files
            """;

    /** The first is stored in the metadata. */
    private static final String SIZES = "300 300K";

    /** It is uploaded in parts. */
    private static final String LARGE = "20M";

    private final SystemdHost office;
    private final AtomicBoolean sendsLargeFile = new AtomicBoolean(true);
    private volatile String client = "";
    private volatile String mark = "unmarked";
    private int runs;

    AwsJob(SystemdHost office) {
        this.office = office;
    }

    void use(TargetKey key) {
        client = CLIENT.formatted(key.accessKey(), key.secretKey());
    }

    /** Sets the text of the files from the next run on, which has a large file. */
    void mark(String text) {
        mark = text;
        sendsLargeFile.set(true);
    }

    void backUp() throws IOException, InterruptedException {
        String sizes = sendsLargeFile.getAndSet(false) ? SIZES + ' ' + LARGE : SIZES;
        assertThat(office.sh(client + RUN.formatted(sizes, mark, runs++))).isEmpty();
    }

    /** Returns while a large file is on its way. Another thread must be making backups. */
    void awaitUpload() throws IOException, InterruptedException {
        sendsLargeFile.set(true);
        office.sh("""
                large() { find files -size +1M | wc -l; }
                before=$(large)
                until [ $(large) -gt $before ]; do sleep 0.2; done
                until [ $(ss -Htn state established dport = :9000 | wc -l) -gt 1 ]; do sleep 0.02; done
                """);
    }

    /** The encryption that the store reports for each file of the first run. */
    String encryptionOfFirstFiles() throws IOException, InterruptedException {
        return office.sh(client + """
                for file in files/0-*; do
                  aws s3api head-object --bucket files --key ${file#*/} --query ServerSideEncryption --output text
                done
                """);
    }

    void restoreAll() throws IOException, InterruptedException {
        office.sh(
                client + "rm -rf restored; aws s3 sync --only-show-errors s3://files restored; diff -r files restored");
    }
}
