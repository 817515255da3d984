package dev.usher.seats.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;

/** Real scratch files, which a test can refuse or change behind their owner's back. */
public final class FaultyFiles implements ScratchFile.Factory {
  private final List<FileChannel> created = new ArrayList<>();
  private boolean isFull;

  @Override
  public FileChannel create() throws IOException {
    if (isFull) {
      throw new IOException("No space left on device");
    }
    created.add(ScratchFile.Factory.inTemporaryDirectory().create());
    return created.getLast();
  }

  public void setFull(boolean isFull) {
    this.isFull = isFull;
  }

  /** Of the first file. */
  public byte[] content() throws IOException {
    var content = ByteBuffer.allocate((int) created.getFirst().size());
    created.getFirst().read(content, 0);
    return content.array();
  }

  /** Overwrites the beginning of the first file. */
  public void overwrite(byte[] content) throws IOException {
    created.getFirst().write(ByteBuffer.wrap(content), 0);
  }

  public long openCount() {
    return created.stream().filter(FileChannel::isOpen).count();
  }
}
