package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.gateway.feature.event.sender.EventTarget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An event target of the cluster in a file of declared state. */
record DeclaredTarget(
        String name,
        Optional<String> url,
        Optional<String> urlVariable,
        Optional<String> urlFile,
        Optional<EventTarget.Format> format,
        List<String> accounts,
        Optional<String> user,
        Optional<String> password,
        Optional<String> passwordVariable,
        Optional<String> passwordFile,
        Optional<String> signingSecret,
        Optional<String> signingSecretVariable,
        Optional<String> signingSecretFile,
        Optional<String> caFile,
        Optional<String> certificateFile,
        Optional<String> keyFile,
        Optional<Duration> timeout,
        Optional<Boolean> setAside) {
    DeclaredTarget {
        checkArgument(given(url, urlVariable, urlFile) == 1, "give exactly one of url, url-variable and url-file");
        checkArgument(
                given(password, passwordVariable, passwordFile) <= 1,
                "give only one of password, password-variable and password-file");
        checkArgument(
                given(signingSecret, signingSecretVariable, signingSecretFile) <= 1,
                "give only one of signing-secret, signing-secret-variable and signing-secret-file");
    }

    private static long given(Optional<String> inline, Optional<String> variable, Optional<String> file) {
        return Stream.of(inline, variable, file).filter(Optional::isPresent).count();
    }

    @Override
    public String toString() {
        return "DeclaredTarget[" + name + "]";
    }
}
