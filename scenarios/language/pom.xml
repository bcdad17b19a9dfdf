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

  <artifactId>language</artifactId>
  <name>Orrery scenario language</name>
  <description>A scenario, its keys, and the reader that turns YAML into it.</description>

  <properties>
    <module.name>dev.orrery.language</module.name>
    <commit.file>${project.build.outputDirectory}/dev/orrery/scenarios/version/commit.properties</commit.file>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>report-data</artifactId>
    </dependency>
    <!-- Reads scenarios. -->
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The version number. IDEs filter resources, but do not run Ant. -->
      <resource>
        <directory>src/main/filtered</directory>
        <filtering>true</filtering>
      </resource>
      <!-- The bundled scenarios, which are read more often as files than as resources. -->
      <resource>
        <directory>${project.basedir}/../library</directory>
        <targetPath>dev/orrery/scenarios/library</targetPath>
        <excludes>
          <exclude>README.md</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>${root.directory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The commit of this build. It is absent without a repository, without Git, and in an IDE. -->
          <execution>
            <id>version</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <property environment="env"/>
                <condition property="git.present">
                  <or>
                    <available file="git" filepath="${env.PATH}"/>
                    <available file="git.exe" filepath="${env.PATH};${env.Path}"/>
                  </or>
                </condition>
                <exec if:set="git.present" executable="git" dir="${project.basedir}" failonerror="false"
                      outputproperty="git.commit" errorproperty="git.error">
                  <arg line="describe --always --dirty=+changes --exclude=* --abbrev=7"/>
                </exec>
                <property name="git.commit" value=""/>
                <echo file="${commit.file}" encoding="UTF-8">commit=${git.commit}</echo>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The systems that the tests' scenarios name. With -Dmaven.test.skip, they are not built. -->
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
          <artifactId>algorithms-extras</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.orrery</groupId>
          <artifactId>real</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
