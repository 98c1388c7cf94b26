package org.example.orders;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;

/** Only the console needs a login. */
@Configuration(proxyBeanMethods = false)
public class Security {

    @Bean
    SecurityFilterChain console(HttpSecurity http) throws Exception {
        // On Boot 3.5, a plain text would be matched only below the path of the servlet.
        return http.securityMatcher(PathPatternRequestMatcher.withDefaults().matcher("/tidings/**"))
                .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                .httpBasic(Customizer.withDefaults())
                .build();
    }
}
