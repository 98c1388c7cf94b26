<?xml version="1.0" encoding="UTF-8"?>
<!-- A user's project. SmallProject fills in the words between @ signs. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>@name@</artifactId>
  <version>1.0</version>

  <dependencyManagement>
    <dependencies>@boms@</dependencies>
  </dependencyManagement>

  <dependencies>@dependencies@</dependencies>
  @build@
</project>
