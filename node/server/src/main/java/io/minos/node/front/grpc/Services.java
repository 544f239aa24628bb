package io.minos.node.front.grpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.stub.ServerCalls;
import io.minos.etcd.api.*;
import io.minos.node.front.Backend;
import io.minos.node.front.RpcException;
import io.minos.node.front.Traffic;
import io.minos.node.front.concurrency.Elections;
import io.minos.node.front.concurrency.Locks;
import io.minos.node.outcome.EtcdError.Code;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** The methods of etcd 3.4's services that this node has, by their paths in gRPC and in the JSON gateway (rpc.proto's http options). */
public final class Services {
    /** What is particular about a unary call over the gateway. */
    public enum Manner {
        READ,
        /** It goes through Raft, and is bound by the size of a command. */
        COMMAND,
        /** It may take as long as its client has patience, and is cancelled when that leaves. */
        WAIT
    }

    /** @param traffic as which it is counted: etcd's gateway is a client of its own port */
    public record Unary<Q extends Message, A extends Message>(
            Traffic.Method traffic, Q prototype, Manner manner, BiFunction<Backend, Q, CompletableFuture<A>> call) {}

    /** The methods, the most common first. A group loads many classes, so it is defined only when a search reaches it. */
    private enum Group {
        KEYS,
        WATCHES_AND_LEASES,
        MAINTENANCE,
        CLUSTER,
        LOCKS_AND_ELECTIONS,
        USERS,
        ROLES,
        HEALTH
    }

    private final Set<String> services = ConcurrentHashMap.newKeySet();
    private final Map<String, Method<?, ?>> methods = new ConcurrentHashMap<>();
    private final Map<String, Unary<?, ?>> ofGateway = new ConcurrentHashMap<>();
    private final Iterator<Group> undefined = List.of(Group.values()).iterator();

    /** Returns false if all groups were defined already. */
    private synchronized boolean defineNext() {
        if (!undefined.hasNext()) return false;
        switch (undefined.next()) {
            case KEYS -> keys();
            case WATCHES_AND_LEASES -> watchesAndLeases();
            case MAINTENANCE -> maintenance();
            case CLUSTER -> cluster();
            case LOCKS_AND_ELECTIONS -> locksAndElections();
            case USERS -> users();
            case ROLES -> roles();
            case HEALTH -> health();
        }
        return true;
    }

    private <T> Optional<T> find(Map<String, T> defined, String path) {
        while (!defined.containsKey(path) && defineNext()) {
            // The next group may have it.
        }
        return Optional.ofNullable(defined.get(path));
    }

    private void keys() {
        read(KVGrpc.getRangeMethod(), Backend::range, "kv/range");
        command(KVGrpc.getPutMethod(), Backend::put, "kv/put");
        command(KVGrpc.getDeleteRangeMethod(), Backend::deleteRange, "kv/deleterange");
        command(KVGrpc.getTxnMethod(), Backend::txn, "kv/txn");
        command(KVGrpc.getCompactMethod(), Backend::compact, "kv/compaction");
    }

    private void watchesAndLeases() {
        add(
                WatchGrpc.getWatchMethod(),
                (backend, answering) -> ServerCalls.asyncBidiStreamingCall(out -> WatchSession.open(backend, out)));
        command(LeaseGrpc.getLeaseGrantMethod(), Backend::leaseGrant, "lease/grant");
        command(LeaseGrpc.getLeaseRevokeMethod(), Backend::leaseRevoke, "lease/revoke", "kv/lease/revoke");
        add(
                LeaseGrpc.getLeaseKeepAliveMethod(),
                (backend, answering) ->
                        ServerCalls.asyncBidiStreamingCall(out -> KeepAliveSession.open(backend, answering, out)));
        read(LeaseGrpc.getLeaseTimeToLiveMethod(), Backend::leaseTimeToLive, "lease/timetolive", "kv/lease/timetolive");
        read(LeaseGrpc.getLeaseLeasesMethod(), Backend::leaseLeases, "lease/leases", "kv/lease/leases");
    }

    private void health() {
        read(HealthGrpc.getCheckMethod(), (backend, request) -> ServingStatus.check(request));
        add(
                HealthGrpc.getWatchMethod(),
                (backend, answering) -> ServerCalls.asyncServerStreamingCall(ServingStatus::watch));
    }

