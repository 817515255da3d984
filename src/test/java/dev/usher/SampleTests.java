package dev.usher;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasses;

import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs sample tests on the calling thread, to test a listener or an extension of the build. */
public final class SampleTests {
  private SampleTests() {}

  public static TestExecutionSummary run(LauncherSessionListener listener, Class<?>... samples) {
    var config =
        LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .addLauncherSessionListeners(listener)
            .build();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClasses(samples))
            .filters(EngineFilter.includeEngines("junit-jupiter"))
            .enableImplicitConfigurationParameters(false)
            .build();
    var summary = new SummaryGeneratingListener();
    LauncherFactory.create(config).execute(request, summary);
    return summary.getSummary();
  }
}
