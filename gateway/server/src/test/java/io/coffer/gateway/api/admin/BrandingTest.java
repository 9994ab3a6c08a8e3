package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.feature.branding.Logo;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The visibility of the branding, and the accepted names, colours and logos. */
final class BrandingTest extends AdminFixture {
    private static final String SVG =
            "<svg xmlns='http://www.w3.org/2000/svg' xmlns:x='http://www.w3.org/1999/xlink'>%s</svg>";

    private FakeExchange put(String field, String value) {
        return run("PUT", "/v1/branding", JsonMapper.shared().writeValueAsString(Map.of(field, value)));
    }

    private static String claimedPng(String content) {
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everybodySeesTheBranding() {
        assertThat(unsigned("GET", "/v1/branding").text()).doesNotContain("Tresor");
        done(put("name", " Tresor "));
        assertThat(unsigned("GET", "/v1/branding").text()).contains("\"Tresor\"");

        done(put("logo", claimedPng(SVG.formatted("<path id='p' d='M0 0h1'/><use x:href='#p'/>"))));
        assertThat(unsigned("GET", "/v1/branding").text())
                .contains("data:image/svg+xml;base64,")
                .doesNotContain("Tresor");
    }

    @Test
    void badInputChangesNothing() {
        done(put("name", "Tresor"));
        Stream.of("a\nb", "x".repeat(41)).forEach(name -> refused(put("name", name), 400, "InvalidArgument"));
        Stream.of("red", "#123", "#12345g").forEach(accent -> refused(put("accent", accent), 400, "InvalidArgument"));
        Stream.of(
                        "logo.png",
                        "data:image/png;base64,!",
                        claimedPng(""),
                        claimedPng("<html/>"),
                        claimedPng("<!DOCTYPE svg>" + SVG.formatted("")),
                        claimedPng("<?xml-stylesheet href='a.xsl'?>" + SVG.formatted("")),
                        claimedPng(SVG.formatted(" ".repeat(Logo.MAX_BYTES))),
                        claimedPng(SVG.formatted("<script>1</script>")),
                        claimedPng(SVG.formatted("<g onload='1'/>")),
                        claimedPng(SVG.formatted("<foreignObject/>")),
                        claimedPng(SVG.formatted("<a x:href='javascript:1'/>")),
                        claimedPng(SVG.formatted("<a><set attributeName='href' to='javascript:1'/></a>")))
                .forEach(logo -> refused(put("logo", logo), 400, "InvalidArgument"));
        assertThat(unsigned("GET", "/v1/branding").text()).contains("Tresor");
    }
}
