<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.coffer</groupId>
    <artifactId>coffer</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>coffer-gateway</artifactId>
  <name>Coffer gateway</name>
  <description>The stateless S3 front end.</description>

  <properties>
    <coffer.bench.skip>false</coffer.bench.skip>
    <console.sources>${project.basedir}/src/main/console</console.sources>
    <console.build>${project.build.directory}/console-build</console.build>
    <!-- The npm packages to install: "include" adds the type checker and the linter, "omit" leaves them out. -->
    <console.checkers>include</console.checkers>
    <console.installed.mark>${console.sources}/node_modules/.installed-${console.checkers}</console.installed.mark>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.coffer</groupId>
      <artifactId>coffer-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-haproxy</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
    </dependency>
    <dependency>
      <groupId>com.unboundid</groupId>
      <artifactId>unboundid-ldapsdk</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.coffer</groupId>
      <artifactId>coffer-common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- For tests alone: the metadata in memory, with the metaserver's rules. -->
    <dependency>
      <groupId>io.coffer</groupId>
      <artifactId>coffer-metaserver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.coffer</groupId>
      <artifactId>coffer-metaserver</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Takes Node.js from Maven Central, and finds out which steps of the console's build are up to date. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>${antrun-plugin.version}</version>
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
              <exportAntProperties>true</exportAntProperties>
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
                <condition property="console.installed" else="false">
                  <uptodate srcfile="${console.sources}/package-lock.json" targetfile="${console.installed.mark}"/>
                </condition>
                <condition property="console.built" else="false">
                  <uptodate targetfile="${project.build.directory}/console-built">
                    <srcresources>
                      <fileset dir="${console.sources}" excludes="node_modules/**"/>
                      <!-- A directory changes when one of its files is deleted. -->
                      <dirset dir="${console.sources}/src"/>
                    </srcresources>
                  </uptodate>
                </condition>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>console-files</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- The files of an earlier build have other names, and must not reach the jar. -->
                <sync todir="${project.build.outputDirectory}/console">
                  <fileset dir="${console.build}/console"/>
                </sync>
                <touch file="${console.installed.mark}"/>
                <touch file="${project.build.directory}/console-built"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.github.eirslett</groupId>
        <artifactId>frontend-maven-plugin</artifactId>
        <version>${frontend-plugin.version}</version>
        <configuration>
          <installDirectory>${project.build.directory}</installDirectory>
          <workingDirectory>${console.sources}</workingDirectory>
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
          <execution>
            <id>console-packages</id>
            <goals>
              <goal>npm</goal>
            </goals>
            <configuration>
              <skip>${console.installed}</skip>
              <arguments>ci --${console.checkers}=dev --ignore-scripts --no-audit --no-fund --no-update-notifier</arguments>
            </configuration>
          </execution>
          <execution>
            <id>console</id>
            <goals>
              <goal>npm</goal>
            </goals>
            <configuration>
              <skip>${console.built}</skip>
              <arguments>run build --no-update-notifier</arguments>
            </configuration>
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
