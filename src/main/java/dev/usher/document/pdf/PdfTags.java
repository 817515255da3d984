package dev.usher.document.pdf;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSInteger;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDMarkInfo;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureTreeRoot;
import org.apache.pdfbox.pdmodel.documentinterchange.taggedpdf.PDTableAttributeObject;
import org.jspecify.annotations.Nullable;

/**
 * The structure tree of one document, which screen readers follow (ISO 32000-1 §14.7, §14.8).
 * Elements are read in the order in which they are added.
 */
final class PdfTags {
  /** Marks what is only decoration. It has no element. */
  static final String ARTIFACT = "Artifact";

  private final PDStructureTreeRoot root = new PDStructureTreeRoot();
  private final Deque<PDStructureElement> open = new ArrayDeque<>();

  /** Each page's number, then its elements by the ids of their marked content. */
  private final COSArray parents = new COSArray();

  private COSArray elementsOfPage = new COSArray();
  private @Nullable PDPage page;

  PdfTags(PDDocument document) {
    var marks = new PDMarkInfo();
    marks.setMarked(true);
    document.getDocumentCatalog().setMarkInfo(marks);
    document.getDocumentCatalog().setStructureTreeRoot(root);
    var parentTree = new COSDictionary();
    parentTree.setItem(COSName.NUMS, parents);
    root.getCOSObject().setItem(COSName.PARENT_TREE, parentTree);
    open.push(new PDStructureElement("Document", root));
    root.appendKid(open.element());
  }

  void newPage(PDPage added) {
    int number = parents.size() / 2;
    page = added;
    added.setStructParents(number);
    elementsOfPage = new COSArray();
    parents.add(COSInteger.get(number));
    parents.add(elementsOfPage);
    root.setParentTreeNextKey(number + 1);
  }

  /**
   * @param type a standard one, such as {@code P}
   */
  PDStructureElement add(String type) {
    var element = new PDStructureElement(type, open.element());
    open.element().appendKid(element);
    return element;
  }

  PDStructureElement addColumnHeader() {
    var scope = new PDTableAttributeObject();
    scope.setScope(PDTableAttributeObject.SCOPE_COLUMN);
    var header = add("TH");
    header.addAttribute(scope);
    return header;
  }

  /** What is added until {@link #leave} goes into the element. */
  void enter(PDStructureElement element) {
    open.push(element);
  }

  void enter(String type) {
    enter(add(type));
  }

  void leave() {
    open.pop();
  }

  /** Begins the marked content of an element without children. The caller ends it. */
  void beginContent(PDPageContentStream out, PDStructureElement element) throws IOException {
    int id = elementsOfPage.size();
    elementsOfPage.add(element);
    element.setPage(page);
    element.getCOSObject().setInt(COSName.K, id);
    out.beginMarkedContent(COSName.getPDFName(element.getStructureType()), id);
  }

  /** The same for a new element, or for an {@link #ARTIFACT}. */
  void beginContent(PDPageContentStream out, String type) throws IOException {
    if (type.equals(ARTIFACT)) {
      out.beginMarkedContent(COSName.ARTIFACT);
    } else {
      beginContent(out, add(type));
    }
  }
}
