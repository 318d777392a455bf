import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Connects a lock to "lockstep check". You do not need to edit this file. */
public final class Lockstep {
    public interface Action { void run() throws Exception; }

    /** Tries to acquire the lock, and returns false after the given number of milliseconds. */
    public interface TimedAction { boolean run(long millis) throws Exception; }

    public interface Opener { Lock open(String connectString) throws Exception; }

    /**
     * A method reference. For an overloaded method, such as Curator's lock::acquire, the compiler cannot choose between
     * Action and Callable, so it chooses this subtype of both. A lambda never matches it, because invoke is generic.
     */
    public interface Reference extends Action, Callable<Object>, Serializable {
        <T> void invoke() throws Exception;

        default void run() throws Exception { invoke(); }

        /** Calls a boolean method by reflection, because invoke discards its result. */
        default Object call() throws Exception {
            Method describe = getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            SerializedLambda target = (SerializedLambda) describe.invoke(this);
            if (!target.getImplMethodSignature().matches("\\(\\)(Z|Ljava/lang/Boolean;)")) {
                invoke();
                return null;
            }
            Method method = Class.forName(target.getImplClass().replace('/', '.')).getDeclaredMethod(target.getImplMethodName());
            method.setAccessible(true);
            try {
                return method.invoke(target.getCapturedArgCount() > 0 ? target.getCapturedArg(0) : null);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error) throw (Error) e.getCause();
                throw (Exception) e.getCause();
            }
        }
    }

    /** One client's lock. If acquire returns false, it has timed out. tryAcquire is null if the lock has no timeout. */
    public static final class Lock {
        final Callable<Object> acquire;
        final Action release;
        final TimedAction tryAcquire;
        Callable<Boolean> holds;

        public Lock(Action acquire, Action release, TimedAction tryAcquire) {
            this(() -> { acquire.run(); return null; }, release, tryAcquire);
        }

        public Lock(Reference acquire, Action release, TimedAction tryAcquire) {
            this((Callable<Object>) acquire, release, tryAcquire);
        }

        public Lock(Callable<Object> acquire, Action release, TimedAction tryAcquire) {
            this.acquire = acquire;
            this.release = release;
            this.tryAcquire = tryAcquire;
        }

        /** Adds a function that tells whether the client still thinks that it holds the lock or leads. */
        public Lock holds(Callable<Boolean> holds) {
            this.holds = holds;
            return this;
        }
    }

    /** Each client has one thread, because many locks belong to the thread that acquired them. */
    private static final class Client {
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        Lock lock;
        volatile Thread caller;
        volatile Throwable failure; // of the latest call

        String call(String[] words, Opener opener) {
            caller = Thread.currentThread();
            failure = null;
            try {
                switch (words[1]) {
                    case "ping": break;
                    // With only one address, the ZooKeeper client sleeps for an extra second before it reconnects.
                    case "open": lock = opener.open(words[2] + "," + words[2]); break;
                    case "acquire": return Boolean.FALSE.equals(lock.acquire.call()) ? "timeout" : "ok";
                    case "release": lock.release.run(); break;
                    case "holds": return lock.holds == null ? "unsupported" : lock.holds.call() ? "yes" : "no";
                    case "try":
                        if (lock.tryAcquire == null) return "unsupported";
                        return lock.tryAcquire.run(Long.parseLong(words[2])) ? "ok" : "timeout";
                    default: return "unsupported";
                }
                return "ok";
            } catch (Throwable e) {
                failure = e;
                return "error " + describe(e).replaceAll("\\s+", " ");
            }
        }

        /** Names an exception and its causes, and any timeout that they extend. */
        static String describe(Throwable e) {
            String text = e.toString();
            for (int depth = 0; e != null && depth < 5; depth++, e = e.getCause()) {
                if (!text.contains(e.toString())) text += ", caused by " + e;
                for (Class<?> base = e.getClass().getSuperclass(); base != null; base = base.getSuperclass()) {
                    if (base.getSimpleName().contains("Timeout")) text += " (a " + base.getSimpleName() + ")";
                }
            }
            return text;
        }

        /** Describes the latest failure, its causes and every thread. */
        StringBuilder where() {
            StringBuilder text = new StringBuilder("@lockstep where ");
            Throwable e = failure;
            for (int depth = 0; e != null && depth < 5; depth++, e = e.getCause()) {
                append(text, "raised", e.getStackTrace());
            }
            for (Map.Entry<Thread, StackTraceElement[]> stack : Thread.getAllStackTraces().entrySet()) {
                append(text, stack.getKey() == caller ? "call" : "thread", stack.getValue());
            }
            return text;
        }

        static void append(StringBuilder text, String label, StackTraceElement[] frames) {
            text.append(label).append('\t');
            for (StackTraceElement f : frames) {
                text.append(f.getClassName()).append('.').append(f.getMethodName()).append(' ');
                text.append(f.getFileName()).append(':').append(f.getLineNumber()).append('\t');
            }
        }
    }

    /** Answers calls until standard input ends. */
    public static void serve(Opener opener) throws IOException {
        // With slf4j-simple, show the lock's logs, but only the errors of the libraries.
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.org.apache", "error");
        PrintStream out = System.out;
        out.println("@lockstep where"); // announces the optional calls
        out.println("@lockstep holds");
        Map<String, Client> clients = new HashMap<>();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null; ) {
            String[] words = line.split(" ");
            Client client = clients.computeIfAbsent(words[0], id -> new Client());
            if (words[1].equals("close")) {
                // The connection is abandoned, because ZooKeeper.close can stall every client in the JVM.
                clients.remove(words[0]).thread.shutdown();
            } else if (words[1].equals("where")) {
                out.println(client.where());
            } else {
                client.thread.execute(() -> out.println("@lockstep " + words[0] + " " + client.call(words, opener)));
            }
        }
        System.exit(0);
    }
}
