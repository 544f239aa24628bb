package com.example.ledger;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The replicated state: all accounts. SOFAJRaft calls it on one thread. */
final class LedgerMachine extends StateMachineAdapter {
    private static final String FILE = "accounts";

    /** A request that waits for the log. An error proves nothing, since another leader may still commit the entry. */
    static final class Reply extends CompletableFuture<String> implements Closure {
        @Override
        public void run(Status status) {
            complete(status.isOk() ? "ok done" : "error " + status);
        }
    }

    private final boolean snapshotsHaveKeys;
    private Map<String, Account> accounts = new HashMap<>();

    LedgerMachine(boolean snapshotsHaveKeys) {
        this.snapshotsHaveKeys = snapshotsHaveKeys;
    }

    @Override
    public void onApply(Iterator entries) {
        for (; entries.hasNext(); entries.next()) {
            String[] request = StandardCharsets.UTF_8.decode(entries.getData().duplicate()).toString().split(" ", 2);
            String response = accounts.computeIfAbsent(request[0], name -> new Account()).apply(request[1]);
            if (entries.done() instanceof Reply reply) {
                reply.complete("ok " + response);
            }
        }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        var copy = new HashMap<String, Account>();
        accounts.forEach((name, account) -> copy.put(name, account.copy(snapshotsHaveKeys)));
        try (var file = new FileOutputStream(new File(writer.getPath(), FILE));
                var out = new ObjectOutputStream(new BufferedOutputStream(file))) {
            out.writeObject(copy);
            out.flush();
            file.getFD().sync();
        } catch (IOException e) {
            done.run(new Status(RaftError.EIO, "%s", e));
            return;
        }
        writer.addFile(FILE);
        done.run(Status.OK());
    }

    @Override
    @SuppressWarnings("unchecked")
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try (var in = new ObjectInputStream(
                new ByteArrayInputStream(Files.readAllBytes(Path.of(reader.getPath(), FILE))))) {
            accounts = (Map<String, Account>) in.readObject();
            return true;
        } catch (IOException | ClassNotFoundException e) {
            System.err.println("The snapshot cannot be read: " + e);
            return false;
        }
    }

    /** After a disk error SOFAJRaft serves no more, so the process ends and can be started again. */
    @Override
    public void onError(RaftException error) {
        System.err.println("The node stops: " + error.getStatus());
        Runtime.getRuntime().halt(1);
    }
}
