package io.coffer.deploy.cli.setup;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of every command that shows a plan and then changes this host. */
final class DialogueOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--yes", description = "Ask nothing, and carry out the plan.")
    private boolean yes;

    @Option(names = "--json", description = "Print one JSON document, and ask nothing.")
    private boolean json;

    /** @param person empty if every question gets its default */
    Dialogue begin(Optional<Machine.Terminal> person, boolean dryRun) {
        Dialogue dialogue = new Dialogue(spec.commandLine().getOut(), json, person.filter(_ -> !yes && !json));
        dialogue.document().put("dryRun", dryRun);
        return dialogue;
    }

    /** Returns false in a dry run. */
    boolean confirm(Dialogue dialogue, Machine machine, boolean dryRun) throws SetupException {
        dialogue.say("");
        if (dryRun) {
            dialogue.change("This was a dry run, so the plan is not carried out.");
            return false;
        }
        if (yes) {
            return true;
        }
        Machine.Terminal terminal = machine.terminal()
                .filter(_ -> !json)
                .orElseThrow(() ->
                        new SetupException("nothing was changed: add --yes to carry out the plan without a question"));
        String reply =
                String.valueOf(terminal.ask("Carry out this plan? [y/N]: ")).strip();
        if (!reply.equalsIgnoreCase("y") && !reply.equalsIgnoreCase("yes")) {
            throw new SetupException("the plan was declined; nothing was changed");
        }
        return true;
    }

    int fail(Dialogue dialogue, String message, int exitCode) {
        return dialogue.fail(spec, message, exitCode);
    }
}
