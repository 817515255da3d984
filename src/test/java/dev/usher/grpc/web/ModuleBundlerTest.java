package dev.usher.grpc.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModuleBundlerTest {
  @Test
  void eachModuleComesOnceAndAfterThoseThatItImports() {
    var sources =
        Map.of(
            "main.js", "import { show } from './view.js';\nimport { A, B } from './data.js';",
            "view.js", "import { A } from './data.js';\nexport function show() {}",
            "data.js",
                "import { h } from './vendor/h.js';\nexport const A = `${h}`;\nexport class B {}");

    assertThat(ModuleBundler.bundle("main.js", file -> sources.getOrDefault(file, "")))
        .isEqualTo(
            """
            import * as vendor_h_js from './vendor/h.js';
            const data_js = (() => {
            const { h } = vendor_h_js;
            const A = `${h}`;
            class B {}
            return { A, B };
            })();
            const view_js = (() => {
            const { A } = data_js;
            function show() {}
            return { show };
            })();
            const main_js = (() => {
            const { show } = view_js;
            const { A, B } = data_js;
            return {  };
            })();
            """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export let changing = 1;",
        "export default {};",
        "import { a as b } from './other.js';",
        "import { a } from './main.js';"
      })
  void whatWouldChangeItsMeaningIsRefused(String source) {
    assertThatThrownBy(() -> ModuleBundler.bundle("main.js", file -> source))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("main.js");
  }
}
