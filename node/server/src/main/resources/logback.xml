<!-- This is for programs that embed a node. The node's own process is configured by runtime.Logs. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <turboFilter class="io.minos.node.runtime.ConnectRaceFilter"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %msg%n%ex{short}</pattern></encoder>
  </appender>
  <logger name="net.openhft" level="WARN"/>
  <logger name="net.openhft.affinity" level="ERROR"/> <!-- it misses a library that nothing here needs -->
  <logger name="org.eclipse.jetty" level="WARN"/>
  <root level="INFO"><appender-ref ref="stderr"/></root>
</configuration>
