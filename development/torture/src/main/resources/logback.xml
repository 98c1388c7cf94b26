<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg [%X{messageId}]%n</pattern>
    </encoder>
  </appender>
  <logger name="com.zaxxer.hikari" level="error"/>
  <logger name="org.apache.kafka.clients.NetworkClient" level="error"/>
  <logger name="dev.tidings.internal.outbox.Pressure" level="debug"/>
  <root level="warn">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
