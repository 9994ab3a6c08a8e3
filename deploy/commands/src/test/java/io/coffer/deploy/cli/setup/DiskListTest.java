package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DiskListTest {
    private static String replaced(String text, String old) {
        return new DiskList("disks", text).with("/d/3").without(old).text();
    }

    @Test
    void aListInBracketsKeepsItsFormAndItsComments() {
        String text = "# disks: [/x]\ndisks: [\"/d/1\", '/d/2'] # bays [1, 2]\nother: [\"/d/1\"]\n";
        assertThat(replaced(text, "/d/1")).isEqualTo(text.replace("\"/d/1\", '/d/2'", "'/d/2', \"/d/3\""));
        assertThat(replaced(text, "/d/3")).isEqualTo(text);
        assertThat(replaced("disks: [\n  /d/1, # left ]\n  /d/10\n]", "/d/1"))
                .isEqualTo("disks: [\n  # left ]\n  /d/10, \"/d/3\"\n]");
    }

    @Test
    void aListWithDashesKeepsItsIndentationAndLineEnds() {
        assertThat(replaced(
                        "\uFEFFdisks: # all\r\n- /d/1 # old\r\n\r\n# spare\r\n- /d/2\r\n# next\r\nroles:\r\n- /d/1\r\n",
                        "/d/1"))
                .isEqualTo(
                        "\uFEFFdisks: # all\r\n\r\n# spare\r\n- /d/2\r\n- \"/d/3\"\r\n# next\r\nroles:\r\n- /d/1\r\n");
        assertThat(replaced("disks:\n    - /d/1", "/d/1")).isEqualTo("disks:\n    - \"/d/3\"\n");
    }

    @Test
    void theListIsFoundAsTheServerReadsIt() {
        String before = "# \uD83D\uDCBE\nother:\n  disks: [/d/1]\n\"disks\": ";
        assertThat(replaced(before + "[/d/#1, /d/1]\n", "/d/#1")).isEqualTo(before + "[/d/1, \"/d/3\"]\n");
        assertThat(replaced("disks: []", "/d/1")).isEqualTo("disks: [\"/d/3\"]");
        assertThat(replaced("# none", "/d/1")).isEqualTo("# none\ndisks: [\"/d/3\"]\n");
    }
}
