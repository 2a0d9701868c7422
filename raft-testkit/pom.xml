<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.swarmsim</groupId>
    <artifactId>swarmsim-parent</artifactId>
    <version>0.7.0</version>
  </parent>

  <artifactId>swarmsim-raft-testkit</artifactId>
  <name>swarmsim-raft-testkit</name>
  <description>Runs a Raft state machine on simulated machines, with random faults, checks and shrinking.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.testkit.raft</swarmsim.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-machine</artifactId>
    </dependency>
    <!-- Optional: users add jqwik for properties. -->
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
      <version>${jqwik.version}</version>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- An editor shows the Javadoc from the installed sources. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <version>${maven-source-plugin.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
