package io.coffer.deploy;

import io.coffer.common.concurrent.CarrierWatch;
import io.coffer.deploy.cli.admin.client.TlsWarmUp;
import io.coffer.deploy.cli.tree.CommandTree;

/** The entry point of the program {@code coffer}. */
public final class Coffer {
    private Coffer() {}

    public static void main(String[] args) {
        CarrierWatch.start();
        if (args.length > 0 && args[0].equals("admin")) {
            TlsWarmUp.begin();
        }
        System.exit(CommandTree.run(args));
    }
}
