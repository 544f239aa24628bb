package io.minos.scenarios.scenario.etcd.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.history.Action;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.AuthCalls;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.*;
import io.minos.scenarios.scenario.etcd.api.Accounts.Account;
import io.minos.scenarios.scenario.generator.Audit;
import io.minos.scenarios.scenario.generator.Generator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The generator of the workload {@code auth}: an administrator who makes one change at a time, and users who work. */
public final class AuthGenerator implements Generator {
    /** During so many requests the administrator adds what is missing as fast as it can, so that users soon have rights. */
    private static final int OPENING_REQUESTS = 400;
    /** Enough that tokens from before a fault are still tried after it. */
    private static final int LOGINS_KEPT = 256;

    private static final int LEASES_MAX = 2;
    /** Longer than any run: these leases end only by revocation. */
    private static final long TTL_SECONDS = 900_000_000;

    /** The parameters of the workload; docs/reference/workloads.md explains them. */
    public record Options(int users, int roles, int keys, int changePercent, boolean rangesInWrites) {}

    /** @param refused whether a member has called its token invalid */
    private record Login(Credentials credentials, String password, boolean refused) {}

    private final Options options;
    private final Accounts accounts;
    /** The newest first. */
    private final List<Login> logins;

    private final Observations seen;
    private final long serial;
    private final boolean changing;

    public AuthGenerator(Options options) {
        this(options, Accounts.of(options.users(), options.roles()), List.of(), Observations.NONE, 0, false);
    }

    private AuthGenerator(
            Options options, Accounts accounts, List<Login> logins, Observations seen, long serial, boolean changing) {
        this.options = options;
        this.accounts = accounts;
        this.logins = logins;
        this.seen = seen;
        this.serial = serial;
        this.changing = changing;
    }

    @Override
    public Step next(RandomGenerator random) {
        Operands draw = new Operands(AuthCall.SPACE, options.keys(), seen, serial, random);
        AuthChangeDraw changes = new AuthChangeDraw(accounts, draw, serial);
        boolean changesNow = !changing
                && (serial < OPENING_REQUESTS && !accounts.areComplete() || draw.percent(options.changePercent()));
        Action action = changesNow
                ? AuthCalls.of(changes.ofAdministrator(), null)
                : request(draw, changes, new RequestDraw(AuthCall.SPACE, options.keys(), seen, serial, random));
        return new Step(action, new AuthGenerator(options, accounts, logins, seen, serial + 1, changing || changesNow));
    }

    private Action request(Operands draw, AuthChangeDraw changes, RequestDraw requests) {
        Account user = draw.oneOf(accounts.users());
        int kind = draw.below(100);
        if (kind < 6) {
            return kind < 3
                    ? ApiJson.call(AuthCall.SPACE, requests.everything())
                    : AuthCalls.of(changes.get(user), null);
        }
        Optional<Credentials> caller = credentials(user, draw);
        if (caller.isEmpty()) {
            return AuthCalls.of(login(user, draw), Credentials.ANONYMOUS);
        } else if (kind < 12) {
            boolean mayBeRoot = user.slot() == AuthChangeDraw.ROOT_SLOT;
            return AuthCalls.of(kind < 9 || mayBeRoot ? changes.get(user) : changes.ofUser(), caller.get());
        } else if (kind < 24) {
            return AuthCalls.of(probe(draw), caller.get());
        }
        Message request = kind < 29 ? lease(draw) : kind < 55 ? nested(requests, draw) : drawn(requests);
        return ApiJson.call(AuthCall.SPACE, request).by(caller.get());
    }

    private Message drawn(RequestDraw requests) {
        Message request = requests.any();
        return request instanceof TxnRequest txn && !options.rangesInWrites()
                ? Hazards.withoutRangesInWrite(txn)
                : request;
    }

    /** Returns how the user is identified this time; empty if by a new login. The load skips certificates without TLS. */
    private Optional<Credentials> credentials(Account user, Operands draw) {
        List<Login> own = loginsOf(user);
        int kind = draw.below(100);
        if (kind < 2) {
            return Optional.of(Credentials.ANONYMOUS);
        } else if (kind < 30) {
            return Optional.of(Credentials.certificate(user.name()));
        } else if (own.isEmpty() || own.get(0).refused() || kind > 97) {
            return Optional.empty();
        }
        return Optional.of((kind > 92 ? draw.oneOf(own) : own.get(0)).credentials());
    }

    private List<Login> loginsOf(Account user) {
        return logins.stream()
                .filter(login -> login.credentials().user().equals(user.name()))
                .toList();
    }

