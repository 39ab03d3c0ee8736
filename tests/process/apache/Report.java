import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the results of the classes named on standard input: Report EXPECTED RESULTS */
public final class Report {
    private Report() {}

    public static void main(String[] arguments) throws IOException {
        List<Expected> differences = Expected.read(Path.of(arguments[0]), "differs");
        Path directory = Path.of(arguments[1]);
        List<Result> control = new ArrayList<>();
        Map<String, Result> zablab = new HashMap<>();
        for (String name : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
            control.addAll(Result.read(Result.file(directory, "zookeeper", name)));
            Result.read(Result.file(directory, "zablab", name)).forEach(result -> zablab.put(result.test(), result));
        }

        List<String> counted = control.stream().filter(Result::passed).map(Result::test).toList();
        int passed = 0;
        int differing = 0;
        for (String test : counted) {
            Result result = zablab.getOrDefault(test, new Result(test, Result.Outcome.FAILED, 0, 0, "did not run"));
            Expected difference = differences.stream().filter(entry -> entry.covers(test)).findFirst().orElse(null);
            if (difference == null && result.passed()) {
                passed++;
            } else if (difference == null) {
                System.out.printf("UNEXPECTED %s: %s %s%n", test, result.outcome(), result.detail());
            } else if (result.passed()) {
                System.out.printf("UNEXPECTED %s: passed, but expected.txt lists it%n", test);
            } else {
                differing++;
                System.out.printf("differs %s: %s%n", test, difference.reason());
            }
        }

        int unexpected = counted.size() - passed - differing;
        System.out.printf("%nNot counted: %d need server internals, %d fail on ZooKeeper, %d use no server.%n",
                count(control, Result.Outcome.INTERNAL),
                count(control, Result.Outcome.FAILED),
                count(control, Result.Outcome.NO_TRAFFIC));
        System.out.printf("ZooKeeper passes %d tests. Zablab: %d passed, %d expected differences, %d unexpected.%n",
                counted.size(), passed, differing, unexpected);
        if (counted.isEmpty()) {
            System.err.println("no selected test passes on ZooKeeper: see " + directory.resolve("zookeeper"));
            System.exit(2);
        }
        System.exit(unexpected == 0 ? 0 : 1);
    }

    private static long count(List<Result> results, Result.Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).count();
    }
}
