package io.coffer.deploy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.gateway.api.admin.route.Failure.FailureDetail;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class AnswersTest {
    enum State {
        UP
    }

    record Plain(String name, List<String> roles, Map<String, String> labels, long bytes, boolean ready) {}

    record Optionals(
            @Nullable String name,
            @Nullable List<String> roles,
            @Nullable Long bytes,
            @Nullable State state,
            @Nullable Plain nested) {}

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'name':null,'roles':null,'labels':null,'bytes':null,'ready':null}"})
    void missingMembersAreEmpty(String answer) {
        assertThat(Answers.read(Plain.class, json(answer))).isEqualTo(new Plain("", List.of(), Map.of(), 0, false));
    }

    @Test
    void missingMembersThatMayBeNullAreNull() {
        assertThat(Answers.read(Optionals.class, json("{}"))).isEqualTo(new Optionals(null, null, null, null, null));
    }

    @Test
    void unknownMembersAreIgnored() {
        assertThat(Answers.readAll(Plain.class, json("[{'name':'a','newer':{'x':1},'bytes':7}]")))
                .containsExactly(new Plain("a", List.of(), Map.of(), 7, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'bytes':'many'}", "{'roles':{}}", "{'state':'NEWER'}", "[]", "null"})
    void anAnswerThatDoesNotFitIsUnreadable(String answer) {
        assertThatThrownBy(() -> Answers.read(Optionals.class, json(answer)))
                .isInstanceOf(Answers.Unreadable.class)
                .hasMessage("this command cannot read the answer of the store: use the command of the store's release");
    }

    @Test
    void onlyAnErrorOfTheAdminApiIsAFailure() {
        assertThat(Answers.failure(json("{'error':{'code':'InUse','message':'m'}}")))
                .contains(new FailureDetail("InUse", "m", ""));
        assertThat(Answers.failure(json("{'error':'of a proxy'}"))).isEmpty();
        assertThat(Answers.failure(json("{}"))).isEmpty();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}