    private void cluster() {
        command(ClusterGrpc.getMemberAddMethod(), Backend::memberAdd, "cluster/member/add");
        command(ClusterGrpc.getMemberRemoveMethod(), Backend::memberRemove, "cluster/member/remove");
        command(ClusterGrpc.getMemberUpdateMethod(), Backend::memberUpdate, "cluster/member/update");
        read(ClusterGrpc.getMemberListMethod(), Backend::memberList, "cluster/member/list");
        command(ClusterGrpc.getMemberPromoteMethod(), Backend::memberPromote, "cluster/member/promote");
    }

    private void maintenance() {
        command(MaintenanceGrpc.getAlarmMethod(), Backend::alarm, "maintenance/alarm");
        read(MaintenanceGrpc.getStatusMethod(), Backend::status, "maintenance/status");
        read(MaintenanceGrpc.getDefragmentMethod(), Backend::defragment, "maintenance/defragment");
        read(MaintenanceGrpc.getHashMethod(), Backend::hash, "maintenance/hash");
        read(MaintenanceGrpc.getHashKVMethod(), Backend::hashKv); // its path in rpc.proto is Hash's
        read(MaintenanceGrpc.getMoveLeaderMethod(), Backend::moveLeader, "maintenance/transfer-leadership");
        add(
                MaintenanceGrpc.getSnapshotMethod(),
                (backend, answering) ->
                        ServerCalls.asyncServerStreamingCall((request, out) -> SnapshotSession.open(backend, out)));
    }

    private void users() {
        command(
                AuthGrpc.getAuthEnableMethod(),
                (backend, request) -> backend.auth().authEnable(request),
                "auth/enable");
        command(
                AuthGrpc.getAuthDisableMethod(),
                (backend, request) -> backend.auth().authDisable(request),
                "auth/disable");
        command(
                AuthGrpc.getAuthenticateMethod(),
                (backend, request) -> backend.auth().authenticate(request),
                "auth/authenticate");
        command(
                AuthGrpc.getUserAddMethod(),
                (backend, request) -> backend.auth().userAdd(request),
                "auth/user/add");
        read(AuthGrpc.getUserGetMethod(), (backend, request) -> backend.auth().userGet(request), "auth/user/get");
        read(AuthGrpc.getUserListMethod(), (backend, request) -> backend.auth().userList(request), "auth/user/list");
        command(
                AuthGrpc.getUserDeleteMethod(),
                (backend, request) -> backend.auth().userDelete(request),
                "auth/user/delete");
        command(
                AuthGrpc.getUserChangePasswordMethod(),
                (backend, request) -> backend.auth().userChangePassword(request),
                "auth/user/changepw");
        command(
                AuthGrpc.getUserGrantRoleMethod(),
                (backend, request) -> backend.auth().userGrantRole(request),
                "auth/user/grant");
        command(
                AuthGrpc.getUserRevokeRoleMethod(),
                (backend, request) -> backend.auth().userRevokeRole(request),
                "auth/user/revoke");
    }

    private void roles() {
        command(
                AuthGrpc.getRoleAddMethod(),
                (backend, request) -> backend.auth().roleAdd(request),
                "auth/role/add");
        read(AuthGrpc.getRoleGetMethod(), (backend, request) -> backend.auth().roleGet(request), "auth/role/get");
        read(AuthGrpc.getRoleListMethod(), (backend, request) -> backend.auth().roleList(request), "auth/role/list");
        command(
                AuthGrpc.getRoleDeleteMethod(),
                (backend, request) -> backend.auth().roleDelete(request),
                "auth/role/delete");
        command(
                AuthGrpc.getRoleGrantPermissionMethod(),
                (backend, request) -> backend.auth().roleGrantPermission(request),
                "auth/role/grant");
        command(
                AuthGrpc.getRoleRevokePermissionMethod(),
                (backend, request) -> backend.auth().roleRevokePermission(request),
                "auth/role/revoke");
    }

