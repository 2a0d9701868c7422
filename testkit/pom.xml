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

  <artifactId>swarmsim-testkit</artifactId>
  <name>swarmsim-testkit</name>
  <description>A simulated swarm or Kubernetes cluster for JUnit and jqwik tests, with random faults, campaigns and shrinking.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.testkit</swarmsim.module.name>
    <swarmsim.slow.forks>1</swarmsim.slow.forks>
    <skipTests>${swarmsim.skip.real-time}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-runner</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-raft-testkit</artifactId>
    </dependency>
    <dependency>
      <!-- Maven takes the nearest version, so a longer path to our Netty would let a user's client select an older one. -->
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-server</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-sweep</artifactId>
    </dependency>
    <!-- Optional: users add jqwik for properties, and JUnit for scenario tests. -->
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
      <version>${jqwik.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>compile</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.github.docker-java</groupId>
      <artifactId>docker-java-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.docker-java</groupId>
      <artifactId>docker-java-transport-zerodep</artifactId>
      <scope>test</scope>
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
