<?xml version="1.0" encoding="UTF-8"?>
<project>
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.acme</groupId>
    <artifactId>acme</artifactId>
    <version>1.0</version>
  </parent>
  <artifactId>old</artifactId>
  <description>Services without Tidings.</description>

  <dependencies>
    <dependency>
      <groupId>com.acme</groupId>
      <artifactId>events</artifactId>
      <version>1.0</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jackson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-stream-binder-rabbit</artifactId>
      <version>${spring-cloud-stream.version}</version>
    </dependency>
  </dependencies>
</project>
