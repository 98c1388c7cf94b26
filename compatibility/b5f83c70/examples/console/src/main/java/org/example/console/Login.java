package org.example.console;

import static org.springframework.security.config.Customizer.withDefaults;

import java.util.List;
import java.util.Objects;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.authority.mapping.GrantedAuthoritiesMapper;
import org.springframework.security.oauth2.client.oidc.web.logout.OidcClientInitiatedLogoutSuccessHandler;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.core.oidc.user.OidcUserAuthority;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;
import org.springframework.security.web.context.SecurityContextHolderFilter;
import org.springframework.security.web.savedrequest.HttpSessionRequestCache;
import org.springframework.security.web.util.matcher.RequestMatcher;

/** Everybody logs in at the company's provider. The console then asks for one of its three roles. */
@Configuration
class Login {

    /** An open page asks for new figures by itself. Such a request cannot follow a redirect to the provider. */
    private static final RequestMatcher POLL = request -> request.getHeader("HX-Request") != null;

    @Bean
    SecurityFilterChain security(HttpSecurity http, ClientRegistrationRepository providers) {
        var alsoAtTheProvider = new OidcClientInitiatedLogoutSuccessHandler(providers);
        alsoAtTheProvider.setPostLogoutRedirectUri("{baseUrl}/");
        alsoAtTheProvider.setDefaultTargetUrl("/login?logout"); // if the provider has no logout
        var wantedPage = new HttpSessionRequestCache();
        wantedPage.setRequestMatcher(request -> request.getMethod().equals("GET")
                && String.valueOf(request.getHeader("Accept")).contains("text/html"));
        return http.authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                .oauth2Login(withDefaults())
                .logout(logout -> logout.logoutSuccessHandler(alsoAtTheProvider))
                .requestCache(cache -> cache.requestCache(wantedPage))
                .exceptionHandling(failures -> failures.defaultAuthenticationEntryPointFor(
                        new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED), POLL))
                .addFilterBefore(new SessionLimit(), SecurityContextHolderFilter.class)
                .build();
    }

    /** Makes a role of each group in the claim "groups". The file application.yml says which groups count. */
    @Bean
    GrantedAuthoritiesMapper groupsAsRoles() {
        return authorities -> authorities.stream()
                .filter(OidcUserAuthority.class::isInstance)
                .map(person -> ((OidcUserAuthority) person).getAttributes().get("groups"))
                .filter(Objects::nonNull)
                .flatMap(groups -> (groups instanceof List<?> several ? several : List.of(groups)).stream())
                .map(group -> new SimpleGrantedAuthority("ROLE_" + group))
                .toList();
    }
}
