<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.drover</groupId>
  <artifactId>drover</artifactId>
  <version>0.5.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Drover</name>
  <description>High availability for the virtual machines of a cluster of Hyper-V hosts</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <modules>
    <module>proto</module>
    <module>daemon</module>
    <module>cluster-sim</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time stamp in every archive: two builds of one commit give the same bytes. -->
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>
    <grpc.version>1.86.0</grpc.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Never lower: 3.9.3, which Curator 5.9.0 brings along, loses committed data (ZOOKEEPER-4925). -->
    <zookeeper.version>3.10.0</zookeeper.version>
    <!-- The Netty that this ZooKeeper was released with. -->
    <zookeeper.netty.version>4.1.138.Final</zookeeper.netty.version>
    <metrics.version>4.2.40</metrics.version>
    <prometheus.version>1.10.0</prometheus.version>
    <logback.version>1.6.8</logback.version>
    <record-builder.version>52</record-builder.version>
    <!-- For each test; the longest takes two minutes, and a busy machine several times as long. -->
    <test.limit>10 m</test.limit>
    <test.parallelism>4</test.parallelism>
    <!-- Which tests run, as a JUnit tag expression. PIT reads it too, and would split it at spaces. -->
    <test.tags>any()|none()</test.tags>
    <!-- Off, so that a build with checks compiles everything again, also after a build without them. -->
    <proto.reuse>false</proto.reuse>
    <!-- The files that Error Prone and NullAway leave out, as a regular expression without spaces. -->
    <errorprone.excluded>.*/generated-(test-)?sources/.*</errorprone.excluded>
    <archive.skip>false</archive.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>5.14.4</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>2.23.1</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <!-- Drover uses neither DNS SRV records (dnsjava), nor the quorum oracle and kinit (commons-io). -->
          <exclusion>
            <groupId>dnsjava</groupId>
            <artifactId>dnsjava</artifactId>
          </exclusion>
          <exclusion>
            <groupId>commons-io</groupId>
            <artifactId>commons-io</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <!-- One guava for all: half of what brings it along asks for the Android edition of the same version. -->
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>33.7.2-jre</version>
        <exclusions>
          <!-- An empty archive that only exists to outrank an old one. -->
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>listenablefuture</artifactId>
          </exclusion>
        </exclusions>
      </dependency>

      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.15.0</version>
      </dependency>

      <!-- Annotations only: the compiler wants them (a missing one is a warning, and so an error), nothing at run
           time does. As provided, also where libraries bring them along, they are not part of the distribution. -->
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>1.0.0</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>2.50.0</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>com.google.code.findbugs</groupId>
        <artifactId>jsr305</artifactId>
        <version>3.0.2</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>com.google.j2objc</groupId>
        <artifactId>j2objc-annotations</artifactId>
        <version>3.1</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>animal-sniffer-annotations</artifactId>
        <version>1.27</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.yetus</groupId>
        <artifactId>audience-annotations</artifactId>
        <version>0.12.0</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>com.google.android</groupId>
        <artifactId>annotations</artifactId>
        <version>4.1.1.4</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>io.soabase.record-builder</groupId>
        <artifactId>record-builder-core</artifactId>
        <version>${record-builder.version}</version>
        <scope>provided</scope>
      </dependency>

      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${metrics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>2.0.17</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-core</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>3.27.7</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>4.3.0</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>1.5.0</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <failOnWarning>true</failOnWarning>
            <compilerArgs>
              <!-- classfile: ZooKeeper's classes carry annotations of a library that it does not bring along. -->
              <arg>-Xlint:all,-processing,-requires-automatic,-classfile</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <!-- Strings are joined by plain code, not by code that each process makes anew when it first needs it. -->
              <arg>-XDstringConcat=inline</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-Xplugin:ErrorProne -XepExcludedPaths:${errorprone.excluded} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
              <arg>-AaddConcreteSettersForOptional=ENABLED</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>2.42.0</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>0.14.3</version>
              </path>
              <path>
                <groupId>io.soabase.record-builder</groupId>
                <artifactId>record-builder-processor</artifactId>
                <version>${record-builder.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs>
                  <arg>-Xlint:all,-processing,-requires-automatic,-classfile</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>-XDstringConcat=inline</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <!-- A test may hand a null to see it refused. -->
                  <arg>-Xplugin:ErrorProne -XepExcludedPaths:${errorprone.excluded} -Xep:NullAway:OFF</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <groups>${test.tags}</groups>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <!-- A test that hangs fails, and the others go on. In a thread of its own, since not all that a test may wait
                   for can be interrupted. -->
              <junit.jupiter.execution.timeout.default>${test.limit}</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.thread.mode.default>SEPARATE_THREAD</junit.jupiter.execution.timeout.thread.mode.default>
              <!-- Classes run beside each other, since most of them mostly wait; the tests of one class run one after the
                   other unless it says otherwise. -->
              <junit.jupiter.execution.parallel.enabled>true</junit.jupiter.execution.parallel.enabled>
              <junit.jupiter.execution.parallel.mode.default>same_thread</junit.jupiter.execution.parallel.mode.default>
              <junit.jupiter.execution.parallel.mode.classes.default>concurrent</junit.jupiter.execution.parallel.mode.classes.default>
              <junit.jupiter.execution.parallel.config.strategy>fixed</junit.jupiter.execution.parallel.config.strategy>
              <junit.jupiter.execution.parallel.config.fixed.parallelism>${test.parallelism}</junit.jupiter.execution.parallel.config.fixed.parallelism>
              <junit.jupiter.execution.parallel.config.fixed.max-pool-size>${test.parallelism}</junit.jupiter.execution.parallel.config.fixed.max-pool-size>
              <junit.jupiter.testclass.order.default>io.drover.LongestFirst</junit.jupiter.testclass.order.default>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8.7,)</version>
                </requireMavenVersion>
                <bannedDependencies>
                  <excludes>
                    <exclude>org.apache.zookeeper:zookeeper:(,3.9.5)</exclude>
                  </excludes>
                  <message>ZooKeeper before 3.9.5 loses committed data or carries known vulnerabilities.</message>
                </bannedDependencies>
                <dependencyConvergence/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>2.103.0</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- To see Drover run, not to change it: what runs is compiled, and nothing is checked. With
           -DskipTests=false, the tests are compiled and run too. -->
      <id>quick</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration combine.self="override">
                <parameters>true</parameters>
                <compilerArgs>
                  <arg>-XDstringConcat=inline</arg>
                  <arg>-AaddConcreteSettersForOptional=ENABLED</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>io.soabase.record-builder</groupId>
                    <artifactId>record-builder-processor</artifactId>
                    <version>${record-builder.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <execution>
                  <!-- Not maven.test.skip: the simulator's module depends on the daemon's archive of tests, if only an
                       empty one. -->
                  <id>default-testCompile</id>
                  <configuration combine.self="override">
                    <skip>${skipTests}</skip>
                    <parameters>true</parameters>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
