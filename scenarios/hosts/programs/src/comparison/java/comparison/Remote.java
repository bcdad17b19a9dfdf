package comparison;

import static comparison.Steps.*;

import java.rmi.*;
import java.rmi.registry.*;
import java.rmi.server.*;
import java.util.*;

/** Remote method invocation. */
public final class Remote {
    private Remote() {}

    public static void main(String... names) {
        run(Remote.class, names);
    }

    public interface Counter extends java.rmi.Remote {
        int add(int n) throws RemoteException;

        void fail() throws RemoteException;
    }

    static class Server implements Counter {
        private int sum;

        public synchronized int add(int n) {
            return sum += n;
        }

        public void fail() {
            throw new IllegalStateException("on the server");
        }
    }

    static void calls() throws Exception {
        Registry r = LocateRegistry.createRegistry(11099);
        Server s = new Server();
        r.bind("counter", UnicastRemoteObject.exportObject(s, 0));
        Counter c = (Counter) LocateRegistry.getRegistry("localhost", 11099).lookup("counter");
        print(c.add(2) + " " + c.add(3));
        attempt("fail", c::fail);
        attempt("missing", () -> r.lookup("other"));
        print(Arrays.toString(r.list()) + " " + UnicastRemoteObject.unexportObject(s, true));
        attempt("gone", () -> c.add(1));
    }
}
