<configuration>
  <turboFilter class="lnhub.node.command.OutageFilter"/>
  <turboFilter class="lnhub.node.command.FenceFilter"/>
  <turboFilter class="lnhub.node.command.AcceptFilter"/>
  <turboFilter class="lnhub.node.command.CoordinatorFilter"/>
  <!-- Standard error: what a command answers goes to standard output. -->
  <appender name="stderr" class="lnhub.node.command.ImpatientConsole">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
  <!-- It warns of each connection that a stopped database has closed. -->
  <logger name="com.zaxxer.hikari.pool.PoolBase" level="ERROR"/>
  <!-- It warns twice of each message that a process still sends which was struck off. -->
  <logger name="akka.remote.artery.compress" level="ERROR"/>
  <!-- It warns for each of thousands of channels that end at once, and tells of their end all the same. -->
  <logger name="akka.remote.artery.FlushBeforeDeathWatchNotification" level="ERROR"/>
  <!-- It warns of each stranger's connection to the cluster's port that is ended. -->
  <logger name="akka.stream.impl.io.TLSActor" level="ERROR"/>
  <logger name="lnhub" level="${hub.log.level:-WARN}"/>
</configuration>
