import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * Runs unmodified ZooKeeper servers, one after another, because a new JVM costs more than most tests.
 * For each server it reads three lines: the log file, the path of zoo.cfg, and a request to stop.
 * It prints a line when the server has stopped, or exits if the JVM cannot be reused.
 */
public final class Control {
    private static volatile Runnable stop;

    private Control() {}

    public static void main(String[] arguments) throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        PrintStream output = System.out;
        for (String log = input.readLine(); log != null; log = input.readLine()) {
            System.setErr(new PrintStream(new FileOutputStream(log, true), true));
            System.setOut(System.err);
            String config = input.readLine();
            stop = Control::exit;
            Thread server = new Thread(() -> serve(config));
            server.start();
            input.readLine();
            stop.run();
            server.join();
            output.println("stopped");
        }
        exit();
    }

    private static void serve(String file) {
        try {
            Configuration.setConfiguration(null);
            QuorumPeerConfig.setReconfigEnabled(false);
            QuorumPeerConfig.setStandaloneEnabled(true);
            QuorumPeerConfig config = new QuorumPeerConfig();
            config.parse(file);
            if (config.isDistributed()) {
                new QuorumPeerMain() {
                    {
                        stop = () -> {
                            if (quorumPeer == null || !quorumPeer.isAlive()) {
                                exit();
                            }
                            close();
                        };
                    }
                }.runFromConfig(config);
            } else {
                ServerConfig standalone = new ServerConfig();
                standalone.readFrom(config);
                new ZooKeeperServerMain() {
                    @Override
                    protected void serverStarted() {
                        stop = this::close;
                    }
                }.runFromConfig(standalone);
            }
        } catch (Exception | LinkageError error) {
            error.printStackTrace();
            exit();
        }
    }

    private static void exit() {
        Runtime.getRuntime().halt(1);
    }
}
