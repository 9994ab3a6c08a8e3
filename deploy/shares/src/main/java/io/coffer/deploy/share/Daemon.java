package io.coffer.deploy.share;

import io.coffer.common.config.HostPort;
import io.coffer.common.rpc.Reachability;
import io.coffer.deploy.mount.Mount;
import io.coffer.deploy.mount.Views;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The two file servers and Samba's client of a domain, with their configurations and command lines. */
@SuppressWarnings("InlineFormatString") // the templates read better side by side
public enum Daemon {
    WINBIND("winbindd", "-V", "winbind and libnss-winbind", 0),
    SAMBA("smbd", "-V", "samba", 445),
    GANESHA("ganesha.nfsd", "-v", "nfs-ganesha and nfs-ganesha-vfs", 2049);

    /** The C library looks for winbind at this fixed place. */
    static final Path WINBIND_SOCKET = Path.of("/run/samba/winbindd/pipe");

    /** Without oplocks and leases, a client neither delays its writes and closes nor keeps old content. */
    private static final String SAMBA_GLOBAL = """
            # Written by 'coffer share run' at each start.
            [global]
            server min protocol = SMB2_10
            server smb encrypt = desired
            server signing = mandatory
            smb ports = 445
            disable netbios = yes
            map to guest = never
            restrict anonymous = 2
            access based share enum = yes
            usershare max shares = 0
            load printers = no
            printcap name = /dev/null
            disable spoolss = yes
            enable core files = no
            private dir = STATE/passwords
            binddns dir = STATE/passwords
            state directory = STATE/samba
            cache directory = STATE/samba
            lock directory = STATE/samba
            pid directory = STATE/samba
            ncalrpc dir = STATE/samba/ncalrpc
            log file = STATE/samba/log
            oplocks = no
            level2 oplocks = no
            smb2 leases = no
            durable handles = no
            strict sync = yes
            ea support = no
            store dos attributes = no
            map archive = no
            nt acl support = no
            acl allow execute always = yes
            """;

    private static final String SAMBA_SHARE = """

            [%1$s]
            path = STATE/mount/%1$s
            valid users = %2$s
            read only = %3$s
            """;

    /** The mount admits only users of the domain, and the store decides about their rights. */
    private static final String SAMBA_DOMAIN_SHARE = """

            [%1$s]
            path = STATE/mount/%1$s%2$s%%u
            read only = %3$s
            """;

    /** Version 4 needs no rpcbind. Ganesha caches nothing, because the mount does. */
    private static final String GANESHA_GLOBAL = """
            # Written by 'coffer share run' at each start.
            NFS_CORE_PARAM { Protocols = 4; Enable_UDP = false; Enable_NLM = false; Enable_RQUOTA = false; Clustered = false; }
            NFSV4 { RecoveryRoot = "STATE/ganesha"; Grace_Period = %d; Only_Numeric_Owners = true; }
            NFS_KRB5 { Active_krb5 = false; }
            MDCACHE { Dir_Chunk = 0; }
            """;

    /** By default a handle contains the device number of the mount, which changes with a restart. Major64 leaves out the part that changes. */
    private static final String GANESHA_SHARE = """

            EXPORT {
                Export_Id = %2$d;
                Filesystem_Id = 1.%2$d;
                Path = "STATE/mount/%1$s";
                Pseudo = "/%1$s";
                Access_Type = None;
                Protocols = 4;
                Transports = TCP;
                SecType = sys;
                PrivilegedPort = true;
                Squash = All_Squash;
                Anonymous_Uid = %5$d;
                Anonymous_Gid = %5$d;
                Disable_ACL = true;
                Attr_Expiration_Time = 0;
                UseCookieVerifier = false;
                FSAL { Name = VFS; fsid_type = Major64; }
                CLIENT { Clients = %3$s; Protocols = 4; Access_Type = %4$s; }
            }
            """;

    public final String program;
    public final String versionOption;
    public final String packages;
    private final int port;

    Daemon(String program, String versionOption, String packages, int port) {
        this.program = program;
        this.versionOption = versionOption;
        this.packages = packages;
        this.port = port;
    }

    public static List<Daemon> neededBy(Collection<ShareConfig> shares) {
        return Stream.of(values())
                .filter(daemon -> shares.stream().anyMatch(daemon::serves))
                .toList();
    }

    private boolean serves(ShareConfig share) {
        return share.domain().isPresent()
                ? this != GANESHA
                : this != WINBIND && !clients(share).isEmpty();
    }

    private List<String> clients(ShareConfig share) {
        return this == SAMBA ? share.smbUsers() : share.nfsClients();
    }

    int port() {
        return port;
    }

    /** Returns the reasons why the daemon accepts no connections on this host; empty if it accepts them. */
    public List<String> problems() {
        if (this == WINBIND) {
            try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(WINBIND_SOCKET))) {
                return List.of();
            } catch (IOException e) {
                return List.of(WINBIND_SOCKET + ": " + e.getMessage());
            }
        }
        return Reachability.problems(List.of(new HostPort("127.0.0.1", port))).join();
    }

    Path configurationFile(StateDirectory state) {
        return this == GANESHA ? state.ganeshaConfiguration() : state.sambaConfiguration();
    }

    /** The configuration of Samba without shares, with which its tools join and leave a domain. */
    public static String memberConfiguration(Domain domain, StateDirectory state) {
        return SAMBA.configuration(Map.of(), Optional.of(domain), state, 0);
    }

    /** A share without clients is left out, because an empty list would admit everybody to Samba. */
    String configuration(
            Map<String, ShareConfig> shares, Optional<Domain> domain, StateDirectory state, int graceSeconds) {
        StringBuilder text = new StringBuilder(
                this == GANESHA
                        ? GANESHA_GLOBAL.formatted(graceSeconds)
                        : SAMBA_GLOBAL + domain.map(Domain::sambaSettings).orElse("server role = standalone server\n"));
        Daemon server = this == WINBIND ? SAMBA : this;
        shares.forEach((name, share) -> text.append(server.serves(share) ? server.section(name, share) : ""));
        return text.toString().replace("STATE/", state.path() + "/");
    }

    private String section(String name, ShareConfig share) {
        String clients = String.join(", ", clients(share));
        if (this == GANESHA) {
            return GANESHA_SHARE.formatted(
                    name, share.exportId(), clients, share.readOnly() ? "RO" : "RW", Mount.OWNER);
        }
        String readOnly = share.readOnly() ? "yes" : "no";
        return share.domain().isPresent()
                ? SAMBA_DOMAIN_SHARE.formatted(name, Views.SEPARATOR, readOnly)
                : SAMBA_SHARE.formatted(name, clients, readOnly);
    }

    List<String> command(StateDirectory state) {
        String file = configurationFile(state).toString();
        return this != GANESHA
                ? List.of(program, "--foreground", "--debug-stdout", "--configfile", file)
                : List.of(program, "-F", "-f", file, "-L", "STDOUT", "-p", state.path() + "/ganesha/pid");
    }
}
