<?xml version="1.0" encoding="UTF-8"?>
<project>
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>com.acme</groupId>
  <artifactId>acme</artifactId>
  <version>1.0</version>
  <packaging>pom</packaging>

  <modules>
    <module>events</module>
    <module>old</module>
    <module>new</module>
  </modules>

  <!-- EventJarTest sets tidings.version. -->
  <properties>
    <java.version>25</java.version>
    <kotlin.version>2.5.0</kotlin.version>
    <lombok.version>1.18.48</lombok.version>
    <spring-cloud-stream.version>5.1.1</spring-cloud-stream.version>
  </properties>
</project>
