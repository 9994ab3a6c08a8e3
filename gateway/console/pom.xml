<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.coffer</groupId>
    <artifactId>coffer</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>coffer-gateway-console</artifactId>
  <name>Coffer gateway/console</name>
  <description>The web console and the manual, as static files in a jar.</description>

  <properties>
    <!-- The npm packages to install: "include" adds the type checker and the linter, "omit" leaves them out. -->
    <console.checkers>include</console.checkers>
    <console.installed>${project.basedir}/node_modules/.installed-${console.checkers}</console.installed>
  </properties>

  <build>
    <plugins>
      <!-- Takes Node.js from Maven Central, and builds the console if it has changed. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>driver-bundle</artifactId>
            <version>${playwright.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>node</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <condition property="node.system" value="mac" else="linux">
                  <os family="mac"/>
                </condition>
                <condition property="node.processor" value="-arm64" else="">
                  <os arch="aarch64"/>
                </condition>
                <copy tofile="${project.build.directory}/node/node">
                  <javaresource name="driver/${node.system}${node.processor}/node" classpathref="maven.plugin.classpath"/>
                </copy>
                <chmod file="${project.build.directory}/node/node" perm="755"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>console</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <property environment="environment"/>
                <presetdef name="npm">
                  <exec executable="${project.build.directory}/node/node" dir="${project.basedir}" failonerror="true">
                    <env key="PATH" value="${project.build.directory}/node:${environment.PATH}"/>
                    <arg file="${project.build.directory}/node/node_modules/npm/bin/npm-cli.js"/>
                    <arg line="--loglevel=error --no-audit --no-fund --no-update-notifier"/>
                  </exec>
                </presetdef>
                <uptodate property="installed" srcfile="${project.basedir}/package-lock.json" targetfile="${console.installed}"/>
                <npm unless:set="installed">
                  <arg line="ci --${console.checkers}=dev --ignore-scripts"/>
                </npm>
                <touch file="${console.installed}"/>
                <uptodate property="built" targetfile="${project.build.directory}/built">
                  <srcresources>
                    <fileset dir="${project.basedir}" includes="* src/**"/>
                    <fileset dir="${project.basedir}/../../docs" excludes="internals/**"/>
                    <!-- A directory changes when one of its files is deleted. -->
                    <dirset dir="${project.basedir}/src"/>
                  </srcresources>
                </uptodate>
                <npm unless:set="built">
                  <arg line="run build"/>
                </npm>
                <touch file="${project.build.directory}/built"/>
                <sync todir="${project.build.outputDirectory}/console">
                  <fileset dir="${project.build.directory}/site"/>
                </sync>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Finds that Node.js in place, and adds npm from its registry. -->
      <plugin>
        <groupId>com.github.eirslett</groupId>
        <artifactId>frontend-maven-plugin</artifactId>
        <version>${frontend-plugin.version}</version>
        <configuration>
          <installDirectory>${project.build.directory}</installDirectory>
          <nodeVersion>${node.version}</nodeVersion>
          <npmVersion>${npm.version}</npmVersion>
        </configuration>
        <executions>
          <execution>
            <id>npm</id>
            <goals>
              <goal>install-node-and-npm</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>unchecked</id>
      <properties>
        <console.checkers>omit</console.checkers>
      </properties>
    </profile>
  </profiles>
</project>
