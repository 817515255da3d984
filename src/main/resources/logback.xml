<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!--
    Masks 14 to 19 digits in a row, which could be a card number, in the messages of all libraries. The id of a booking
    or an order is kept: one in a hundred has that many digits in a row, and people search for it.
  -->
  <property name="TEXT" value="%replace(%msg%n%xEx){'(?=\d{14})(?&lt;!\b(?=[bo][0-9a-f]{32}\b)[bo][0-9a-f]{0,18})\d{14,19}','[digits]'}%nopex"/>
  <property name="TRACE" value="%replace(%X{trace_id}){'.+','trace_id=$0 '}"/>
  <property name="LINE" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} ${TRACE}${TEXT}"/>
  <!--
    USHER_LOG, an environment variable or system property, names one of these three. Standard error, so that standard
    output has only the results of a command.
  -->
  <appender name="text" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>${LINE}</pattern>
    </encoder>
  </appender>
  <appender name="json" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="dev.usher.node.JsonLogEncoder"/>
  </appender>
  <!-- For processes that nobody else logs for, as in a local cluster: at most 4 files of 16 MB. -->
  <appender name="file" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${USHER_LOG_FILE}</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${USHER_LOG_FILE}.%i</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>3</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <!-- looks at the size for every line; the default is once a minute -->
      <checkIncrement>0 milliseconds</checkIncrement>
      <maxFileSize>${USHER_LOG_FILE_SIZE:-16MB}</maxFileSize>
    </triggeringPolicy>
    <encoder>
      <pattern>${LINE}</pattern>
    </encoder>
  </appender>
  <!-- The log must never hold a node up: at the limit it drops lines and says nothing of it. -->
  <appender name="ASYNC" class="ch.qos.logback.classic.AsyncAppender">
    <!-- A level above INFO quiets the libraries too. -->
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${USHER_LOG_LEVEL:-INFO}</level>
    </filter>
    <queueSize>4096</queueSize>
    <neverBlock>true</neverBlock>
    <maxFlushTime>10000</maxFlushTime>
    <appender-ref ref="${USHER_LOG:-text}"/>
  </appender>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- A node that waits for its majority would say three times a second that it waits; /ready says it. -->
  <logger name="org.apache.pekko.cluster.sharding.ShardRegion" level="ERROR"/>
  <!-- A node that thaws would cause a line for each of its old messages, which are rightly dropped. -->
  <logger name="org.apache.pekko.remote.artery.compress" level="ERROR"/>
  <logger name="io.grpc" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="io.vertx" level="WARN"/>
  <logger name="org.apache.hc" level="WARN"/>
  <logger name="dev.usher" level="${USHER_LOG_LEVEL:-INFO}"/>
  <root level="INFO">
    <appender-ref ref="ASYNC"/>
  </root>
</configuration>
