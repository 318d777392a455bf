import java.io.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.retry.RetryOneTime;

/** Runs Curator's recipes for libraries_test.go, which describes the protocol. */
public class Contenders {
    static class Contender {
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        final Deque<AutoCloseable> held = new ArrayDeque<>();
        InterProcessReadWriteLock readWrite;

        void run(CuratorFramework client, String operation, String path) throws Exception {
            if (readWrite == null) {
                readWrite = new InterProcessReadWriteLock(client, path);
            }
            switch (operation) {
                case "mutex": acquire(new InterProcessMutex(client, path)); break;
                case "read": acquire(readWrite.readLock()); break;
                case "write": acquire(readWrite.writeLock()); break;
                case "semaphore": held.add(new InterProcessSemaphoreV2(client, path, 2).acquire()); break;
                case "latch":
                    LeaderLatch latch = new LeaderLatch(client, path);
                    latch.start();
                    latch.await();
                    held.add(latch);
                    break;
                case "release": held.remove().close(); break;
                default: throw new IllegalArgumentException(operation);
            }
        }

        void acquire(InterProcessLock lock) throws Exception {
            lock.acquire();
            held.add(lock::release);
        }
    }

    public static void main(String[] args) throws Exception {
        List<CuratorFramework> clients = new ArrayList<>();
        for (int i = 0; i < Integer.parseInt(args[1]); i++) {
            CuratorFramework client = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(100));
            client.start();
            client.blockUntilConnected();
            clients.add(client);
            System.out.println(client.getZookeeperClient().getZooKeeper().getSessionId());
        }
        Map<String, Contender> contenders = new HashMap<>();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null; ) {
            String[] words = line.split(" ");
            Contender contender = contenders.computeIfAbsent(words[0] + words[1], key -> new Contender());
            contender.thread.execute(() -> {
                String result = "ok";
                try {
                    contender.run(clients.get(Integer.parseInt(words[0])), words[2], words[1]);
                } catch (Exception e) {
                    result = e.toString();
                }
                System.out.println(words[0] + " " + words[1] + " " + result);
            });
        }
        System.exit(0);
    }
}
