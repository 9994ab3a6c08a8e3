package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.GivenFile;
import io.coffer.common.unit.Durations;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A file of declared state that has passed all checks that need no store. See docs/use/declared-state.md. */
public final class StateFile {
    /** Finds the length of a recovery window in the text of the file. */
    private static final Pattern WINDOW = Pattern.compile("recovery-window[\"']?\\s*:\\s*[\"']?([0-9.]+ *\\w+)");

    private static final String ROOT = "root";

    /**
     * The limit of items in a file. It is a quarter of the capacity of {@link AppliedItems}, which also keeps the items
     * of earlier files.
     */
    private static final int MAX_ITEMS = 4000;

    private final String path;
    private final Declaration declaration;
    private final Secrets secrets;
    private final Optional<String> warning;

    private StateFile(String path, Declaration declaration, Secrets secrets, Optional<String> warning) {
        this.warning = warning;
        this.path = path;
        this.declaration = declaration;
        this.secrets = secrets;
    }

    /** @throws IOException with one line that names the fault */
    public static StateFile read(String path, Map<String, String> environment) throws IOException {
        File file = new File(path).getAbsoluteFile();
        if (!file.exists()) {
            throw new IOException("there is no file " + path);
        }
        try {
            ConfigSource source = ConfigSource.ofFile(path, Map.of(), Set.of());
            Declaration declaration = ConfigLoader.load(Declaration.class, source);
            StateFile state = new StateFile(
                    path,
                    declaration,
                    new Secrets(environment, new File(GivenFile.isPipe(path) ? "." : String.valueOf(file.getParent()))),
                    warningAbout(source));
            state.items(ROOT, _ -> false, true);
            return state;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** A warning about a file that is valid, but probably not what its author intended. */
    public Optional<String> warning() {
        return warning;
    }

    private static Optional<String> warningAbout(ConfigSource source) {
        return source.isBlank()
                ? Optional.of(source.name() + " is empty, so it declares nothing")
                : WINDOW.matcher(source.yaml())
                        .results()
                        .flatMap(found -> Durations.doubtAbout(found.group(1)).stream())
                        .findFirst()
                        .map(doubt -> source.name() + ": the recovery-window " + doubt);
    }

    /** The plan of the command, which compares every item. */
    public Plan plan(Store store, boolean replaceSecrets, Consumer<String> progress) throws IOException {
        Plan plan = new Plan(items(store.ownAccount(), _ -> replaceSecrets, false), store, _ -> false, progress);
        // People often abort the command at its confirmation prompt, which would leave the temporary keys behind.
        store.deleteKeys();
        return plan;
    }

    /** The plan of a server's start, which compares only new and changed items. It replaces the secrets of keys that earlier starts have applied. */
    public Plan plan(Store store, AppliedItems applied, AppliedItems.Hashes hashes) throws IOException {
        Predicate<Item> isSettled = item -> applied.includes(hashes.of(List.of(item)));
        return new Plan(items(ROOT, isSettled, true), store, isSettled, _ -> {});
    }

    /** Whether a start has nothing to compare. */
    public boolean isSettled(AppliedItems applied, AppliedItems.Hashes hashes) throws IOException {
        return applied.includes(hashes.of(items(ROOT, _ -> false, true)));
    }

    /** Keys, passwords and login providers come last, so that nobody can sign in before the policies that restrict them are in place. */
    private List<Item> items(String ownAccount, Predicate<Item> mayReplaceSecret, boolean atStart) throws IOException {
        Items items = new Items();
        try {
            declaration.tenants().forEach(tenant -> IdentityItems.addTenant(items, tenant));
            List<Declaration.Account> accounts = new ArrayList<>(declaration.accounts());
            accounts.forEach(account -> IdentityItems.addAccount(items, account));
            accounts.add(declaration.ofCaller(ownAccount));
            accounts.forEach(account -> new IdentityItems(items, account.name()).add(account));
            accounts.forEach(account ->
                    account.buckets().forEach(bucket -> new BucketItems(items, account.name(), bucket).add()));
            accounts.forEach(
                    account -> new CredentialItems(items, account.name(), secrets, mayReplaceSecret).add(account));
            declaration
                    .eventTargets()
                    .forEach(target -> items.add(new TargetItems(items, secrets, atStart).of(target)));
            new SettingItems(secrets, atStart).add(items, declaration.settings());
            checkArgument(items.all().size() <= MAX_ITEMS, "a file declares at most %s things and settings", MAX_ITEMS);
        } catch (IllegalArgumentException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
        return items.all();
    }

    @Override
    public String toString() {
        return path;
    }
}
