package dev.usher.upload.picture;

/** What a picture is for, which decides its largest size. */
public enum PictureUse {
  EVENT(2400, 2400, 2 << 20),

  /** An event's picture in a list of the shop, or as wide as a phone. */
  CARD(800, 800, 128 << 10),

  LOGO(800, 800, 512 << 10),
  /** An event's picture, at most as wide as the text of a mail. */
  MAIL(512, 320, 64 << 10),

  /** In mails and PDFs: about 300 dpi where it is drawn, and a small part of each mail. */
  LETTERHEAD(600, 200, 128 << 10);

  final int maxWidth;
  final int maxHeight;
  private final int maxBytes;

  PictureUse(int maxWidth, int maxHeight, int maxBytes) {
    this.maxWidth = maxWidth;
    this.maxHeight = maxHeight;
    this.maxBytes = maxBytes;
  }

  /** Of the converted picture, and of a file that the API takes. */
  public int maxBytes() {
    return maxBytes;
  }
}
