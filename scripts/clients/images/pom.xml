<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds and pushes with docker-maven-plugin, and provides the libraries of Push.java. Used by run.sh. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.swarmsim</groupId>
  <artifactId>image-clients</artifactId>
  <version>1</version>

  <dependencies>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <version>2.0.5</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
      <plugin>
        <groupId>io.fabric8</groupId>
        <artifactId>docker-maven-plugin</artifactId>
        <version>0.49.0</version>
        <configuration>
          <skipExtendedAuth>true</skipExtendedAuth>
          <authConfig>
            <username>ci</username>
            <password>secret</password>
          </authConfig>
          <images>
            <image>
              <name>m1:5000/maven:1</name>
              <build>
                <contextDir>${project.basedir}/app</contextDir>
                <args>
                  <CLIENT>maven</CLIENT>
                </args>
              </build>
            </image>
          </images>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
