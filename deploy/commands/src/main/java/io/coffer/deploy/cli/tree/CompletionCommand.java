package io.coffer.deploy.cli.tree;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer completion}. The scripts know no command: they pass the typed line back to this one, and never evaluate its answer. */
@Command(
        name = "completion",
        description = "Print the script with which a shell completes commands, options and names.")
final class CompletionCommand implements Callable<Integer> {
    /** The wait for the store's list of names. A person waits for the completion, so a slower store gives no names. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** The exit code that tells a script to complete the name of a file. */
    private static final int FILES = 3;

    private static final String BASH_SCRIPT = """
            _coffer() {
              local found
              COMPREPLY=()
              if found=$("${1/#\\~\\//$HOME/}" completion bash --line="${COMP_LINE:0:COMP_POINT}" --word-breaks="$COMP_WORDBREAKS" 2> /dev/null); then
                [ -z "$found" ] || mapfile -t COMPREPLY <<< "$found"
              else
                compopt -o default
              fi
            }
            complete -F _coffer coffer
            """;

    private static final String ZSH_SCRIPT = """
            #compdef coffer
            _coffer() {
              local found
              if found=$(${${(Q)words[1]}/#\\~\\//$HOME/} completion zsh --line="${words[1,CURRENT-1]} $QIPREFIX$PREFIX" 2> /dev/null); then
                [[ -n $found ]] && compadd -- "${(@f)found}"
              else
                compset -P '--*='
                _files
              fi
            }
            if [[ $funcstack[1] == _coffer ]]; then _coffer; else compdef _coffer coffer; fi
            """;

    private static final String FISH_SCRIPT = """
            function __coffer_complete
                set -l program (commandline -opc)[1]
                command -q -- $program; or return
                command $program completion fish --line=(commandline -cp | string collect) 2>/dev/null
                or __fish_complete_path (commandline -ct)
            end
            complete -c coffer -f -a '(__coffer_complete)'
            """;

    enum Shell {
        BASH,
        ZSH,
        FISH
    }

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    private Shell shell = Shell.BASH;

    @Option(
            names = "--line",
            paramLabel = "TEXT",
            description = "Print the completions of this line instead. The scripts call this.")
    private @Nullable String line;

    @Option(
            names = "--word-breaks",
            paramLabel = "TEXT",
            description = "The characters at which Bash splits that line.")
    private String breaks = "";

    @Override
    public Integer call() throws InterruptedException {
        if (line == null) {
            System.out.print(
                    switch (shell) {
                        case BASH -> BASH_SCRIPT;
                        case ZSH -> ZSH_SCRIPT;
                        case FISH -> FISH_SCRIPT;
                    });
            return 0;
        }
        TypedLine typed = TypedLine.parse(line, breaks);
        Optional<List<String>> found = new Completer(typed.words(), PATIENCE).complete(typed.current());
        found.map(words -> shell == Shell.BASH ? typed.forBash(words) : words)
                .ifPresent(words -> words.forEach(System.out::println));
        return found.isPresent() ? 0 : FILES;
    }
}
