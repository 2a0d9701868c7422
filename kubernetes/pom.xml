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

  <artifactId>swarmsim-kubernetes</artifactId>
  <name>swarmsim-kubernetes</name>
  <description>Kubernetes' decisions: store, API rules, controllers, scheduler, kubelet.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.kubernetes</swarmsim.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Mutation testing; scripts/mutants runs it. -->
    <profile>
      <id>mutants</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest-maven.version}</version>
            <configuration>
              <!-- PIT starts a JVM for each class and after each timeout, and each JVM first runs all
                   test classes that cover its class. So the large tests of a whole server stay out. -->
              <targetTests>
                <param>dev.swarmsim.kubernetes.controller.*Test</param>
                <param>dev.swarmsim.kubernetes.scheduling.*Test</param>
                <param>dev.swarmsim.kubernetes.kubelet.*Test</param>
              </targetTests>
              <excludedTestClasses>*.ControllersTest</excludedTestClasses>
              <!-- Each single test would start this engine, which has nothing to run. -->
              <classpathDependencyExcludes>net.jqwik:jqwik-engine</classpathDependencyExcludes>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <jvmArgs>
                <arg>-XX:+UseSerialGC</arg>
                <arg>-XX:TieredStopAtLevel=1</arg>
                <arg>-Xmx512m</arg>
              </jvmArgs>
              <outputFormats>CSV,HTML</outputFormats>
            </configuration>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5-plugin.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
