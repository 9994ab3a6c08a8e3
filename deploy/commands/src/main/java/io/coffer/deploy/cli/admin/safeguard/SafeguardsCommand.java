package io.coffer.deploy.cli.admin.safeguard;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code coffer admin safeguards}. */
@Command(
        name = "safeguards",
        description = "Require a second factor and approvals. 'harden' leads through the first steps.",
        synopsisSubcommandLabel = "COMMAND")
public final class SafeguardsCommand extends Noun {

    @Command(name = "show", description = "Show which safeguards are on.")
    int show() throws AdminFailure {
        return get("safeguards");
    }

    @Command(name = "set", description = "Change the given safeguards. This ends all open requests for approval.")
    int set(
            @Option(
                            names = "--second-factor",
                            paramLabel = "on|off",
                            defaultValue = "",
                            description = "Operators need a one-time code to change anything.")
                    String secondFactor,
            @Option(
                            names = "--approvals",
                            paramLabel = "on|off",
                            defaultValue = "",
                            description = "Protected acts need a second person, or the waiting time.")
                    String approvals,
            @Option(
                            names = "--waiting-time",
                            paramLabel = "DURATION",
                            defaultValue = "",
                            description =
                                    "The time after which a request needs no approver, up to 30d, or never. It is 3d at first.")
                    String waitingTime,
            @Option(
                            names = "--alarms",
                            paramLabel = "on|off",
                            defaultValue = "",
                            description =
                                    "Protected acts raise an alarm. Each of the other safeguards switches this on.")
                    String alarms)
            throws AdminFailure {
        Map<String, Object> change = given("secondFactor", secondFactor, "approvals", approvals, "alarms", alarms);
        change.replaceAll((_, typed) -> isOn(typed.toString()));
        change.putAll(given("waitingTime", waitingTime));
        if (change.isEmpty()) {
            throw misuse("Give at least one option");
        }
        return send("PATCH", change, "safeguards");
    }

    private boolean isOn(String typed) {
        return switch (typed.toLowerCase(Locale.ROOT)) {
            case "on", "true" -> true;
            case "off", "false" -> false;
            default -> throw misuse("'" + typed + "' is neither on nor off");
        };
    }
}
