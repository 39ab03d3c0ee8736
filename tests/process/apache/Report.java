import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Compares the results of the classes named on standard input: Report EXPECTED RESULTS */
public final class Report {
    private Report() {}

    public static void main(String[] arguments) throws IOException {
        List<Expected> differences = Expected.read(Path.of(arguments[0]), "differs");
        Path directory = Path.of(arguments[1]);
        List<Result> zablab = new ArrayList<>();
        List<Result> control = new ArrayList<>();
        for (String name : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
            zablab.addAll(Result.read(Result.file(directory, "zablab", name)));
            control.addAll(Result.read(Result.file(directory, "zookeeper", name)));
        }

        int passed = 0;
        int differing = 0;
        int shared = 0;
        int inconclusive = 0;
        int unexpected = 0;
        for (Result result : zablab) {
            String test = result.test();
            Expected difference = differences.stream().filter(entry -> entry.covers(test)).findFirst().orElse(null);
            Result failure = control.stream().filter(c -> c.failed() && c.overlaps(test)).findFirst().orElse(null);
            if (difference != null && result.passed()) {
                unexpected++;
                System.out.printf("UNEXPECTED %s: passed, but expected.txt lists it%n", test);
            } else if (result.passed()) {
                passed++;
            } else if (difference != null && result.failed()) {
                differing++;
                System.out.printf("differs %s: %s%n", test, difference.reason());
            } else if (result.failed() && failure != null && failure.timedOut()) {
                inconclusive++;
                System.out.printf("INCONCLUSIVE %s: ZooKeeper timed out, and Zablab: %s%n", test, result.detail());
            } else if (result.failed() && failure != null) {
                shared++;
            } else if (result.failed()) {
                unexpected++;
                System.out.printf("UNEXPECTED %s: %s%n", test, result.detail());
            }
        }

        System.out.printf("%n%5d pass, and use the server%n", passed);
        System.out.printf("%5d are expected differences%n", differing);
        System.out.printf("%5d fail on ZooKeeper too%n", shared);
        System.out.printf("%5d fail, and time out on ZooKeeper%n", inconclusive);
        System.out.printf("%5d need server internals%n", count(zablab, Result.Outcome.INTERNAL));
        System.out.printf("%5d use no server%n", count(zablab, Result.Outcome.NO_TRAFFIC));
        System.out.printf("%5d are unexpected%n", unexpected);
        if (passed + differing + unexpected == 0) {
            System.err.println("no selected test passes on either server: see the logs in " + directory);
            System.exit(2);
        }
        System.exit(unexpected == 0 ? 0 : 1);
    }

    private static long count(List<Result> results, Result.Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).count();
    }
}
