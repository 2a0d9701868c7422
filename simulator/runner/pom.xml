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

  <artifactId>swarmsim-runner</artifactId>
  <name>swarmsim-runner</name>
  <description>Runs scenarios on Swarm and Kubernetes: verdicts, campaigns, shrinking, causes and recordings.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.simulator.runner</swarmsim.module.name>
    <swarmsim.quick.forks>2</swarmsim.quick.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-swarm</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-kube</artifactId>
    </dependency>
  </dependencies>
</project>
