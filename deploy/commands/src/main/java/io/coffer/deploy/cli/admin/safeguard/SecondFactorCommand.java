package io.coffer.deploy.cli.admin.safeguard;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.access.factor.QrCode;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes.EnabledDevice;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes.PendingDevice;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes.RecoveryCodes;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes.SecondFactorState;
import io.coffer.gateway.core.error.RequestError;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin second-factor}. */
@Command(
        name = "second-factor",
        description = "Devices for one-time codes: your own, or another person's.",
        synopsisSubcommandLabel = "COMMAND")
public final class SecondFactorCommand extends Noun {
    private static final String PATH = "second-factor";

    /** The owner of the device. */
    static final class Person {
        @Option(
                names = "--user",
                paramLabel = "NAME",
                description = "A user. Default: the root of a named account, or else the caller")
        private String user = "";

        @Option(
                names = "--account",
                paramLabel = "NAME",
                description = "An account's id or name. Default: the caller's own")
        private String account = "";

        Map<String, Object> query() {
            return given("account", account, "user", user);
        }
    }

    @Command(name = "show", description = "Show whether there is a device, and how many recovery codes are left.")
    int show(@Mixin Person person) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.getWith(person.query(), PATH));
        }
        return 0;
    }

    @Command(
            name = "enrol",
            aliases = "enroll",
            description = "Set up an authenticator app in place of any other device, and show its recovery codes once.")
    int enrol(
            @Mixin Person person,
            @Option(
                            names = "--confirm",
                            paramLabel = "CODE",
                            description = "Enable the device that an earlier call has shown, with one of its codes.")
                    @Nullable
                    String confirm)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            if (confirm != null) {
                printCodes(enable(client, person, confirm));
                return 0;
            }
            printDevice(client.sendWith("POST", person.query(), Map.of(), PATH));
            if (admin.terminal().isPresent() && !admin.printsJson()) {
                printCodes(admin.sessions()
                        .untilAccepted(
                                () -> enable(client, person, admin.terminal().ask("Code that the app shows: "))));
            } else {
                admin.warn("the device is not enabled yet: repeat this command with --confirm CODE");
            }
        }
        return 0;
    }

    private RecoveryCodes enable(AdminClient client, Person person, String code) throws AdminFailure {
        if (code.isBlank()) {
            throw new AdminFailure("no code was given, so the device is not enabled");
        }
        Map<String, Object> body = proof(client, person);
        body.put("code", code.strip());
        try {
            EnabledDevice device =
                    Answers.read(EnabledDevice.class, client.sendWith("POST", person.query(), body, PATH, "enable"));
            if (device.session() != null) {
                admin.sessions().keep(device.session());
            }
            return new RecoveryCodes(device.recoveryCodes());
        } catch (AdminFailure e) {
            throw e.is(RequestError.APPROVAL_REQUIRED)
                    ? new AdminFailure(
                            e.getMessage()
                                    + " Keep the entry in the app, and add --confirm CODE when you repeat the command.",
                            e.code())
                    : e;
        }
    }

    @Command(name = "recovery-codes", description = "Replace all recovery codes, and show the new ones once.")
    int recoveryCodes(@Mixin Person person, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Replace the recovery codes? The present ones stop working.");
        try (AdminClient client = admin.client()) {
            JsonNode answer = admin.sessions()
                    .untilAccepted(() ->
                            client.sendWith("POST", person.query(), proof(client, person), PATH, "recovery-codes"));
            printCodes(Answers.read(RecoveryCodes.class, answer));
        }
        return 0;
    }

    @Command(name = "remove", description = "Remove a device with its recovery codes.")
    int remove(
            @Mixin Person person,
            @Option(
                            names = "--lost",
                            description = "Give no code for your own device. This needs approval, or the rescue key.")
                    boolean lost,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Remove the device and its recovery codes? To replace it, 'enrol' is enough.");
        try (AdminClient client = admin.client()) {
            var _ = admin.sessions()
                    .untilAccepted(() ->
                            client.sendWith("DELETE", person.query(), lost ? Map.of() : proof(client, person), PATH));
        }
        return 0;
    }

    /** A request body with a one-time code if the device is the caller's own, because a session is not enough to change that. */
    private Map<String, Object> proof(AdminClient client, Person person) throws AdminFailure {
        SecondFactorState state = Answers.read(SecondFactorState.class, client.getWith(person.query(), PATH));
        boolean own = state.enrolled()
                && state.serial()
                        .equals(client.get(SecondFactorState.class, PATH).serial());
        return given(
                "oneTimeCode", own ? admin.sessions().code("Code of your present device, or a recovery code") : "");
    }

    private void printDevice(JsonNode answer) {
        if (admin.printsJson()) {
            admin.print(answer);
            return;
        }
        PendingDevice device = Answers.read(PendingDevice.class, answer);
        String address = device.address();
        if (admin.terminal().isPresent()) {
            admin.print("Scan this code with an authenticator app, or type the seed into it.");
            admin.write(draw(QrCode.modules(address), System.out.charset().equals(StandardCharsets.UTF_8)));
        }
        admin.print("Seed:    " + device.seed() + "\nAddress: " + address);
    }

    /**
     * Draws black on white, whatever the terminal's colours are.
     *
     * @param halves whether the terminal has the half blocks of Unicode, which make the picture half as wide and high
     */
    static String draw(boolean[][] rows, boolean halves) {
        StringBuilder text = new StringBuilder();
        for (int y = 0; y < rows.length; y += halves ? 2 : 1) {
            text.append("\033[30;107m");
            for (int x = 0; x < rows.length; x++) {
                if (halves) {
                    text.append(" ▀▄█".charAt((rows[y][x] ? 1 : 0) + (y + 1 < rows.length && rows[y + 1][x] ? 2 : 0)));
                } else {
                    text.append(rows[y][x] ? "\033[40m  " : "\033[107m  ");
                }
            }
            text.append("\033[0m\n");
        }
        return text.toString();
    }

    private void printCodes(RecoveryCodes codes) {
        if (admin.printsJson()) {
            admin.print(codes);
            return;
        }
        admin.print(
                "Each of these recovery codes works once in place of the device. They are not shown again, so keep them away from this host.");
        codes.recoveryCodes().forEach(code -> admin.print("    " + code));
    }
}
