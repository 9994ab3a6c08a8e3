package io.coffer.common.rpc;

import io.coffer.common.config.HostPort;
import io.coffer.common.text.SecretText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command with which a host joins a cluster: {@code coffer join HOST:PORT,… TOKEN}. The token is a host token. */
public record JoinLine(List<HostPort> metaservers, Invitation token) {
    private static final String COMMAND = "coffer join ";

    public JoinLine {
        metaservers = List.copyOf(metaservers);
    }

    /**
     * Reads a line, with or without the name of the command.
     *
     * @throws IllegalArgumentException if the text is not a join line; the message never repeats the token
     */
    public static JoinLine parse(String text) {
        String[] words =
                SecretText.strip(text).replaceFirst("^coffer\\s+join\\s+", "").split("\\s+", -1);
        if (words.length != 2 || !words[0].contains(":")) {
            throw new IllegalArgumentException(
                    "not a join line: it is '" + COMMAND + "HOST:PORT TOKEN', as it was printed");
        }
        return new JoinLine(
                Stream.of(words[0].split(",", -1)).map(HostPort::parse).toList(), Invitation.parse(words[1]));
    }

    /** The whole command, including the secret. */
    public String text() {
        return COMMAND + metaservers.stream().map(HostPort::toString).collect(Collectors.joining(",")) + " "
                + token.text();
    }
}
