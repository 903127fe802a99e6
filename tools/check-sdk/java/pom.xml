<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries that the Java SDK needs. Maven only downloads them; the checks call javac. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>invalid.aws-native</groupId>
  <artifactId>check-sdk</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>com.pulumi</groupId>
      <artifactId>pulumi</artifactId>
      <version>1.36.1</version>
    </dependency>
  </dependencies>
</project>
