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

  <artifactId>swarmsim-scheduler</artifactId>
  <name>swarmsim-scheduler</name>
  <description>The swarm's brain: objects, replicated store, orchestrators, placement, dispatcher.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.scheduler</swarmsim.module.name>
    <swarmsim.lints.more>,-fallthrough</swarmsim.lints.more>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
