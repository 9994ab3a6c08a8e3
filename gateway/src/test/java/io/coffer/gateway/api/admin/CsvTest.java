package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.Csv;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CsvTest {
    private static String row(Object... cells) throws AdminException {
        Csv table = new Csv(List.of("a"));
        table.add(List.of(cells));
        return StandardCharsets.UTF_8.decode(table.bytes()).toString().substring("\"a\"\r\n".length());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=1+1",
                "+1",
                "-1",
                "@sum",
                "\t=1",
                "'a",
                "007",
                "1e5",
                "2026-01",
                "000000000001",
                "TRUE",
                "wahr",
                "mar-1",
                "sept2",
                "dez-2026"
            })
    void aNameThatASpreadsheetWouldConvertGetsAnApostrophe(String name) throws AdminException {
        assertThat(row(name)).isEqualTo("\"'" + name + "\"\r\n");
    }

    @Test
    void anOversizedTableIsRefused() throws AdminException {
        Csv table = new Csv(List.of("a"));
        List<String> mebibyte = List.of("-".repeat(1 << 20));
        for (int i = 0; i < 63; i++) {
            table.add(mebibyte);
        }
        assertThatThrownBy(() -> table.add(mebibyte)).hasMessageContaining("64 MiB");
    }

    @Test
    void otherCellsKeepTheirText() throws AdminException {
        assertThat(row("logs-2026", "marketing-1", "a,\"b\";c", "", 7L, new BigDecimal("1E-9")))
                .isEqualTo("\"logs-2026\",\"marketing-1\",\"a,\"\"b\"\";c\",,7,0.000000001\r\n");
    }
}