    private void locksAndElections() {
        unary(
                LockGrpc.getLockMethod(),
                Manner.WAIT,
                (backend, request) -> new Locks(backend).lock(request),
                "lock/lock");
        read(LockGrpc.getUnlockMethod(), (backend, request) -> new Locks(backend).unlock(request), "lock/unlock");
        unary(
                ElectionGrpc.getCampaignMethod(),
                Manner.WAIT,
                (backend, request) -> new Elections(backend).campaign(request),
                "election/campaign");
        read(
                ElectionGrpc.getProclaimMethod(),
                (backend, request) -> new Elections(backend).proclaim(request),
                "election/proclaim");
        read(
                ElectionGrpc.getLeaderMethod(),
                (backend, request) -> new Elections(backend).leader(request),
                "election/leader");
        read(
                ElectionGrpc.getResignMethod(),
                (backend, request) -> new Elections(backend).resign(request),
                "election/resign");
        add(
                ElectionGrpc.getObserveMethod(),
                (backend, answering) -> ServerCalls.asyncServerStreamingCall(
                        (request, out) -> ObserveSession.open(new Elections(backend), request, out)));
    }

    /** Returns the unary method with this path after {@code /v3/}. */
    public Optional<Unary<?, ?>> ofGateway(String path) {
        return find(ofGateway, path);
    }

    List<Traffic.Method> traffic() {
        defineAll();
        return methods.values().stream().map(Method::traffic).toList();
    }

    private void defineAll() {
        while (defineNext()) {
            // Each call defines one group.
        }
    }

    /** @throws RpcException as grpc-go answers to what it does not know */
    Method<?, ?> at(String path) {
        Optional<Method<?, ?>> method = find(methods, path);
        if (method.isPresent()) {
            return method.get();
        }
        int slash = path.lastIndexOf('/');
        if (slash < 1) {
            throw new RpcException(Code.UNIMPLEMENTED, "malformed method name: \"" + path + "\"");
        }
        String service = path.substring(1, slash);
        throw new RpcException(
                Code.UNIMPLEMENTED,
                services.contains(service)
                        ? "unknown method " + path.substring(slash + 1) + " for service " + service
                        : "unknown service " + service);
    }

    private <Q extends Message, A extends Message> void read(
            MethodDescriptor<Q, A> method, BiFunction<Backend, Q, CompletableFuture<A>> call, String... paths) {
        unary(method, Manner.READ, call, paths);
    }

    private <Q extends Message, A extends Message> void command(
            MethodDescriptor<Q, A> method, BiFunction<Backend, Q, CompletableFuture<A>> call, String... paths) {
        unary(method, Manner.COMMAND, call, paths);
    }

    private <Q extends Message, A extends Message> void unary(
            MethodDescriptor<Q, A> method,
            Manner manner,
            BiFunction<Backend, Q, CompletableFuture<A>> call,
            String... paths) {
        add(
                method,
                (backend, answering) -> ServerCalls.asyncUnaryCall(
                        (request, out) -> Reply.give(call.apply(backend, request), answering, out)));
        for (String path : paths) {
            ofGateway.put(path, new Unary<>(traffic(method), prototype(method), manner, call));
        }
    }

    private <Q, A> void add(
            MethodDescriptor<Q, A> method, BiFunction<Backend, Answering, ServerCallHandler<Q, A>> handler) {
        services.add(method.getServiceName());
        methods.put("/" + method.getFullMethodName(), new Method<>(method, traffic(method), handler));
    }

    private static Traffic.Method traffic(MethodDescriptor<?, ?> method) {
        return new Traffic.Method(
                String.valueOf(method.getServiceName()),
                String.valueOf(method.getBareMethodName()),
                switch (method.getType()) {
                    case SERVER_STREAMING -> "server_stream";
                    case CLIENT_STREAMING -> "client_stream";
                    case BIDI_STREAMING -> "bidi_stream";
                    default -> "unary";
                });
    }

    static <Q> Q prototype(MethodDescriptor<Q, ?> method) {
        return Objects.requireNonNull(
                ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype());
    }

    /** @param handler for a caller: what it may do of the backend, and where answers to it are written */
    record Method<Q, A>(
            MethodDescriptor<Q, A> descriptor,
            Traffic.Method traffic,
            BiFunction<Backend, Answering, ServerCallHandler<Q, A>> handler) {
        ServerMethodDefinition<Q, A> of(Backend caller, Answering answering) {
            return ServerMethodDefinition.create(descriptor, handler.apply(caller, answering));
        }
    }
}
