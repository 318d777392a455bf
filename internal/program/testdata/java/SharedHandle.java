// A lock whose clients share a static handle, and that has no background task. It also swallows errors, and hangs after an
// expiry.
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.*;

public class SharedHandle {
    static ZooKeeper handle; // each new lock replaces it
    String ticket;

    void enter() throws Exception {
        try {
            if (handle.exists("/line", false) == null)
                handle.create("/line", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            ticket = handle.create("/line/t-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            while (true) {
                var ahead = handle.getChildren("/line", false).stream().map(n -> "/line/" + n)
                    .filter(n -> n.compareTo(ticket) < 0).max(String::compareTo);
                if (ahead.isEmpty()) return;
                var gone = new CountDownLatch(1);
                Watcher deleted = e -> { if (e.getType() == Watcher.Event.EventType.NodeDeleted) gone.countDown(); };
                if (handle.exists(ahead.get(), deleted) != null) gone.await(); // never woken by an expiry
            }
        } catch (KeeperException swallowed) {
        }
    }

    void leave() throws Exception {
        handle.delete(ticket, -1);
        handle.close();
    }

    public static void main(String[] args) throws Exception {
        Lockstep.serve(address -> {
            synchronized (SharedHandle.class) { handle = new ZooKeeper(address, 5000, e -> {}); }
            var lock = new SharedHandle();
            return new Lockstep.Lock(() -> lock.enter(), () -> lock.leave(), null);
        });
    }
}
