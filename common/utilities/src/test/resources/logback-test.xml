<!-- For the tests of every module (it travels in the test jar of common): quiet, unless something is wrong. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} - %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${coffer.test.log:-WARN}">
    <appender-ref ref="console"/>
  </root>
</configuration>
