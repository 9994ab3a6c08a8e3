package io.coffer.deploy.cli.admin.client;

import io.coffer.common.io.ProcessFiles;
import java.io.Console;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;

/** The terminal of this process. */
@SuppressWarnings("SystemConsoleNull") // since JDK 25 it is null again without a terminal
public final class ProcessTerminal implements Terminal {
    /** These programs stay between the shell and the command that was typed after their name. */
    private static final Set<String> PREFIXES = Set.of("sudo", "doas", "runuser", "time");

    private static final Set<String> SHELLS =
            Set.of("sh", "ash", "dash", "bash", "ksh", "mksh", "zsh", "csh", "tcsh", "fish");

    private static final int PARENT_FIELD = 1;
    private static final int GROUP_FIELD = 2;

    @Override
    public boolean isPresent() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /**
     * An interactive shell makes each command the leader of a new process group, whereas the commands of a script stay in the script's group. A command
     * that gets its own terminal, as from {@code ssh -t}, leads a group too, but its parent is no shell.
     */
    @Override
    public boolean isTypedCommand() {
        if (!isPresent()) {
            return false;
        }
        try {
            ProcessFiles typed = new ProcessFiles(ProcessHandle.current().pid());
            while (field(typed, PARENT_FIELD) > 0
                    && PREFIXES.contains(parent(typed).name())) {
                typed = parent(typed);
            }
            return field(typed, GROUP_FIELD) == typed.pid()
                    && SHELLS.contains(parent(typed).name());
        } catch (IOException e) {
            // The parent is outside the container or hidden, and a question must never stop a program.
            return false;
        }
    }

    private static ProcessFiles parent(ProcessFiles process) throws IOException {
        return new ProcessFiles(field(process, PARENT_FIELD));
    }

    private static long field(ProcessFiles process, int index) throws IOException {
        return Long.parseLong(process.stat().get(index));
    }

    @Override
    public String ask(String prompt) {
        Console console = System.console();
        return console == null ? "" : Objects.requireNonNullElse(console.readLine("%s", prompt), "");
    }
}
