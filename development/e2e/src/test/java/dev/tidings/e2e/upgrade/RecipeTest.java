package dev.tidings.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The part of the recipe that a change of Tidings can break. {@link SourceUpgradeTest} runs all of it. */
class RecipeTest {

    @Test
    void each_type_of_the_first_release_moves_to_one_that_exists() throws IOException {
        assertThat(Recipe.targets())
                .isNotEmpty()
                .allMatch(name -> ClassLoader.getSystemResource(name.replace('.', '/') + ".class") != null);
    }
}
