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

  <artifactId>swarmsim-simulator</artifactId>
  <packaging>pom</packaging>
  <name>swarmsim-simulator</name>
  <description>A world on virtual time for managers and workers, and everything that runs in it.</description>

  <modules>
    <module>base</module>
    <module>scenario</module>
    <module>machine</module>
    <module>engine</module>
    <module>container</module>
    <module>docker</module>
    <module>run</module>
    <module>swarm</module>
    <module>kubectl</module>
    <module>kube</module>
    <module>runner</module>
    <module>report</module>
    <module>advice</module>
    <module>lessons</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <!-- Else "-pl simulator" succeeds without having compiled or tested anything. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${maven-enforcer-plugin.version}</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireProperty>
                  <property>session.projects</property>
                  <regex>.*swarmsim-base.*</regex>
                  <regexMessage>simulator is the parent of other modules and has no code: name one of them, as in -pl simulator/runner -am</regexMessage>
                </requireProperty>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
