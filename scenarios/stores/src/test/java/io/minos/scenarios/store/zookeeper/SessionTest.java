package io.minos.scenarios.store.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.client.CallError;
import io.minos.client.Outcome;
import java.util.List;
import java.util.Locale;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.OpResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SessionTest {
    @ParameterizedTest
    @EnumSource(
            value = Code.class,
            names = {"CONNECTIONLOSS", "SESSIONEXPIRED", "OPERATIONTIMEOUT", "REQUESTTIMEOUT", "SYSTEMERROR"})
    void nobody_knows_what_became_of_a_change_without_an_answer_of_its_own(Code code) {
        assertThat(Session.changed(code.intValue(), null)).isInstanceOf(Outcome.Info.class);
        assertThat(Session.answered(code.intValue(), null)).as("a read").isInstanceOf(Outcome.Fail.class);
    }

    @ParameterizedTest
    @EnumSource(
            value = Code.class,
            names = {"OK", "NONODE", "NODEEXISTS", "BADVERSION"})
    void whether_a_change_fits_what_is_there_is_an_answer(Code code) {
        assertThat(Session.changed(code.intValue(), List.of(new OpResult.ErrorResult(code.intValue()))))
                .isEqualTo(Outcome.ok(code));
    }

    @ParameterizedTest
    @EnumSource(
            value = Code.class,
            names = {"NOAUTH", "QUOTAEXCEEDED", "BADARGUMENTS"})
    void a_change_that_was_refused_has_not_happened(Code code) {
        assertThat(Session.changed(code.intValue(), List.of(new OpResult.ErrorResult(code.intValue()))))
                .isEqualTo(Outcome.of(new CallError(code.name().toLowerCase(Locale.ROOT), true, "")));
    }
}
