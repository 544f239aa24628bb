<configuration>
  <!-- Nothing is logged on the terminal: what goes wrong there is one line, with the details in the run's own log. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>   <!-- nor what goes wrong with that log -->
  <logger name="org.eclipse.jetty" level="warn"/>
  <logger name="org.apache.zookeeper" level="off"/>   <!-- its client tells of every connection that breaks, with a stack trace -->
  <logger name="org.mariadb.jdbc" level="off"/>   <!-- it logs every error that the history has already -->
  <root level="info"/>
</configuration>
