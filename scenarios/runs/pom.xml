<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.orrery</groupId>
    <artifactId>orrery</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>runs</artifactId>
  <name>Orrery runs</name>
  <description>The scenario language, and a run with its result and its folder.</description>

  <properties>
    <module.name>dev.orrery.runs</module.name>
    <version.file>${project.build.outputDirectory}/dev/orrery/scenarios/version/version.properties</version.file>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>sim-core</artifactId>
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
    <!-- The hash of a stream of records, which recorded histories contain. -->
    <dependency>
      <groupId>com.dynatrace.hash4j</groupId>
      <artifactId>hash4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- The systems that the tests' scenarios run. -->
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>algorithms</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.orrery</groupId>
      <artifactId>real</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The bundled scenarios, which are read more often as files than as resources. -->
      <resource>
        <directory>${project.basedir}/../library</directory>
        <targetPath>dev/orrery/scenarios/library</targetPath>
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
      <!-- Which version this is, and the commit it was built from; none where there is no repository or no git. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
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
                    <available file="git.exe" filepath="${env.PATH}"/>
                  </or>
                </condition>
                <exec if:set="git.present" executable="git" dir="${project.basedir}" failonerror="false"
                      outputproperty="git.commit" errorproperty="git.error">
                  <arg line="describe --always --dirty=+changes --exclude=* --abbrev=7"/>
                </exec>
                <property name="git.commit" value=""/>
                <echo file="${version.file}" encoding="UTF-8">number=${project.version}${line.separator}commit=${git.commit}</echo>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The tests also run the example of a custom system. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>${build-helper-plugin.version}</version>
        <executions>
          <execution>
            <id>example</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${root.directory}/examples/own-system/src/main/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The tests of the command line run the same small systems as the tests here. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-jar</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
