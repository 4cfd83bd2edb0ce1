<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.drover</groupId>
    <artifactId>drover</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>
  <artifactId>drover-cluster-sim</artifactId>
  <name>Drover test laboratory and benchmarks</name>

  <properties>
    <test.clusters>2</test.clusters>
    <!-- The gate keeps one cluster at a time. Two saturate two slow processors, and their health checks then time out. -->
    <gate.clusters>1</gate.clusters>
    <!-- How many of the gate's classes run at once: the seeds, one with a cluster, and one that computes or waits. -->
    <gate.classes>3</gate.classes>
    <!-- Simulated histories spread their time over thousands of methods. The optimizing JIT compiler halves it, and
         with these limits it needs seconds instead of minutes. The launcher has the same for "drover-sim fuzz". -->
    <argLine>-XX:+IgnoreUnrecognizedVMOptions -XX:MaxInlineLevel=4 -XX:FreqInlineSize=50 -XX:InlineSmallCode=500
      -XX:TypeProfileLevel=0 -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0 -XX:-OptoRegScheduling -XX:Tier3DelayOn=1000
      -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=40000
      -XX:+UseParallelGC -XX:MetaspaceSize=256m -XX:InitialRAMPercentage=4 -XX:+UseTransparentHugePages</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.drover</groupId>
      <artifactId>drover-daemon</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.drover</groupId>
      <artifactId>drover-daemon</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- These two are the hosts' SMB client and mount for the Samba server. Nothing else loads libfuse. -->
      <groupId>com.hierynomus</groupId>
      <artifactId>smbj</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.serceman</groupId>
      <artifactId>jnr-fuse</artifactId>
      <version>0.5.8</version>
    </dependency>
    <dependency>
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- A client for WS-Management that others wrote, and what a JDK without JAX-WS lacks for it. Without their parsers:
         with them, every test here would read XML with another one than the product does. -->
    <dependency>
      <groupId>org.opennms.core.wsman</groupId>
      <artifactId>org.opennms.core.wsman.cxf</artifactId>
      <!-- Later versions name a parent that is not published. -->
      <version>1.2.3</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.codehaus.woodstox</groupId>
          <artifactId>woodstox-core-asl</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.sun.xml.bind</groupId>
          <artifactId>jaxb-impl</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.sun.xml.bind</groupId>
          <artifactId>jaxb-core</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.sun.xml.ws</groupId>
      <artifactId>jaxws-rt</artifactId>
      <version>2.3.3</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.woodstox</groupId>
          <artifactId>woodstox-core</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.codehaus.woodstox</groupId>
          <artifactId>stax2-api</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>drover-cluster-sim</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>laboratory</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- Whole clusters of real processes, when nothing else runs. With more than two at a time on two
                 processors, leases end that should not. -->
            <id>laboratories</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>laboratory &amp; (${test.tags})</groups>
              <systemPropertyVariables>
                <junit.jupiter.execution.parallel.config.fixed.parallelism>${test.clusters}</junit.jupiter.execution.parallel.config.fixed.parallelism>
                <junit.jupiter.execution.parallel.config.fixed.max-pool-size>${test.clusters}</junit.jupiter.execution.parallel.config.fixed.max-pool-size>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <mainClass>io.drover.sim.DroverSim</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The gate's journeys, seeds, planted mistakes and scripts. -->
      <id>release</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>journeys</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <groups>${gate.tags}</groups>
                  <summaryFile>${project.build.directory}/surefire-reports/summary.xml</summaryFile>
                  <systemPropertyVariables>
                    <gate.clusters>${gate.clusters}</gate.clusters>
                    <junit.jupiter.execution.parallel.config.fixed.parallelism>${gate.classes}</junit.jupiter.execution.parallel.config.fixed.parallelism>
                    <junit.jupiter.execution.parallel.config.fixed.max-pool-size>${gate.classes}</junit.jupiter.execution.parallel.config.fixed.max-pool-size>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.8.1</version>
            <executions>
              <execution>
                <!-- With the class archives of the services, a cluster starts in about half the processor time. -->
                <id>class-archives</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${archive.skip}</skip>
                  <executable>${project.basedir}/../deploy/bin/drover-archive</executable>
                  <!-- It says why it has failed, and Drover works without an archive. -->
                  <successCodes>0,1,2</successCodes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
