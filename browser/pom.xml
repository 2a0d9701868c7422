<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.swarmsim</groupId>
    <artifactId>swarmsim-parent</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>swarmsim-browser</artifactId>
  <name>swarmsim-browser</name>
  <description>Compiles the simulator to JavaScript. Only the profile "browser" builds it.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.browser</swarmsim.module.name>
    <maven.install.skip>true</maven.install.skip>
    <!-- Pinned: the patches name TeaVM's private members. -->
    <teavm.version>0.16.0</teavm.version>
    <asm.version>9.10.1</asm.version>
    <exec-maven-plugin.version>3.6.2</exec-maven-plugin.version>
    <swarmsim.browser.java>${java.home}/bin/java</swarmsim.browser.java>
    <!-- "readable" keeps the names of classes and methods, for stack traces and profiles. -->
    <swarmsim.browser.names>minified</swarmsim.browser.names>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-core</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-extension-apis</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-extension-spi</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-interop</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso-apis</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-tooling</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
      <version>${asm.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>${exec-maven-plugin.version}</version>
        <configuration>
          <executable>${swarmsim.browser.java}</executable>
        </configuration>
        <executions>
          <execution>
            <id>javascript</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <arguments>
                <argument>-Xms3g</argument>
                <argument>-Xmx4g</argument>
                <argument>-Xss64m</argument>
                <argument>-XX:+UseParallelGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>dev.swarmsim.browser.compile.BrowserBuild</argument>
                <argument>dev.swarmsim.browser.Exports</argument>
                <argument>${project.build.directory}/js/simulator.js</argument>
                <argument>${project.build.directory}/teavm</argument>
                <argument>${swarmsim.browser.names}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The plugin looks up a plain name in the toolchain, which the parent's profile of this name selects. -->
      <id>older-jdk</id>
      <activation>
        <jdk>(,21)</jdk>
      </activation>
      <properties>
        <swarmsim.browser.java>java</swarmsim.browser.java>
      </properties>
    </profile>
  </profiles>
</project>
