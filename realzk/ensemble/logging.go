package ensemble

// The servers log to their standard output, from the level INFO. Each release of ZooKeeper uses one of three logging
// libraries, and an installation may have no settings for it. Logback then logs everything, and Log4j nothing.

const (
	logbackFile = "lockstep-logback.xml"
	log4jFile   = "lockstep-log4j.properties"
)

// loggingFlags configure Logback (ZooKeeper 3.8 and later), Log4j (earlier releases) and SLF4J's simple logger (Debian).
var loggingFlags = []string{
	"-Dlogback.configurationFile=file:" + logbackFile,
	"-Dlog4j.configuration=file:" + log4jFile,
	"-Dorg.slf4j.simpleLogger.showDateTime=true",
	"-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
}

//i18n:ignore a configuration file
const logbackSettings = `<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} [%t] %p %c - %m%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="console"/></root>
</configuration>
`

//i18n:ignore a configuration file
const log4jSettings = `log4j.rootLogger=INFO, console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d{HH:mm:ss.SSS} [%t] %p %c - %m%n
`
