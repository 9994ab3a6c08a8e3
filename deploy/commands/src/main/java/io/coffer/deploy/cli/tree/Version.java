package io.coffer.deploy.cli.tree;

import io.coffer.deploy.config.ProgramVersion;
import picocli.CommandLine.IVersionProvider;

/** The version of this build, from the jar's manifest. */
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"coffer " + ProgramVersion.text()};
    }
}
