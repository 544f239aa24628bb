package io.minos.reports.timeline;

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
import java.util.zip.Deflater;

/**
 * A temporary file of the page's data elements. Each holds one part, deflated and in Base64, so that no text of a store
 * is ever parsed as markup.
 */
final class PartSpool implements AutoCloseable {
    private final FileChannel file;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private long bytes;

    PartSpool(Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** @throws UncheckedIOException if the file cannot be written */
    void add(String id, byte[] content) {
        write(ascii("<script type=\"text/plain\" id=\"" + id + "\">"));
        write(Base64.getEncoder().encode(deflated(content)));
        write(ascii("</script>\n"));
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
        Channels.newInputStream(file.position(0)).transferTo(out);
    }

    @Override
    public void close() throws IOException {
        deflater.end();
        file.close();
    }
}
