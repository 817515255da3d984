package dev.usher;

import com.typesafe.config.Config;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Optional;
import java.util.jar.JarFile;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;

/** Starts actor systems cheaply, for fixtures that hundreds of tests create. */
public final class TestActorSystems {
  /**
   * Each new actor system reads the manifests of all jars to compare the versions of Pekko's
   * modules, which is most of its start. This loader shows it none. Real nodes still compare them.
   */
  private static final ClassLoader WITHOUT_MANIFESTS =
      new ClassLoader(TestActorSystems.class.getClassLoader()) {
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
          return name.equals(JarFile.MANIFEST_NAME)
              ? Collections.emptyEnumeration()
              : super.getResources(name);
        }
      };

  private TestActorSystems() {}

  /**
   * @param config is best kept in a constant, since parsing it costs more than the start
   */
  public static ActorSystemSetup setup(Config config) {
    return ActorSystemSetup.create(
        BootstrapSetup.create(
            Optional.of(WITHOUT_MANIFESTS), Optional.of(config), Optional.empty()));
  }
}
