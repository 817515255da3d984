package dev.usher.chat.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.chat.language.Language;
import dev.usher.chat.language.LanguageReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class IntentModelTest {
  private static final String MAIN = "chat/en.yaml";

  private static String text(String file) {
    try (var stream = IntentModelTest.class.getResourceAsStream("/" + file)) {
      assertThat(stream).isNotNull();
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** English with another template before the line that begins with {@code marker}. */
  private static Language with(String file, String marker, String template) {
    String line = "      - \"" + template + "\"\n";
    String changed = text(file).replace(marker, line + marker);
    assertThat(changed).isNotEqualTo(text(file));
    return LanguageReader.read(
        MAIN, other -> Optional.of(other.equals(file) ? changed : text(other)));
  }

  @Test
  void theSameTemplatesMakeTheSameModel() {
    var anew = IntentModel.read(Trainer.train(LanguageReader.loadBundled("de")));

    assertThat(anew.hash()).isEqualTo(IntentModel.loadBundled("de").hash());
  }

  @Test
  void aSentenceOfTwoIntentsIsRefused() {
    var language =
        with("chat/en/finding.yaml", "      - \"go out <when>\"", "show me my (booking|orders)");

    assertThat(ModelCompiler.TemplateValidator.findAmbiguous(language))
        .isNotEmpty()
        .allMatch(fault -> fault.matches("chat/en/(booking|finding).yaml:\\d+: .*"))
        .anyMatch(fault -> fault.contains("find_events") && fault.contains("my_bookings"));
  }

  @Test
  void aTemplateThatTheModelMisclassifiesIsRefused() {
    var language =
        with("chat/en/finding.yaml", "      - \"go out <when>\"", "i have lost my refund money");

    assertThat(
            ModelCompiler.TemplateValidator.findMisclassified(
                language, IntentModel.loadBundled("en")))
        .singleElement()
        .asString()
        .startsWith("chat/en/finding.yaml:")
        .contains("most sentences of this find_events template are misclassified");
  }

  @Test
  void anInvalidModelFileIsRefused() {
    assertThatThrownBy(() -> IntentModel.read(new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}))
        .hasMessageContaining("not a model file of this version");
    assertThatThrownBy(() -> IntentModel.read(new byte[] {1, 2})).hasMessageContaining("truncated");
  }
}
