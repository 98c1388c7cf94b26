<?xml version="1.0" encoding="UTF-8"?>
<!-- The jars of a Kafka server. They are no dependency of the build, so only those who start a server download them. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.tidings</groupId>
  <artifactId>kafka-jars</artifactId>
  <version>1</version>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>${kafka.artifact}</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>2.0.20</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>
</project>
