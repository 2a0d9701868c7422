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

  <artifactId>swarmsim-sweep</artifactId>
  <name>swarmsim-sweep</name>
  <description>Tries each fault at each request of a user's program, on a served cluster.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.sweep</swarmsim.module.name>
    <swarmsim.slow.forks>1</swarmsim.slow.forks>
    <skipTests>${swarmsim.skip.real-time}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-server</artifactId>
    </dependency>
  </dependencies>
</project>
