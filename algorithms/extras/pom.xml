<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>algorithms-extras</artifactId>
  <name>Orrery extra algorithms</name>
  <description>Further systems: Paxos, transactions, a file system and primary-replica replication.</description>

  <properties>
    <module.name>dev.orrery.extras</module.name>
    <forbidden.calls>nondeterminism</forbidden.calls>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>algorithms</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- The tests use helpers from the test jar of algorithms. With -Dmaven.test.skip, that jar is not built. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.orrery</groupId>
          <artifactId>algorithms</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
