package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

class JsonChangesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        {"a": [{"b": 1, "c": 2}]} | {"a": [{"b": 1, "c": 2}]} | []
        {"a": [{"b": 1, "c": 2}]} | {"a": [{"b": 1, "c": 3}]} | [[["a", 0, "c"], 3]]
        {"a": [1]}                | {"a": [1, 2]}             | [[["a"], [1, 2]]]
        {"a": 1}                  | {"b": {"c": 2}}           | [[["b"], {"c": 2}], [["a"]]]
        {"a": {"b": 1}}           | {"a": null}               | [[["a"], null]]
        """)
    void onlyWhatDiffersIsListed(String before, String after, String changes) throws IOException {
        assertThat(JsonChanges.between(JSON.readTree(before), JSON.readTree(after))
                        .toString())
                .isEqualTo(JSON.readTree(changes).toString());
    }
}
