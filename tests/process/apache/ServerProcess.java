import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An external server. It belongs to the Java object that a test takes for the server. */
public final class ServerProcess {
    private static final Pattern SERVER_PROPERTY =
            Pattern.compile("(zookeeper|jute|znode|readonlymode|java\\.security\\.auth)\\..*");
    /** Parsing a zoo.cfg copies its members into properties that no server reads. */
    private static final Pattern MEMBER_PROPERTY = Pattern.compile("zookeeper\\.(server|group|weight)\\.\\d+");
    private static final int MAX_IDLE_JVMS = 8;
    private static final Map<Object, ServerProcess> RUNNING = new ConcurrentHashMap<>();
    /** `Control` JVMs without a server, oldest first. */
    private static final List<ServerProcess> IDLE = new ArrayList<>();

    /** The command of `Control`, or of Zablab without the path of its zoo.cfg. */
    static List<String> command;
    static boolean control;
    static File log;

    private final String options;
    private final Process process;
    private CompletableFuture<?> stopped;

    private ServerProcess(String options, Path config) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command)).redirectError(Redirect.appendTo(log));
        if (!control) {
            builder.redirectOutput(Redirect.appendTo(log)).command().add(config.toString());
        }
        builder.environment().put("JAVA_TOOL_OPTIONS", options);
        this.options = options;
        process = builder.start();
        stopped = process.onExit();
    }

    /** Starts a server with the system properties that the test has set so far. */
    public static synchronized ServerProcess start(Object owner, Path config) throws IOException {
        String options = System.getProperties().stringPropertyNames().stream()
                .filter(SERVER_PROPERTY.asMatchPredicate())
                .filter(MEMBER_PROPERTY.asMatchPredicate().negate())
                .sorted()
                .map(key -> "\"-D" + key + "=" + System.getProperty(key) + "\"")
                .collect(Collectors.joining(" "));
        // ZooKeeper reads many properties only once, so a JVM is reused only with the same ones.
        ServerProcess server = IDLE.stream().filter(idle -> idle.options.equals(options)).findFirst().orElse(null);
        if (!IDLE.remove(server) || !server.process.isAlive()) {
            server = new ServerProcess(options, config);
        }
        if (control) {
            server.send(log + "\n" + config);
            BufferedReader replies = server.process.inputReader();
            server.stopped = CompletableFuture.runAsync(
                    () -> replies.lines().findFirst().orElseThrow(), task -> new Thread(task).start());
        }
        RUNNING.put(owner, server);
        return server;
    }

    public static void stop(Object owner) {
        ServerProcess server = RUNNING.remove(owner);
        if (server == null) {
            return;
        }
        try {
            if (control) {
                server.send("stop");
            } else {
                server.process.destroy();
            }
            server.stopped.copy().orTimeout(10, TimeUnit.SECONDS).join();
            if (control) {
                keep(server);
            }
        } catch (IOException | CompletionException exitedOrStuck) {
            server.process.destroyForcibly().onExit().join();
        }
    }

    private static synchronized void keep(ServerProcess server) {
        IDLE.add(server);
        if (IDLE.size() > MAX_IDLE_JVMS) {
            IDLE.remove(0).process.destroyForcibly();
        }
    }

    private void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    public void awaitStop() {
        stopped.join();
    }

    static void stopAll() {
        RUNNING.keySet().forEach(ServerProcess::stop);
    }

    static boolean anyAlive() {
        return RUNNING.values().stream().anyMatch(server -> !server.stopped.isDone());
    }

    /** Returns the mode that `srvr` reports, such as "leader", or "" if the server is not serving. */
    public static String mode(Object owner, int port) {
        if (!RUNNING.containsKey(owner) || port <= 0) {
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
