package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With the product's configuration of the log. */
class RatisLogFilterTest {
    private final LoggerContext context = new LoggerContext();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void configure() throws Exception {
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(RatisLogFilterTest.class.getResource("/logback.xml"));
        log.setContext(context);
        log.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).detachAndStopAllAppenders();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(log);
    }

    @Test
    void aGroupThatCantBeOpenedIsReportedByItsOwnerAlone() {
        Logger ratis = context.getLogger("org.apache.ratis.server.RaftServer");
        ratis.warn("{}: Failed to start (state={})", "group 0", "STARTING", new IOException("damaged"));
        ratis.warn("member: Failed groupAdd* request", new IOException("damaged"));
        assertThat(log.list).isEmpty();
    }

    @Test
    void aMemberThatIsDownIsReportedWithoutEachRetry() {
        Logger ratis = context.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender");
        ratis.warn(
                "{}: Follower failed (request=null, errorCount={}); keep nextIndex ({}) unchanged and retry.{}",
                "member",
                1,
                2,
                "");
        ratis.warn("{}: Failed appendEntries: {}", "member", "UNAVAILABLE");

        assertThat(log.list).extracting(ILoggingEvent::getMessage).containsExactly("{}: Failed appendEntries: {}");
    }

    @Test
    void anAnswerToACallerThatHasGoneIsNoWarning() {
        Logger grpc = context.getLogger("io.grpc.netty.NettyServerHandler");

        grpc.warn("Stream Error", new IOException("Stream closed before write could take place"));
        assertThat(log.list).isEmpty();

        grpc.warn("Stream Error", new IOException("Flow control window exceeded"));
        assertThat(log.list).hasSize(1);
    }

    @Test
    void entriesForAGroupThatIsBeingOpenedAreNoError() {
        Logger ratis = context.getLogger("org.apache.ratis.server.RaftServer$Division");
        ratis.error("{}: Failed appendEntries* {}", "member", "entries", new ServerNotReadyException("not yet"));
        ratis.error("Failed appendEntries*", new ServerNotReadyException("not yet"));
        ratis.warn("{}: Failed {} request", "member", "entries", new GroupMismatchException("not yet"));
        assertThat(log.list).isEmpty();
        ratis.error("{}: Failed appendEntries* {}", "member", "entries", new IOException("a disk"));
        ratis.error("Failed appendEntries*", new IOException("a disk"));
        ratis.error("nothing was thrown");
        assertThat(log.list).hasSize(3);
    }
}
