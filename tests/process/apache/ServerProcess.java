import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The external servers. Each belongs to the Java object that a test takes for the server. */
public final class ServerProcess {
    private static final Pattern SERVER_PROPERTY =
            Pattern.compile("(zookeeper|jute|znode|readonlymode|java\\.security\\.auth)\\..*");
    private static final Map<Object, Process> PROCESSES = new ConcurrentHashMap<>();

    /** The command that runs a server, without the path of its zoo.cfg. */
    static List<String> command;
    static File log;

    private ServerProcess() {}

    /** Starts a server with the system properties that the test has set so far. */
    public static Process start(Object owner, Path config) throws IOException {
        List<String> words = new ArrayList<>(command);
        words.add(config.toString());
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log));
        String options = System.getProperties().stringPropertyNames().stream()
                .filter(SERVER_PROPERTY.asMatchPredicate())
                .map(key -> "\"-D" + key + "=" + System.getProperty(key) + "\"")
                .collect(Collectors.joining(" "));
        builder.environment().put("JAVA_TOOL_OPTIONS", options);
        Process process = builder.start();
        PROCESSES.put(owner, process);
        return process;
    }

    public static void stop(Object owner) {
        Process process = PROCESSES.remove(owner);
        if (process != null) {
            process.destroy();
            process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join();
            process.destroyForcibly().onExit().join();
        }
    }

    static void stopAll() {
        PROCESSES.keySet().forEach(ServerProcess::stop);
    }

    static boolean anyAlive() {
        return PROCESSES.values().stream().anyMatch(Process::isAlive);
    }

    /** Returns the mode that `srvr` reports, such as "leader", or "" if the server is not serving. */
    public static String mode(Object owner, int port) {
        if (!PROCESSES.containsKey(owner) || port <= 0) {
            return "";
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(5000);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
            String reply = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return reply.lines()
                    .filter(line -> line.startsWith("Mode: "))
                    .map(line -> line.substring("Mode: ".length()))
                    .findFirst()
                    .orElse("");
        } catch (IOException notListening) {
            return "";
        }
    }
}
