plugins {
    kotlin("jvm") version "2.5.0"
}

repositories {
    mavenLocal { content { includeGroup("dev.tidings") } } // filled by ./tidings install
    mavenCentral()
}

dependencies {
    implementation(platform("dev.tidings:tidings-bom:0.1.0-SNAPSHOT"))
    implementation("dev.tidings:tidings-json")
    implementation("dev.tidings:tidings-rabbitmq")
    implementation("dev.tidings:tidings-postgres")
    implementation("com.zaxxer:HikariCP:7.1.0") // a pool of connections
    runtimeOnly("org.slf4j:slf4j-simple:2.0.20") // prints the log

    testImplementation("dev.tidings:tidings-embedded") // a broker and a database without an installation
    testImplementation("dev.tidings:tidings-testkit") // with JUnit, AssertJ and Awaitility
    testImplementation("dev.tidings:tidings-contracts")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

kotlin.compilerOptions.allWarningsAsErrors = true

tasks.test {
    useJUnitPlatform()
    testLogging {
        events("passed", "failed")
        setExceptionFormat("full")
    }
}
