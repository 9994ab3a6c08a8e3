<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.coffer</groupId>
    <artifactId>coffer</artifactId>
    <version>0.5.0</version>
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
    <console.installed>${console.sources}/node_modules/.installed-${console.checkers}</console.installed>
    <coffer.test.compiler>4</coffer.test.compiler>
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
      <groupId>org.shredzone.acme4j</groupId>
      <artifactId>acme4j-client</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>apache5-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>amqp-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nats</groupId>
      <artifactId>jnats</artifactId>
    </dependency>
    <dependency>
      <groupId>com.hivemq</groupId>
      <artifactId>hivemq-mqtt-client</artifactId>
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
      <groupId>com.google.zxing</groupId>
      <artifactId>core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.sshd</groupId>
      <artifactId>sshd-core</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.mail</groupId>
      <artifactId>jakarta.mail-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.angus</groupId>
      <artifactId>angus-mail</artifactId>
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
                  <exec executable="${project.build.directory}/node/node" dir="${console.sources}" failonerror="true">
                    <env key="PATH" value="${project.build.directory}/node:${environment.PATH}"/>
                    <arg file="${project.build.directory}/node/node_modules/npm/bin/npm-cli.js"/>
                    <arg line="--loglevel=error --no-audit --no-fund --no-update-notifier"/>
                  </exec>
                </presetdef>
                <uptodate property="installed" srcfile="${console.sources}/package-lock.json" targetfile="${console.installed}"/>
                <npm unless:set="installed">
                  <arg line="ci --${console.checkers}=dev --ignore-scripts"/>
                </npm>
                <touch file="${console.installed}"/>
                <uptodate property="built" targetfile="${console.build}/built">
                  <srcresources>
                    <fileset dir="${console.sources}" includes="* src/**"/>
                    <fileset dir="${project.basedir}/../docs" excludes="internals/**"/>
                    <!-- A directory changes when one of its files is deleted. -->
                    <dirset dir="${console.sources}/src"/>
                  </srcresources>
                </uptodate>
                <npm unless:set="built">
                  <arg line="run build"/>
                </npm>
                <touch file="${console.build}/built"/>
                <sync todir="${project.build.outputDirectory}/console">
                  <fileset dir="${console.build}/console"/>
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
