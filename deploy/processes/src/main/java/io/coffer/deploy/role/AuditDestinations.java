package io.coffer.deploy.role;

import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.GivenFile;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.config.AuditConfig;
import io.coffer.deploy.config.OutboundConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.core.audit.AuditSink;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.audit.FileSink;
import io.coffer.gateway.core.audit.SyslogSink;
import io.coffer.gateway.core.audit.WebhookSink;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the configured destinations of the audit log: files, syslog and a webhook. */
public final class AuditDestinations {
    private static final Logger LOG = LoggerFactory.getLogger(AuditDestinations.class);

    public static final String DIRECTORY = "audit";
    private static final int MAX_TOKEN_BYTES = 16 << 10;

    /** The limit of a webhook's response. The response is ignored, but some webhooks echo a part of the request. */
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private AuditDestinations() {}

    /**
     * @param node the name of the process in its records
     * @param home where the directory of the files is made, unless the configuration names one
     * @throws StartException if a file or directory that the configuration names cannot be used
     */
    public static AuditTrail start(
            AuditConfig config, OutboundConfig outbound, String node, FileSystem home, InstantSource clock)
            throws StartException {
        List<AuditSink> sinks = new ArrayList<>();
        try {
            if (config.file().enabled()) {
                sinks.add(files(config.file(), home));
            }
            sinks.addAll(servers(config, outbound, node, clock));
        } catch (IOException e) {
            throw new StartException("can't start the audit log: " + e.getMessage(), e);
        }
        AuditTrail trail = AuditTrail.start(
                new AuditTrail.Settings(node, config.refusalsPerMinute()), sinks, clock, Ticker.SYSTEM);
        trail.recordDeletions(config.deletions());
        return trail;
    }

    /** The destinations besides the files. They connect when they get their first record. */
    static List<AuditSink> servers(AuditConfig config, OutboundConfig outbound, String node, InstantSource clock)
            throws IOException {
        OutboundGuard guard = outbound.guards().configured();
        List<AuditSink> sinks = new ArrayList<>();
        AuditConfig.Syslog syslog = config.syslog();
        if (!syslog.address().isEmpty()) {
            sinks.add(new SyslogSink(URI.create(syslog.address()), node, guard, tls(syslog), clock));
        }
        if (!config.webhook().url().isEmpty()) {
            sinks.add(webhook(config.webhook(), guard));
        }
        return sinks;
    }

    private static AuditSink files(AuditConfig.File config, FileSystem home) throws IOException {
        FileSystem directory;
        if (config.directory().isEmpty()) {
            directory = home.subdirectory(DIRECTORY);
            try {
                home.createDirectories(DIRECTORY);
            } catch (IOException e) {
                // A store whose disk is full must start, so that objects can be deleted.
                LOG.warn(
                        "cannot create the audit log's directory, so no audit files are written until a restart: {}",
                        e.getMessage());
            }
        } else {
            FileSystem root = RealFileSystem.at("/");
            String path = DirectoryNames.canonical(config.directory()).substring(1);
            root.createDirectories(path);
            directory = root.subdirectory(path);
        }
        return new FileSink(directory, config.maxSize().bytes(), config.keep());
    }

    private static SyslogSink.Tls tls(AuditConfig.Syslog config) throws IOException {
        Trust trust = Trust.ofSection(config.ca(), config.caFile());
        if (config.certificate().isEmpty()) {
            return () -> trust;
        }
        SyslogSink.Tls tls = () -> trust.showing(
                TlsIdentity.ofFiles(config.certificate(), config.key()).keyManagers());
        tls.load();
        return tls;
    }

    private static AuditSink webhook(AuditConfig.Webhook config, OutboundGuard guard) throws IOException {
        WebhookSink.Token token = config.tokenFile().isEmpty()
                ? config::token
                : () -> GivenFile.text(config.tokenFile(), MAX_TOKEN_BYTES);
        token.get();
        WebClient client =
                new WebClient(guard, Trust.ofSection(config.ca(), config.caFile()), config.timeout(), MAX_ANSWER_BYTES);
        return new WebhookSink(client, URI.create(config.url()), token);
    }
}
