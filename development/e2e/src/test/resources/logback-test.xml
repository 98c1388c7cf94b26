<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg [%X{messageId}]%n</pattern>
    </encoder>
  </appender>
  <root level="warn">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
