package io.coffer.deploy.cli.setup;

import io.coffer.deploy.cli.admin.shared.Columns;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The questions and the output of one run: text as the run proceeds, or one JSON document at its end. */
final class Dialogue {
    private final PrintWriter out;
    private final boolean json;
    private final Optional<Machine.Terminal> questions;
    private final ObjectNode document = JsonNodeFactory.instance.objectNode().put("changed", false);
    private boolean hasChanged;

    /** @param questions empty if every question gets its default */
    Dialogue(PrintWriter out, boolean json, Optional<Machine.Terminal> questions) {
        this.out = out;
        this.json = json;
        this.questions = questions;
    }

    /** Turns an answer into its value, or refuses it with a {@link SetupException} or an {@link IllegalArgumentException}. */
    @FunctionalInterface
    interface Reading<T> {
        T of(String answer) throws SetupException, IOException;
    }

    /** Reads the given answer if there is one, and otherwise the reply or the default. A refused reply is asked for again. */
    <T> T ask(String given, String question, String fallback, Reading<T> reading) throws SetupException, IOException {
        if (!given.isEmpty() || questions.isEmpty()) {
            return reading.of(given.isEmpty() ? fallback : given);
        }
        while (true) {
            String reply = questions.get().ask(question + (fallback.isEmpty() ? "" : " [" + fallback + "]") + ": ");
            if (reply == null) {
                throw new SetupException("the input has ended; nothing was changed");
            }
            try {
                String answer = reply.strip();
                return reading.of(answer.isEmpty() ? fallback : answer);
            } catch (SetupException | IllegalArgumentException e) {
                say("Try again: " + e.getMessage());
            }
        }
    }

    /** False if no person is asked, or the input has ended. */
    boolean agrees(String question) {
        return questions
                .map(person -> person.ask(question + " [y/N]: "))
                .orElse("")
                .strip()
                .matches("(?i)y(es)?");
    }

    /** Whether a person answers the questions. */
    boolean asks() {
        return questions.isPresent();
    }

    void say(String line) {
        if (!json) {
            out.println(line);
            out.flush();
        }
    }

    /** Reports an error in the document and on the command's standard error, and returns the exit code. */
    int fail(CommandSpec command, String message, int exitCode) {
        document.put("error", message);
        command.commandLine().getErr().println("coffer: " + message);
        command.commandLine().getErr().flush();
        return exitCode;
    }

    /** Reports a result under a key of the document, and as a line with a label. */
    void fact(String key, String label, String value) {
        document.put(key, value);
        say("  %-17s%s".formatted(label, value));
    }

    void passed(String check, String detail) {
        note(check, "ok", detail);
    }

    void warn(String check, String detail) {
        note(check, "warning", detail);
    }

    /** Returns false, which is the result of the check. */
    boolean failed(String check, String detail) {
        note(check, "failed", detail);
        return false;
    }

    private void note(String check, String result, String detail) {
        document.withArrayProperty("checks")
                .addObject()
                .put("check", check)
                .put("result", result)
                .put("detail", detail);
        say("%-9s%-7s %s".formatted(result, check, detail));
    }

    /** A disk in the table and in the document. */
    private record DiskRow(String device, String serial, long bytes, String action, String directory, String reason) {}

    void disks(List<DiskSurvey.Verdict> verdicts) {
        List<DiskRow> rows = verdicts.stream()
                .map(verdict -> new DiskRow(
                        verdict.device().map(BlockDevice::path).orElse(""),
                        verdict.device().map(BlockDevice::serial).orElse(""),
                        verdict.bytes(),
                        verdict.action().toString(),
                        verdict.directory().map(Object::toString).orElse(""),
                        verdict.reason()))
                .toList();
        document.set("disks", JsonMapper.shared().valueToTree(rows));
        Columns<DiskRow> columns = Columns.of(DiskRow.class)
                .add("device", DiskRow::device)
                .add("serial", DiskRow::serial)
                .bytes("bytes", DiskRow::bytes)
                .add("action", DiskRow::action)
                .add("directory", DiskRow::directory)
                .add("reason", DiskRow::reason);
        say("\n" + columns.format(rows));
        DiskSurvey.sharedDrives(verdicts).forEach(warning -> warn("drives", warning));
        DiskSurvey.shingledDrives(verdicts).forEach(warning -> warn("drives", warning));
    }

    /** Announces a step that is about to change the host. */
    void change(String step) {
        hasChanged = true;
        document.put("changed", true);
        say(step);
    }

    boolean hasChanged() {
        return hasChanged;
    }

    PrintWriter out() {
        return out;
    }

    ObjectNode document() {
        return document;
    }

    void end() {
        if (json) {
            out.println(document);
        }
        out.flush();
    }
}
