// A lock that creates its parent once, as a container. On a real server (java ReapedParent HOST:PORT), acquire throws NoNode
// after an idle minute.
import java.util.Comparator;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;

public class ReapedParent {
    static Lockstep.Action[] open(String address) throws Exception {
        var zk = CuratorFrameworkFactory.newClient(address, new RetryNTimes(100, 50));
        zk.start();
        zk.createContainers("/line"); // the bug: only once, but the server deletes an empty container
        var ticket = new String[1];
        Lockstep.Action enter = () -> {
            for (ticket[0] = null; ; ) {
                if (ticket[0] == null)
                    ticket[0] = zk.create().withProtection().withMode(CreateMode.EPHEMERAL_SEQUENTIAL).forPath("/line/t-");
                var names = zk.getChildren().forPath("/line");
                names.sort(Comparator.comparing(n -> n.substring(n.length() - 10)));
                int at = names.indexOf(ticket[0].substring("/line/".length()));
                if (at == 0) return;
                var moved = new CountDownLatch(1);
                if (at < 0) ticket[0] = null;
                else if (zk.checkExists().usingWatcher((Watcher) e -> moved.countDown()).forPath("/line/" + names.get(at - 1)) != null)
                    moved.await();
            }
        };
        return new Lockstep.Action[] {enter, () -> zk.delete().quietly().guaranteed().forPath(ticket[0])};
    }

    public static void main(String[] args) throws Exception {
        if (args.length == 0) {
            Lockstep.serve(address -> {
                var lock = open(address);
                return new Lockstep.Lock(() -> lock[0].run(), () -> lock[1].run(), null);
            });
            return;
        }
        var lock = open(args[0]); // on a real server
        lock[0].run();
        lock[1].run();
        Thread.sleep(70_000);
        try { lock[0].run(); } catch (Exception e) { System.out.println(e); }
        System.exit(0);
    }
}
