package io.minos.scenarios.scenario.etcd.api;

import io.minos.checker.history.AuthCall;
import io.minos.client.Outcome;
import io.minos.client.operation.ApiJson;
import io.minos.etcd.api.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The users and roles of the workload {@code auth}, as its administrator knows them. An indeterminate change may take
 * effect at any later time, so its user or role is retired: it is deleted, and a new name takes its place. So is one
 * that an earlier load has left behind.
 *
 * @param retired the users and roles that are still to be deleted
 */
record Accounts(List<Account> users, List<Account> roles, List<Account> retired) {
    /**
     * A user or a role.
     *
     * @param generation how many were retired in its slot
     * @param password of a user; empty if the user has none
     * @param granted the roles of a user
     * @param permissions those of a role
     */
    record Account(
            boolean isUser,
            int slot,
            int generation,
            boolean exists,
            String password,
            List<String> granted,
            List<Permission> permissions) {
        static Account absent(boolean isUser, int slot, int generation) {
            return new Account(isUser, slot, generation, false, "", List.of(), List.of());
        }

        String name() {
            return (isUser ? "user" : "role") + slot + (generation == 0 ? "" : "-" + generation);
        }

        private Account existing(String newPassword, Stream<String> newRoles, Stream<Permission> newPermissions) {
            return new Account(
                    isUser,
                    slot,
                    generation,
                    true,
                    newPassword,
                    newRoles.distinct().toList(),
                    newPermissions.toList());
        }

        private Account withoutRole(String role) {
            return !exists
                    ? this
                    : existing(password, granted.stream().filter(other -> !other.equals(role)), permissions.stream());
        }

        /** Returns it after a change of it has succeeded. */
        private Account after(AuthCall change) {
            Permission permission = ApiJson.merge(change.request().path("perm"), Permission.newBuilder())
                    .build();
            String key = change.request().path("key").asText();
            return switch (change.rpc()) {
                case "UserDelete", "RoleDelete" -> absent(isUser, slot, generation);
                case "UserGrantRole" ->
                    existing(password, Stream.concat(granted.stream(), Stream.of(change.role())), Stream.empty());
                case "UserRevokeRole" -> withoutRole(change.role());
                case "RoleGrantPermission" ->
                    existing(
                            "",
                            Stream.empty(),
                            Stream.concat(
                                    permissions.stream()
                                            .filter(old -> !old.getKey().equals(permission.getKey())),
                                    Stream.of(permission)));
                case "RoleRevokePermission" ->
                    existing(
                            "",
                            Stream.empty(),
                            permissions.stream().filter(old -> !old.getKey().equals(Operands.bytes(key))));
                default -> existing(change.request().path("password").asText(), granted.stream(), permissions.stream());
            };
        }
    }

    static Accounts of(int users, int roles) {
        return new Accounts(
                IntStream.range(0, users)
                        .mapToObj(slot -> Account.absent(true, slot, 0))
                        .toList(),
                IntStream.range(0, roles)
                        .mapToObj(slot -> Account.absent(false, slot, 0))
                        .toList(),
                List.of());
    }

    /** Returns whether nothing is to be deleted, and every user has a role and every role a permission. */
    boolean areComplete() {
        return retired.isEmpty()
                && users.stream().noneMatch(user -> user.granted().isEmpty())
                && roles.stream().noneMatch(role -> role.permissions().isEmpty());
    }

    /** Returns what is known after a change by the administrator has ended. */
    Accounts after(AuthCall change, Outcome<?> outcome) {
        String name = change.user().isEmpty() ? change.role() : change.user();
        boolean isGone = outcome.success().isPresent()
                || outcome.problem().orElseThrow().name().endsWith("-not-found");
        if (retired.stream().anyMatch(account -> account.name().equals(name))) {
            return !isGone
                    ? this
                    : new Accounts(
                            users,
                            roles,
                            retired.stream()
                                    .filter(account -> !account.name().equals(name))
                                    .toList());
        }
        Optional<Account> changed = Stream.concat(users.stream(), roles.stream())
                .filter(account -> account.name().equals(name))
                .findFirst();
        if (changed.isEmpty()) {
            return this;
        }
        Account old = changed.get();
        boolean isLeftOver = !old.exists()
                && outcome.problem()
                        .filter(error -> error.name().endsWith("-exists"))
                        .isPresent();
        boolean isRetired = outcome instanceof Outcome.Info || isLeftOver;
        if (outcome instanceof Outcome.Fail && !isRetired) {
            return this;
        }
        Account next = isRetired ? Account.absent(old.isUser(), old.slot(), old.generation() + 1) : old.after(change);
        List<Account> toDelete = new ArrayList<>(retired);
        if (isRetired) {
            toDelete.add(old);
        }
        UnaryOperator<Account> update =
                account -> account == old ? next : next.exists() ? account : account.withoutRole(name);
        return new Accounts(
                users.stream().map(update).toList(), roles.stream().map(update).toList(), List.copyOf(toDelete));
    }
}
