// Fault injection tests for an Apache Curator client. With the jars of Curator and ZooKeeper in
// CLASSPATH, run them with `zablab up --temporary -- java CuratorFaults.java`.

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;

public class CuratorFaults {
    /** Only a failing test waits this many seconds. */
    static final int TIMEOUT = 30;
    static final RetryPolicy RETRY = new RetryNTimes(5, 100);
    static final RetryPolicy NO_RETRY = new RetryNTimes(0, 0);

    public static void main(String[] args) throws Exception {
        connectionLossHidesTheOutcome("lose-request", List.of());
        connectionLossHidesTheOutcome("lose-reply", List.of("a"));
        retryCreatesASecondZnode();
        curatorLockSurvivesALostReply();
        expiryDeletesEphemeralZnodes();
        System.out.println("all tests passed");
    }

    static void connectionLossHidesTheOutcome(String loss, List<String> children) throws Exception {
        try (CuratorFramework client = connect(NO_RETRY)) {
            String path = newPath(client);
            long session = sessionId(client);
            CountDownLatch reconnected = latchFor(client, ConnectionState.RECONNECTED);
            fault(loss + " create " + path);
            try {
                client.create().forPath(path + "/a");
                throw new AssertionError("expected a ConnectionLossException");
            } catch (ConnectionLossException expected) {
                assertEquals(true, reconnected.await(TIMEOUT, SECONDS));
            }
            fault("wait");
            assertEquals(children, client.getChildren().forPath(path));
            assertEquals(session, sessionId(client));
        }
    }

    /** Curator retries by itself, so a sequential create needs withProtection(). */
    static void retryCreatesASecondZnode() throws Exception {
        try (CuratorFramework client = connect(RETRY)) {
            String path = newPath(client);
            fault("lose-reply create " + path);
            client.create().withMode(CreateMode.EPHEMERAL_SEQUENTIAL).forPath(path + "/lock-");
            assertEquals(2, client.getChildren().forPath(path).size());
        }
    }

    static void curatorLockSurvivesALostReply() throws Exception {
        try (CuratorFramework client = connect(RETRY)) {
            String path = newPath(client);
            CountDownLatch suspended = latchFor(client, ConnectionState.SUSPENDED);
            fault("lose-reply create " + path);
            InterProcessMutex lock = new InterProcessMutex(client, path);
            assertEquals(true, lock.acquire(TIMEOUT, SECONDS));
            assertEquals(true, suspended.await(TIMEOUT, SECONDS));
            assertEquals(1, client.getChildren().forPath(path).size());
            lock.release();
        }
    }

    static void expiryDeletesEphemeralZnodes() throws Exception {
        try (CuratorFramework owner = connect(RETRY); CuratorFramework other = connect(RETRY)) {
            String master = newPath(owner) + "/master";
            owner.create().withMode(CreateMode.EPHEMERAL).forPath(master);
            CountDownLatch lost = latchFor(owner, ConnectionState.LOST);
            CompletableFuture<EventType> event = new CompletableFuture<>();
            Watcher watcher = watched -> event.complete(watched.getType());
            fault("wait");
            other.getData().usingWatcher(watcher).forPath(master);
            fault("expire owner " + master);
            assertEquals(EventType.NodeDeleted, event.get(TIMEOUT, SECONDS));
            assertEquals(true, lost.await(TIMEOUT, SECONDS));
        }
    }

    /** Injects a fault, and returns once it has taken effect. */
    static void fault(String action) throws Exception {
        Process process = new ProcessBuilder("zablab", "fault", action).inheritIO().start();
        assertEquals(0, process.waitFor());
    }

    static CuratorFramework connect(RetryPolicy retry) throws Exception {
        String servers = System.getenv("ZABLAB_SERVERS");
        CuratorFramework client = CuratorFrameworkFactory.newClient(servers, retry);
        client.start();
        assertEquals(true, client.blockUntilConnected(TIMEOUT, SECONDS));
        return client;
    }

    /** Creates an empty znode that no other test uses. */
    static String newPath(CuratorFramework client) throws Exception {
        return client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/test-");
    }

    static long sessionId(CuratorFramework client) throws Exception {
        return client.getZookeeperClient().getZooKeeper().getSessionId();
    }

    /** Returns a latch that opens when the connection reaches a state. */
    static CountDownLatch latchFor(CuratorFramework client, ConnectionState expected) {
        CountDownLatch latch = new CountDownLatch(1);
        client.getConnectionStateListenable().addListener((source, state) -> {
            if (state == expected) {
                latch.countDown();
            }
        });
        return latch;
    }

    static void assertEquals(Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new AssertionError("expected " + expected + ", found " + actual);
        }
    }
}
