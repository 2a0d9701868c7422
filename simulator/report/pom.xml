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

  <artifactId>swarmsim-report</artifactId>
  <name>swarmsim-report</name>
  <description>The recording of a run, and the pages that draw it.</description>

  <properties>
    <swarmsim.module.name>dev.swarmsim.simulator.report</swarmsim.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.swarmsim</groupId>
      <artifactId>swarmsim-runner</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Prism colours YAML in the page's editor. Its jar has 300 languages, so only these files are shipped. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>prism</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>prismjs</artifactId>
                  <version>${prism.version}</version>
                  <includes>**/components/prism-core.min.js,**/components/prism-yaml.min.js,**/LICENSE</includes>
                  <outputDirectory>${project.build.outputDirectory}/dev/swarmsim/web/prism</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>^.*/([^.]+)(?:\.min)?(.*)$</pattern>
                      <replacement>$1$2</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
