server.address: 127.0.0.1   # in a container, set SERVER_ADDRESS=0.0.0.0
spring.application.name: console

tidings:
  enabled: false            # this application neither publishes nor handles messages
  console:
    enabled: true
    all-services: true      # those in TIDINGS_DATABASE_URL, TIDINGS_DATABASE_URL_2 and so on
    logout-path: /logout
    # The names of your provider's groups.
    viewer-role: tidings-viewers
    reader-role: tidings-readers
    operator-role: tidings-operators

spring.security.oauth2.client:
  provider.company:
    issuer-uri: ${OIDC_ISSUER}
    user-name-attribute: preferred_username   # the person's name in the log of actions
  registration.company:
    client-id: ${OIDC_CLIENT_ID}
    client-secret: ${OIDC_CLIENT_SECRET}
    scope: openid, profile                    # some providers also need the scope "groups"

# The sessions are in the database of SPRING_DATASOURCE_URL.
spring.session.jdbc.initialize-schema: always
spring.datasource.hikari.maximum-pool-size: 4
server.servlet.session.cookie.same-site: lax