    /** Returns a login with the user's password, an earlier one, or another user's. */
    private Message login(Account user, Operands draw) {
        List<Login> own = loginsOf(user);
        String password = draw.percent(75)
                ? user.password()
                : own.isEmpty() || draw.percent(30)
                        ? draw.oneOf(accounts.users()).password()
                        : draw.oneOf(own).password();
        return AuthenticateRequest.newBuilder()
                .setName(user.name())
                .setPassword(password)
                .build();
    }

    /** Only a probe may be open-ended, since it then covers the keys of other workloads. */
    private static Message probe(Operands draw) {
        ByteString key = draw.validKey();
        ByteString end = draw.oneOf(List.of(ByteString.EMPTY, Operands.bytes("\0"), draw.end(key), draw.spaceEnd()));
        int kind = draw.below(10);
        if (kind < 2) {
            return LeaseTimeToLiveRequest.newBuilder()
                    .setID(draw.lease())
                    .setKeys(draw.percent(90))
                    .build();
        } else if (kind < 5
                || key.equals(end)
                || !end.isEmpty()
                        && end.size() > 1
                        && ByteString.unsignedLexicographicalComparator().compare(end, key) < 0) {
            return RangeRequest.newBuilder()
                    .setKey(key)
                    .setRangeEnd(draw.percent(70) ? Operands.bytes("\0") : end)
                    .setCountOnly(true)
                    .setSerializable(draw.percent(40))
                    .build();
        }
        return WatchCreateRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(end)
                .setPrevKv(draw.percent(50))
                .build();
    }

    /** The ids of these leases are above those of the workload {@code api}. */
    private Message lease(Operands draw) {
        return draw.below(LEASES_MAX + 1) >= seen.leases().size()
                ? LeaseGrantRequest.newBuilder()
                        .setID(2 * Observations.FIRST_LEASE + serial)
                        .setTTL(TTL_SECONDS)
                        .build()
                : LeaseRevokeRequest.newBuilder().setID(draw.lease()).build();
    }

    /**
     * Returns one operation or compare in either branch of up to three transactions. A drawn transaction is mostly
     * denied for one of its many parts, which would hide a part that the store does not check.
     */
    private static Message nested(RequestDraw requests, Operands draw) {
        RequestOp.Builder operation = RequestOp.newBuilder();
        switch (draw.below(5)) {
            case 0 -> operation.setRequestRange(requests.range().toBuilder().clearRevision());
            case 1 -> operation.setRequestDeleteRange(requests.delete());
            case 2 -> operation.setRequestTxn(TxnRequest.newBuilder().addCompare(requests.compare()));
            default -> operation.setRequestPut(requests.put());
        }
        for (int depth = draw.below(3) + (operation.hasRequestTxn() ? 0 : 1); depth > 0; depth--) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            operation = RequestOp.newBuilder()
                    .setRequestTxn(draw.percent(75) ? txn.addSuccess(operation) : txn.addFailure(operation));
        }
        return operation.getRequestTxn();
    }

    @Override
    public List<Audit> audits(Predicate<Operation> supported) {
        List<ByteString> keys = IntStream.range(0, options.keys())
                .mapToObj(index -> Operands.key(AuthCall.SPACE, index))
                .toList();
        return List.of(new AuthAudit(accounts, keys, supported));
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        Action asked = operation.asked();
        if (asked instanceof AuthCall call && call.as() == null && call.f().equals(AuthCall.CHANGE)) {
            return new AuthGenerator(options, accounts.after(call, outcome), logins, seen, serial, false);
        }
        return new AuthGenerator(
                options, accounts, loginsAfter(asked, outcome), seen.after(asked, outcome), serial, changing);
    }

    private List<Login> loginsAfter(Action asked, Outcome<Answer> outcome) {
        if (outcome instanceof Outcome.Ok<Answer> ok
                && ok.value().told() instanceof AuthCall call
                && call.f().equals(AuthCall.LOGIN)
                && call.response() != null
                && call.response().has("token")) {
            Login login = new Login(
                    new Credentials(call.user(), call.response().path("token").asText()),
                    call.request().path("password").asText(),
                    false);
            return Stream.concat(Stream.of(login), logins.stream())
                    .limit(LOGINS_KEPT)
                    .toList();
        }
        Credentials used = Credentials.of(asked);
        // A signed token stays too old for good, where a simple one gets the current revision with each request.
        boolean refused = used != null
                && outcome.problem()
                        .filter(error -> error.name().equals("invalid-token")
                                || error.name().equals("auth-revision-old") && used.isSigned())
                        .isPresent();
        return !refused
                ? logins
                : logins.stream()
                        .map(login ->
                                login.credentials().equals(used) ? new Login(used, login.password(), true) : login)
                        .toList();
    }
}
