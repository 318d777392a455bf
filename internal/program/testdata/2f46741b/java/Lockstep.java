import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Connects a lock to "lockstep check". You do not need to edit this file. */
public final class Lockstep {
    public interface Action { void run() throws Exception; }

    /** Tries to acquire the lock, and returns false after the given number of milliseconds. */
    public interface TimedAction { boolean run(long millis) throws Exception; }

    public interface Opener { Lock open(String connectString) throws Exception; }

    /** One client's lock. tryAcquire is null if the lock has no timeout. */
    public static final class Lock {
        final Action acquire, release;
        final TimedAction tryAcquire;

        public Lock(Action acquire, Action release, TimedAction tryAcquire) {
            this.acquire = acquire;
            this.release = release;
            this.tryAcquire = tryAcquire;
        }
    }

    /** Each client has one thread, because many locks belong to the thread that acquired them. */
    private static final class Client {
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        Lock lock;

        String call(String[] words, Opener opener) {
            try {
                switch (words[1]) {
                    case "ping": break;
                    // With only one address, the ZooKeeper client sleeps for an extra second before it reconnects.
                    case "open": lock = opener.open(words[2] + "," + words[2]); break;
                    case "acquire": lock.acquire.run(); break;
                    case "release": lock.release.run(); break;
                    case "try":
                        if (lock.tryAcquire == null) return "unsupported";
                        return lock.tryAcquire.run(Long.parseLong(words[2])) ? "ok" : "timeout";
                    default: return "unsupported";
                }
                return "ok";
            } catch (Throwable e) {
                return "error " + e.toString().replaceAll("\\s+", " ");
            }
        }
    }

    /** Answers calls until standard input ends. */
    public static void serve(Opener opener) throws IOException {
        PrintStream out = System.out;
        Map<String, Client> clients = new HashMap<>();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null; ) {
            String[] words = line.split(" ");
            Client client = clients.computeIfAbsent(words[0], id -> new Client());
            if (words[1].equals("close")) {
                // The connection is abandoned, because ZooKeeper.close can stall every client in the JVM.
                clients.remove(words[0]).thread.shutdown();
            } else {
                client.thread.execute(() -> out.println("@lockstep " + words[0] + " " + client.call(words, opener)));
            }
        }
        System.exit(0);
    }
}
