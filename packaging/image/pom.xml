<?xml version="1.0" encoding="UTF-8"?>
<!-- Turns a root file system into an image, without a daemon or a registry. scripts/package sets the image.* properties. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.swarmsim</groupId>
  <artifactId>swarmsim-image</artifactId>
  <version>1</version>

  <build>
    <directory>${image.work}</directory>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.5.4</version>
        <configuration>
          <from>
            <image>scratch</image>
            <platforms>
              <platform>
                <os>linux</os>
                <architecture>${image.architecture}</architecture>
              </platform>
            </platforms>
          </from>
          <to>
            <image>swarmsim:${image.version}</image>
          </to>
          <container>
            <entrypoint>/opt/swarmsim/bin/swarmsim</entrypoint>
            <!-- A service container of GitHub Actions gets no arguments. -->
            <args>serve,--host,0.0.0.0,--expose</args>
            <ports>
              <port>2375-2379</port>
            </ports>
            <environment>
              <PATH>/opt/swarmsim/bin:/bin</PATH>
              <HOME>/data</HOME>
            </environment>
            <user>1000:1000</user>
            <workingDirectory>/data</workingDirectory>
            <creationTime>${image.time}</creationTime>
            <!-- The AOT cache is valid only for a jar with this time. -->
            <filesModificationTime>${image.time}</filesModificationTime>
          </container>
          <extraDirectories>
            <paths>${image.work}/root</paths>
            <permissions>
              <permission>
                <file>{**/bin/*,**/ld-*,**/jspawnhelper}</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>{/tmp,/data}</file>
                <mode>777</mode>
              </permission>
            </permissions>
          </extraDirectories>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
