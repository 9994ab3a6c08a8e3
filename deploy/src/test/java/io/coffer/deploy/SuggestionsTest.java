package io.coffer.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers to wrong command lines. */
final class SuggestionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status | admin status
            bucket list --json | admin bucket list --json
            --json status | admin status --json
            help bucket | admin bucket --help
            admin setup --hosts 3 | setup --hosts 3
            admin recover | recover
            admin disk add | disk add
            disk list | admin disk list
            node list | admin node list
            disk replace /disks/2 | disk add --replace /disks/2
            version | --version
            setpu | setup
            admin user add ann | admin user create ann
            admin user add myminio ann secret | admin user create NAME
            admin info myminio | admin status
            admin rollback backups | admin bucket rollback backups --to TIME
            admin restore | admin bucket rollback BUCKET --to TIME; recover
            restore backups --to 1h | admin bucket rollback backups --to 1h
            admin bucket restore backups --at 1h | admin bucket rollback backups --to 1h
            admin bucket rm old | admin bucket delete old
            admin user make | admin user create NAME
            admin bucket craete photos --versoning | admin bucket create photos --versioning
            admin accounts | admin account list
            admin policies ls | admin policy list
            admin list buckets | admin bucket list
            Admin Status | admin status
            admin --ca ca.pem stauts | admin status --ca ca.pem
            admin node udrain n1 | admin node undrain n1
            admin config get | admin config show
            admin key revoke AKIA1 | admin key disable AKIA1
            admin cluster status | admin status
            admin usage --acounts | admin usage --accounts
            admin alarm list | admin status
            admin alarm ack backups | admin alarm acknowledge backups
            admin approval reject 3f | admin approval veto 3f
            admin host add | admin token create --role host --bare
            admin backup target b --for restic | admin backup-target b --for restic
            admin backup-target create b --for restic | admin backup-target b --for restic
            mb photos | admin bucket create photos
            s3 ls | admin bucket list
            s3api create-bucket --bucket photos | admin bucket create photos
            iam create-access-key --user-name ann | admin key create --user ann
            admin bucket list --jsn | admin bucket list --json
            admin bucket list -json | admin bucket list --json
            admin bucket rollback b --too=1h | admin bucket rollback b --to 1h
            admin user create --name ann | admin user create ann
            admin status --endpoint-url https://s:9001 | admin status --admin https://s:9001
            admin status --secret-ky hunter2 | admin status --secret-key SECRET
            admin join hunter2 | join LINE
            admin config set federation.ldap password=hunter2 timeout=5s --jsn | admin config set federation.ldap password=VALUE timeout=5s --json
            admin status --url https://ann:hunter2@s:9001 | admin status --admin URL
            admin bucket rm old --yes | admin bucket delete old --yes
            admin bucket restore b --to 1h --folder a/ --yes | admin bucket rollback b --to 1h
            admin bucket delte |
            admin bucket delete b --forc |
            admin bucket frobnicate |
            make-coffee |
            """)
    void aMistakeGetsWholeLinesThatParseButNoHarmfulGuess(String typed, @Nullable String meant) {
        Printed answer = Printed.by(typed);

        assertThat(answer.exitCode()).isEqualTo(2);
        List<String> lines = answer.err()
                .lines()
                .filter(line -> line.startsWith("  coffer "))
                .map(line -> line.substring("  coffer ".length()))
                .toList();
        assertThat(lines).as(answer.err()).isEqualTo(meant == null ? List.of() : List.of(meant.split("; ")));
        for (String line : lines) {
            String[] words = Printed.words(line.replace("TIME", "1h"));
            assertThat(Coffer.runnable(words)
                            .setCaseInsensitiveEnumValuesAllowed(true)
                            .parseArgs(words)
                            .unmatched())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            admin key disable a b | 'coffer admin key disable' does not take the argument 'b'
            admin key disable a b | Usage: coffer admin key disable ID
            admin status --colour=red | 'coffer admin status' has no option '--colour'
            admin key disable | Missing ID
            admin bucket rollback b | Missing --to TIME
            admin bucket rollback b --to | --to needs a value: --to TIME
            admin bucket rollback b --to --yes | --to needs a value: --to TIME
            admin bucket rollback b --to 1h --to 2h | --to is given more than once
            admin policy attach p | Give one of --group NAME, --role NAME, --user NAME
            admin verification start --days many | Invalid value for option '--days': 'many' is not a whole number
            completion csh | Invalid value for SHELL: 'csh' is not one of bash, zsh, fish
            cp a b | Objects are read and written with an S3 client, such as aws, mc or rclone, or in the console.
            """)
    void theReasonUsesTheWordsOfTheCommandLine(String typed, String reason) {
        Printed answer = Printed.by(typed);

        assertThat(answer.exitCode()).isEqualTo(2);
        assertThat(answer.err().lines().map(line -> line.replaceFirst("^coffer: ", "")))
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            NoSuchBucket | there is no bucket 'b' | ; 'coffer admin bucket list' shows those that exist
            NoSuchAccessKey | there is no access key 'b' | ; 'coffer admin key list' shows those that exist
            NoSuchHost | there is no host 'b'; 'coffer admin host list' shows the names | ""
            NoSuchEntity | The user with name b cannot be found | ; 'coffer admin user list' shows those that exist
            AccessDenied | this is not allowed | ""
            """)
    void aMissingThingLeadsToItsList(String code, String message, String added) {
        String[] typed = {"admin", "status"};

        assertThat(Mistakes.reason(
                        new AdminFailure(message, code), Coffer.commands(typed).parseArgs(typed)))
                .isEqualTo(message + added);
    }

    @ParameterizedTest
    @CsvSource({"'', 9000, true", "'', 9001, false", "--s3 http://127.0.0.1:9000, 9000, false"})
    void onlyAnAssumedS3AddressLeadsToItsOption(String option, int silentPort, boolean advised) {
        String[] typed = ("admin bucket create b --admin http://127.0.0.1:9001 " + option).split(" ");
        IOException failure = new IOException("can't reach http://127.0.0.1:" + silentPort + ": nothing answers there");

        assertThat(Mistakes.reason(failure, Coffer.commands(typed).parseArgs(typed))
                        .endsWith("--s3 URL"))
                .isEqualTo(advised);
    }

    @Test
    void aSuggestedLineQuotesTheTypedValues() {
        assertThat(Suggestions.of(Coffer.runnable().getCommandSpec(), List.of("user", "add", "it's; me")))
                .containsExactly("coffer admin user create 'it'\\''s; me'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --for x | 'program' must be one of restic | --for must be one of restic
            --for restic --longest-lock 1d | 'longestLock' is too short | --longest-lock is too short
            --for restic --account window | 'window' is no account | 'window' is no account
            """)
    void aRefusalOfTheStoreNamesTheOption(String options, String refusal, String printed) throws IOException {
        HttpServer store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        byte[] body = ("{\"error\":{\"code\":\"InvalidArgument\",\"message\":\"" + refusal + "\"}}")
                .getBytes(StandardCharsets.UTF_8);
        store.createContext("/", exchange -> {
            exchange.sendResponseHeaders(400, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        store.start();
        try {
            Printed answer = Printed.by("admin backup-target b " + options
                    + " --access-key a --secret-key s --admin http://127.0.0.1:"
                    + store.getAddress().getPort());

            assertThat(answer.exitCode()).isOne();
            assertThat(answer.err().strip()).endsWith("coffer: " + printed);
        } finally {
            store.stop(0);
        }
    }
}
