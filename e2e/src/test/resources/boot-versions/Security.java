package org.example.orders;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

/** Only the console needs a login. */
@Configuration(proxyBeanMethods = false)
public class Security {

    @Bean
    SecurityFilterChain console(HttpSecurity http) throws Exception {
        return http.securityMatcher("/tidings/**")
                .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                .httpBasic(Customizer.withDefaults())
                .build();
    }
}
