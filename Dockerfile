# The images "tool" and "shop": docs/operations/containers.md.

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/root/.m2 \
    mvn -B -q -pl operator/cli,shop -am verify -Dmaven.test.skip=true -Dcyclonedx.skip=true
# Only the demo needs the programs of the embedded PostgreSQL, which take 100 MB.
RUN mkdir -p image/tool image/shop \
    && tar -xzf operator/cli/target/dist/tidings-cli-*-bin.tar.gz --strip-components=1 -C image/tool \
    && cp shop/target/tidings-shop-*.jar shop/target/lib/*.jar LICENSE image/shop \
    && rm image/shop/embedded-postgres-binaries-*.jar \
    && chmod -R a+rX image

FROM eclipse-temurin:25-jre AS runtime
# A number, so that Kubernetes can verify runAsNonRoot. It is the user nobody.
USER 65534:65534
WORKDIR /tmp

FROM runtime AS shop
COPY --from=build /source/image/shop /opt/shop
# A published port does not reach the container's loopback.
ENV SERVER_ADDRESS=0.0.0.0
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-cp", "/opt/shop/*", "dev.tidings.shop.Launcher", "run"]
CMD ["--help"]

# The workflow "Release" replaces this stage by the released archive: --build-context tool-files=DIRECTORY.
FROM scratch AS tool-files
COPY --from=build /source/image/tool /

FROM runtime AS tool
COPY --from=tool-files / /opt/tidings
ENTRYPOINT ["/opt/tidings/bin/tidings"]
CMD ["--help"]
