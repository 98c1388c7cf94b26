<?xml version="1.0" encoding="UTF-8"?>
<project>
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.tidings</groupId>
    <artifactId>tidings-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tidings-postgres</artifactId>
  <name>Tidings: PostgreSQL</name>
  <description>The store and broker ports on PostgreSQL: outbox, inbox, sagas, events and queues</description>

  <dependencies>
    <dependency>
      <groupId>dev.tidings</groupId>
      <artifactId>tidings-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <!-- For the properties of messages, in a column that people can read. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- Only so that the compiler understands the driver's annotations. -->
    <dependency>
      <groupId>org.checkerframework</groupId>
      <artifactId>checker-qual</artifactId>
      <version>${checker-qual.version}</version>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>dev.tidings</groupId>
      <artifactId>tidings-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tidings</groupId>
      <artifactId>tidings-fixtures</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tidings</groupId>
      <artifactId>tidings-resilience4j</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tidings</groupId>
      <artifactId>tidings-json</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.tidings</groupId>
      <artifactId>tidings-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <version>${hikaricp.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <properties>
    <tests.forks>2</tests.forks>
    <!-- Starts the longest tests early: CrashMatrixTest and DebianPlansTest. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
    <!-- For the testkit's simulation. -->
    <tests.jvm>--add-opens java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false</tests.jvm>
    <tests.priority>3</tests.priority>
  </properties>

  <build>
    <plugins>
      <plugin>
        <!-- Deletes copies of migrations that have no source. Flyway would find a renamed one twice. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>old-migrations</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete>
                  <fileset dir="${project.build.outputDirectory}" includes="**/*.sql" erroronmissingdir="false">
                    <present present="srconly" targetdir="${project.basedir}/src/main/resources"/>
                  </fileset>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.tidings.postgres</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Core's delivery packages are mutated here, because their tests are in core, in the testkit and here. For this module's
           own Java: -Dmutation.of='dev.tidings.postgres.*' -Dmutation.by='dev.tidings.postgres.*Test'. -->
      <id>mutation</id>
      <properties>
        <mutation.of>dev.tidings.internal.outbox.*,dev.tidings.internal.consumer.*,dev.tidings.internal.handler.*,dev.tidings.internal.subscription.*,dev.tidings.internal.inbox.*,dev.tidings.internal.deadletter.*,dev.tidings.deadletter.*,dev.tidings.Backoff,dev.tidings.RelaySettings</mutation.of>
        <mutation.by>dev.tidings.BackoffTest,dev.tidings.RelaySettingsTest,dev.tidings.RetryAfterTest,dev.tidings.internal.*Test,dev.tidings.spi.*Test,dev.tidings.deadletter.*Test,dev.tidings.testkit.memory.InMemoryStoreTest,dev.tidings.simulation.engines.AttemptsTest,dev.tidings.simulation.engines.ClaimsTest,dev.tidings.simulation.engines.StoppingTest,dev.tidings.simulation.engines.WaitsThatEndTest,dev.tidings.simulation.engines.DatabaseProblemsTest,dev.tidings.simulation.engines.PoisonMessagesTest,dev.tidings.simulation.engines.BatchesTest,dev.tidings.simulation.engines.OnceTest,dev.tidings.simulation.engines.OutagesTest,dev.tidings.simulation.engines.BreakerSignalsTest,dev.tidings.simulation.engines.RelayTest,dev.tidings.simulation.engines.InternalErrorsTest,dev.tidings.simulation.engines.LanesTest,dev.tidings.simulation.DueMessagesTest,dev.tidings.simulation.engines.StoreInOutboxTest,dev.tidings.simulation.engines.ConsumersTest,dev.tidings.simulation.engines.RelayLifecycleTest,dev.tidings.simulation.engines.WithoutStoreTest,dev.tidings.simulation.engines.DeadLetterQueueTest,dev.tidings.simulation.ScheduleByScheduleTest</mutation.by>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <configuration>
              <additionalClasspathElements>
                <element>${project.basedir}/../../library/core/target/test-classes</element>
                <element>${project.basedir}/../../library/testkit/target/test-classes</element>
                <element>${project.basedir}/../../development/simulation/target/classes</element>
                <element>${project.basedir}/../../development/simulation/target/test-classes</element>
              </additionalClasspathElements>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
