package io.minos.reports.timeline;

import io.minos.format.output.Secrets;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file of the page's data elements. Each holds one part, deflated and in Base64, so that no text of a store
 * is ever parsed as markup.
 */
final class PartSpool implements AutoCloseable {
    private final FileChannel file;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private long bytes;
    private String pendingId = "";
    private @Nullable CompletableFuture<ByteBuffer> pending;

    PartSpool(Path path) throws IOException {
        file = FileChannel.open(
                path,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /**
     * Compresses a part on another thread, while the caller prepares the next.
     *
     * @throws UncheckedIOException if the part before cannot be written
     */
    void add(String id, byte[] content) {
        writePending();
        pendingId = id;
        pending = CompletableFuture.supplyAsync(() -> {
            Secrets.overwrite(content, Secrets.Scope.TEXT);
            return Base64.getEncoder().encode(deflated(content));
        });
    }

    private void writePending() {
        if (pending == null) return;
        write(ascii("<script type=\"text/plain\" id=\"" + pendingId + "\">"));
        write(pending.join().duplicate());
        write(ascii("</script>\n"));
        pending = null;
    }

    private ByteBuffer deflated(byte[] content) {
        // This is above zlib's bound for data that cannot be compressed.
        ByteBuffer out = ByteBuffer.allocate(content.length + content.length / 4 + 128);
        deflater.reset();
        deflater.setInput(content);
        deflater.finish();
        while (!deflater.finished() && out.hasRemaining()) {
            deflater.deflate(out);
        }
        return out.flip();
    }

    private static ByteBuffer ascii(String text) {
        return StandardCharsets.US_ASCII.encode(text);
    }

    private void write(ByteBuffer buffer) {
        try {
            while (buffer.hasRemaining()) {
                bytes += file.write(buffer);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long bytes() {
        return bytes;
    }

    void copyTo(OutputStream out) throws IOException {
        writePending();
        Channels.newInputStream(file.position(0)).transferTo(out);
    }

    @Override
    public void close() throws IOException {
        if (pending != null) pending.join();
        deflater.end();
        file.close();
    }
}
