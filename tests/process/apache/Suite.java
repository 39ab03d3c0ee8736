import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.security.auth.login.Configuration;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs the test classes named on standard input: Suite EXPECTED RESULTS SERVER COMMAND...
 * Several JVMs read the same names, and each class runs in the first JVM that claims it.
 */
public final class Suite implements TestExecutionListener {
    private static final PrintStream CONSOLE = System.out;
    private static final String TIMEOUT = "junit.jupiter.execution.timeout";
    /** The loader of the running test class, or null between classes. */
    private static volatile Adapter loader;

    private final List<Result> results = new ArrayList<>();
    private long started;

    public static void main(String[] arguments) throws Exception {
        List<Expected> skipped = Expected.read(Path.of(arguments[0]), "skip");
        Path directory = Path.of(arguments[1]);
        String server = arguments[2];
        ServerProcess.command = List.of(arguments).subList(3, arguments.length);
        ServerProcess.control = server.equals("zookeeper");
        Path scratch = Files.createTempDirectory(Path.of("").toAbsolutePath(), "build");
        // ZooKeeper's build gives its tests these two properties. The password is "test".
        System.setProperty("build.test.dir", scratch.toString());
        System.setProperty("zookeeper.DigestAuthenticationProvider.superDigest", "super:D/InIHSb7yEEbrWz8b9l71RjZJU=");

        for (String name : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
            Path file = Result.file(directory, server, name);
            if (!Path.of("claims", server, name).toFile().createNewFile()) {
                continue;
            }
            Predicate<String> allowed = test -> skipped.stream().noneMatch(entry -> entry.covers(test));
            if (ServerProcess.control) {
                List<Result> failures =
                        Result.read(Result.file(directory, "zablab", name)).stream().filter(Result::failed).toList();
                if (!failures.isEmpty()) {
                    run(name, file, allowed.and(test -> failures.stream().anyMatch(failure -> failure.overlaps(test))));
                }
            } else if (Adapter.usesServer(name)) {
                run(name, file, allowed);
            }
        }
        // Tests leave threads behind.
        Runtime.getRuntime().halt(0);
    }

    private static void run(String name, Path file, Predicate<String> selected) throws Exception {
        ServerProcess.log = Path.of(file.toString().replaceAll("tsv$", "log")).toFile();
        Properties properties = (Properties) System.getProperties().clone();
        loader = new Adapter();
        Thread.currentThread().setContextClassLoader(loader);
        Suite suite = new Suite();
        try (PrintStream log = new PrintStream(new FileOutputStream(ServerProcess.log, true), true)) {
            System.setOut(log);
            System.setErr(log);
            PostDiscoveryFilter filter = test -> FilterResult.includedIf(selected.test(testName(test.getUniqueId())));
            try {
                LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass(loader.loadClass(name)))
                        .filters(filter)
                        .configurationParameter(TIMEOUT + ".default", "120 s")
                        .configurationParameter(TIMEOUT + ".thread.mode.default", "SEPARATE_THREAD")
                        .build(), suite);
            } catch (ClassNotFoundException | LinkageError | RuntimeException error) {
                suite.record(name.replace(Adapter.ZOOKEEPER, ""), TestExecutionResult.failed(error));
            }
            loader = null;
            ServerProcess.stopAll();
        }
        System.setProperties(properties);
        Configuration.setConfiguration(null);
        Files.write(file, suite.results.stream().map(Result::line).toList());
        long passed = suite.results.stream().filter(Result::passed).count();
        CONSOLE.printf("%s: %s: %d of %d%n", file.getParent().getFileName(), name, passed, suite.results.size());
    }

    /**
     * Blocks a client that an earlier class left open. Its next connection attempt would load
     * the JVM's JAAS configuration, possibly before the running class has set its own.
     */
    public static void parkIfAbandoned(Object client) {
        while (client.getClass().getClassLoader() != loader) {
            LockSupport.park();
            Thread.interrupted();
        }
    }

    /** Returns a name such as "test.ClientTest/testPing", with "/#1" for a parameterized test. */
    private static String testName(UniqueId id) {
        return id.getSegments().stream()
                .skip(1)
                .map(segment -> segment.getValue().replace(Adapter.ZOOKEEPER, "").replaceAll("\\(.*", ""))
                .collect(Collectors.joining("/"));
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        System.out.println("=== " + testName(UniqueId.parse(test.getUniqueId())));
        Evidence.reset();
        started = System.nanoTime();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getThrowable().isPresent()) {
            record(testName(UniqueId.parse(test.getUniqueId())), result);
        }
    }

    private void record(String test, TestExecutionResult result) {
        result.getThrowable().ifPresent(Throwable::printStackTrace);
        String detail = result.getThrowable().map(Throwable::toString).orElse("");
        Result.Outcome outcome;
        if (Evidence.internal() != null) {
            outcome = Result.Outcome.INTERNAL;
            detail = Evidence.internal();
        } else if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
            outcome = Result.Outcome.FAILED;
        } else {
            outcome = Evidence.exchanges() > 0 ? Result.Outcome.PASSED : Result.Outcome.NO_TRAFFIC;
        }
        results.add(new Result(test, outcome, Evidence.exchanges(), (System.nanoTime() - started) / 1_000_000, detail));
    }
}
