package io.coffer.deploy.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers to wrong command lines. */
final class SuggestionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status | coffer admin status
            bucket list --json | coffer admin bucket
            help bucket | coffer admin bucket
            admin setup --hosts 3 | coffer setup
            admin disk add | coffer disk add
            disk list | coffer admin disk list
            disk drain d1 | coffer admin disk drain; coffer admin disk drains
            node drain n1 | coffer admin node drain
            setpu | coffer setup
            Admin Status | coffer admin
            admin accounts | coffer admin account
            admin bucket craete photos | coffer admin bucket create
            admin --ca ca.pem stauts | coffer admin status
            admin node udrain n1 | coffer admin node undrain
            admin alarm ack backups | coffer admin alarm acknowledge
            admin bucket list --jsn | --json
            admin bucket list -json | --json
            admin bucket rollback b --too=1h | --to
            admin status --secret-ky hunter2 | --secret-key
            admin join hunter2 | coffer join
            admin bucket delte |
            admin bucket undelte |
            admin key disabel |
            admin bucket delete b --forc |
            admin bucket frobnicate |
            make-coffee |
            """)
    void aMistakeGetsTheNearNamesButNoHarmfulGuess(String typed, @Nullable String meant) {
        Printed answer = Printed.by(typed);

        assertThat(answer.exitCode()).isEqualTo(2);
        assertThat(answer.err().lines().filter(line -> line.startsWith("  ")).map(String::strip))
                .as(answer.err())
                .isEqualTo(meant == null ? List.of() : List.of(meant.split("; ")));
        assertThat(answer.err()).doesNotContain("hunter2");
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
                        new AdminFailure(message, code),
                        CommandTree.commands(typed).parseArgs(typed)))
                .isEqualTo(message + added);
    }

    @ParameterizedTest
    @CsvSource({"'', 9000, true", "'', 9001, false", "--s3 http://127.0.0.1:9000, 9000, false"})
    void onlyAnAssumedS3AddressLeadsToItsOption(String option, int silentPort, boolean advised) {
        String[] typed = ("admin bucket create b --admin http://127.0.0.1:9001 " + option).split(" ");
        IOException failure = new IOException("can't reach http://127.0.0.1:" + silentPort + ": nothing answers there");

        assertThat(Mistakes.reason(failure, CommandTree.commands(typed).parseArgs(typed))
                        .endsWith("--s3 URL"))
                .isEqualTo(advised);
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
