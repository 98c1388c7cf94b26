package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Caching;

class CacheUpdatesTest {

    public static class Prices {

        @CacheEvict("prices")
        public void evictsAfter() {}

        @CacheEvict(value = "prices", beforeInvocation = true)
        public void evictsBefore() {}

        @Caching(evict = {@CacheEvict(value = "prices", beforeInvocation = true), @CacheEvict("totals")})
        public void evictsBoth() {}
    }

    @ParameterizedTest
    @CsvSource({"evictsAfter, true", "evictsBefore, false", "evictsBoth, true"})
    void messages_wait_only_for_an_update_that_follows_the_method(String method, boolean waits) throws Exception {
        assertThat(new CacheUpdates().matches(Prices.class.getMethod(method), Prices.class))
                .isEqualTo(waits);
    }
}
