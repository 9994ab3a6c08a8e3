<included>
  <appender name="log" class="io.coffer.deploy.observe.SafeConsole">
    <target>System.err</target>
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withContext>false</withContext>
      <withSequenceNumber>false</withSequenceNumber>
      <withFormattedMessage>true</withFormattedMessage>
    </encoder>
  </appender>
</included>
