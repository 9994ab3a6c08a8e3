package io.coffer.deploy.observe;

import java.util.LinkedHashMap;
import java.util.Map;

/** systemd's store of file descriptors, which keeps them open during a restart of the service and closes them at a stop. See sd_listen_fds(3). */
public final class DescriptorStore {
    private static final String SOCKET = System.getenv().getOrDefault("NOTIFY_SOCKET", "");
    private static final int FIRST_DESCRIPTOR = 3;

    private DescriptorStore() {}

    /** Leaves descriptors, by their names, to the next process of this service. It does nothing without systemd. */
    public static void put(Map<String, Integer> descriptors) {
        if (!SOCKET.isEmpty()) {
            descriptors.forEach(
                    (name, descriptor) -> new NotifySocket(SOCKET).send("FDSTORE=1\nFDNAME=" + name, descriptor));
        }
    }

    /** Returns the descriptors that the previous process has left. They are removed from the store, so they close if this process is killed. */
    public static Map<String, Integer> take() {
        Map<String, Integer> taken = new LinkedHashMap<>();
        String names = System.getenv().getOrDefault("LISTEN_FDNAMES", "");
        String own = Long.toString(ProcessHandle.current().pid());
        if (!SOCKET.isEmpty() && !names.isEmpty() && own.equals(System.getenv("LISTEN_PID"))) {
            int descriptor = FIRST_DESCRIPTOR;
            for (String name : names.split(":", -1)) {
                taken.put(name, descriptor++);
                new NotifySocket(SOCKET).send("FDSTOREREMOVE=1\nFDNAME=" + name);
            }
        }
        return taken;
    }
}
