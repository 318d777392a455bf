import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;

/**
 * Runs the manual's FencedMutex for TestFencingToken. Each line of input has a client's name, a command, and the server's
 * address followed by the lock's path. Each client has a thread, to which its lock belongs.
 */
class CuratorTokens extends FencedMutex {
    /** Long enough that only the test ends a session. */
    static final int TIMEOUT_MS = 600_000;

    /**
     * How long Curator delays a request while it believes that it is disconnected. It is short, because Curator can keep that
     * belief if an expiry comes without a disconnection, and the new session opens quickly.
     */
    static final int CONNECTION_WAIT_MS = 500;

    /** Enough that a request outlasts the change to a new session on a slow machine. */
    static final int RETRIES = 600;

    static final Map<String, CuratorTokens> clients = new ConcurrentHashMap<>();

    volatile Thread worker;
    final ExecutorService thread = Executors.newSingleThreadExecutor(task -> worker = new Thread(task));
    final CuratorFramework connection;
    final String path;

    /** The znode of a lock that all clients create under one name, or null. */
    String singleZnode;

    CuratorTokens(CuratorFramework connection, String path) {
        super(connection, path);
        this.connection = connection;
        this.path = path;
    }

    public static void main(String[] args) throws Exception {
        var in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null;) {
            var words = line.split(" ");
            var client = clients.computeIfAbsent(words[0], name -> newClient(words[2]));
            client.thread.execute(() -> System.out.println(words[0] + " " + client.reply(words[1])));
        }
        System.exit(0);
    }

    static CuratorTokens newClient(String address) {
        var parts = address.split("/", 2);
        var connection = CuratorFrameworkFactory.newClient(parts[0], TIMEOUT_MS, CONNECTION_WAIT_MS, new RetryNTimes(RETRIES, 100));
        return new CuratorTokens(connection, "/" + parts[1]);
    }

    /** Makes the lock's other clients, which must be waiters, give up their sessions. */
    void abandonOtherSessions() throws Exception {
        for (var other : clients.values()) {
            if (other != this && other.path.equals(path)) {
                other.abandonSession();
            }
        }
    }

    /** Gives up a waiter's session, with the call that Curator uses after a long outage. */
    void abandonSession() throws Exception {
        // The waiter's znode exists before it has read the reply, or set its watch.
        var deadline = Instant.now().plusSeconds(120); // only turns a hang into a failure
        while (!isWaitingForWatch()) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("the waiter is not blocked in internalLockLoop");
            }
            Thread.sleep(1);
        }
        // The call announces the expiry before it marks the handle as closed. In between, the waiter could set a watch in the old
        // session, and Curator could close that session on the server. An outage would prevent both, and so do these monitors.
        var internals = InterProcessMutex.class.getDeclaredField("internals");
        internals.setAccessible(true);
        var handle = connection.getZookeeperClient().getZooKeeper();
        synchronized (internals.get(this)) {
            synchronized (handle) {
                handle.getTestable().injectSessionExpiration();
            }
        }
    }

    /** Reports whether the client's thread is in the wait of Curator's lock, as opposed to a wait for a reply. */
    boolean isWaitingForWatch() {
        var callers = Arrays.stream(worker.getStackTrace()).map(StackTraceElement::getMethodName).toList();
        int loop = callers.indexOf("internalLockLoop");
        return loop > 0 && callers.get(loop - 1).equals("wait");
    }

    String reply(String command) {
        try {
            return "=" + run(command);
        } catch (Exception e) {
            return e.toString();
        }
    }

    Object run(String command) throws Exception {
        switch (command) {
            case "connect" -> {
                connection.start();
                connection.blockUntilConnected();
            }
            case "lock" -> acquire();
            case "read-lock" -> new InterProcessReadWriteLock(connection, path).readLock().acquire();
            case "lease" -> new InterProcessSemaphoreV2(connection, path, 2).acquire();
            case "unlock" -> release();
            case "single-lock" -> singleZnode = connection.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL)
                .forPath(path + "/lock-node");
            case "single-unlock" -> connection.delete().forPath(singleZnode);
            case "abandon-other-sessions" -> abandonOtherSessions();
            case "close" -> connection.close();
            case "token" -> {
                return token();
            }
            case "znode" -> {
                return singleZnode != null ? singleZnode : getLockPath();
            }
            case "session" -> {
                var zk = connection.getZookeeperClient().getZooKeeper();
                return zk.getSessionId() + " " + HexFormat.of().formatHex(zk.getSessionPasswd());
            }
            default -> throw new IllegalArgumentException(command);
        }
        return "";
    }
}
