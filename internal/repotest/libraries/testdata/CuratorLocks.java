import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;

/**
 * Locks of Curator, for clients that a test calls: it reads a call a line, and writes what came of it. A call is the
 * client's name, what it shall do, and a server's address. Each client has a thread, to which its lock belongs.
 */
class CuratorLocks {
    record Client(ExecutorService thread, CuratorFramework connection, InterProcessMutex lock) {}

    static final Map<String, Client> clients = new ConcurrentHashMap<>();

    public static void main(String[] args) throws Exception {
        var in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null;) {
            var call = line.split(" ");
            var client = clients.computeIfAbsent(call[0], name -> client(call[2]));
            if (call[1].equals("close")) { // its thread may wait for ever
                new Thread(client.connection::close).start();
            } else {
                client.thread.execute(() -> answer(call[0], call[1], client));
            }
        }
        System.exit(0);
    }

    static Client client(String server) {
        var connection = CuratorFrameworkFactory.builder().connectString(server).sessionTimeoutMs(40_000)
            .retryPolicy(new RetryNTimes(10, 100)).ensembleTracker(false).defaultData(new byte[0]).build();
        return new Client(Executors.newSingleThreadExecutor(), connection, new InterProcessMutex(connection, "/lock"));
    }

    static void answer(String name, String what, Client client) {
        var error = "";
        try {
            switch (what) {
                case "connect" -> {
                    client.connection.start();
                    client.connection.blockUntilConnected();
                }
                case "lock" -> client.lock.acquire();
                case "unlock" -> client.lock.release();
            }
        } catch (Exception e) {
            error = e.toString();
        }
        System.out.println(name + " " + error);
    }
}
