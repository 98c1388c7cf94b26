package org.example.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;

/** An OpenID Connect provider with four people. Each has the password "secret". */
@EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
public class Provider {

    private static final Map<String, List<String>> GROUPS = Map.of(
            "nora", List.of(),
            "vera", List.of("staff", "tidings-viewers"),
            "rita", List.of("tidings-readers"),
            "olga", List.of("tidings-viewers", "tidings-operators"));

    /** @param console the address of the one client, with a slash at its end */
    public static ConfigurableApplicationContext start(String console) {
        var client = "--spring.security.oauth2.authorizationserver.client.console.registration.";
        return SpringApplication.run(
                Provider.class,
                "--spring.config.name=provider",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--tidings.enabled=false",
                client + "client-id=console",
                client + "client-secret={noop}secret",
                client + "client-authentication-methods=client_secret_basic",
                client + "authorization-grant-types=authorization_code",
                client + "scopes=openid,profile",
                client + "redirect-uris=" + console + "login/oauth2/code/company",
                client + "post-logout-redirect-uris=" + console);
    }

    @Bean
    UserDetailsService people() {
        return new InMemoryUserDetailsManager(GROUPS.keySet().stream()
                .map(name -> User.withUsername(name).password("{noop}secret").build())
                .toList());
    }

    @Bean
    OAuth2TokenCustomizer<JwtEncodingContext> claims() {
        return token -> {
            Authentication person = token.getPrincipal();
            if (person == null) return;
            var groups = GROUPS.getOrDefault(person.getName(), List.of());
            token.getClaims().claim("preferred_username", person.getName() + "@example.org");
            if (!groups.isEmpty()) token.getClaims().claim("groups", new ArrayList<>(groups));
        };
    }
}
