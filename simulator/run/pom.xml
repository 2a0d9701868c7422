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

  <artifactId>swarmsim-run</artifactId>
  <name>swarmsim-run</name>
  <description>Drives a cluster of any orchestrator: the plug-in interface, the stage, steps and the terminal.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.simulator.run</swarmsim.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-machine</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-docker</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-container</artifactId>
    </dependency>
  </dependencies>
</project>
