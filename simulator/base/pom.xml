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

  <artifactId>swarmsim-base</artifactId>
  <name>swarmsim-base</name>
  <description>Virtual time, text, JSON, Go templates, tar archives and checksums.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.simulator.base</swarmsim.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
    </dependency>
  </dependencies>
</project>
