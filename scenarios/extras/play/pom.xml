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

  <artifactId>orrery-play</artifactId>
  <name>Orrery play</name>
  <description>The simulator as a web page: the program, compiled to WebAssembly, and a cluster to touch.</description>

  <properties>
    <teavm.version>0.16.0</teavm.version>
    <commonmark.version>0.33.0</commonmark.version>
    <pngtastic.version>1.8</pngtastic.version>
    <!-- That of TeaVM. -->
    <asm.version>9.10.1</asm.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>scenarios</artifactId>
      <version>${project.version}</version>
      <!-- A browser cannot run real servers or services. -->
      <exclusions>
        <exclusion>
          <groupId>dev.orrery</groupId>
          <artifactId>real</artifactId>
        </exclusion>
        <exclusion>
          <groupId>dev.orrery</groupId>
          <artifactId>services</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Compiles Java's class files to WebAssembly. -->
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-tooling</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <!-- The part of Java's class library that is compiled with them. -->
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <!-- Tells it what is used by reflection. -->
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-extension-spi</artifactId>
      <version>${teavm.version}</version>
    </dependency>
    <!-- Replaces calls of what it lacks. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
      <version>${asm.version}</version>
    </dependency>
    <!-- Has Zopfli, whose gzip of the engine is smaller than the JDK's. It runs only during the build. -->
    <dependency>
      <groupId>com.github.depsypher</groupId>
      <artifactId>pngtastic</artifactId>
      <version>${pngtastic.version}</version>
    </dependency>
    <!-- Turns the Markdown of the articles into HTML. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <!-- Checks the rules of the architecture. -->
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>src/engine/java</sourceDirectory>
    <resources>
      <resource>
        <directory>src/engine/resources</directory>
      </resource>
      <resource>
        <directory>src/page</directory>
        <targetPath>dev/orrery/play/page</targetPath>
      </resource>
      <resource>
        <directory>src/site</directory>
        <targetPath>dev/orrery/play/sources</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- Compiles the program to WebAssembly, unless it has not changed, and packs the page. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>${exec-plugin.version}</version>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <commandlineArgs>-XX:+UseSerialGC -cp %classpath dev.orrery.play.build.PageBuilder "${project.build.directory}"</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- One browser, and one engine for the JVM's part. -->
          <forkCount>1</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The tests control a browser as those of the report's viewer do. Without tests, there is no jar of those. -->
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
          <artifactId>scenarios</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>dev.orrery</groupId>
              <artifactId>real</artifactId>
            </exclusion>
            <exclusion>
              <groupId>dev.orrery</groupId>
              <artifactId>services</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- Runs the real PostgreSQL, to check what an article says about it. -->
        <dependency>
          <groupId>dev.orrery</groupId>
          <artifactId>native</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Runs the tests that figures are saved as. -->
        <dependency>
          <groupId>dev.orrery</groupId>
          <artifactId>orrery-junit</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
