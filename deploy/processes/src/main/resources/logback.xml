<!-- Logs go to standard error: as lines, or with COFFER_LOG_FORMAT=json as one JSON object per line.
     COFFER_LOG_LEVEL sets the level of our own loggers. Standard output belongs to what a command prints. -->
<configuration>
  <turboFilter class="io.coffer.deploy.observe.RatisLogFilter"/>
  <turboFilter class="io.coffer.deploy.observe.ClosedStreamFilter"/>
  <include resource="logback-${COFFER_LOG_FORMAT:-text}.xml"/>
  <logger name="io.coffer" level="${COFFER_LOG_LEVEL:-INFO}"/>
  <!-- A store that leaves a hanging directory starts while Ratis still has the old groups registered with JMX, which Coffer does not use. -->
  <logger name="org.apache.ratis.util.JmxRegister" level="OFF"/>
  <!-- The clients of brokers report every attempt to connect, and the delivery of events reports a failing target once. -->
  <logger name="org.apache.kafka" level="OFF"/>
  <logger name="software.amazon.awssdk" level="OFF"/>
  <logger name="org.apache.hc" level="OFF"/>
  <logger name="com.rabbitmq" level="OFF"/>
  <logger name="com.hivemq" level="OFF"/>
  <!-- The SSH server warns of every broken connection, which any client can cause. -->
  <logger name="org.apache.sshd" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="log"/>
  </root>
</configuration>
