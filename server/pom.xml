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

  <artifactId>swarmsim-server</artifactId>
  <name>swarmsim-server</name>
  <description>Serves a simulated swarm in real time: Docker Engine API, control port, live page, session recording.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.server</swarmsim.module.name>
    <swarmsim.slow.forks>1</swarmsim.slow.forks>
    <skipTests>${swarmsim.skip.real-time}</skipTests>
    <swarmsim.quick.forks>2</swarmsim.quick.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-lessons</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.zxing</groupId>
      <artifactId>core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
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
</project>
