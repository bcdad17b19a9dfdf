<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.9.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>orrery-junit</artifactId>
  <name>Orrery for JUnit</name>
  <description>Simulation tests: a distributed system of your own in a JUnit test, with many seeds.</description>

  <properties>
    <module.name>dev.orrery.junit</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>reproduce</artifactId>
    </dependency>
    <!-- The page of a run that failed. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>reports</artifactId>
    </dependency>
    <!-- The systems that a scenario can name. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>algorithms-extras</artifactId>
    </dependency>
    <!-- Lets a scenario have services. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>services</artifactId>
    </dependency>
    <!-- The JUnit API. A direct dependency would override the user's version. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>default-junit</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Runs tests that must fail, to see their messages. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <version>${junit-platform.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- For tests that use the classes of the module reproduce before its jar is shaded. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <version>${asm.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- A test also uses the types of these modules, and links work only within one Javadoc. -->
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <sourcepath>${api.sources};../../../sim-core/target/api-sources;../../../reports/data/target/api-sources;../../language/target/api-sources;../../runs/target/api-sources</sourcepath>
          <overview>src/main/javadoc/overview.html</overview>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
