package io.drover.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.DamagedText;
import io.drover.model.problem.RequestException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class QueryTest {
    @Test
    void damagedQueryIsRefusedOrHasNoNegativeNumber() {
        DamagedText.passesOrIsRefused("pageSize=5&pageToken=vms.a&limit=7", RequestException.class, text -> {
            Query query = Query.of(URI.create("/?" + URLEncoder.encode(text, StandardCharsets.UTF_8)));
            assertThat(Math.min(query.pageSize(), query.limit())).isNotNegative();
        });
    }
}
