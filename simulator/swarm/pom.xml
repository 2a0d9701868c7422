<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.swarmsim</groupId>
    <artifactId>swarmsim-simulator</artifactId>
    <version>0.7.0</version>
  </parent>

  <artifactId>swarmsim-swarm</artifactId>
  <name>swarmsim-swarm</name>
  <description>Docker Swarm on simulated machines: daemons, managers, checks, explanations and diagram.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.simulator.swarm</swarmsim.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-run</artifactId>
    </dependency>
  </dependencies>
</project>
