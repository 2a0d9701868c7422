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

  <artifactId>swarmsim-scenarios</artifactId>
  <name>swarmsim-scenarios</name>
  <description>The shipped scenarios, and tests of the whole program.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.scenarios</swarmsim.module.name>
    <!-- The formatter works on javac's own syntax trees. -->
    <swarmsim.test.jvm.args>
      --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED
    </swarmsim.test.jvm.args>
    <swarmsim.quick.forks>2</swarmsim.quick.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.googlejavaformat</groupId>
      <artifactId>google-java-format</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Optional in the Raft module, and named in its supported signatures. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- One report for all modules. JaCoCo reports on direct dependencies only, so each is listed. -->
      <id>coverage</id>
      <dependencies>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-raft</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-scheduler</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-base</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-scenario</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-machine</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-kubernetes</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-run</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-kubectl</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-kube</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-engine</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-container</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-docker</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-swarm</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-runner</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-report</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-advice</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-lessons</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-server</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-sweep</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-raft-testkit</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-testkit</artifactId></dependency>
        <dependency><groupId>dev.swarmsim</groupId><artifactId>swarmsim-cli</artifactId></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report-aggregate</goal>
                </goals>
                <configuration>
                  <title>swarmsim</title>
                  <includeCurrentProject>true</includeCurrentProject>
                  <outputDirectory>${swarmsim.root}/target/coverage</outputDirectory>
                  <!-- Generated from .proto files. -->
                  <excludes>
                    <exclude>dev/swarmsim/raft/**/wire/*</exclude>
                    <exclude>dev/swarmsim/scheduler/model/*</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
