<included>
  <appender name="log" class="io.coffer.deploy.observe.SafeConsole">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} %-5level %logger{24} %X{request:--} %msg %kvp%n</pattern>
    </encoder>
  </appender>
</included>
