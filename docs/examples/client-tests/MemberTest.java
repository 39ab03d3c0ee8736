// A JUnit test that names no fault. With the jars of JUnit 4, Curator and ZooKeeper, and the current
// directory, in CLASSPATH:
//
//   javac MemberTest.java
//   zablab explore -- java org.junit.runner.JUnitCore MemberTest
//
// Remove withProtection(), and `zablab explore` finds the fault that registers a member twice.

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.junit.Test;

public class MemberTest {
    /** The code under test. */
    static void join(CuratorFramework client, String group) throws Exception {
        client.create()
                .withProtection()
                .withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
                .forPath(group + "/member-");
    }

    @Test
    public void memberJoinsOnce() throws Exception {
        try (CuratorFramework admin = connect()) {
            // This session sets up and checks, so it gets no faults.
            admin.checkExists().forPath("/zablab/exempt");
            String group = admin.create().forPath("/group");
            try (CuratorFramework client = connect()) {
                join(client, group);
                admin.sync().forPath(group);
                assertEquals("members", 1, admin.getChildren().forPath(group).size());
            }
        }
    }

    static CuratorFramework connect() throws InterruptedException {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(System.getenv("ZABLAB_SERVERS"))
                .retryPolicy(new RetryForever(100))
                .ensembleTracker(false) // Its background read would be one more request to explore.
                .build();
        client.start();
        assertTrue("connected", client.blockUntilConnected(30, SECONDS));
        return client;
    }
}
